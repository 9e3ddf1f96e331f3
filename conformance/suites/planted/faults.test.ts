import { expect, test } from 'vitest'
import { faults } from './faults.ts'
import { patchedSource } from './patched-copy.ts'

test.each(Object.entries(faults))('the patch of %s still applies', (_, fault) => {
  expect(patchedSource(fault)).not.toBe(patchedSource({ ...fault, edits: {} }))
})

test.each(['no such text', 'const'])('a patch of "%s" is refused', text => {
  expect(() => patchedSource({ file: 'host/host.ts', edits: { [text]: '' } })).toThrow('instead of once')
})
