import type { AnyMachine, Context } from './machine.ts'
import { sourceNameOf } from './source-names.ts'
import type { Node } from './stack.ts'
import { key, type Value } from './value.ts'

type Config = Readonly<Record<string, Value>>

function deployedConfig(machine: AnyMachine, { self, config }: Context<unknown>): Config | string {
  const isOwn = ([name]: readonly [string, Value]): boolean =>
    !machine.config.some(one => one.name === name && one.deployed)
  const made = machine.configure(self, Object.fromEntries(Object.entries(config as Config).filter(isOwn)))
  return 'refused' in made ? made.refused.join('; ') : (made.config as Config)
}

/** The settings, as `Machine.setting`, that lack their `deployed` value on some of these nodes. */
export function departuresOf(nodes: readonly Node[]): string[] {
  const all = nodes.flatMap(({ stack, contexts }) =>
    stack.machines.flatMap((machine, i) => {
      const fields = machine.config.filter(one => one.deployed)
      if (fields.length === 0) return []
      const context = contexts[i] as Context<Config>
      const deployed = deployedConfig(machine, context)
      const differing = fields.filter(
        ({ name }) => typeof deployed === 'string' || key(context.config[name] ?? null) !== key(deployed[name] ?? null),
      )
      return differing.map(one => `${machine.name}.${sourceNameOf(one)}`)
    }),
  )
  return [...new Set(all)]
}
