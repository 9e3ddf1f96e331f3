import { expect, test } from 'vitest'
import { reportDiagnosis } from '../report/text.ts'
import { diagnosed, journal, musterJournal } from '../testing/diagnosed.ts'

// A status supplies the results that the log of one node lacks.

async function report(log, resources) {
  const text = `Node List:\n  * Online: [ n1 n3 ]\n  * OFFLINE: [ n2 ]\n\nFull List of Resources:\n${resources}\n`
  return reportDiagnosis(await diagnosed([log], { statuses: [{ file: 'status', text }] }), false).replace(/\n +/g, ' ')
}

const started = (resource, node) => `  * ${resource} (ocf:heartbeat:Dummy): Started ${node}\n`
const failover = target =>
  `00:20 n1 n2 (node 2) has left\n00:20 n1 decided to fence n2: peer is no longer part of the cluster
   00:20 n1 decided to move ip from n2 to ${target}: n2 is lost\n00:21 n1 n2 is fenced`

test('a start before a failover is no part of it', async () => {
  const log = musterJournal(`00:00 n1 decided to start fs on n3\n${failover('n1')}\n00:22 n1 start of ip done`)
  const text = await report(log, started('fs', 'n3') + started('ip', 'n1'))
  expect(text).toContain('Yes, as of 10:00:22: ip was started on n1. No recognised line shows n2')
})

test('a status ends a failover to a node whose log is missing', async () => {
  const text = await report(musterJournal(failover('n3')), started('ip', 'n3'))
  expect(text).toMatch(/Over: +Yes, if the status is newer than the logs: the status shows ip on n3\. No recognised/)
})

test.each([
  ['lists', '\n    * Stopped: [ n1 n2 ]'],
  ['omits', ''],
])('a promoted instance follows a failed promotion, if the status %s the stopped ones', async (_, stopped) => {
  const log = journal('00:00 pacemaker-controld notice: Result of promote operation for db on n1: error')
  const text = await report(log, `  * Clone Set: db-clone [db] (promotable):\n    * Promoted: [ n3 ]${stopped}`)
  expect(text).toMatch(/Over: +In part: the status shows db promoted on n3/)
})
