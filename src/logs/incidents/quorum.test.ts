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
