import { expect, test } from 'vitest'
import { limitConcurrency } from './concurrency-limit.ts'

/** Tasks that the test completes on demand. */
function works(count: number) {
  const begun: number[] = []
  const ends: (() => void)[] = []
  const all = Array.from({ length: count }, (_, i) => () => {
    begun.push(i)
    return new Promise<number>(resolve => {
      ends[i] = () => resolve(i)
    })
  })
  return { all, begun, end: (i: number) => ends[i]?.() }
}

test('tasks beyond the limit wait in order of arrival', async () => {
  const { all, begun, end } = works(5)
  const withSlot = limitConcurrency(2)
  const done = all.map(withSlot)
  expect(begun).toEqual([0, 1])
  end(1)
  expect(await done[1]).toBe(1)
  await expect.poll(() => begun).toEqual([0, 1, 2])
  end(0)
  end(2)
  await expect.poll(() => begun).toEqual([0, 1, 2, 3, 4])
  end(3)
  end(4)
  expect(await Promise.all(done)).toEqual([0, 1, 2, 3, 4])
  // All slots are free again.
  const more = works(3)
  for (const one of more.all) void withSlot(one)
  expect(more.begun).toEqual([0, 1])
})

test('a task that fails releases its slot', async () => {
  const withSlot = limitConcurrency(1)
  const bad = withSlot(() => Promise.reject(new Error('oh')))
  const good = withSlot(async () => 'done')
  await expect(bad).rejects.toThrow('oh')
  expect(await good).toBe('done')
})
