import path from 'node:path'
import { afterEach, expect, test, vi } from 'vitest'
import { run } from './show.ts'

const root = path.join(import.meta.dirname, '..', '..')
afterEach(() => vi.restoreAllMocks())

test.each([
  ['traces/boot.accepted.jsonl', 0, 'add --report'],
  ['conformance/examples/logs/alpha.log', 0, 'add --report'],
  ['conformance/examples/two-nodes.conf', 4, 'use muster check'],
])('without --report, %s is read and nothing is drawn', async (file, code, message) => {
  const [out, errors] = [process.stdout, process.stderr].map(one => vi.spyOn(one, 'write').mockReturnValue(true))
  expect(await run([path.join(root, file)], { report: [] })).toBe(code)
  expect(out).not.toHaveBeenCalled()
  expect(errors).toHaveBeenCalledWith(expect.stringContaining(message))
})
