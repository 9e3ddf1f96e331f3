import { Breach } from '../core/machine.ts'
import type { Node } from '../core/stack.ts'
import type { Value } from '../core/value.ts'
import type { EventMismatch } from './events.ts'
import type { TraceInput } from './format.ts'
import { decode, encode, show } from './values.ts'

/** A change to the configuration of one machine on a running node. */
export type Configure = Extract<TraceInput, { kind: 'configure' }>

export function encodeConfigure({ stack }: Node, machine: string, fields: Readonly<Record<string, Value>>): Configure {
  const given = stack.machines.find(one => one.name === machine)?.config.filter(({ name }) => name in fields) ?? []
  return {
    kind: 'configure',
    machine,
    config: Object.fromEntries(given.map(({ name, shape }) => [name, encode(shape, fields[name])])),
  }
}

/** Returns the node with the change applied, or the reason why the change is invalid. */
export function reconfigured(node: Node, input: Configure): Node | EventMismatch {
  const at = node.stack.machines.findIndex(one => one.name === input.machine)
  const machine = node.stack.machines[at]
  if (!machine) return { path: ['input', 'machine'], why: `${node.stack.name} has no machine ${show(input.machine)}` }
  const given = { ...(node.contexts[at]?.config as Record<string, unknown>) }
  for (const [field, json] of Object.entries(input.config)) {
    const path = ['input', 'config', field]
    const shape = machine.config.find(one => one.name === field)?.shape
    if (!shape) return { path, why: `${machine.name} has no configuration ${show(field)}` }
    const read = decode(shape, json)
    if ('misfit' in read) return { path, why: `expected ${read.misfit.expected}, found ${read.misfit.found}` }
    given[field] = read.value
  }
  try {
    const made = machine.configure(node.self, given)
    if ('refused' in made) return { path: ['input', 'config'], why: made.refused.join('; ') }
    return { ...node, contexts: node.contexts.with(at, { self: node.self, config: made.config }) }
  } catch (error) {
    if (!(error instanceof Breach)) throw error
    return { path: ['input', 'config'], why: error.message }
  }
}
