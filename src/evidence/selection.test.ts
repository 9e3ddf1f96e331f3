import { expect, test } from 'vitest'
import { check } from '../lang/check.ts'
import { deferredFor } from './selection.ts'

const text = 'machine M {} stack S = M model One { nodes 1 of S }'
const [model] = check([{ module: 'm', file: 'm.mu', text }]).program.modules.get('m').models
const took = (name, cpuSeconds, hits, kind = 'search') => ({
  check: { kind, name, module: 'm', model },
  seen: { verdict: 'holds', asserted: [], hits: { m: hits }, cpuSeconds },
})
const all = [
  took('broad', 1, '110'),
  took('repeats', 2, '110'),
  took('rare', 5, '001'),
  took('walk', 1, '111', 'walks'),
]
const deferred = (seconds, required = []) => deferredFor(seconds, all, required).map(one => one.check.name)

test('a slow model that adds coverage goes before a quick one that adds none', () => {
  expect([9, 7, 6].map(seconds => deferred(seconds))).toEqual([[], ['repeats'], ['rare']])
})

test('a required model stays, even beyond the budget', () =>
  expect(deferred(2, ['rare'])).toEqual(['broad', 'repeats']))
