import { expect, test } from 'vitest'
import { Memo, memoised } from './memo.ts'
import { List } from './value.ts'

/** Calls a memoised function with each number, and returns the numbers for which its body ran. */
function computed(numbers: readonly number[], name = 'double'): number[] {
  const ran: number[] = []
  for (const n of numbers) {
    const result = memoised(name, [new List([n])], () => {
      ran.push(n)
      return 2 * n
    })
    expect(result).toBe(2 * n)
  }
  return ran
}

test('a memo computes a function once for equal arguments, and keeps functions apart', () => {
  const memo = new Memo(8)
  expect(memo.during(() => computed([1, 2, 1, 2]))).toEqual([1, 2])
  expect(memo.during(() => computed([1, 3]))).toEqual([3])
  expect(memo.during(() => computed([1], 'twice'))).toEqual([1])
})

test('a full memo forgets the least recently used result, and stops growing', () => {
  const memo = new Memo(2)
  expect(memo.during(() => computed([1, 2, 1, 3, 1, 2]))).toEqual([1, 2, 3, 2])
  const { bytes } = memo
  memo.during(() => computed([4, 5, 6]))
  expect(memo.bytes).toBe(bytes)
})

test('nothing is remembered outside a memo, also after a runtime error within one', () => {
  const fail = (): never => {
    throw new Error('failed')
  }
  expect(() => new Memo(2).during(() => memoised('fail', [], fail))).toThrow('failed')
  expect(computed([1, 1])).toEqual([1, 1])
})
