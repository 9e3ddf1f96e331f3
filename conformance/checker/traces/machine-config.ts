import type { Node } from '../../../src/core/stack.ts'

/** The configuration of one machine of a node, if it has that machine. */
export function configOf<Config>({ stack, contexts }: Node, machine: string): Config | undefined {
  return contexts[stack.machines.findIndex(one => one.name === machine)]?.config as Config | undefined
}
