import { expect, test } from 'vitest'
import { limited } from './concurrency-limit.ts'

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
  const inPlace = limited(2)
  const done = all.map(inPlace)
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
  for (const one of more.all) void inPlace(one)
  expect(more.begun).toEqual([0, 1])
})

test('a task that fails releases its slot', async () => {
  const inPlace = limited(1)
  const bad = inPlace(() => Promise.reject(new Error('oh')))
  const good = inPlace(async () => 'done')
  await expect(bad).rejects.toThrow('oh')
  expect(await good).toBe('done')
})
