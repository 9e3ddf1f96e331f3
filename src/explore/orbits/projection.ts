import type { AnyMachine, MachineState, NodeId } from '../../core/machine.ts'
import type { Shape } from '../../core/shape.ts'
import { key, type SortedMap, type Value } from '../../core/value.ts'
import { containsNodeIds } from '../../lang/asymmetry.ts'
import type { FieldRead } from '../model/closed.ts'
import { anonymousText, visitSignatures } from './signatures.ts'
import type { Templates } from './templates.ts'

/**
 * Projects a template on the variables in `reads`. The result is a text for their values, and a signature for each
 * bucket with the facts that they hold about its nodes.
 */
export function projectionOf(
  templates: Templates,
  template: number,
  reads: readonly FieldRead[],
): { readonly text: string; readonly signatures: readonly string[] } {
  const { role, local, buckets } = templates.at(template)
  const { states, node } = templates.locals(role)
  const texts: string[] = []
  const signatures = new Map<number, string>()
  for (const [m, machine] of node.stack.machines.entries()) {
    const state = states.at(local).state[m] as MachineState
    const isRead = (field: string) => reads.some(read => readsWholeField(machine, read) && read.name === field)
    const record = (peer: NodeId, fact: string) =>
      signatures.set(peer - 1, `${signatures.get(peer - 1) ?? ''};${m} ${fact}`)
    visitSignatures(machine, state, isRead, record)
    texts.push(anonymousText(machine, state, isRead, node.self), ...ownEntries(machine, state, node.self, reads))
  }
  return { text: texts.join('|'), signatures: buckets.map(members => signatures.get(members[0] as number) ?? '') }
}

function readsWholeField(machine: AnyMachine, { machine: owner, name, own }: FieldRead): boolean {
  return owner === machine.name && !(own !== undefined && recordFieldShape(machine, name, own))
}

/** Describes the reads that concern only one field (`own`) of the node's own record in a map of records. */
function ownEntries(machine: AnyMachine, state: MachineState, self: NodeId, reads: readonly FieldRead[]): string[] {
  return reads.flatMap(({ machine: owner, name, own }) => {
    if (owner !== machine.name || own === undefined || !recordFieldShape(machine, name, own)) return []
    const entries = (state as unknown as Record<string, SortedMap<NodeId, Value>>)[name]
    const entry = entries?.get(self) as unknown as Record<string, Value> | undefined
    return [`${name} ${own} ${entry && key(entry[own] as Value)}`]
  })
}

/**
 * Returns the shape of `part` in the records of a variable that maps nodes to records. Returns `undefined` if the
 * variable has another shape, or the part can name a node.
 */
function recordFieldShape({ state }: AnyMachine, field: string, part: string): Shape | undefined {
  const shape = state.find(one => one.name === field)?.shape
  if (shape?.kind !== 'map' || shape.key.kind !== 'node' || shape.of.kind !== 'record') return undefined
  const found = shape.of.fields.find(one => one.name === part)?.shape
  return found && !containsNodeIds(found) ? found : undefined
}
