import { expect, test } from 'vitest'
import { answersTo, diagnosed } from '../testing/diagnosed.ts'

/** Writes Muster's journal. Each line begins with its minute and second, and its host. */
const log = text => text.trim().replace(/^ *(\d\d:\d\d) (\w)(\d) /gm, 'Jan 02 10:$1 $2$3 muster[7]: node $3: ')
const told = async text => (await answersTo(log(text))).join('\n')

const split = `01:00 n1 n2 (node 2) has left\n01:00 n2 n1 (node 1) has left\n`
const started = '00:00 n2 start of db done\n'
const takeover = '01:01 n1 start of db done\n'

test('a start while the cut-off node has the resource is the gravest incident, and ends with a stop', async () => {
  expect(await told(started + split + takeover)).toMatch(/^db was started on n1 while.* running on n2.* No recognised/)
  expect(await told(`${started + split + takeover}02:00 n2 stop of db done`)).toMatch(/^db was .* Yes, as of 10:02:00/)
})

test('two promoted instances are found, though the clone may run on both nodes', async () => {
  const clone = `${started}00:00 n1 start of db done\n00:01 n2 promote of db done\n`
  expect(await told(`${clone + split}01:01 n1 promote of db done`)).toMatch(/^db was promoted on n1 .* promoted on n2/)
})

test.each([
  ['it was stopped in time', `${started + split + takeover}01:02 n2 stop of db done`],
  ['the old node may be down', `${started}01:00 n1 n2 (node 2) has left\n${takeover}`],
  ['the result of a fencing is missing', `${started + split}01:00 n1 decided to fence n2\n${takeover}`],
  ['it is a clone', `${started}00:00 n1 start of db done\n${split}01:00 n1 stop of db done\n${takeover}`],
  ['the old node has restarted', `${started}00:30 n2 process start 2 on x\n${split + takeover}`],
])('no resource is said to run twice if %s', async (_, text) => {
  expect(await told(text)).toMatch(/^(?!.*still running).*lost contact/s)
})

test('a second loss of a node that had returned is an incident of its own', async () => {
  const answers = await answersTo(
    log(`01:00 n1 n2 (node 2) has left\n01:01 n1 decided to fence n2\n01:02 n1 n2 is fenced
    01:06 n1 n2 (node 2) has joined\n01:25 n1 n2 (node 2) has left\n01:25 n1 not quorate: 1 of 2 votes`),
  )
  expect(answers).toEqual([expect.stringMatching(/^n1 lost quorum/), expect.stringMatching(/^n2 was fenced/)])
})

test('the advice names the path that failed, and not a node that was dropped with it', async () => {
  const answer =
    await told(`00:55 n3 link 0 to node 1 is down\n01:00 n3 n1 (node 1) has left\n01:00 n3 n2 (node 2) has left
    01:00 n3 not quorate: 1 of 3 votes\n01:00 n2 n3 (node 3) has left`)
  expect(answer).toMatch(/^n3 lost quorum.*between n1 and n3/)
})

test('members that a status lists without their votes do not end a loss of quorum', async () => {
  const isEnded = async total => {
    const text = `Quorum information\nNode ID: 1\nQuorate: Yes\nExpected votes: 3\nTotal votes: ${total}\nQuorum: 2
Membership information\nNodeid Votes Name\n1 1 n1 (local)\n2 1 n2\n3 1 n3`
    const loss = log('00:00 n3 quorate: 3 of 3 votes\n01:00 n3 not quorate: 1 of 3 votes')
    return (await diagnosed([loss], { statuses: [{ file: 'votes', text }] })).answers[0].over[0].text.startsWith('Yes')
  }
  expect([await isEnded(2), await isEnded(3)]).toEqual([false, true])
})

test('the loss of a node in maintenance says why nothing is recovered', async () => {
  const answer = await told(
    '00:00 n1 maintenance of n2 is now on\n01:00 n1 n2 (node 2) has left\n01:02 n1 n2 is fenced',
  )
  expect(answer).toMatch(/n2 was in maintenance, so the cluster does not recover/)
})

test('a setting that was reset while the node was away has ended, and one that it lists has not', async () => {
  const answer =
    await told(`00:00 n1 maintenance-mode is now on\n00:01 n1 standby of n2 is now on\n05:00 n1 process start 2 on x
    05:01 n1 standby of n2 is on\n05:01 n1 nothing else is in maintenance or standby`)
  expect(answer).toMatch(/^maintenance-mode.* Yes, as of 10:05:01: maintenance-mode of the cluster was off/m)
  expect(answer).toMatch(/^standby of n2.* No recognised line shows that it was reset/m)
})

test('a device that failed in the second of the successful fencing is named', async () => {
  expect(await told('01:00 n1 ipmi could not fence n2: no answer\n01:00 n1 n2 is fenced')).toMatch(/ipmi failed/)
})
