import { nearest } from '../../nearest.ts'
import { readRole } from '../data-types.ts'
import { mayHold } from '../defects.ts'
import { type Draft, top } from './draft.ts'
import { append, type DraftElement, descendants, element, pairsAt, section, valuesIn } from './elements.ts'
import { fitToStatus } from './fit-to-status.ts'
import type { Position } from './lines.ts'
import type { Status } from './status.ts'

/** Fills in missing configuration with common, sound values, so that findings come from the posted text and not from its gaps. */
export function complete(draft: Draft, status: Status): void {
  fitToStatus(draft, status)
  namedResources(draft, status)
  shapeResources(draft, status)
  nodes(draft, status)
  fencing(draft, status)
  promotion(draft, status)
  if (!status.at)
    draft.assume(top, 'the text has no status: all nodes are assumed to be online, and nothing to run yet')
}

function some(names: readonly (string | undefined)[]): string {
  return names.length > 8 ? `${names.slice(0, 8).join(', ')} and ${names.length - 8} more` : names.join(', ')
}

/** The resources that a constraint names, each with its role or action. */
function operandsOf({
  attributes: a,
  children,
}: DraftElement): readonly (readonly [string | undefined, string | undefined])[] {
  return [
    [a.rsc, a['rsc-role'] ?? a.role ?? children[0]?.attributes.role],
    [a['with-rsc'], a['with-rsc-role']],
    [a.first, a['first-action']],
    [a.then, a['then-action']],
    ...children.flatMap(({ name, attributes, children: members }) =>
      name === 'resource_set'
        ? members.map(one => [one.attributes.id, attributes.role ?? attributes.action] as const)
        : [],
    ),
  ]
}

function namedResources(draft: Draft, status: Status): void {
  const tags = new Set(section(draft.others, 'tags').children.map(one => one.attributes.id))
  const promoted = new Set<DraftElement>()
  for (const constraint of draft.constraints.values())
    for (const [id, how = ''] of operandsOf(constraint)) {
      if (id === undefined || tags.has(id)) continue
      const one = draft.resource(id, constraint)
      if (readRole(how) > readRole('Started') || how.endsWith('mote')) promoted.add(one)
    }
  const remotes = remotesOf(draft, status)
  for (const { resource, at, action } of status.failures.filter(one => !remotes.has(one.resource))) {
    const one = draft.resource(resource.replace(/:\d+$/, ''), at)
    // A recurring operation that failed must be configured on the resource.
    if (action?.interval && one.name === 'primitive' && !draft.defined.has(one))
      section(one, 'operations').children = [element('op', at, { name: action.task, interval: `${action.interval}ms` })]
  }
  for (const one of status.active) if (one.promoted) promoted.add(one.resource)
  for (const [id, one] of [...draft.resources]) {
    if (draft.defined.has(one) || draft.parents.has(one) || one.attributes.type !== undefined) continue
    if (one.name === 'primitive' && (promoted.has(one) || id.endsWith('-clone'))) one.name = 'clone'
    if (one.name === 'clone' && promoted.has(one)) draft.setMeta(one, one, { promotable: 'true' })
  }
}

function isPromotable(one: DraftElement, draft: Draft): boolean {
  const parent = draft.parents.get(one)
  return parent
    ? isPromotable(parent, draft)
    : one.name === 'clone' && valuesIn(one, 'meta_attributes').get('promotable') === 'true'
}

