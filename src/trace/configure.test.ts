import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { Evs } from '../../gen/totem/evs.ts'
import type { AnyMachine } from '../core/machine.ts'
import type { Node } from '../core/stack.ts'
import { setOf } from '../core/value.ts'
import { configureNode } from '../runtime/control/configure.ts'
import { encodeConfigure, reconfigured } from './configure.ts'
import type { Json } from './values.ts'

const stack = { name: 'Ring', machines: [Evs as unknown as AnyMachine] }
const { node } = configureNode(stack, 1, { Evs: { peers: setOf([1, 2]), join: 77 } }) as { node: Node }
const withPeers = (...ids: number[]) => reconfigured(node, encodeConfigure(node, 'Evs', { peers: setOf(ids) }))

test('one field changes and the others stay, unless the machine refuses', () => {
  expect(withPeers(1, 3)).toMatchObject({ contexts: [{ config: { peers: { items: [1, 3] }, join: 77 } }] })
  expect(withPeers(3)).toMatchObject({ why: expect.stringContaining('not in the nodelist') })
})

test('any recorded change gives a node, or a path and a reason', async () => {
  const config = fc.dictionary(
    fc.constantFrom('peers', 'token', 'window', 'other'),
    fc.oneof(fc.jsonValue(), fc.maxSafeInteger()),
  )
  await fc.assert(
    fc.property(fc.constantFrom('Evs', 'Other'), config, (machine, fields) => {
      const made = reconfigured(node, { kind: 'configure', machine, config: fields as Record<string, Json> })
      return 'why' in made ? made.path[0] === 'input' : made.stack === stack
    }),
  )
})
