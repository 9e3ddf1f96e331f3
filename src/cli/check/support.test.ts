import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { checkSupport } from './support.ts'

test("another program's status.txt in a report is nothing to check", async () => {
  const report = mkdtempSync(path.join(tmpdir(), 'muster-report-'))
  onTestFinished(() => rmSync(report, { recursive: true }))
  mkdirSync(path.join(report, 'backup'))
  writeFileSync(path.join(report, 'backup/status.txt'), 'job 17: OK\n')
  expect(await checkSupport([report], true, async () => 0)).toBe(4)
})
