import { expect, test } from 'vitest'
import { reportDiagnosis } from '../report/text.ts'
import { diagnosed, journal, musterJournal } from '../testing/diagnosed.ts'

// A fault takes neither its cause nor its end from the one before or after it.

const firstLines = async (logs, present) => reportDiagnosis(await diagnosed(logs, present), false).split('\n\n')[0]
const fencedPrimary = `01:00 n2 n1 (node 1) has left
  01:00 n2 decided to fence n1: peer is no longer part of the cluster
  01:00 n2 decided to stop db:0 on n1: n1 is lost
  01:00 n2 decided to promote db:1 on n2
  01:01 n2 n1 is fenced
  01:02 n2 promote of db failed with 1 (error)
  01:03 n2 start of db done\n`

test.each([
  [
    'the symptoms of an earlier loss do not show that the next node kept running',
    [
      '00:17 n1 link 0 to node 3 is down\n00:21 n1 n3 (node 3) has left\n00:25 n1 start of db done',
      `00:17 n2 link 0 to node 3 is down\n00:21 n2 n3 (node 3) has left\n00:31 n2 gathering: token lost in operational
       00:32 n2 link 0 to node 1 is down\n00:36 n2 n1 (node 1) has left\n00:36 n2 not quorate: 1 of 3 votes, quorum 2`,
    ],
    /lost contact with n1\. The log of n1 breaks off/,
  ],
  [
    'nor does the link to a node that was shut down, whose vote is missing too',
    [
      '00:10 n1 n3 (node 3) has left\n00:12 n1 link 0 to node 3 is down',
      `00:09 n2 n3 has asked to shut down\n00:10 n2 n3 (node 3) has left\n00:11 n2 link 0 to node 3 is down
       00:14 n2 link 0 to node 1 is down\n00:21 n2 n1 (node 1) has left\n00:21 n2 not quorate: 1 of 3 votes, quorum 2`,
    ],
    /n3 had been shut down before, at 10:00:10[\s\S]*The log of n1 breaks off .* or Muster was killed there/,
  ],
  [
    'the stop after a failed start is not the decision that led to it',
    [
      `00:00 n1 decided to restart db on n1: resource definition change\n00:00 n1 start of db failed with 6 (not configured)
       00:00 n1 decided to stop db on n1: it is configured wrongly (fail count INFINITY)\n00:00 n1 no other node can run db: so it is`,
    ],
    /Before that, the cluster decided to restart db on n1 due to resource definition change/,
  ],
  [
    'the stop of an instance has not ended when another has taken over its role',
    [
      `00:00 n1 decided to stop db:1 on n2: n2 is in standby\n00:00 n1 decided to promote db:0 on n1\n00:01 n1 promote of db done
       00:30 n1 monitor of web failed with 1 (error)`,
    ],
    /Also: .*stop db on n2\. The reason: n2 is in standby\. \(/,
  ],
  [
    'a timeout does not hide the reason of the next attempt',
    [
      `00:00 n1 start of db failed with 1 (error): start took longer than 8000 ms
       00:01 n1 on n2, start of db failed with 1 (error): syntax error in line 12`,
    ],
    /Why: .*on n2 the agent said "syntax error in line 12"/,
  ],
  [
    'a fencing waits for the end of maintenance-mode',
    [
      `00:00 n1 maintenance-mode is now on\n00:09 n1 n2 (node 2) has left\n00:50 n1 maintenance-mode is now off
       00:50 n1 decided to fence n2: peer is no longer part of the cluster\n00:51 n1 n2 is fenced`,
    ],
    /^What: .*The fencing had waited since 10:00:09, because maintenance-mode was on/,
  ],
  [
    'of two failures of one resource the later comes first',
    [
      `00:00 n2 on n1, start of db failed with 1 (error)\n00:01 n2 start of db done\n00:02 n2 the fail count of db on n1 was cleared
       00:06 n2 on n1, start of db failed with 1 (error)\n00:07 n2 start of db done`,
    ],
    /^What: .*10:00:06/,
  ],
  [
    'a fencing keeps its first reason if the node is lost later',
    [
      `00:05 n1 on n3, monitor of db failed with 1 (error)\n00:05 n1 decided to fence n3: db failed there
       00:06 n1 power could not fence n3: no answer\n00:16 n1 n3 (node 3) has left
       00:16 n1 reboot of n3 by power, since it left the cluster uncleanly`,
    ],
    /Why: +Because the monitor of db on n3 failed/,
  ],
  ['a restart after a failed promotion ends no failover', [fencedPrimary], /Over: +No: the promote of db on n2 failed/],
  ['a later promotion does', [`${fencedPrimary}01:04 n2 promote of db done`], /Over: +Yes.* db was promoted on n2/],
  [
    'a stop for a shutdown is no effect of a failure',
    [
      `00:00 n2 promote of db failed with 1 (error)\n00:05 n2 n3 has asked to shut down
       00:05 n2 decided to stop db:2 on n3: n3 is shutting down`,
    ],
    /^What: .*promote of db on n2 failed with "error"\. \(/,
  ],
  [
    'a cleared failure is no reassurance if it has returned',
    [
      `00:00 n1 start of db failed with 1 (error)\n00:07 n1 the fail count of db on n1 was cleared
       00:14 n1 start of db failed with 1 (error)\n00:15 n1 the fail count of db on n1 was cleared`,
    ],
    /It failed again after a cleanup or expiry, last at 10:00:14.*\nDo: .*Remove the cause/,
  ],
])('%s', async (_, logs, expected) => {
  expect(await firstLines(logs.map(musterJournal))).toMatch(expected)
})

test('the meaning of a second result names its action', async () => {
  const log = journal(`00:00 pacemaker-controld notice: Result of monitor operation for web on alpha: not running
    00:02 pacemaker-controld notice: Result of start operation for web on alpha: not installed`)
  expect(await firstLines([log])).toContain('The result of the start means that its agent')
})

test.each([
  ['', 'or else a failure there or a request requires its fencing'],
  ['* db: stop failed with 1 on n2 at 2026-01-02T10:00:01.000Z (fail count INFINITY)', 'The stop of db failed there'],
])("an unclean node in Muster's status is not said to have left: %s", async (failure, expected) => {
  const text = `Ring 1.9: partition with quorum\nNode List:\n* Online: [ n1 ]\n* UNCLEAN (to be fenced): [ n2 ]
Full List of Resources:\n* db (ocf:heartbeat:pgsql): Started n2 (UNCLEAN)
Failed Resource Actions (muster resource cleanup RESOURCE clears them):\n${failure}`
  const answer = await firstLines([], { statuses: [{ file: 'status', text }] })
  expect(answer).toContain(expected)
  expect(answer).not.toContain('It left')
})

test('a resource that stays stopped leads one whose restart only another log would show', async () => {
  const log = `00:00 n2 on n1, web does not run any more\n00:00 n2 decided to recover web on n1: it has failed
    00:30 n2 db does not run any more\n00:30 n2 decided to stop db on n2: it failed, and on-fail says to stop`
  expect(await firstLines([musterJournal(log)])).toMatch(/^What: .*monitor of db on n2/)
})

test('two commands within three seconds are two decisions', async () => {
  const log = journal(`00:00 pacemaker-schedulerd notice: Actions: Stop app ( alpha ) due to node availability
    00:03 pacemaker-schedulerd notice: Actions: Restart vip ( alpha ) due to resource definition change`)
  expect(await firstLines([log])).toMatch(
    /^What: .*10:00:03 .*restart vip on alpha due to resource definition change\. \(/,
  )
})

test("the DC's report of a start does not put it before those that it waited for", async () => {
  const started = name => `00:05 pacemaker-controld notice: Result of start operation for ${name} on beta: ok`
  const dc = journal(`00:00 pacemaker-controld notice: Result of monitor operation for app on alpha: not running
    00:05 pacemaker-schedulerd notice: Actions: Recover app ( alpha -> beta )
    00:05 pacemaker-controld notice: Initiating start operation app_start_0 on beta
    00:05 pacemaker-controld notice: Initiating monitor operation app_monitor_2000 on beta`)
  const own = journal(`${started('fs')}\n${started('app')}`).replaceAll(' alpha ', ' beta ')
  expect(await firstLines([dc, own])).toMatch(/Over: +Yes, as of 10:00:05: app was started on beta\. \(1\.log:2\)/)
})

test('a promotion after a later failure may not be the recovery from a fencing, if a log is missing', async () => {
  const log = `00:12 n3 n2 (node 2) has left\n00:13 n3 decided to fence n2: peer is no longer part of the cluster
    00:13 n3 decided to move db:0 from n2 to n1: n2 is lost\n00:13 n3 n1 has fenced n2
    00:14 n3 decided to promote db:0 on n1\n00:14 n3 decided to demote db:1 on n3\n00:15 n3 demote of db done
    00:29 n3 n2 (node 2) has joined\n00:36 n3 monitor of db failed with 1 (error)
    00:45 n3 decided to promote db:1 on n3\n00:45 n3 promote of db done`
  const { answers } = await diagnosed([musterJournal(log)])
  const fencing = answers.find(({ text }) => text.startsWith('n2 was fenced'))
  expect(fencing.over[0].text).toMatch(/promoted on n3\. A log that is missing may show an earlier recovery/)
})

test('a standby that is taken back at once is still told by the moves from its node', async () => {
  const log = `00:55 n1 standby of n1 is now on
    00:55 n1 decided to move a from n1 to n2: n1 is in standby\n00:55 n1 decided to move b from n1 to n2: n1 is in standby
    00:55 n1 decided to move c from n2 to n3: colocation apart keeps it away from a, which is placed on n2
    00:56 n1 standby of n1 is now off\n00:56 n1 decided to move a from n2 to n1\n00:56 n1 decided to move b from n2 to n1
    00:56 n1 start of a done`
  expect(await firstLines([musterJournal(log)])).toMatch(/^What: .{0,60}decided to move a from n1 to n2/)
})

test('an instance is recovered by a start on a node that is known only by its id', async () => {
  const lines = [
    'on alpha, db does not run any more',
    'decided to recover db:0 from alpha to gamma: it has failed',
    'stop of db done',
    'decided to start db:1 on gamma',
    'start of db done',
  ]
  const log = lines.map((line, i) => `2027-01-01T10:00:0${i}.000Z node ${i < 4 ? 1 : 3}: ${line}`).join('\n')
  expect(await firstLines([log])).toMatch(/Over: +Yes, as of 10:00:04: db was started on node 3/)
})

test('two instances need two starts on such nodes', async () => {
  const lines = [
    '0.000Z node 1: on beta, db does not run any more',
    '0.000Z node 1: on gamma, db does not run any more',
    '1.000Z node 1: decided to recover db:0 on beta: it has failed',
    '1.000Z node 1: decided to recover db:1 on gamma: it has failed',
    '4.000Z node 3: start of db done',
    '7.000Z node 2: start of db done',
  ].map(line => `2027-01-01T10:00:0${line}`)
  expect(await firstLines([lines.slice(0, -1).join('\n')])).not.toMatch(/Over: +Yes/)
  expect(await firstLines([lines.join('\n')])).toMatch(/Over: +Yes, as of 10:00:07/)
})

test('the failed starts of two instances are over only when both have started', async () => {
  const lines = [
    '1: decided to start db:0 on beta',
    '1: decided to start db:1 on gamma',
    '2: start of db failed with 1 (error)',
    '3: start of db failed with 1 (error)',
    '1: decided to recover db:0 on beta: it has failed',
    '1: decided to recover db:1 on gamma: it has failed',
    '2: stop of db done',
    '3: stop of db done',
    '2: start of db done',
    '3: start of db done',
  ].map((line, i) => `2027-01-01T10:00:0${i}.000Z node ${line}`)
  expect(await firstLines([lines.slice(0, -1).join('\n')])).toMatch(/Over: +In part/)
  expect(await firstLines([lines.join('\n')])).toMatch(/Over: +Yes, as of 10:00:09/)
})
