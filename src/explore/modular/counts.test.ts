import { describe, expect, it } from 'vitest'
import { compositions, countsUpTo, partitions } from './counts.ts'

describe('counts', () => {
  it('are partitioned into components, each partition once', () => {
    const sizes = Array.from({ length: 11 }, (_, n) => [...partitions([n])].length)
    // The expected counts are OEIS A000041 for one role, and A002774 for two.
    expect(sizes).toEqual([1, 1, 2, 3, 5, 7, 11, 15, 22, 30, 42])
    expect([1, 2, 3, 4].map(n => [...partitions([n, n])].length)).toEqual([2, 9, 31, 109])
  })

  it('are enumerated up to limits, and as compositions of a sum', () => {
    expect([...countsUpTo([1, 2])]).toHaveLength(6)
    expect([...countsUpTo([])]).toEqual([[]])
    expect([...compositions(3, 2)]).toEqual([
      [0, 3],
      [1, 2],
      [2, 1],
      [3, 0],
    ])
    expect([...compositions(0, 0)]).toEqual([[]])
    expect([...compositions(1, 0)]).toEqual([])
  })
})
