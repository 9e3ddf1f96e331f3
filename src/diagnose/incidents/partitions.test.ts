import { expect, test } from 'vitest'
import { answersTo, diagnosed, musterJournal as log } from '../testing/diagnosed.ts'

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

const healed = '01:10 n1 n2 (node 2) has joined\n01:10 n2 n1 (node 1) has joined\n'

test.each([
  [
    'a confirmation of a node that kept running is doubted',
    `${split}01:00 n1 decided to fence n2\n01:10 n1 the operator on n1 confirms that n2 is off`,
    /But n2 kept running after its loss/,
  ],
  [
    'a partition is not hidden by a later loss of the same node',
    `${split + healed}01:25 n1 n2 (node 2) has left`,
    /^n1 lost contact with n2.*\n.*Both sides kept running/,
  ],
  [
    'the start of a second split does not end the first',
    `${healed}01:11 n1 decided to move db from n1 to n2: it is active on n1 and n2\n01:12 n1 stop of db done
    01:40 n1 n2 (node 2) has left\n01:41 n1 start of db done`,
    /^n1 lost contact.*run twice.*\ndb may be active.* Yes, as of 10:01:12/,
  ],
  [
    'the survivors of a fencing may have been without quorum',
    `00:00 n1 quorate: 2 of 3 votes\n01:00 n1 n2 (node 2) has left\n01:00 n1 not quorate: 1 of 3 votes\n01:20 n1 quorate: 2 of 3 votes
    01:20 n1 decided to fence n2: peer is no longer part of the cluster\n01:21 n1 n2 is fenced`,
    /^n2 was fenced.*\nn1 lost quorum/,
  ],
  [
    'a node that stops during maintenance keeps its resources',
    `${started}00:30 n2 maintenance-mode is now on\n00:58 n2 shutting down after the resources have stopped
    01:00 n1 n2 (node 2) has left\n01:01 n1 maintenance-mode is now off\n${takeover}`,
    /^db was started on n1 .* still running on n2.*n2 was asked to shut down/,
  ],
  [
    'an equal move is a new one once the resource has come back',
    `00:00 n1 decided to move db from n1 to n2\n00:03 n1 start of db done\n00:06 n1 decided to move db from n1 to n2`,
    /move db.*\n.*move db/,
  ],
  [
    'a restart of the daemon alone does not end a double start',
    `${started + split + takeover}02:00 n2 process start 2 on x\n02:01 n2 db runs here\n02:09 n2 stop of db done`,
    /^db was started on n1 .* Yes, as of 10:02:09/,
  ],
  [
    'a restart ends red health',
    '00:00 n1 #health-disk of n2 is red\n01:00 n2 process start 2 on x',
    /Yes, as of 10:01:00: #health-disk of n2 was reset by a restart/,
  ],
  [
    'a wrong key explains a start without quorum',
    '00:00 n2 process start 2 on x\n00:00 n2 not quorate: 1 of 3 votes\n00:06 n2 cannot authenticate the packets from 192.0.2.1: x',
    /^n2 started, and had no quorum.*from 192.0.2.1 that it cannot authenticate/,
  ],
  [
    'commands in quick succession keep their own reasons',
    '00:00 n1 decided to move web from n1 to n2: n1 is in standby\n00:02 n1 decided to stop db on n1: its target-role is Stopped',
    /^The cluster decided to stop db on n1.*target-role.*\n.*move web/,
  ],
])('%s', async (_, text, expected) => {
  expect(await told(text)).toMatch(expected)
})

const wrongKey = 'n1 cannot authenticate the packets from 192.0.2.3: x\n'

test.each([
  [
    'a wrong key that is logged again',
    `00:00 ${wrongKey + healed}30:00 ${wrongKey}`,
    /cannot authenticate/,
    /no such packet/,
  ],
  [
    'maintenance that ended just before a loss',
    '00:00 n1 maintenance of n2 is now on\n00:55 n1 maintenance of n2 is now off\n01:00 n1 n2 (node 2) has left',
    /^n1 lost contact/,
    /was in maintenance/,
  ],
  [
    'a clone that recovers on one of two nodes',
    '00:00 n1 db does not run any more\n00:01 n2 db does not run any more\n00:09 n1 the monitor of db succeeds again',
    /failed on n2 too/,
    /Yes/,
  ],
  [
    'a node that has long been away',
    '00:00 n1 n3 (node 3) has left\n50:00 n1 db is blocked on n1 and n2: it is active on 2 nodes',
    /^db may be active.*starts db at boot/,
    /Before that, n1 lost/,
  ],
])('nothing false is concluded from %s', async (_, text, expected, wrong) => {
  const answer = await told(text)
  expect(answer).toMatch(expected)
  expect(answer).not.toMatch(wrong)
})

test('a takeover after a confirmation is over only if the surviving node had stopped the resource', async () => {
  const confirmed = '01:10 n1 the operator on n1 confirms that n2 is off\n01:11 n1 start of db done'
  expect(await told(started + split + confirmed)).toMatch(/In part: db was started on n1.* they ran twice/)
  expect(await told(`${started + split}01:01 n2 stop of db done\n${confirmed}`)).toMatch(
    /Yes, as of 10:01:11(?!.*twice)/,
  )
})

test('a resource that the statuses of both sides show as started ranks above a fencing', async () => {
  const status = (own, other) => ({
    file: own,
    text: `Current DC: ${own} (version 2.1.5) - partition with quorum\nOnline: [ ${own} ]\nOFFLINE: [ ${other} ]
db (ocf:heartbeat:pgsql): Started ${own}`,
  })
  const statuses = [status('n1', 'n2'), status('n2', 'n1')]
  const { answers } = await diagnosed([log(`${split}01:10 n1 n2 is fenced`)], { statuses })
  expect(answers[0].text).toMatch(/both show db as started/)
})

test('a loss of quorum is no fault on a node that is the next to be stopped', async () => {
  const stop = '01:00 n1 n2 has asked to shut down\n01:02 n1 n2 (node 2) has left\n01:02 n1 not quorate: 1 of 2 votes\n'
  expect(await told(stop)).toMatch(/^n1 lost quorum/)
  expect(await told(`${stop}01:20 n1 n1 has asked to shut down`)).toMatch(/^n1 was asked to shut down/)
})
