import type { AnyMachine, MachineState, NodeId } from '../../core/machine.ts'
import type { Shape } from '../../core/shape.ts'
import { key, type SortedMap, type Value } from '../../core/value.ts'
import { namesNodes } from '../../lang/telling.ts'
import type { FieldRead } from '../model/closed.ts'
import { marksOf, textOf } from './signatures.ts'
import type { Templates } from './templates.ts'

/** What a node says, in fields that somebody reads: a text without names, and by bucket what that says of those in it. */
export function sketchOf(
  templates: Templates,
  kind: number,
  reads: readonly FieldRead[],
): { readonly text: string; readonly marks: readonly string[] } {
  const { role, local, buckets } = templates.at(kind)
  const { states, node } = templates.locals(role)
  const texts: string[] = []
  const marks = new Map<number, string>()
  for (const [m, machine] of node.stack.machines.entries()) {
    const state = states.at(local).state[m] as MachineState
    const only = (field: string) => reads.some(one => isWhole(machine, one) && one.name === field)
    const mark = (of: NodeId, what: string) => marks.set(of - 1, `${marks.get(of - 1) ?? ''};${m} ${what}`)
    marksOf(machine, state, only, mark)
    texts.push(textOf(machine, state, only, node.self), ...ownParts(machine, state, node.self, reads))
  }
  return { text: texts.join('|'), marks: buckets.map(members => marks.get(members[0] as number) ?? '') }
}

function isWhole(machine: AnyMachine, { machine: of, name, own }: FieldRead): boolean {
  return of === machine.name && !(own !== undefined && partOf(machine, name, own))
}

function ownParts(machine: AnyMachine, state: MachineState, self: NodeId, reads: readonly FieldRead[]): string[] {
  return reads.flatMap(({ machine: of, name, own }) => {
    if (of !== machine.name || own === undefined || !partOf(machine, name, own)) return []
    const all = (state as unknown as Record<string, SortedMap<NodeId, Value>>)[name]
    const mine = all?.get(self) as unknown as Record<string, Value> | undefined
    return [`${name} ${own} ${mine && key(mine[own] as Value)}`]
  })
}

/** Of a field by node: this part of what it has of each, unless that names nodes. */
function partOf({ state }: AnyMachine, field: string, part: string): Shape | undefined {
  const shape = state.find(one => one.name === field)?.shape
  if (shape?.kind !== 'map' || shape.key.kind !== 'node' || shape.of.kind !== 'record') return undefined
  const found = shape.of.fields.find(one => one.name === part)?.shape
  return found && !namesNodes(found) ? found : undefined
}
