import { expect, test } from 'vitest'
import { random } from '../../../src/core/random.ts'
import { format } from '../../../src/lang/format.ts'
import { parse } from '../../../src/lang/parse.ts'
import { coveringRows, drawRows, modelsText, pairsIn } from './rows.ts'

const rows = coveringRows()

test('the rows contain every pair that other meaningful rows have', () => {
  const covered = new Set(rows.flatMap(pairsIn))
  const wanted = new Set(drawRows(random(2), 5000).flatMap(pairsIn))
  expect([...wanted].filter(pair => !covered.has(pair))).toEqual([])
})

test('the models in spec/ are those of the rows', async () => {
  await expect(format(parse(modelsText(rows), 'generated.mu').tree)).toMatchFileSnapshot(
    '../../../spec/cluster/models/pairwise/generated.mu',
  )
})
