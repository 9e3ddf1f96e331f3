import { expect, test } from 'vitest'
import { drawTrial } from '../simulate.ts'

test('no drawn CIB repeats an id, because every change of it would be refused', () => {
  for (const seed of [21_254_000_145, ...Array(200).keys()])
    for (const { cib } of drawTrial({}, seed).setup.sites) {
      const ids = [...cib.matchAll(/<(?!resource_ref)\w+ id="([^"]+)"/g)].map(found => found[1])
      expect(
        ids.filter((id, i) => ids.indexOf(id) < i),
        `seed ${seed}`,
      ).toEqual([])
    }
})
