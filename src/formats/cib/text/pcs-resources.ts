import { addToBundle } from './crm.ts'
import type { Draft } from './draft.ts'
import { type Attributes, type DraftElement, element, operation, readAgent, section } from './elements.ts'
import type { Position } from './lines.ts'
import { identifier, ParseError, type Words } from './words.ts'

/**
 * Applies one pcs command line to `draft`, the configuration under construction. `words` are the remaining arguments, and `flags` are
 * the `--options` from anywhere in the line.
 */
export type Command = (words: Words, draft: Draft, flags: ReadonlyMap<string, string>) => void

/** Reads the id of a resource. If the input has not defined that resource, the draft gains a placeholder for it. */
function named(words: Words, draft: Draft): DraftElement {
  return draft.resource(words.need('a resource'), words.start)
}

function allNamed(words: Words, draft: Draft): DraftElement[] {
  return words.all(identifier).map(id => draft.resource(id, words.start))
}

export function create(agent: (words: Words) => Attributes): Command {
  return (words, draft, flags) => {
    const at = words.start
    const one = draft.define('primitive', words.need('a name'), at, agent(words))
    words.take('params')
    settings(one, words, draft)
    const sort = words.take(/^(?:clone|promotable|master)$/) ?? ['clone', 'master'].find(flag => flags.has(flag))
    const clone = sort === undefined ? undefined : cloned(one, sort, words, draft)
    if (words.take('bundle')) draft.adopt(draft.resource(words.need('a bundle'), at, 'bundle'), one, at)
    const group = words.take('group') ? words.need('a group') : flags.get('group')
    if (group !== undefined) join(group, [one], at, draft, flags)
    settings(one, words, draft)
    if (flags.has('disabled')) draft.setMeta(clone ?? one, at, { 'target-role': 'Stopped' })
    // pcs adds default monitor operations, which `assume.ts` later supplies for the primitives in this set.
    draft.created.add(one)
  }
}

/** `[PARAMETERS] [op NAME OPTIONS …] [meta OPTIONS]`. An update replaces operations of the same name and role. */
function settings(one: DraftElement, words: Words, draft: Draft, updates = false): void {
  draft.set(one, one.name === 'clone' ? 'meta_attributes' : 'instance_attributes', words.pairs())
  while (words.sees(/^(?:op|meta)$/))
    if (words.take(/./) === 'meta') draft.set(one, 'meta_attributes', words.pairs())
    else
      while (words.sees(/^(?!(?:op|meta|clone|promotable|master|bundle|group)$)[\w-]+$/))
        addOperation(one, words, draft, updates)
}

function addOperation(one: DraftElement, words: Words, draft: Draft, replaces: boolean): void {
  const at = words.position
  const name = words.need('an operation')
  const op = operation(name, at, words.pairs(), name === 'monitor' ? '60s' : '0s')
  const { children } = section(one, 'operations', at)
  // The search counts towards the limit on the work that one input may cause.
  draft.spend(at, children.length)
  const old = replaces
    ? children.findIndex(({ attributes: a }) => a.name === name && a.role === op.attributes.role)
    : -1
  children[old < 0 ? children.length : old] = op
}

function cloned(one: DraftElement, sort: string, words: Words, draft: Draft, given?: string): DraftElement {
  const id = given ?? words.take(/^(?!meta$|op$)[^=]+$/) ?? `${one.attributes.id}-${sort === 'master' ? sort : 'clone'}`
  const clone = draft.define('clone', id, words.start)
  const former = draft.parents.get(one)
  draft.adopt(clone, one, words.start)
  if (former?.name === 'group' && draft.membersOf(former).length === 0) draft.remove(former, words.start)
  // pcs turns the constraints on a resource into constraints on its new clone.
  draft.spend(words.start, draft.constraints.size)
  for (const { name, attributes } of draft.constraints.values())
    for (const end of name === 'rsc_ticket' ? [] : ['rsc', 'with-rsc', 'first', 'then'])
      if (attributes[end] === one.attributes.id) attributes[end] = id
  if (sort !== 'clone') draft.setMeta(clone, words.start, { promotable: 'true' })
  do draft.set(clone, 'meta_attributes', words.pairs())
  while (words.take('meta'))
  return clone
}

/** Adds members to a group, which is created if necessary. They go at its end, unless `--before` or `--after` is given. */
function join(
  id: string,
  members: readonly DraftElement[],
  at: Position,
  draft: Draft,
  flags: ReadonlyMap<string, string>,
): void {
  const group = draft.resource(id, at, 'group')
  draft.defined.add(group)
  for (const one of members) draft.adopt(group, one, at)
  const beside = flags.get('before') ?? flags.get('after')
  if (beside === undefined) return
  draft.spend(at, group.children.length)
  const moved = group.children.splice(-members.length, members.length)
  const index = group.children.findIndex(one => one.attributes.id === beside)
  group.children.splice(index < 0 ? group.children.length : index + Number(flags.has('after')), 0, ...moved)
}

/** Takes these members out of a group or clone, or all members if none is given. A parent that becomes empty is removed. */
function dissolve(parent: DraftElement, members: readonly DraftElement[], at: Position, draft: Draft): void {
  if (parent.name === 'primitive') throw new ParseError(at, `the text does not show what is in ${parent.attributes.id}`)
  const leaving = members.length > 0 ? members : draft.membersOf(parent)
  const clone = draft.parents.get(parent)
  for (const one of leaving) draft.release(one, at)
  if (draft.membersOf(parent).length > 0) return
  // The only member of a cloned group takes the group's place.
  const [heir] = clone && leaving.length === 1 ? leaving : []
  if (heir) draft.release(parent, at)
  draft.remove(parent, at)
  if (clone && heir) draft.adopt(clone, heir, at)
}