function shapeResources(draft: Draft, status: Status): void {
  const unknown = [...draft.resources.values()].filter(one => !draft.defined.has(one))
  const known = [...draft.defined].map(one => one.attributes.id ?? '')
  const constrained = new Set([...draft.constraints.values()].flatMap(operandsOf).map(([id]) => id))
  const names = unknown.map((one, i) => {
    const { id = '' } = one.attributes
    const close = i < 8 && !status.shown.has(one) ? nearest(id, known) : undefined
    if (close === undefined || close === id) return id
    // An excerpt may well show vip1 and not vip2.
    const isSibling = !draft.complete.has('nodes') && id.replace(/\d+/g, '') === close.replace(/\d+/g, '')
    if (constrained.has(id) && !isSibling) draft.misspelt.set(one, close)
    return `${id} (or is ${close} meant?)`
  })
  const unshown = `the text does not show the configuration of ${some(names)}: assuming default options, a monitor, and interleaved clones`
  for (const one of unknown) draft.assume(one, unshown, 'other', one.attributes.id)
  // The loop also visits the members that it adds.
  for (const [id, one] of draft.resources) {
    if ((one.name === 'clone' || one.name === 'group') && draft.membersOf(one).length === 0) {
      if (draft.defined.has(one)) draft.assume(one, 'the text shows a group or clone without a member: one is assumed')
      let name = id.replace(/-(?:clone|master)$/, '')
      const isFree = (other?: DraftElement) =>
        !other || (mayHold.get(one.name)?.includes(other.name) && !draft.parents.has(other))
      while (!isFree(draft.resources.get(name))) name += '-instance'
      draft.adopt(one, draft.resource(name, one), one)
    }
    if (draft.created.has(one) && addMonitors(one, isPromotable(one, draft)))
      draft.assume(
        one,
        'pcs adds the operations that an agent advises: a monitor is assumed where a command names none',
      )
    if (draft.defined.has(one)) continue
    if (one.name === 'clone' && !valuesIn(one, 'meta_attributes').has('interleave'))
      draft.setMeta(one, one, { interleave: 'true' })
    if (one.name !== 'primitive') continue
    if (one.attributes.type === undefined)
      Object.assign(one.attributes, { class: 'ocf', provider: 'heartbeat', type: 'unknown' })
    addMonitors(one, isPromotable(one, draft))
  }
}

/** Names of remote and guest nodes. */
export function remotesOf(draft: Draft, status: Status): ReadonlySet<string> {
  const configured = [...draft.resources].flatMap(([id, one]) =>
    one.attributes.type === 'remote' ? id : (valuesIn(one, 'meta_attributes').get('remote-node') ?? []),
  )
  return new Set([
    ...configured,
    ...[...status.nodes].flatMap(([name, { state }]) => (/^(?:remote|guest)/.test(state) ? name : [])),
  ])
}

function nodes(draft: Draft, status: Status): void {
  const remotes = remotesOf(draft, status)
  const add = (name: string | undefined, at: Position) => name && !remotes.has(name) && draft.node(name, at)
  for (const [name, { at }] of status.nodes) add(name, at)
  for (const { node, at } of status.active) add(node, at)
  for (const [name, one] of draft.nodes)
    if (remotes.has(name)) Object.assign(one.attributes, { id: name, type: 'remote' })
  if (!draft.complete.has('nodes')) {
    for (const { node, at } of status.failures) add(node, at)
    for (const one of [...draft.constraints.values()].flatMap(descendants))
      add(one.attributes.attribute === '#uname' ? one.attributes.value : one.attributes.node, one)
    for (const one of draft.resources.values()) for (const name of fencedBy(one)) add(name, one)
    for (let n = 1; draft.nodes.size < 2; n++) add(`node${n}`, top)
    draft.assume(top, `the text does not list the nodes: assuming ${some([...draft.nodes.keys()].sort())}`, 'nodes')
  }
  const ids = new Set([...draft.nodes.values()].map(one => one.attributes.id))
  let next = 1
  for (const { attributes } of draft.nodes.values()) {
    while (ids.has(String(next))) next++
    attributes.id ??= String(next++)
  }
}

function fencedBy(device: DraftElement): readonly string[] {
  const values = valuesIn(device, 'instance_attributes')
  const mapped = values
    .get('pcmk_host_map')
    ?.split(/[;\s]+/)
    .map(one => one.split(/[:=]/)[0] ?? '')
  return (mapped ?? values.get('pcmk_host_list')?.split(/[;,\s]+/) ?? []).filter(name => /^[\w.-]+$/.test(name))
}

