import type { AnyMachine, MachineState } from '../core/machine.ts'
import type { NodeState, Stack } from '../core/stack.ts'
import { setOf, type Value } from '../core/value.ts'
import { type EventMismatch, encodeField } from './events.ts'
import type { Resumption } from './format.ts'
import { decode, type Json, show } from './values.ts'

/** The whole state of a node, with phases and armed timers. */
export function encodeSnapshot({ machines }: Stack, state: NodeState): Resumption['state'] {
  const fieldsOf = (machine: AnyMachine, own: object = {}) =>
    Object.fromEntries(Object.entries(own).map(([name, value]) => [name, encodeField(machine, name, value)]))
  return Object.fromEntries(machines.map((machine, i) => [machine.name, fieldsOf(machine, state[i])]))
}

/** The path of an error is relative to the header. */
export function decodeSnapshot({ machines }: Stack, snapshot: Resumption['state']): NodeState | EventMismatch {
  const states: MachineState[] = []
  for (const machine of machines) {
    const state: Record<string, Value> = {}
    for (const name of [
      ...(machine.phases.length > 0 ? ['phase'] : []),
      ...machine.state.map(one => one.name),
      'armed',
    ]) {
      const given = snapshot[machine.name]?.[name]
      const value = given === undefined ? undefined : decodeField(machine, name, given)
      if (value === undefined) {
        const why = `${machine.name}.${name} ${given === undefined ? 'is missing' : `cannot be ${show(given)}`}`
        return { path: ['resumes', 'state', machine.name, name], why }
      }
      state[name] = value
    }
    states.push(Object.freeze(state) as unknown as MachineState)
  }
  return states
}

function decodeField(machine: AnyMachine, name: string, json: Json): Value | undefined {
  if (name === 'phase') return machine.phases.find(one => one === json)
  if (name !== 'armed') return decoded(machine.state.find(one => one.name === name)?.shape, json)
  if (!Array.isArray(json)) return undefined
  const timers = json.map(timer =>
    decoded(
      machine.timers.find(one => one.name === timer?.kind),
      timer,
    ),
  )
  return timers.includes(undefined) ? undefined : setOf(timers as Value[])
}

function decoded(shape: Parameters<typeof decode>[0] | undefined, json: Json): Value | undefined {
  const read = shape && decode(shape, json)
  return read && 'value' in read ? (read.value as Value) : undefined
}
