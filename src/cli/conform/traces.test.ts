import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, expect, test, vi } from 'vitest'
import { specsOf } from '../../../conformance/checker/traces/testing/runs.ts'
import { initialState, nodeStep } from '../../core/stack.ts'
import { recorder } from '../../trace/record.ts'
import { checkTraceFiles } from './traces.ts'

const project = mkdtempSync(path.join(tmpdir(), 'muster-conform-'))
mkdirSync(path.join(project, 'spec'))
afterAll(() => rmSync(project, { recursive: true }))

function write(name: string, text: string): string {
  writeFileSync(path.join(project, name), text)
  return path.join(project, name)
}

const spec = (answer: string) => `
signal Answer(n: int)
extern fn oracle(n: int): int
machine Thinker { on start { emit Answer(n: ${answer}) } }
stack Thinkers = Thinker
model Thinking { nodes 1 of Thinkers }`

test('in a project, a trace of an earlier spec is checked against the current one', async ({ onTestFinished }) => {
  const machines = [(await specsOf(spec('42'))).machineOf('Thinker')]
  const node = { stack: { name: 'Thinkers', machines }, self: 1, contexts: [{ self: 1, config: {} }] }
  const lines = recorder(node, initialState(node), { incarnation: 0, changes: false, model: 'Thinking' })
  const trace = write(
    'run.jsonl',
    `${lines.header()}\n${lines.start(0, nodeStep(node, initialState(node), { kind: 'start' }))}\n`,
  )
  const cwd = vi.spyOn(process, 'cwd').mockReturnValue(project)
  onTestFinished(() => cwd.mockRestore())
  for (const [answer, judgement] of [
    ['42', 'accepted'],
    ['6 * 7', 'accepted'],
    ['6 * 9', 'rejected'],
  ] as const) {
    write('spec/m.mu', spec(answer))
    expect(await checkTraceFiles([trace])).toMatchObject({ judgement })
  }
})

test('a step that needs an extern function is undetermined until --app gives it', async () => {
  const folder = path.dirname(write('spec/m.mu', spec('oracle(6)')))
  const trace = write(
    'plain.jsonl',
    '{"node":1,"event":"start"}\n{"node":1,"event":"emit","name":"Answer","fields":{"n":42}}',
  )
  expect(await checkTraceFiles([trace], { spec: folder })).toMatchObject({
    reasons: [expect.stringContaining('--app')],
  })
  const app = write('app.mjs', 'export const externs = { oracle: n => 7 * n }')
  expect(await checkTraceFiles([trace], { spec: folder, app })).toMatchObject({ judgement: 'accepted' })
})
