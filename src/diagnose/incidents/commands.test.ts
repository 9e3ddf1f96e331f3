import { expect, test } from 'vitest'
import { reportDiagnosis } from '../report/text.ts'
import { diagnosed } from '../testing/diagnosed.ts'

const report = async (line: string) => reportDiagnosis(await diagnosed([line]), true)

test.each([
  ['start of db failed with 1 (generic error)', '`muster resource status`'],
  ['db has reached its migration threshold of 3 on beta', '`muster resource status`'],
  ['db start: ERROR: no space left', '`muster resource status`'],
  ['not quorate: 1 of 3 votes', '`muster quorum`'],
  ['beta is fenced', '"decided to fence"'],
  ['no fence device or level is configured for beta', '`muster cib show`'],
  ['start of db done', 'Muster recognises nothing wrong'],
])("of Muster's line '%s', the remarks name no other stack", async (said, wanted) => {
  const text = await report(`2026-12-26T02:00:00.000Z node 1: ${said}`)
  expect(text).toContain(wanted)
  expect(text).not.toMatch(/pacemaker|crm_|stonith_admin|corosync|\bDC\b/i)
})

test("of Pacemaker's lines they name its commands", async () => {
  const line = 'Jan 02 10:00:00 alpha pacemaker-controld[7]: notice: Result of start operation for db on alpha: error'
  expect(await report(line)).toContain('`crm_mon -1rf`')
})

test('a daemon that an agent has signalled did not stop in order', async () => {
  const lines = [
    'Filesystem(homes)[77]: INFO: sending signal TERM to: root  1204  1  0 Feb10 ?  Ss  0:03 /usr/sbin/pacemakerd',
    "pacemakerd[1204]:  notice: Caught 'Terminated' signal",
  ]
  const text = reportDiagnosis(await diagnosed(lines.map(line => `Feb 11 09:14:02 elm ${line}`)), true)
  expect(text).toMatch(/agent Filesystem\(homes\) on elm sent TERM to pacemakerd.*force_unmount=safe/s)
  expect(text).not.toMatch(/No fault|orderly/)
})
