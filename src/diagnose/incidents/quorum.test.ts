import { expect, test } from 'vitest'
import { answersTo, journal } from '../testing/diagnosed.ts'

const waiting = `00:00 corosync [TOTEM ] A new membership (1.5) was formed. Members joined: 1
  00:00 corosync [VOTEQ ] Waiting for all cluster members. Current votes: 1 expected_votes: 2
  00:00 corosync [QUORUM] Members[1]: 1\n`
const quorate = '01:00 corosync [QUORUM] This node is within the primary component and will provide service.\n'

test('a node that waits for all, and then has quorum without a new ring, became quorate alone', async () => {
  const [answer] = await answersTo(journal(`${waiting}${quorate}01:00 corosync [QUORUM] Members[1]: 1`))
  expect(answer).toMatch(/alpha became quorate alone.*an operator ended the wait/)
})

test('a node that gets quorum by a join did not', async () => {
  const join = '01:00 corosync [TOTEM ] A new membership (1.9) was formed. Members joined: 2\n'
  expect(await answersTo(journal(`${waiting}${join}${quorate}01:00 corosync [QUORUM] Members[2]: 1 2`))).toEqual([])
})

test.each([
  ['1 2 3', /Most likely: beta saw alpha as a member/],
  ['1 2', /No recognised line shows that quorum returned/],
])('a peer whose ring has the members %s shows whether quorum has returned', async (members, expected) => {
  const own = `00:00 corosync [TOTEM ] A new membership (1.5) was formed. Members left: 2 3
    00:00 corosync [QUORUM] This node is within the non-primary component and will NOT provide any services.
    00:00 corosync [QUORUM] Members[1]: 1`
  const peer = `05:00 corosync [TOTEM ] A new membership (1.9) was formed. Members joined: 1
    05:00 corosync [QUORUM] Members[${members.split(' ').length}]: ${members}`
  const [answer] = await answersTo(journal(own), journal(peer).replaceAll('alpha', 'beta'))
  expect(answer).toMatch(expected)
})

const lostQuorum = `00:20 pacemaker-controld notice: Node beta state is now lost\n00:20 pacemaker-controld warning: Quorum lost\n`
const resultOn = (time, action, node) =>
  `${time} pacemaker-controld notice: Result of ${action} operation for ip on ${node}: ok\n`

test('a resource that had moved to the lost node is stranded, even if its stop is sorted last', async () => {
  const [answer] = await answersTo(
    journal(
      resultOn('00:00', 'start', 'gamma') +
        resultOn('00:10', 'start', 'beta') +
        resultOn('00:10', 'stop', 'gamma') +
        lostQuorum,
    ),
  )
  expect(answer).toContain('a recovery of ip, which ran on beta')
})

test('the return of quorum names what was started again', async () => {
  const back = `00:40 pacemaker-controld notice: Quorum acquired\n${resultOn('00:42', 'start', 'alpha')}`
  const [answer] = await answersTo(journal(lostQuorum + resultOn('00:21', 'stop', 'alpha') + back))
  expect(answer).toContain('alpha gained quorum. Then ip was started on alpha.')
})

test('a resource that had left the lost node is not', async () => {
  const moved = resultOn('00:00', 'start', 'beta') + resultOn('00:10', 'start', 'gamma')
  const [answer] = await answersTo(journal(moved + lostQuorum))
  expect(answer).toContain('lost quorum')
  expect(answer).not.toContain('which ran on beta')
})
