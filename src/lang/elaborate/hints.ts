import { foreignFunction } from '../hints/names.ts'
import { didYouMean } from '../near.ts'
import type { TExpr, Type } from '../typed.ts'
import type { Scope } from './context.ts'
import { fits } from './types.ts'

const bare = 'a machine refers to its own fields without a prefix: `count`, `config.peers`; its node is `self`'

/** A hint for a name that exists, but needs another syntax in this scope. */
export function scopeHint({ hints, machine, model, module, configuring }: Scope, name: string): string | undefined {
  if (hints?.has(name)) return hints.get(name)
  if (machine?.config.has(name)) return `write \`config.${name}\``
  if (machine?.timers.has(name)) return `write \`armed(${name})\``
  if (machine?.fns.has(name) || module.fns.has(name)) return `it is a function: write \`${name}(…)\``
  if (!model || configuring) return undefined
  const has = (one: string) => model.machine(one)?.state.some(field => field.name === name)
  const monitor = [...model.monitors.keys()].find(has)
  if (monitor) return `write \`${monitor}.${name}\``
  const [group] = [...model.groups].find(([, machines]) => name === 'phase' || machines.some(has)) ?? []
  return group && `quantify over nodes: \`forall n in ${group}: n.${name} …\``
}

export function monitorHint({ model, module }: Scope, name: string): string | undefined {
  const meaning = module.visible.get(name)
  if (!model || meaning?.kind !== 'machine') return undefined
  return meaning.decl.kind === 'monitor'
    ? `the model needs \`monitors ${name}\``
    : 'a property quantifies over nodes: `forall n in nodes: n.…`'
}

export function writeHint({ machine, locals }: Scope, name: string): string {
  if (name === 'config' || machine?.config.has(name)) return 'the configuration is read-only'
  if (name === 'phase') return 'write `become Phase`'
  if (['self', 'this', 'state'].includes(name)) return bare
  return (
    didYouMean(name, [...(machine?.fields.keys() ?? []), ...locals.keys()]) ?? `\`let ${name} = …\` declares a local`
  )
}

/** A hint for a field access on a value that is not a record. */
export function fieldsHint({ model }: Scope, base: TExpr, name: string): string | undefined {
  if (base.kind === 'self') return bare
  if (base.type.kind === 'option') return 'it may be `None`: use `match`, or `?? otherwise`'
  if (base.type.kind === 'enum') return 'use `match` to destructure a case'
  if (base.type.kind !== 'node') return foreignFunction(name)
  return model
    ? `this is an id; its node is found by \`exists n in nodes: n.id == … and n.${name} …\``
    : 'a machine learns of other nodes by messages only'
}

export function mismatchHint(found: Type, wanted: Type): string | undefined {
  if (wanted.kind === 'option' && fits(found, wanted.of)) return 'write `Some(…)`'
  if (found.kind === 'option' && fits(found.of, wanted)) return 'it may be `None`: use `match`, or `?? otherwise`'
  if (wanted.kind === 'set' && fits(found, wanted.of)) return 'a singleton set is `{ x }`'
  if (wanted.kind === 'list' && fits(found, wanted.of)) return 'a singleton list is `[x]`'
  if (wanted.kind === 'set' && found.kind === 'list') return 'a set is `{ a, b }`, or `toSet(list)`'
  if (wanted.kind === 'duration' && found.kind === 'int') return 'a duration has a unit: `500ms`, `n * 1s`'
  if (wanted.kind === 'enum' && found.kind === 'text') return `cases have no quotes: \`${wanted.cases[0]?.name}\``
  if (wanted.kind === 'bool') return 'only `bool` is true or false: compare, as in `x != None` or `size(xs) > 0`'
  const kinds = [found, wanted].map(type => (type.kind === 'option' ? type.of : type).kind)
  return kinds.includes('view') && kinds.includes('node') ? 'the id of a node `n` is `n.id`' : undefined
}
