import fc from 'fast-check'
import { expect, test } from 'vitest'
import { IntegerSet } from './integer-set.ts'

test('a set of numbers contains exactly the numbers that were added', () => {
  // The low bits take few values, which forces collisions and probing.
  const near = fc.integer({ min: 0, max: 300 }).map(n => (n % 5) * 2 ** 32 + (n >> 3))
  const any = fc.oneof(near, fc.maxSafeNat(), fc.constantFrom(0, Number.MAX_SAFE_INTEGER))
  fc.assert(
    fc.property(fc.array(any, { maxLength: 400 }), fc.array(any), (put, asked) => {
      const numbers = new IntegerSet()
      for (const one of put) numbers.add(one)
      const known = new Set(put)
      for (const one of [...put, ...asked]) expect(numbers.has(one), String(one)).toBe(known.has(one))
    }),
  )
})
