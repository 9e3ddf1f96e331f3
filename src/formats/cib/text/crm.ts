import { readXml } from '../xml.ts'
import { crmConstraints, crmRule } from './crm-constraints.ts'
import type { Draft } from './draft.ts'
import { append, type DraftElement, descendants, element, nvpair, operation, readAgent, section } from './elements.ts'
import type { Position } from './lines.ts'
import { entry, identifier, type Pair, ParseError, scoreOf, type Words } from './words.ts'

type Read = (words: Words, draft: Draft) => void

/** Applies one statement of `crm configure` to the draft. */
export function readCrm(words: Words, draft: Draft): void {
  const keyword = words.need('a statement of crm configure')
  const constraint = entry(crmConstraints, keyword)?.(words)
  const read = entry(statements, keyword)
  if (!constraint && !read) throw new ParseError(words.start, `crm configure ${keyword} is not supported`)
  read?.(words, draft)
  words.end()
  if (constraint) draft.constrain(constraint)
}

const changesNothing: Read = words => void words.all(/^/)

const statements: Readonly<Record<string, Read>> = {
  node,
  primitive: (words, draft) => primitive('primitive', words, draft),
  rsc_template: (words, draft) => primitive('template', words, draft),
  group: (words, draft) => collective('group', words, draft),
  modgroup,
  monitor,
  clone: (words, draft) => collective('clone', words, draft),
  ms: promotable,
  master: promotable,
  bundle,
  property: (words, draft) => options(words, draft, 'crm_config', 'cluster_property_set'),
  rsc_defaults: (words, draft) => options(words, draft, 'rsc_defaults', 'meta_attributes'),
  op_defaults: (words, draft) => options(words, draft, 'op_defaults', 'meta_attributes'),
  fencing_topology: topology,
  tag: (words, draft) => addTag(words.need('a name', /./).replace(/:$/, ''), words, draft),
  delete: (words, draft) => {
    for (const id of words.all(identifier))
      if (!draft.constraints.delete(id)) draft.remove(draft.resource(id, words.start), words.start)
  },
  // Alerts do not affect scheduling.
  alert: changesNothing,
  show: changesNothing,
  commit: changesNothing,
  verify: changesNothing,
}

export function addTag(id: string, words: Words, draft: Draft): DraftElement {
  const references = words.all(identifier).map(one => element('obj_ref', words.start, { id: one }))
  return append(section(draft.others, 'tags'), element('tag', words.start, { id }, references))
}

function node(words: Words, draft: Draft): void {
  const id = words.attributes().id ?? words.take(/:$/)?.slice(0, -1)
  const [uname = '', type] = words.need('the name of a node', /^[\w.-]+(?::\w+)?$/).split(':')
  const read = element('node', words.start, {
    id,
    uname,
    type: type === 'normal' ? undefined : type,
    ...words.attributes(),
  })
  sets(words, read)
  words.end()
  draft.nodes.set(uname, read)
  draft.complete.add('nodes')
}

function primitive(kind: string, words: Words, draft: Draft): void {
  const id = words.need('a name')
  const template = words.take(/^@/)?.slice(1)
  const agent = template === undefined ? readAgent(words, draft.conventions.agents) : { template }
  const one = draft.define(kind, id, words.start, { ...agent, ...words.attributes(/^description=/) })
  // The word `params` may be left out.
  draft.set(one, 'instance_attributes', words.pairs())
  for (sets(words, one); words.sees(/^(?:op|operations)$/); sets(words, one)) {
    const at = words.position
    const operations = section(one, 'operations', at)
    if (words.take(/./) === 'operations') Object.assign(operations.attributes, words.attributes())
    else {
      const [name, pairs] = [words.need('an operation'), words.pairs()]
      const interval = name === 'monitor' && draft.conventions.recurring ? usualInterval(pairs) : undefined
      sets(words, append(operations, operation(name, at, pairs, interval)), /^op_(?:params|meta)$/)
    }
  }
}

/** Two monitors of one resource need different intervals. */
function usualInterval(pairs: readonly Pair[]): string {
  return pairs.some(({ name, value }) => name === 'role' && /^(?:promoted|master)$/i.test(value)) ? '61s' : '60s'
}

function collective(kind: string, words: Words, draft: Draft): DraftElement {
  const id = words.need('a name')
  const members = [words.need('a resource'), ...words.all(/^(?!meta$|params$|utilization$)[^=]+$/)]
  const one = draft.define(kind, id, words.start, words.attributes(/^description=/))
  for (const member of members) draft.adopt(one, draft.resource(member, words.start), words.start)
  draft.set(one, 'instance_attributes', words.pairs())
  sets(words, one)
  return one
}

