import { expect, test } from 'vitest'
import { random } from '../core/random.ts'
import { format } from '../lang/format.ts'
import { parse } from '../lang/parse.ts'
import { coveringRows, drawRows, modelFiles, pairsIn } from './testing/pairwise-rows.ts'

const rows = coveringRows()

test('the rows contain every pair that other meaningful rows have', () => {
  const covered = new Set(rows.flatMap(pairsIn))
  const wanted = new Set(drawRows(random(2), 5000).flatMap(pairsIn))
  expect([...wanted].filter(pair => !covered.has(pair))).toEqual([])
})

test('the models in spec/ are those of the rows', async () => {
  for (const [at, text] of modelFiles(rows).entries()) {
    const file = `../../spec/cluster/models/pairwise/generated/part${at + 1}.mu`
    await expect(format(parse(text, file).tree)).toMatchFileSnapshot(file)
  }
})
