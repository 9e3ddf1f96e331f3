import { promoted } from '../../../gen/policy/state.ts'
import { emptyContext, merged } from '../../../gen/policy/values.ts'
import { tags } from '../../../gen/tags.ts'
import { printXml, type Tag, tag } from '../../formats/cib/print-xml.ts'
import { readCib } from '../../formats/cib/read-cib.ts'
import { childrenOf, type Element } from '../../formats/cib/xml.ts'
import { inputOf } from '../../policy/input.ts'
import { needOf, stopTimes } from '../../policy/stop-time/stop-time.ts'
import { membershipTime, type SiteSetup } from './setup.ts'

/** The facts that the simulation extracts from a CIB. */
export interface CibFacts {
  readonly root: Element
  /** All primitives except fence devices. */
  readonly primitives: ReadonlyMap<string, Primitive>
  /** The names of the fence devices. */
  readonly devices: readonly string[]
  readonly tickets: readonly string[]
  /** The longest time that the site needs to stop the resources of a ticket, in milliseconds. */
  readonly stopTime: number
  /** Nodes have to unfence themselves before they start anything. */
  readonly unfences: boolean
  readonly noQuorumPolicy: string
  /** The longest interval of a monitor, in milliseconds. */
  readonly longestInterval: number
}

interface Primitive {
  readonly agent: string
  /** The names of the parameters that it has on every node. */
  readonly parameters: readonly string[]
  /** The id of the outermost group or clone that contains the primitive, or else its own id. */
  readonly top: string
  readonly cloneMax: number
  readonly promotedMax: number
  /** Whether the primitive has a recurring monitor for each of its roles. */
  readonly monitored: boolean
  readonly promotable: boolean
  readonly notifies: boolean
  readonly migrates: boolean
}

export function factsOf(site: SiteSetup): CibFacts {
  const root = readCib(site.cib, 'CIB').root as Element
  const input = inputOf(root, 0)
  const { cib } = input
  const entries = cib.resources.items
  const primitives = new Map<string, Primitive>()
  for (const entry of entries) {
    if (entry.sort !== 'Primitive' || entry.class === 'stonith') continue
    let top = entry
    while (top.parent !== null) top = entries[top.parent] as typeof top
    const meta = new Map([...merged(cib.resourceDefaults, emptyContext), ...merged(top.meta, emptyContext)])
    const monitors = entry.operations.items.filter(
      one => one.interval > 0 && one.values.get('enabled')?.truth !== false,
    )
    primitives.set(entry.name, {
      agent: entry.type,
      parameters: parametersIn(root, entry.name),
      top: top.name,
      cloneMax: top.sort === 'Clone' ? (meta.get('clone-max')?.score ?? site.conf.nodes.length) : 1,
      promotedMax: (meta.get('promoted-max') ?? meta.get('master-max'))?.score ?? 1,
      promotable: meta.get('promotable')?.truth === true,
      notifies: top.sort === 'Clone' && meta.get('notify')?.truth === true,
      migrates: (merged(entry.meta, emptyContext).get('allow-migrate') ?? meta.get('allow-migrate'))?.truth === true,
      monitored:
        monitors.some(one => one.role !== promoted) &&
        (!meta.get('promotable')?.truth || monitors.some(one => one.role === promoted)),
    })
  }
  const tickets = new Set(cib.constraints.items.flatMap(one => (one.kind === tags.RscTicket ? [one._1.ticket] : [])))
  const longestInterval = Math.max(0, ...entries.flatMap(one => one.operations.items.map(op => op.interval)))
  const unfences = entries.some(one => merged(one.meta, emptyContext).get('provides')?.text === 'unfencing')
  const policy = merged(cib.settings, emptyContext).get('no-quorum-policy')?.text ?? 'stop'
  const noQuorumPolicy = policy === 'fence' ? 'suicide' : policy
  const devices = entries.flatMap(one => (one.class === 'stonith' ? [one.name] : []))
  const times = stopTimes(input, { ringMs: membershipTime(site), isPacemaker: false })
  const stopTime = Math.max(0, ...times.values().map(one => needOf(one).time))
  return { root, unfences, noQuorumPolicy, primitives, devices, tickets: [...tickets], stopTime, longestInterval }
}

function parametersIn(element: Element, primitive: string): string[] {
  if (element.name !== 'primitive') return element.children.flatMap(child => parametersIn(child, primitive))
  const sets = element.attributes.id === primitive ? childrenOf(element, 'instance_attributes') : []
  return sets
    .filter(one => childrenOf(one, 'rule').length === 0)
    .flatMap(one => childrenOf(one, 'nvpair'))
    .flatMap(({ attributes: { name = '', value } }) =>
      value && value !== '#default' && /^\w+$/.test(name) ? name : [],
    )
}

/** This string occurs in a CIB in which the operator has put a node or a resource into maintenance. */
export const maintenanceMark = 'simulated-maintenance'

/** Each edit replaces the previous one, so `undo` restores the initial resources. */
export const edits = ['disable', 'move', 'reconfigure', 'change-agent', 'delete', 'undo'] as const

