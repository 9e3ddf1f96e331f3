import { expect, test } from 'vitest'
import type { MachineState } from '../../core/machine.ts'
import { rec, setOf } from '../../core/value.ts'
import { StateIds } from './state-ids.ts'

type State = MachineState & { readonly a: unknown; readonly b: unknown }

const stateOf = (a: unknown, b: unknown): State => ({ a, b, armed: setOf([]) })

test('equal states have one id, whatever their predecessor and the order of their fields', () => {
  const first = [stateOf(null, 0)]
  const ids = new StateIds(first)
  const from = { state: first, id: ids.id('up', first) }
  const id = ids.id('up', [stateOf(setOf([1]), 2)])
  const turned: State = { b: 2, a: setOf([1]), armed: setOf([]) }
  expect(id).not.toBe(from.id)
  expect(ids.id('up', [stateOf(setOf([1]), 2)], from)).toBe(id)
  expect(ids.id('up', [turned], from)).toBe(id)
  expect(ids.id('up', [Object.freeze(stateOf(setOf([1]), 2))], from)).toBe(id)
})

test('a field shares its values with earlier states, and not with a field of another type', () => {
  const [one, other] = [stateOf(rec({ x: 1 }), rec({ y: 2 })), stateOf(rec({ x: 1 }), rec({ y: 1 }))]
  const ids = new StateIds([one])
  ids.id('up', [one])
  ids.id('up', [other])
  expect(other.a).toBe(one.a)
  expect({ ...(other.b as object) }).toEqual({ y: 1 })
})
