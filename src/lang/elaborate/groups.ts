import type { Config, Ident, ModelDecl, ModelPart } from '../tree.ts'
import type { TStack } from '../typed.ts'
import { didYouMean, type Module, type Program, report, warn } from './context.ts'
import { refuseRepeatedGroups } from './repeats.ts'
import type { Placed } from './world.ts'

type Nodes = Extract<ModelPart, { kind: 'nodes' }>

/** A group where its stack was named, with the count and the settings that derived models gave it since. */
export interface Group extends Placed<Nodes & { readonly stack: Ident; readonly count: number }> {
  readonly configs: readonly Placed<Config>[]
}

/**
 * The node groups of the last model in a chain of derivation. A model with a `nodes` line without `of` changes the groups that it names
 * and keeps the others. If all its lines have `of`, they replace the inherited groups.
 */
export function groupsOf(program: Program, chain: readonly { decl: ModelDecl; module: Module }[]): Group[] {
  let groups: Group[] = []
  for (const { decl, module } of chain) {
    const lines = decl.parts.filter(part => part.kind === 'nodes')
    const whole = lines.flatMap(line => declared(line, module) ?? [])
    if (whole.length < lines.length) for (const line of lines) groups = changed({ program, module }, groups, line)
    else if (whole.length > 0) {
      warnDropped({ program, module }, decl, groups, whole)
      groups = whole
    }
    // A base is checked where it is declared.
    if (decl === chain.at(-1)?.decl && groups[0]) refuseRepeatedGroups({ program, module }, lines, nameOf(groups[0]))
  }
  return groups
}

type Where = { readonly program: Program; readonly module: Module }

function declared(line: Nodes, module: Module): Group | undefined {
  return (
    line.stack && {
      part: { ...line, stack: line.stack, count: line.count ?? 0 },
      module,
      configs: configsIn(line, module),
    }
  )
}

function configsIn({ configs }: Nodes, module: Module): Placed<Config>[] {
  return configs.map(part => ({ part, module }))
}

function nameOf({ part }: Group): string {
  return (part.group ?? part.stack).text
}

function changed(where: Where, groups: Group[], line: Nodes): Group[] {
  const name = (line.group ?? line.stack)?.text
  const at = groups.findIndex(one => (name === undefined ? groups.length === 1 : nameOf(one) === name))
  const [before, whole] = [groups[at], declared(line, where.module)]
  if (whole) return before ? groups.with(at, whole) : [...groups, whole]
  if (!before) {
    report(where, 'MU055', (line.group ?? line).span, ...noGroup(line, groups))
    return groups
  }
  const configs = [...before.configs, ...configsIn(line, where.module)]
  return groups.with(at, { ...before, part: { ...before.part, count: line.count ?? before.part.count }, configs })
}

function noGroup({ group, count = 1 }: Nodes, groups: readonly Group[]): [message: string, hint: string] {
  const names = groups.flatMap(one => one.part.group?.text ?? [])
  const fresh = `name their stack: \`nodes ${group ? `${group.text}: ` : ''}${count} of Stack\``
  if (groups.length === 0) return ['these nodes have no stack', fresh]
  if (group) return [`there is no group \`${group.text}\` to change`, didYouMean(group.text, names) ?? fresh]
  return ['there are several groups', `name one: \`nodes ${names[0] ?? 'name'}: ${count}\``]
}

/** Warns when a derived model drops groups, unless its new group names suggest a deliberate new layout. */
function warnDropped(where: Where, decl: ModelDecl, before: readonly Group[], now: readonly Group[]): void {
  const [old, kept] = [before.map(nameOf), now.map(nameOf)]
  const dropped = old.filter(name => !kept.includes(name))
  const [first] = now
  const stays = (group: Group) => now.some(one => one.part.stack.text === group.part.stack.text)
  const isNewLayout = kept.some(name => !old.includes(name)) && (before.length === 1 || before.every(stays))
  if (!first || dropped.length === 0 || isNewLayout) return
  const { group, count, span } = first.part
  warn(
    where,
    'MU083',
    span,
    `${decl.name.text} drops ${dropped.map(name => `\`${name}\``).join(', ')} of ${decl.base?.text}: lines with \`of\` replace all groups`,
    `\`nodes ${group?.text ?? 'name'}: ${count}\`, without \`of\`, changes one group and keeps the others`,
  )
}

/** Whether a scenario's setting is meant for a group with this stack. One for an unknown machine goes to all groups, which report it. */
export function appliesTo(config: Config, stack: TStack, all: readonly TStack[]): boolean {
  if (config.kind === 'setting') return true
  const hasMachine = ({ machines }: TStack): boolean => machines.some(one => one.name === config.machine.text)
  return hasMachine(stack) || !all.some(hasMachine)
}