/** One version of the CIB, described by its differences from the initial CIB. */
export interface Version {
  readonly serial: number
  /** `maintenance-mode`, the attribute `maintenance` of a node, or `is-managed=false` of a resource. */
  readonly maintenance: false | { readonly scope: string; readonly name: string }
  /** The ring nodes have each other's ids (`other-ids`), or `node` has the name of a retired machine. */
  readonly staleNodes?: { readonly how: string | undefined; readonly node: string }
  readonly edit?: { readonly how: (typeof edits)[number]; readonly resource: string; readonly node: string }
}

export function editedCib({ root, primitives }: CibFacts, { serial, maintenance, edit, staleNodes }: Version): string {
  const id = `simulated-change-${serial}`
  const { scope, name: maintained = '' } = maintenance || {}
  const top = edit && primitives.get(edit.resource)?.top
  const deleted = new Set<unknown>(
    edit?.how === 'delete' ? [top, ...[...primitives].flatMap(([name, one]) => (one.top === top ? [name] : []))] : [],
  )
  const mentions = ({ attributes, children }: Tag): boolean =>
    Object.entries(attributes).some(([key, value]) => key !== 'ticket' && deleted.has(value)) || children.some(mentions)

  function additionsTo({ name, attributes }: Tag): Tag[] {
    if (name === 'crm_config')
      return [pairs('cluster_property_set', id, { 'maintenance-mode': String(scope === 'cluster') })]
    if (name === 'node' && scope === 'node' && attributes.uname === maintained)
      return [pairs('instance_attributes', maintenanceMark, { maintenance: 'true' })]
    if (name === 'constraints' && edit?.how === 'move')
      return [tag('rsc_location', { id, rsc: top, node: edit.node, score: 'INFINITY' })]
    if (name !== 'primitive' || attributes.id !== edit?.resource) return []
    if (edit?.how === 'disable') return [pairs('meta_attributes', id, { 'target-role': 'Stopped' })]
    // `spec/cluster/disruptions.mu` recognises the configured parameters by this label.
    const label = pairs('meta_attributes', id, { definition: serial })
    if (edit?.how === 'reconfigure') return [pairs('instance_attributes', id, { simulated: id }), label]
    return edit?.how === 'change-agent' ? [label] : []
  }
  function isKept(child: Tag, parent: string): boolean {
    if (parent === 'cluster_property_set') return child.attributes.name !== 'maintenance-mode'
    if (parent === 'resources') return !deleted.has(child.attributes.id)
    return parent === 'constraints' ? !mentions(child) : child.name !== 'status'
  }
  function staleIdentity({ name, attributes }: Tag): Tag['attributes'] {
    if (name !== 'node' || attributes.type || !staleNodes) return {}
    if (staleNodes.how === 'other-ids') return { id: Number(attributes.id) + 1 }
    return attributes.uname === staleNodes.node ? { uname: 'retired' } : {}
  }
  function rewritten(one: Tag): Tag {
    const children = one.children.filter(child => isKept(child, one.name))
    if (one.name === 'configuration' && !children.some(child => child.name === 'crm_config'))
      children.push(tag('crm_config'))
    if (scope === 'resource' && one.attributes.id === primitives.get(maintained)?.top)
      children.unshift(pairs('meta_attributes', maintenanceMark, { 'is-managed': 'false' }))
    const retyped =
      edit?.how === 'change-agent' && one.attributes.id === edit.resource && one.attributes.class === 'ocf'
    return tag(one.name, { ...one.attributes, ...(retyped && { type: id }), ...staleIdentity(one) }, [
      ...additionsTo(one),
      ...children.map(rewritten),
    ])
  }
  return printXml(rewritten(root))
}

/** Extracts the version's serial number from a CIB, a parameter or an agent's name. The initial version is 0. */
export function serialOf(cib: string): number {
  return Number(/simulated-change-(\d+)/.exec(cib)?.[1] ?? 0)
}

/** The serial number of the version that defined the agent and parameters which the resource has in this version. */
export function definitionOf({ serial, edit }: Version, resource: string): number {
  return edit?.resource === resource && (edit.how === 'reconfigure' || edit.how === 'change-agent') ? serial : 0
}

/** Replaces each element of a site's CIB by the result of `edit`, innermost first. */
export function withEditedCib(site: SiteSetup, edit: (element: Tag) => Tag): SiteSetup {
  const edited = ({ name, attributes, children }: Tag): Tag => edit(tag(name, attributes, children.map(edited)))
  return { ...site, cib: printXml(edited(readCib(site.cib, 'CIB').root as Element)) }
}

/** An edit that appends children to the elements with these names, or with these ids after a `#`. */
export function appending(additions: Readonly<Record<string, readonly Tag[]>>): (element: Tag) => Tag {
  return ({ name, attributes, children }) =>
    tag(name, attributes, [...children, ...(additions[name] ?? []), ...(additions[`#${attributes.id}`] ?? [])])
}

/** A set of name-value pairs. */
export function pairs(element: string, owner: string, values: Tag['attributes']): Tag {
  const id = `${owner}-${element}`
  return tag(
    element,
    { id },
    Object.entries(values).map(([name, value]) => tag('nvpair', { id: `${id}-${name}`, name, value })),
  )
}