/** `GROUP add MEMBER [after|before OTHER]`, or `GROUP remove MEMBER`. */
function modgroup(words: Words, draft: Draft): void {
  const id = words.need('a group')
  const adds = words.need('"add" or "remove"', /^(?:add|remove)$/) === 'add'
  const name = words.need('a resource')
  const side = adds ? words.take(/^(?:after|before)$/) : undefined
  const beside = side && words.need('a member of the group')
  words.end()
  const group = draft.resources.get(id)
  if (group?.name !== 'group') throw new ParseError(words.start, `the text does not show the group ${id}`)
  const needed = adds ? beside : name
  if (needed !== undefined && !draft.membersOf(group).some(one => one.attributes.id === needed))
    throw new ParseError(words.start, `${needed} is not in ${id}`)
  const member = draft.resource(name, words.start)
  if (!adds) {
    draft.release(member, words.start)
    return
  }
  draft.adopt(group, member, words.start)
  if (beside === undefined) return
  draft.spend(words.start, group.children.length)
  group.children.pop()
  group.children.splice(
    group.children.findIndex(one => one.attributes.id === beside) + Number(side === 'after'),
    0,
    member,
  )
}

/** `RESOURCE[:ROLE] INTERVAL[:TIMEOUT]` */
function monitor(words: Words, draft: Draft): void {
  const [id = '', role] = words.need('a resource', /^[\w.-]+(?::\w+)?$/).split(':')
  const [interval = '', timeout] = words.need('an interval', /^\d\w*(?::\d\w*)?$/).split(':')
  const operations = section(draft.resource(id, words.start), 'operations', words.start)
  append(operations, element('op', words.start, { name: 'monitor', interval, timeout, role }))
}

function promotable(words: Words, draft: Draft): void {
  draft.setMeta(collective('clone', words, draft), words.start, { promotable: 'true' })
}

function bundle(words: Words, draft: Draft): void {
  const one = draft.define('bundle', words.need('a name'), words.start, words.attributes())
  for (; words.more; sets(words, one)) {
    const at = words.position
    const name = words.need(
      'a part of a bundle',
      /^(?:docker|podman|rkt|network|storage|(?:port|storage)-mapping|primitive)$/,
    )
    if (name === 'primitive') draft.adopt(one, draft.resource(words.need('a resource'), at), at)
    else addToBundle(one, element(name, at, words.attributes()))
  }
}

/** `ID PATH [attributes …] [meta …] [select KIND…] [to RECIPIENT | to { RECIPIENT [attributes …] [meta …] }]…` */
export function readAlert(words: Words): DraftElement {
  const head = { id: words.need('a name'), path: words.need('the path of an agent', /./) }
  const alert = element('alert', words.start, { ...head, ...words.attributes(/^description=/) })
  for (sets(words, alert); words.more; sets(words, alert)) {
    const at = words.position
    if (words.take('select')) {
      append(alert, element('select', at, {}, selection(words)))
      continue
    }
    words.need('"to" or "select"', 'to')
    const braced = words.take('{')
    const value = words.need('a recipient', /^/)
    sets(words, append(alert, element('recipient', at, { value, ...words.attributes(/^description=/) })))
    if (braced) words.need('"}"', '}')
  }
  return alert
}

function selection(words: Words): DraftElement[] {
  const kinds: DraftElement[] = []
  while (words.sees(/^(?:nodes|fencing|resources|attributes)$/) && !words.sees(/=/, 1)) {
    const kind = element(`select_${words.take(/./)}`, words.start)
    kinds.push(kind)
    if (!words.take('{')) continue
    kind.children = words.all(/^[^}]+$/).map(name => element('attribute', kind, { name }))
    words.need('"}"', '}')
  }
  return kinds
}

export function addToBundle(bundle: DraftElement, one: DraftElement): void {
  const holder = entry({ 'port-mapping': 'network', 'storage-mapping': 'storage' }, one.name)
  if (holder) append(section(bundle, holder, one), one)
  else Object.assign(section(bundle, one.name, one).attributes, one.attributes)
}

function sets(words: Words, holder: DraftElement, keywords = /^(?:params|attributes|meta|utilization)$/): void {
  for (let at = words.position; words.sees(keywords); at = words.position) {
    const keyword = words.need('', keywords)
    const kind = keyword.endsWith('meta')
      ? 'meta_attributes'
      : keyword === 'utilization'
        ? keyword
        : 'instance_attributes'
    append(holder, set(kind, words, at))
  }
}

