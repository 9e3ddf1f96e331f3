import type { Operation, ResourceEntry } from '../../gen/policy/cib.ts'
import type { Rule } from '../../gen/policy/values.ts'
import { List, rec } from '../core/value.ts'
import { readRole } from '../formats/cib/data-types.ts'
import { childrenOf, type Element, eachChild, within } from '../formats/cib/xml.ts'
import { blocksOf, utilizationOf } from './blocks.ts'
import { type Document, resolved } from './document.ts'
import { make, readingOf, valuesOf } from './records.ts'
import { isRemoteConnection, pairIn } from './remotes.ts'
import { isRestartSet, restartBansIn } from './restart-marks.ts'

const sorts = { primitive: 'Primitive', group: 'Group', clone: 'Clone', master: 'Clone', bundle: 'Bundle' } as const

/** A configured resource, with its template applied. */
export interface Configured {
  readonly element: Element
  readonly entry: ResourceEntry
}

/** All resources, each after its parent. */
export function resourcesOf(document: Document): readonly Configured[] {
  // A simulation mutates the status, so only a CIB without one is cached.
  if (document.status?.children.length) return resourcesIn(document)
  const known = byRoot.get(document.root)
  if (known?.now === document.now) return known.resources
  const resources = resourcesIn(document)
  byRoot.set(document.root, { now: document.now, resources })
  return resources
}

/** A cache, because admitting a CIB, finding its limitations and reading its parameters all need the resources. */
const byRoot = new WeakMap<Element, { readonly now: number; readonly resources: readonly Configured[] }>()

function resourcesIn(document: Document): readonly Configured[] {
  const all: Configured[] = []
  const add = (given: Element, parent: number | null): number | undefined => {
    const sort = sorts[given.name as keyof typeof sorts]
    if (sort === undefined || given.attributes.id === undefined) return undefined
    const element = withTemplate(document, given)
    const at = all.length
    all.push({ element, entry: entryOf(document, element, sort, parent) })
    const members = element.children.flatMap(child => add(child, at) ?? [])
    if (members.length > 0)
      all[at] = { element, entry: make.resource({ ...(all[at] as Configured).entry, members: new List(members) }) }
    return at
  }
  for (const child of document.resources) add(child, null)
  const indices = new Map(all.map(({ entry }, at) => [entry.name, at]))
  const locks = locksIn(document)
  const bans = restartBansIn(document.configuration)
  return all.map(one => {
    const linked = withLinks(one, indices, locks.get(one.entry.name))
    const hosts = one.element.children.some(isRestartSet) ? [''] : bans.get(one.entry.name)
    return { ...one, entry: hosts ? withRestarts(linked, hosts) : linked }
  })
}

/** Adds the internal meta-attribute `#restart`, from which `spec/cluster/recovery.mu` learns that a start will follow. */
function withRestarts(entry: ResourceEntry, hosts: readonly string[]): ResourceEntry {
  const blocks = hosts.map(host => make.block({ rule: always, values: valuesOf([['#restart', host]]) }))
  return make.resource({ ...entry, meta: new List([...blocks, ...entry.meta.items]) })
}

type Lock = Readonly<Record<'#locked-to' | '#locked-since', string>>

/** The shutdown locks that histories record, by resource. */
function locksIn({ status }: Document): ReadonlyMap<string, Lock> {
  const locks = new Map<string, Lock>()
  for (const state of childrenOf(status, 'node_state'))
    for (const { attributes } of eachChild(within(state, 'lrm', 'lrm_resources'), /shutdown-lock/)) {
      const since = attributes['shutdown-lock'] ?? '0'
      if (since !== '0')
        locks.set(attributes.id ?? '', { '#locked-to': state.attributes.uname ?? '', '#locked-since': since })
    }
  return locks
}

/** Adds internal meta-attributes, whose names begin with `#`: the container's index, the reconnect interval and the shutdown lock. */
function withLinks(
  { element, entry }: Configured,
  indices: ReadonlyMap<string, number>,
  lock: Lock | undefined,
): ResourceEntry {
  const container = indices.get(pairIn(element, 'meta_attributes', 'container') ?? '')
  const pause = isRemoteConnection(element.attributes)
    ? pairIn(element, 'instance_attributes', 'reconnect_interval')
    : undefined

  if (container === undefined && pause === undefined && !lock) return entry
  const links = {
    ...lock,

    ...(container !== undefined && { '#container': String(container) }),
    ...(pause && { '#pause': pause }),
  }
  const block = make.block({ rule: always, values: valuesOf(Object.entries(links)) })
  return make.resource({ ...entry, meta: new List([block, ...entry.meta.items]) })
}

function entryOf(
  document: Document,
  element: Element,
  sort: ResourceEntry['sort'],
  parent: number | null,
): ResourceEntry {
  const { id = '', class: standard = '', provider = '', type = '' } = element.attributes
  const meta = [...blocksOf(document, element, 'meta_attributes').items, ...utilizationOf(document, element)]

  return make.resource({
    name: id,
    sort,
    parent,
    members: new List<number>([]),
    class: standard,
    provider,
    type,
    meta: new List(element.name === 'master' ? [promotable, ...meta] : meta),
    operations: new List(operationsOf(document, element)),
  })
}

const always = rec({ kind: 'Known', holds: true }) as Rule

const promotable = make.block({ rule: always, values: valuesOf([['promotable', 'true']]) })

function operationsOf(document: Document, element: Element): Operation[] {
  const [holder] = childrenOf(element, 'operations')
  return childrenOf(holder && resolved(document, holder), 'op').map(op => {
    if (op.children.length > 0) return operationOf(document, op)
    let written = ''
    for (const name in op.attributes) if (name !== 'id') written += `${name}\0${op.attributes[name]}\0`
    const operation = operationCache.get(written) ?? operationOf(document, op)
    if (operationCache.size < 10_000) operationCache.set(written, operation)
    return operation
  })
}

/** A cache, because thousands of resources share a few operation definitions. */
const operationCache = new Map<string, Operation>()

function operationOf(document: Document, op: Element): Operation {
  const { name = '', interval, role } = op.attributes
  return make.operation({
    name,
    interval: Math.max(0, readingOf(interval ?? '0').ms ?? 0),
    role: readRole(role),
    values: valuesOf(Object.entries(op.attributes).filter(([key]) => key !== 'id')),
    blocks: blocksOf(document, op, 'meta_attributes'),
  })
}

/** Applies a resource's template. The resource's own attributes win, and so do its operations with the same name and role. */
function withTemplate(document: Document, element: Element): Element {
  const { template: reference } = element.attributes
  const template = reference === undefined ? undefined : document.byId(reference)
  if (template?.name !== 'template') return element
  const own = childrenOf(element, 'operations')[0]
  const inherited = childrenOf(template, 'operations')[0]
  const keyOf = ({ attributes: { name, role } }: Element) =>
    `${name} ${role === undefined || readRole(role) === 2 || readRole(role) === 3 ? '' : role}`
  const kept = new Set(own?.children.map(keyOf))
  const operations = own &&
    inherited && { ...own, children: [...own.children, ...inherited.children.filter(op => !kept.has(keyOf(op)))] }
  const rest = [...template.children, ...element.children]
  return {
    ...element,
    attributes: { ...template.attributes, ...element.attributes },
    children: operations ? [...rest.filter(child => child !== own && child !== inherited), operations] : rest,
  }
}
