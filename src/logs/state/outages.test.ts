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
  ['a fencing', `${started}01:00 n2 n1 is fenced\n02:00 n2 n1 (node 1) has joined`, 'running'],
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