/** `[$id=ID | ID:] [SCORE:] [rule …] name=value … @reference …` */
function set(kind: string, words: Words, at: Position): DraftElement {
  const given = words.attributes(/^\$id(?:-ref)?=/)
  const id = words.take(/^(?!inf:)[a-z_][^=]*:$/i)?.slice(0, -1)
  const score = words.take(/^[^=]+:$/)?.slice(0, -1)
  const one = element(kind, at, { id, score: score && scoreOf(score), ...given })
  while (words.take('rule')) append(one, crmRule(words))
  while (words.sees(/^[^=\s(]+=|^@/)) {
    for (const pair of words.pairs()) {
      const [, own, name = pair.name] = /^\$([^:]+):(.*)$/.exec(pair.name) ?? []
      Object.assign(append(one, nvpair({ ...pair, name })).attributes, own && { id: own })
    }
    const [reference, name] = words.take(/^@/)?.slice(1).split(':') ?? []
    if (reference) append(one, element('nvpair', at, { 'id-ref': reference, name }))
  }
  return one
}

function options(words: Words, draft: Draft, where: string, kind: string): void {
  const holder = section(draft.others, where)
  if (words.sees(/^[^$=][^=]*=/)) draft.set(holder, kind, words.pairs())
  else {
    const one = set(kind, words, words.start)
    words.end()
    draft.spend(one, holder.children.length)
    const { id } = one.attributes
    holder.children = [...holder.children.filter(other => id === undefined || other.attributes.id !== id), one]
  }
  // A text that lists the nodes is the full output of `show`, not single commands.
  if (where === 'crm_config' && draft.complete.has('nodes')) draft.complete.add('properties')
}

/** Parses `[TARGET:] DEVICES …`, where each word is a level. Levels without a target apply to all nodes. */
function topology(words: Words, draft: Draft): void {
  while (words.more) {
    const at = words.position
    const target = words.take(/:/)?.replace(/:$/, '') ?? 'pattern:.*'
    for (const [i, devices] of words.all(/^[^:]*$/).entries()) addLevel(draft, at, target, String(i + 1), devices)
  }
}

/** Adds a fencing level. `target` has the syntax of crmsh or pcs. */
export function addLevel(draft: Draft, at: Position, target: string, index: string, devices: string): void {
  const [, pattern] = /^(?:pattern:|regexp%)(.*)$/.exec(target) ?? []
  const [, name, value] = /^(?:attr:|attrib%)?([^=]+)=(.*)$/.exec(target) ?? []
  const appliesTo = pattern
    ? { 'target-pattern': pattern }
    : name
      ? { 'target-attribute': name, 'target-value': value }
      : { target: target.replace(/^node%/, '') }
  append(section(draft.others, 'fencing-topology'), element('fencing-level', at, { ...appliesTo, index, devices }))
}

/** Reads an element that crmsh prints as XML because its own syntax cannot express it. */
export function readCrmXml(xml: string, at: Position, draft: Draft): void {
  const { root, diagnostics } = readXml(xml, '')
  if (!root) throw new ParseError(at, diagnostics[0]?.message ?? 'expected XML')
  const placed = (one: DraftElement): DraftElement => element(one.name, at, one.attributes, one.children.map(placed))
  const one = placed(root)
  const where = sectionFor(one)
  if (where) append(section(draft.others, where), one)
  else if (one.name.startsWith('rsc_')) draft.constrain(one)
  else if (one.name === 'node') draft.nodes.set(one.attributes.uname ?? '', one)
  else if (one.name === 'fencing-topology') section(draft.others, one.name).children = one.children
  else if (resources.test(one.name)) defineAll(one, draft)
  else throw new ParseError(at, `the text does not show where this ${one.name} belongs`)
}

export function sectionFor(one: DraftElement): string | undefined {
  if (one.name !== 'meta_attributes')
    return entry({ cluster_property_set: 'crm_config', alert: 'alerts', tag: 'tags' }, one.name)
  const ofOperations = descendants(one).some(
    ({ name, attributes }) =>
      name === 'op_expression' || /^(?:timeout|on-fail|record-pending)$/.test(attributes.name ?? ''),
  )
  return ofOperations ? 'op_defaults' : 'rsc_defaults'
}

const resources = /^(?:primitive|template|group|clone|master|bundle)$/

function defineAll(given: DraftElement, draft: Draft): DraftElement {
  const one = draft.define(given.name.replace('master', 'clone'), given.attributes.id ?? '', given, given.attributes)
  for (const child of given.children)
    if (resources.test(child.name)) draft.adopt(one, defineAll(child, draft), given)
    else append(one, child)
  if (given.name === 'master') draft.setMeta(one, given, { promotable: 'true' })
  return one
}
