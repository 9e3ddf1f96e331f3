import path from 'node:path'
import { expect, test } from 'vitest'
import { templateFiles } from '../../project/template.ts'
import { folderWith, runCapturingOutput } from '../../spec-loader/testing/folder.ts'
import { run } from './project.ts'

const lock = templateFiles('lock', '').get(path.join('spec', 'lock.mu')) as string

function tested(text: string, more = {}) {
  return runCapturingOutput(() => run({ spec: path.join(folderWith({ 'spec/lock.mu': text, ...more }), 'spec') }))
}

test('the spec of a new project passes, without a warning', async () => {
  expect(await tested(lock)).toEqual({ code: 0, text: expect.stringMatching(/^(ok .*\n){4}4 passed, 0 failed\n$/) })
})

test.each([
  ['links datagram', 'links datagram kills <= 1', /FAILED {2}model Lock: violated/],
  ['expect 3.phase == Holding', 'expect 3.phase == Idle', /FAILED {2}scenario .*\n +\S*spec\/lock.mu:\d+/],
  ['to `true`', 'to `size(queue) < 2`', /FAILED {2}mutant GrantsAtOnce: not caught/],
  ['change `size', 'change `length', /FAILED {2}mutant .*\n.*occurs 0 times/],
])('muster test fails when %s becomes %s', async (from, to, pattern) => {
  expect(await tested(lock.replace(from, to))).toEqual({ code: 1, text: expect.stringMatching(pattern) })
})

test('a scenario that leaves the world of its invariant passes with a warning, unless the project asks for more', async () => {
  const pool = `signal Take
signal Grow
machine Pool {
  state { size: int = 1, taken: int = 0 }
  on Take { if taken < size { taken := taken + 1 } }
  on Grow { size := 2 }
}
stack Pools = Pool
model One {
  nodes 1 of Pools
  world { operator Take at any node }
  always one: 1.taken <= 1
}
scenario "two" on One {
  run Grow at 1
  run Take at 1
  run Take at 1
  expect 1.taken == 2
}
`
  expect(await tested(pool)).toEqual({ code: 1, text: expect.stringContaining('one is violated') })
  expect(await tested(pool, { 'spec/evidence.json': '{ "scenarioInvariants": "warn" }' })).toEqual({
    code: 0,
    text: expect.stringMatching(/warning/i),
  })
  expect((await tested(pool, { 'spec/evidence.json': '{ "scenarioInvariants": "fail" }' })).code).toBe(1)
  expect(await tested(pool, { 'spec/evidence.json': '{ "scenarioInvariants": "Fail" }' })).toEqual({
    code: 1,
    text: expect.stringContaining('must be "warn" or "fail"'),
  })
})

test('a trace that cannot be read does not pass for a rejected one', async () => {
  const { code, text } = await tested(lock, { 'traces/old/run.rejected/1.jsonl': '{\n' })
  expect(text).toMatch(/FAILED {2}trace .*run.rejected: undetermined/)
  expect(code).toBe(1)
})

test('a project with nothing to test exits with 4', async () => {
  expect((await tested('')).code).toBe(4)
})
