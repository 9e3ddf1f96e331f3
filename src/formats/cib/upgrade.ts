import { childrenOf, type Element, within } from './xml.ts'

/** Called for each setting that the upgrade renames, moves or drops. */
type Changed = (at: Element, what: string) => void

/**
 * Upgrades a CIB of Pacemaker 1 (schemas before pacemaker-3.0), and returns any other unchanged. `master` elements and the roles Master
 * and Slave remain, since the scheduler reads them.
 */
export function upgraded(root: Element, changed: Changed = () => {}): Element {
  if (!/^(?:pacemaker|transitional)-[012]\./.test(root.attributes['validate-with'] ?? '')) return root
  const children = root.children.map(child => {
    if (child.name === 'status') return withFailCounts(child)
    return child.name === 'configuration' ? withDefaults(translated(child, changed), changed) : child
  })
  return { ...root, attributes: { ...root.attributes, 'validate-with': 'pacemaker-3.0' }, children }
}

const underscored =
  /^(?:cluster_recheck_interval|dc_deadtime|election_timeout|no_quorum_policy|remove_after_stop|shutdown_escalation|startup_fencing|stonith_(?:action|enabled)|stop_orphan_(?:actions|resources)|symmetric_cluster|default_action_timeout|default_resource_stickiness|is_managed_default)$/

/** Cluster options that Pacemaker 2 has renamed, moved or dropped. */
export function isRetiredOption(name: string): boolean {
  return defaults.has(name) || successor('cluster_property_set', [name, ''])?.[0] !== name
}

type Setting = readonly [name: string, value: string]

/** Returns the upgraded form of a setting in a set of this kind, or undefined if it is dropped. */
function successor(kind: string, [name, value]: Setting): Setting | undefined {
  if (kind === 'cluster_property_set') {
    if (/^(?:default.migration.threshold|expected-quorum-votes|notification-(?:agent|recipient))$/.test(name))
      return undefined
    if (/^default.resource.failure.stickiness$/.test(name))
      return value === '-INFINITY' ? ['default-migration-threshold', '1'] : undefined
    if (name === 'transition_idle_timeout') return ['cluster-delay', value]
    return [underscored.test(name) ? name.replaceAll('_', '-') : name, value]
  }
  if (kind === 'meta_attributes') {
    if (/^resource.failure.stickiness$/.test(name))
      return value === '-INFINITY' ? ['migration-threshold', '1'] : undefined
    // A resource that was meant to run in a container must not start outside one.
    return /^isolation(?:-host|-instance|-wrapper)?$/.test(name) ? ['target-role', 'Stopped'] : [name, value]
  }
  if (name === 'pcmk_arg_map') return undefined
  return [name.replace(/^(pcmk_(?:list|monitor|off|on|reboot|status))_cmd$/, '$1_action'), value]
}

function translated(element: Element, changed: Changed): Element {
  const children = element.children.flatMap(child =>
    child.name === 'nvpair' ? pairIn(element.name, child, changed) : translated(child, changed),
  )
  const one = { ...element, children }
  if (one.name === 'node' && one.attributes.type === 'normal') return withAttributes(one, { type: 'member' })
  if (one.name === 'op') return withOptions(one, changed)
  return one.name === 'primitive' || one.name === 'template' ? withRequires(one, changed) : one
}

function pairIn(kind: string, pair: Element, changed: Changed): Element[] {
  const { name: was = '', value: given = '' } = pair.attributes
  const [name, value = ''] = successor(kind, [was, given]) ?? []
  if (name === was) return [pair]
  if (!defaults.has(name ?? ''))
    changed(pair, name === undefined ? `${was} is dropped` : `${was} is read as ${name}=${value}`)
  return name === undefined ? [] : [withAttributes(pair, { name, value })]
}

function withAttributes(element: Element, attributes: Element['attributes']): Element {
  return { ...element, attributes: { ...element.attributes, ...attributes } }
}

function without(element: Element, unwanted: (child: Element) => boolean): Element {
  return { ...element, children: element.children.filter(child => !unwanted(child)) }
}

/** Copies an element, and appends a suffix to each id. */
function copied(element: Element, suffix: string): Element {
  const { id } = element.attributes
  return {
    ...withAttributes(element, id === undefined ? {} : { id: `${id}-${suffix}` }),
    children: element.children.map(child => copied(child, suffix)),
  }
}

