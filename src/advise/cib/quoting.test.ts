import { expect, test } from 'vitest'
import { cleanUp } from './changes.ts'
import { clearing } from './leftovers.ts'

test('ids from a CIB are quoted in the commands that are advised', () => {
  expect(clearing('web;id')).toContain("pcs resource clear 'web;id' ")
  expect(cleanUp('$(id)').text).toContain("pcs resource cleanup '$(id)' ")
  expect(clearing('web')).toContain('pcs resource clear web ')
})
