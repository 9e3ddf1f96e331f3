import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { Stage } from './stage.ts'

test('a node that was stopped before its first line has no trace', async () => {
  const stage = new Stage(mkdtempSync(path.join(tmpdir(), 'muster-stage-')), [])
  onTestFinished(() => rmSync(stage.folder, { recursive: true }))
  const begun = stage.write('1.jsonl', '{')
  stage.write('2.jsonl', '')
  await stage.close()
  expect(stage.traces()).toEqual([begun])
})
