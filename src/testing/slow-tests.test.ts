import { existsSync } from 'node:fs'
import { expect, test } from 'vitest'
import { slowTests } from './slow-tests.ts'

test('every file in the list of slow tests exists', () => {
  expect(slowTests.filter(file => !existsSync(file))).toEqual([])
})
