import { expect, test } from 'vitest'
import { controllers } from '../../../gen/cluster/stacks.ts'
import { generation, Versions, versionGroup } from '../../../gen/cluster/versions.ts'
import type { AnyMachine } from '../../core/machine.ts'
import { initialState, type Node, nodeStep } from '../../core/stack.ts'
import { rec, setOf, type Value } from '../../core/value.ts'
import { configureNode } from '../control/configure.ts'

test("the controllers' group has the oldest compatible version in its name", () => {
  expect(controllers).toBe(`muster-resources-${generation}`)
})

test('a member of an earlier or a later version is reported once on each ring', () => {
  const stack = { name: 'Alone', machines: [Versions as unknown as AnyMachine] }
  const { node } = configureNode(stack, 1, {}) as { node: Node }
  let { state } = nodeStep(node, initialState(node), { kind: 'start' })
  function sendSignal(kind: string, fields: Readonly<Record<string, Value>>): unknown[] {
    const step = nodeStep(node, state, { kind: 'signal', signal: rec({ kind, ...fields }) }, {})
    state = step.state
    return step.effects.flatMap(({ effect }) => (effect.kind === 'emit' ? [effect.signal] : []))
  }
  const deliver = (from: number, group: string, pid: number) =>
    sendSignal('Deliver', { payload: rec({ kind: 'GroupMcast', group, pid, body: '', size: 0 }), from })
  for (const seq of [1, 2]) {
    sendSignal('Regular', { ring: rec({ rep: 1, seq }), members: setOf([1, 2, 3]) })
    expect([...deliver(1, versionGroup, generation), ...deliver(1, controllers, 1)]).toEqual([])
    expect(deliver(2, versionGroup, generation + 1)).toMatchObject([{ node: 2, version: generation + 1 }])
    expect(deliver(3, 'muster-resources', 1)).toMatchObject([{ kind: 'Incompatible', node: 3, version: null }])
    expect(deliver(3, 'muster-resources', 1)).toEqual([])
  }
})
