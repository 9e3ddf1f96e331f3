import { expect, test } from 'vitest'
import { readSources, shippedFolder } from './load.ts'

test('no shipped spec is longer than 500 lines', () => {
  const long = readSources(shippedFolder()).filter(one => one.text.split('\n').length > 501)
  expect(long.map(one => one.file)).toEqual([])
})