/** The elements that a command changes when it names a resource. */
type Reach = (one: DraftElement, draft: Draft) => readonly DraftElement[]

/** Returns a command that sets these meta-attributes on each resource that it names. An empty value deletes the attribute. */
export function metaCommand(values: Readonly<Record<string, string>>, reach: Reach = one => [one]): Command {
  return (words, draft) => {
    for (const one of allNamed(words, draft))
      for (const reached of reach(one, draft)) draft.setMeta(reached, words.start, values)
  }
}

function parentsOf(one: DraftElement, draft: Draft): DraftElement[] {
  const parent = draft.parents.get(one)
  return parent ? [parent, ...parentsOf(parent, draft)] : []
}

/** pcs enables a clone or bundle together with the resource directly in it. */
const withWrapper: Reach = (one, draft) => {
  const wraps = ({ name }: DraftElement): boolean => name === 'clone' || name === 'bundle'
  return [one, ...(wraps(one) ? draft.membersOf(one) : parentsOf(one, draft).slice(0, 1).filter(wraps))]
}

const withRelatives: Reach = (one, draft) => [
  one,
  ...parentsOf(one, draft),
  ...draft.membersOf(one).flatMap(member => [member, ...draft.membersOf(member)]),
]

/** pcs unmanages primitives and bundles, and never a group or clone. */
const primitivesAndBundle: Reach = (one, draft) => [...(one.name === 'bundle' ? [one] : []), ...draft.primitivesOf(one)]

/** The command for a ban or a move. It adds the constraint that crm_resource leaves behind. */
function locationCommand(bans: boolean): Command {
  return (words, draft, flags) => {
    const [rsc, node] = [words.need('a resource'), words.need('a node (the text does not show where the resource ran)')]
    words.end()
    const ban = `cli-ban-${rsc}-on-${node}`
    const role = flags.has('master') || flags.has('promoted') ? 'Promoted' : 'Started'
    const [id, score] = bans ? [ban, '-INFINITY'] : [`cli-prefer-${rsc}`, 'INFINITY']
    draft.constraints.delete(ban)
    draft.constrain(element('rsc_location', words.start, { id, rsc, role, node, score }))
  }
}

const ungroup: Command = (words, draft) => dissolve(named(words, draft), allNamed(words, draft), words.start, draft)

/** The subcommands of `pcs resource`. */
export const resourceCommands = {
  create: create(readAgent),
  update: (words, draft) => settings(named(words, draft), words, draft, true),
  meta: (words, draft) => draft.set(named(words, draft), 'meta_attributes', words.pairs()),
  utilization: (words, draft) => draft.set(named(words, draft), 'utilization', words.pairs()),
  'op add': (words, draft) => addOperation(named(words, draft), words, draft, false),
  'op delete': (words, draft) => {
    const one = named(words, draft)
    const operations = section(one, 'operations')
    if (words.sees('monitor')) draft.created.delete(one)
    const which = Object.entries({ name: words.need('an operation'), ...words.attributes() })
    operations.children = operations.children.filter(op => which.some(([name, value]) => op.attributes[name] !== value))
  },
  clone: (words, draft) => cloned(named(words, draft), 'clone', words, draft),
  promotable: (words, draft) => cloned(named(words, draft), 'promotable', words, draft),
  master: (words, draft) => {
    const id = words.sees(/^(?!meta$)[^=]+$/, 1) ? words.need('a name') : undefined
    cloned(named(words, draft), 'master', words, draft, id)
  },
  unclone: (words, draft) => {
    const one = named(words, draft)
    const parent = draft.parents.get(one)
    if (parent?.name !== 'group') return dissolve(parent ?? one, [], words.start, draft)
    // A member leaves its cloned group, and the clone goes with the last one.
    draft.release(one, words.start)
    if (draft.membersOf(parent).length === 0) draft.remove(parent, words.start)
  },
  'group add': (words, draft, flags) => join(words.need('a group'), allNamed(words, draft), words.start, draft, flags),
  'group delete': ungroup,
  ungroup,
  'bundle create': (words, draft) => {
    const one = draft.define('bundle', words.need('a name'), words.start)
    while (words.more) {
      const keyword = words.need('a part of a bundle', /^(?:container|network|port-map|storage-map|meta)$/)
      const name =
        keyword === 'container'
          ? (words.take(/^(?:docker|podman|rkt)$/) ?? 'docker')
          : keyword.replace('-map', '-mapping')
      if (name === 'meta') draft.set(one, 'meta_attributes', words.pairs())
      else addToBundle(one, element(name, words.position, words.attributes()))
    }
  },
  delete: (words, draft) => {
    for (const one of allNamed(words, draft)) draft.remove(one, words.start)
  },
  disable: metaCommand({ 'target-role': 'Stopped' }),
  enable: metaCommand({ 'target-role': '' }, withWrapper),
  unmanage: metaCommand({ 'is-managed': 'false' }, primitivesAndBundle),
  manage: metaCommand({ 'is-managed': '' }, withRelatives),
  ban: locationCommand(true),
  'move-with-constraint': locationCommand(false),
  move: (words, draft, flags) => {
    locationCommand(false)(words, draft, flags)
    draft.assume(words.start, 'a move is assumed to leave its constraint behind, as it does before pcs 0.11')
  },
  clear: (words, draft) => {
    const [rsc, node] = [words.need('a resource'), words.take(identifier)]
    draft.unconstrain(
      words.start,
      ({ attributes: a }) => a.rsc === rsc && /^cli-/.test(a.id ?? '') && (node ?? a.node) === a.node,
    )
  },
} as const satisfies Readonly<Record<string, Command>>
