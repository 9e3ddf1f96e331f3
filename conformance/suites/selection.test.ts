import { afterEach, expect, test, vi } from 'vitest'
import { selected } from './selection.ts'

const all = ['cut', 'cut/2', 'four nodes, two splits', 'kill (twice)']
afterEach(() => vi.unstubAllEnvs())

test.each([
  ['', '', ['cut']],
  ['', '1', all],
  ['cut', '1', ['cut']],
  ['cut*,cut', '', ['cut', 'cut/2']],
  ['kill (twice),four nodes, two*', '', ['kill (twice)', 'four nodes, two splits']],
])('MUSTER_SCENARIOS=%s with MUSTER_NIGHTLY=%s selects %j', (names, nightly, expected) => {
  vi.stubEnv('MUSTER_SCENARIOS', names)
  vi.stubEnv('MUSTER_NIGHTLY', nightly)
  expect(selected(all, ['cut'])).toEqual(expected)
})

test('a name that selects nothing is an error', () => {
  vi.stubEnv('MUSTER_SCENARIOS', 'cut,c.t')
  expect(() => selected(all)).toThrow('no scenario c.t; there are cut; cut/2')
})
