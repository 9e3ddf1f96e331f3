import { expect, test } from 'vitest'
import { cleanUp } from './changes.ts'
import { clearAdvice } from './leftovers.ts'

test('ids from a CIB are quoted in the commands that are advised', () => {
  expect(clearAdvice('web;id')).toContain("pcs resource clear 'web;id' ")
  expect(cleanUp('$(id)').text).toContain("pcs resource cleanup '$(id)' ")
  expect(clearAdvice('web')).toContain('pcs resource clear web ')
})