function fencing(draft: Draft, status: Status): void {
  const properties = valuesIn(section(draft.others, 'crm_config'), 'cluster_property_set')
  const given = ['stonith-enabled', 'fencing-enabled', 'dc-version'].some(name => properties.has(name))
  if (
    given ||
    draft.complete.has('properties') ||
    [...draft.resources.values()].some(one => one.attributes.class === 'stonith')
  )
    return
  const silent = 'the text shows neither a fence device nor stonith-enabled'
  if (status.active.length === 0 && (status.idle || draft.complete.has('resources'))) {
    draft.assume(top, `${silent}, and nothing runs: assuming the default, true`, 'fencing')
  } else if (draft.complete.has('resources')) {
    draft.setProperties(pairsAt(status.at ?? top, { 'stonith-enabled': 'false' }))
    draft.assume(top, `${silent}, and yet resources run: assuming stonith-enabled=false`, 'fencing')
  } else if (!draft.resources.has(device)) {
    const resource = draft.define('primitive', device, top, { class: 'stonith', type: 'fence_unknown' })
    addMonitors(resource, false)
    draft.set(resource, 'instance_attributes', pairsAt(top, { pcmk_host_check: 'none', pcmk_delay_max: '15' }))
    draft.setMeta(resource, top, { 'resource-stickiness': '1', 'failure-timeout': '10min' })
    const node = [...draft.nodes.keys()].findLast(name => /^ online/.test(status.nodes.get(name)?.state ?? ' online'))
    if (node) status.active.push({ at: top, resource, instance: '', node, promoted: false, failed: false })
    status.shown.add(resource)
    draft.assume(
      top,
      `${silent}: a working device is assumed (${device}). Without one nothing starts, unless stonith-enabled is false`,
      'fencing',
    )
  }
}

const device = 'assumed-fencing'

/** Assumes promotion scores where the text has none. Agents set them, and only `crm_mon -A` shows them. */
function promotion(draft: Draft, status: Status): void {
  const given = new Set(
    [
      ...status.attributes.map(one => one.name),
      ...[...draft.nodes.values()].flatMap(one => [...valuesIn(one, 'instance_attributes').keys()]),
    ].map(name => name.replace(/:\d+$/, '')),
  )
  for (const clone of draft.resources.values()) {
    if (clone.name !== 'clone' || !isPromotable(clone, draft)) continue
    const members = draft.primitivesOf(clone)
    draft.spend(clone, members.length * (status.active.length + 100 * draft.nodes.size))
    const promoted = status.active
      .filter(one => one.promoted && (one.resource === clone || members.includes(one.resource)))
      .map(one => one.node)
    const names = members.map(one => `master-${one.attributes.id}`)
    // If no instance is promoted, the agent may be refusing promotion.
    if (names.some(name => given.has(name)) || (status.shown.has(clone) && promoted.length === 0)) continue
    for (const name of names)
      for (const node of draft.nodes.keys())
        status.attributes.push({
          line: clone.line,
          column: clone.column,
          node,
          name,
          value: promoted.includes(node) ? '1000' : '5',
        })
    draft.assume(
      clone,
      'the text has no promotion scores: assuming that any node may be promoted, and that agents prefer one that already is',
      'promotion',
      clone.attributes.id,
    )
  }
}

/** Adds default monitors unless the resource has one. Returns whether it added any. */
function addMonitors(one: DraftElement, promotable: boolean): boolean {
  const operations = section(one, 'operations')
  if (operations.children.some(op => op.attributes.name === 'monitor')) return false
  append(operations, element('op', one, { name: 'monitor', interval: '60s' }))
  if (promotable) append(operations, element('op', one, { name: 'monitor', interval: '59s', role: 'Promoted' }))
  return true
}
