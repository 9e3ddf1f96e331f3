import type { NodeId } from './machine.ts'
import type { Node, Stack } from './stack.ts'

/** Configures a stack for one node. `settings` is keyed by machine name. Throws if the spec rejects the settings. */
export function configureNode(
  stack: Stack,
  self: NodeId,
  settings: Readonly<Record<string, Readonly<Record<string, unknown>>>> = {},
): Node {
  const unknown = Object.keys(settings).find(name => !stack.machines.some(one => one.name === name))
  if (unknown !== undefined) throw new Error(`the stack ${stack.name} has no machine ${unknown}`)
  const contexts = stack.machines.map(machine => {
    const made = machine.configure(self, settings[machine.name] ?? {})
    if ('refused' in made) throw new Error(`${machine.name} on node ${self}: ${made.refused.join('; ')}`)
    return { self, config: made.config }
  })
  return { stack, self, contexts }
}
