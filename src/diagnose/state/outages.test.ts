import { expect, test } from 'vitest'
import { reportDiagnosis } from '../report/text.ts'
import { diagnosed, musterJournal } from '../testing/diagnosed.ts'

const members = '00:00 n1 n2 (node 2) has joined\n00:00 n2 n1 (node 1) has joined\n'
const report = async (text, present) =>
  reportDiagnosis(await diagnosed([musterJournal(members + text)], present), false)
const started = '00:01 n1 start of db done\n'
const stopped = '01:00 n1 stop of db done\n'
const promoted = `${started}00:02 n1 promote of db done\n`

test.each([
  ['a stop', started + stopped, 'running'],
  ['a stop of what ran before the logs begin', `00:59 n2 decided to stop db on n1\n${stopped}`, 'running'],
  [
    'a fencing',
    `${started}01:00 n2 n1 is fenced\n02:00 n2 n1 (node 1) has joined\n02:00 n1 n2 (node 2) has joined`,
    'running',
  ],
  ['a demotion', `${promoted}01:00 n1 demote of db done`, 'promoted'],
])('the first lines name a resource that no node has after %s', async (_, text, role) => {
  const [lines] = (await report(text)).split('\n\n')
  expect(lines).toContain(`At the end, no recognised line shows db ${role} on any node.`)
  expect(lines).not.toContain('nothing wrong')
})

test.each([
  ['it was started elsewhere', `${started + stopped}01:01 n2 start of db done`],
  ['it has migrated', `${started}00:59 n1 decided to migrate db from n1 to n2\n${stopped}`],
  ['the log of a member is missing', `00:00 n1 n3 (node 3) has joined\n${started + stopped}`],
  ['another instance may run', `00:59 n1 decided to stop db:0 on n1\n${stopped}`],
  ['it was never promoted', `${started}00:50 n1 decided to migrate db from n1 to n2\n00:51 n2 stop of db done`],
  ['the log of its new node ends early', `${started}00:59 n1 decided to move db from n1 to n2\n${stopped}`],
  [
    'the log of a member lacks the fencing',
    '00:00 n1 n3 (node 3) has joined\n00:01 n3 start of db done\n01:00 n1 n3 is fenced',
  ],
  ['it was deleted', `${started}00:59 n1 decided to stop db on n1: it is no longer configured\n${stopped}`],
  ['a probe has found it', `${promoted}01:00 n1 process start 2 on x\n01:02 n1 db runs here, promoted`],
])('no outage is told if %s', async (_, text) => {
  expect(await report(text)).toMatch(/^What:(?!.*At the end)/s)
})

test('a status ends an outage', async () => {
  const statuses = [{ file: 'status', text: 'Online: [ n1 n2 ]\ndb (ocf:heartbeat:pgsql): Started n2' }]
  expect(await report(started + stopped, { statuses })).toMatch(/shows db running\.(?!.*At the end)/s)
})

test('a decision tells whether the setting behind it was reset', async () => {
  const standby = `00:59 n1 standby of n1 is now on\n00:59 n1 decided to stop db on n1: n1 is in standby\n${stopped}`
  expect(await report(`${standby}01:05 n2 start of db done`)).toMatch(/Over: +Yes.* shows a reset of standby/)
  expect(await report(`${standby}02:00 n1 standby of n1 is now off`)).toMatch(/Later, standby of n1 was set to off/)
})

test('after the cleanup of a failed stop, the answer has the move that follows the probe', async () => {
  const text = `01:00 n1 stop of db failed with 1 (error)\n02:00 n1 db runs here\n02:00 n1 decided to move db from n1 to n2`
  expect(await report(text)).toMatch(/Over: +Yes.* Then the cluster decided to move db from n1 to n2/)
})

test('the reason for which no other node took a resource is told until it is placed again', async () => {
  const text = `00:59 n1 decided to stop db on n1\n00:59 n1 no other node can run db: n2 is in standby\n${stopped}`
  expect(await report(text)).toMatch(/Over: .* no other node could run db: n2 is in standby\./)
  expect(await report(`${text}02:00 n1 decided to start db on n2`)).not.toContain('no other node')
})

test('a stopped resource that a probe finds later is told as running', async () => {
  const text = `00:59 n1 decided to stop db on n1\n${stopped}02:00 n2 db runs here`
  expect(await report(text)).toMatch(/Over: .*Then a monitor found db running on n2/)
})

test('a shutdown from which the node has returned does not explain a decision', async () => {
  const text = `00:30 n1 n2 has asked to shut down\n00:40 n1 n2 (node 2) has joined\n00:48 n1 decided to stop db on n2`
  expect(await report(text)).toMatch(/stop db on n2.*\nWhy: +Muster recognises no cause/)
})

test('no cleanup is advised for a failure that has had one', async () => {
  const failed = '01:00 n1 on n2, start of db failed with 1 (error)\n'
  expect(await report(failed)).toMatch(/Do: .*cleanup/)
  expect(await report(`${failed}02:00 n1 the fail count of db on n2 was cleared`)).not.toMatch(/Do: .*cleanup/)
})

test('what a status shows on an unclean node ends no outage', async () => {
  const text = 'Node n1: UNCLEAN (offline)\nOnline: [ n2 ]\ndb (ocf:heartbeat:pgsql): Started n1 (UNCLEAN)'
  expect(await report(started + stopped, { statuses: [{ file: 'status', text }] })).toContain(
    'shows db running on any node',
  )
})
