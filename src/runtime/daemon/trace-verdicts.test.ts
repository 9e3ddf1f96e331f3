import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { expect, onTestFinished, test } from 'vitest'
import { printStatus } from '../../report/status-text.ts'
import { recheckFolder, verdictFile } from '../../trace/rechecks.ts'
import { realClock } from '../host/clock.ts'
import { replaceFile } from '../host/file-work.ts'
import { realFiles } from '../host/files.ts'
import { overviewOf } from '../node/overview.ts'
import { traceVerdicts } from './trace-verdicts.ts'

test('a rejection is logged once, and shown with the reach of the check and a present gap', async () => {
  const state = mkdtempSync(`${tmpdir()}/muster-verdicts-`)
  const logged = []
  const clock = { after: (_, fire) => realClock.after(5, fire) }
  const service = traceVerdicts(
    state,
    clock,
    (_event, _text, severity) => logged.push(severity),
    () => 'the disk is too slow',
  )
  onTestFinished(() => {
    service.close()
    rmSync(state, { recursive: true })
  })
  const metrics = () => expect.poll(service.metrics, { timeout: 300_000 })
  expect([service.status(), service.metrics()]).toEqual([undefined, ''])
  mkdirSync(recheckFolder(state, 'node'), { recursive: true })
  service.watch('node')
  for (const until of [2000, 3000]) {
    const verdict = { latest: 'accepted', until, rejected: { count: 1, time: 1000, evidence: '/kept' } }
    replaceFile(realFiles, verdictFile(state, 'node'), JSON.stringify(verdict))
    await metrics().toContain(`muster_trace_checked_timestamp_seconds{recording="node"} ${until / 1000}`)
  }
  expect(logged).toEqual(['error'])
  expect(service.metrics()).toMatch(/verdict="rejected"\} 1.*muster_trace_gap 1/s)
  const status = { node: 1, counters: {}, ...service.status() }
  const page = overviewOf({ status, nameOf: String, addresses: new Map(), fencings: [], events: [] })
  for (const text of [printStatus(status), JSON.stringify(page)]) {
    expect(text).toContain('REJECTED at 1970-01-01T00:00:01Z, see /kept; checked up to 1970-01-01T00:00:03Z')
    expect(text).toContain('because the disk is too slow')
  }
  writeFileSync(verdictFile(state, 'node'), '{"rejected":{"time":"soon"}}')
  await metrics().toContain('verdict="unchecked"} 1')
})
