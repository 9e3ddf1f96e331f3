import type { Stack } from '../../../src/core/stack.ts'
import type { Reads } from './reads.ts'

/** The fields of one machine that invariants read. */
export interface MachineFields {
  readonly machine: string
  readonly names: readonly string[]
  /** The index of the first of them in the list of all such fields. */
  readonly first: number
}

/** The position of each machine in a node's state, and the machines that invariants read. */
export interface StackLayout {
  readonly of: ReadonlyMap<string, number>
  readonly read: readonly (MachineFields & { readonly position: number })[]
}

/** All fields that properties read, machine by machine. */
export function fieldsOf(reads: readonly Reads[]): MachineFields[] {
  let first = 0
  const machines = new Set(reads.flatMap(one => [...one.fields.keys()]))
  return [...machines].map(machine => {
    const names = [...new Set(reads.flatMap(one => [...(one.fields.get(machine) ?? [])]))]
    const made = { machine, names, first }
    first += names.length
    return made
  })
}

export function layoutIn({ machines }: Stack, fields: readonly MachineFields[]): StackLayout {
  const of = new Map(machines.map(({ name }, position) => [name, position]))
  const read = fields.flatMap(one => {
    const position = of.get(one.machine)
    return position === undefined ? [] : [{ ...one, position }]
  })
  return { of, read }
}