/** Makes a set of meta-attributes with the rule and the score of the set that the pairs come from. */
function movedFrom(set: Element, suffix: string, pairs: readonly Element[]): Element[] {
  const head = copied({ ...set, children: [...childrenOf(set, 'rule')] }, suffix)
  return pairs.length === 0 ? [] : [{ ...head, name: 'meta_attributes', children: [...head.children, ...pairs] }]
}

/** Moves an operation's options from its instance attributes, where Pacemaker 1 allowed them, to its meta-attributes. */
function withOptions(op: Element, changed: Changed): Element {
  const isOption = ({ attributes: { name = '' } }: Element) =>
    /^(?:name|interval|interval-origin|start-delay|enabled|on-fail|record-pending|role|timeout|requires)$/.test(name)
  const children = op.children.flatMap(set => {
    const options = set.name === 'instance_attributes' ? set.children.filter(isOption) : []
    for (const one of options) changed(one, `${one.attributes.name} is read as an option, not as a parameter`)
    return options.length === 0 ? [set] : [without(set, isOption), ...movedFrom(set, 'options', options)]
  })
  return { ...op, children }
}

/** Moves `requires` from a start or promote operation to the resource, and drops it from other operations. */
function withRequires(resource: Element, changed: Changed): Element {
  const sets: Element[] = []
  const isRequires = (pair: Element) => pair.attributes.name === 'requires'
  const plain = (op: Element): Element => {
    const { requires, ...attributes } = op.attributes
    const value = requires ?? op.children.flatMap(set => set.children).find(isRequires)?.attributes.value
    if (value === undefined) return op
    const counts = attributes.name === 'start' || attributes.name === 'promote'
    changed(op, `requires of ${attributes.name} is ${counts ? 'read as a meta-attribute of the resource' : 'dropped'}`)
    const id = `${attributes.id}-requires`
    const pair = { ...op, name: 'nvpair', attributes: { id, name: 'requires', value }, children: [] }
    if (counts) sets.push({ ...op, name: 'meta_attributes', attributes: { id: `${id}-set` }, children: [pair] })
    return { ...op, attributes, children: op.children.map(set => without(set, isRequires)) }
  }
  const children = resource.children.map(child =>
    child.name === 'operations' ? { ...child, children: child.children.map(plain) } : child,
  )
  return { ...resource, children: [...children, ...sets] }
}

/** The cluster options that have become defaults, with their new section and name. */
const defaults = new Map<string, readonly [string, string]>([
  ['default-action-timeout', ['op_defaults', 'timeout']],
  ['default-resource-stickiness', ['rsc_defaults', 'resource-stickiness']],
  ['default-migration-threshold', ['rsc_defaults', 'migration-threshold']],
  ['is-managed-default', ['rsc_defaults', 'is-managed']],
])

function withDefaults(configuration: Element, changed: Changed): Element {
  const options = within(configuration, 'crm_config')
  if (!options) return configuration
  const kept = options.children.map(set => without(set, pair => defaults.has(pair.attributes.name ?? '')))
  let children = configuration.children.map(child => (child === options ? { ...options, children: kept } : child))
  for (const section of ['op_defaults', 'rsc_defaults']) {
    const old = within(configuration, section) ?? { ...options, name: section, children: [] }
    const given = new Set(
      old.children.flatMap(set => (within(set, 'rule') ? [] : set.children)).map(pair => pair.attributes.name),
    )
    const moved = (pair: Element) => {
      const [where, name = ''] = defaults.get(pair.attributes.name ?? '') ?? []
      if (where !== section) return []
      changed(pair, `this option ${given.has(name) ? 'is overridden by' : 'is read as'} ${name} in ${section}`)
      return given.has(name) ? [] : [withAttributes(pair, { name })]
    }
    const sets = options.children.flatMap(set => movedFrom(set, section, set.children.flatMap(moved)))

    if (sets.length > 0)
      children = [...children.filter(child => child !== old), { ...old, children: [...old.children, ...sets] }]
  }
  return { ...configuration, children }
}

/** Before Pacemaker 1.1.17 failures were counted for a resource, and not for each of its operations. */
function withFailCounts(element: Element): Element {
  const { name = '' } = element.attributes
  if (element.name === 'lrm') return element
  if (/^(?:fail-count|last-failure)-[^#]+$/.test(name)) return withAttributes(element, { name: `${name}#monitor_0` })
  return { ...element, children: element.children.map(withFailCounts) }
}
