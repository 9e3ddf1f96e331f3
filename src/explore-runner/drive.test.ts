import { describe, expect, it } from 'vitest'
import { memoryGuard, stopCondition } from './drive.ts'

const calm = { asked: () => false, release: () => {} }

describe('a search ends', () => {
  it('when live objects fill the heap, but not when garbage does', () => {
    let [garbage, needed, collected] = [0, 0, 0]
    const ends = stopCondition(calm, undefined, {
      full: () => garbage + needed,
      collect: () => {
        garbage = 0
        collected++
      },
    })
    const asked = () => Array.from({ length: 64 }, ends).find(one => one !== false) ?? false
    expect(asked()).toBe(false)
    garbage = 0.9
    expect(asked()).toBe(false)
    expect(collected).toBe(1)
    expect(asked()).toBe(false)
    expect(collected).toBe(1)
    needed = 0.8
    expect(asked()).toBe(false)
    garbage = 0.1
    expect(asked()).toMatch(/^the JavaScript heap/)
  })

  it('before an allocation would take the process over the memory limit, unless the search is small', () => {
    const megabyte = 2 ** 20
    const full = memoryGuard(200 * megabyte, () => 60 * megabyte)
    expect([139, 140].map(more => full(more * megabyte))).toEqual([false, true])
    const small = memoryGuard(10 * megabyte, () => 60 * megabyte)
    expect([31, 32].map(more => small(more * megabyte))).toEqual([false, true])
  })

  it('at an interrupt or at the time limit', () => {
    expect(stopCondition({ ...calm, asked: () => true }, undefined)()).toBe('Ctrl-C')
    expect(stopCondition(calm, -1)()).toBe('time')
    expect(stopCondition(calm, 60)()).toBe(false)
  })
})
