import { expect, it } from 'vitest'
import { loadSpecs } from '../../../src/spec-loader/load.ts'
import { variants } from './variants.ts'
import { smallWorlds } from './worlds.ts'

it('the smaller variants that TLC is given check with the specs as they are', async () => {
  const { program, diagnostics } = await loadSpecs(undefined, [variants, smallWorlds])
  expect(diagnostics).toEqual([])
  expect(program).toBeDefined()
})
