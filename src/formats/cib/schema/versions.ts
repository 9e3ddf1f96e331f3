// The differences between the versions of the schema. `elements.ts` describes 3.9, which accepts the same as 3.10.

import { childrenOf, type Element, within } from '../xml.ts'

type Feature = readonly [minor: number, what: string]

/** Returns why an element does not fit a version of the schema. `path` has the names of its ancestors, the parent first. */
export type VersionCheck = (at: Element, path: readonly string[]) => string | undefined

export function versionCheckFor(root: Element): VersionCheck {
  const known = minorOf(root)
  if (isSchema4(root))
    return (at, path) => {
      const what = at.name === 'nvpair' ? droppedPair(at, path) : droppedIn4(at)
      return what ? `does not fit ${root.attributes['validate-with']}, which has dropped ${what}` : undefined
    }
  return at => {
    const [since = 0, what] = featureOf(at) ?? []
    return since > known ? `needs validate-with="pacemaker-3.${since}" or later for ${what}` : undefined
  }
}

export function isSchema4({ attributes }: Element): boolean {
  return attributes['validate-with']?.startsWith('pacemaker-4.') === true
}

/** Raises a schema of Pacemaker 2 as far as the configuration needs it, as pcs does. */
export function withNeededSchema(root: Element): Element {
  const neededBy = (at: Element): number =>
    at.children.reduce((most, one) => Math.max(most, neededBy(one)), featureOf(at)?.[0] ?? 0)
  const needed = neededBy(within(root, 'configuration') ?? root)
  if (needed <= minorOf(root)) return root
  return { ...root, attributes: { ...root.attributes, 'validate-with': `pacemaker-3.${needed}` } }
}

/** Names a schema that has every feature of the configuration: a later one of Pacemaker 2, or the last one before 4.0. */
export function withFittingSchema(root: Element): Element {
  if (!isSchema4(root)) return withNeededSchema(root)
  const hasDropped = (at: Element, path: readonly string[]): boolean =>
    versionCheckFor(root)(at, path) !== undefined || at.children.some(one => hasDropped(one, [at.name, ...path]))
  if (!hasDropped(within(root, 'configuration') ?? root, [])) return root
  return { ...root, attributes: { ...root.attributes, 'validate-with': 'pacemaker-3.10' } }
}

function minorOf({ attributes }: Element): number {
  return Number(/^pacemaker-3\.(\d+)$/.exec(attributes['validate-with'] ?? '')?.[1] ?? Infinity)
}

function droppedIn4(at: Element): string | false | undefined {
  const { name, attributes } = at
  switch (name) {
    case 'master':
      return '<master>: use a clone with promotable=true'
    case 'lifetime':
    case 'rkt':
      return `<${name}>`
    case 'rsc_location':
      return childrenOf(at, 'rule').length > 1 && 'several rules in one constraint: give each its own constraint'
    case 'primitive':
    case 'template':
      return /^\s*(?:upstart|nagios)\s*$/.test(attributes.class ?? '') && 'the classes upstart and nagios'
    case 'docker':
    case 'podman':
      return 'masters' in attributes && 'masters: use promoted-max'
    case 'node':
      return attributes.type?.trim() === 'ping' && 'the type ping'
    case 'date_spec':
      return 'moon' in attributes && 'moon'
    default:
      return name === 'fencing-level' && Number(attributes.index) > 9 && 'levels above 9'
  }
}

function droppedPair({ attributes }: Element, [set, owner = '']: readonly string[]): string | false {
  const { name = '', value } = attributes
  if ('id-ref' in attributes) return 'name' in attributes && 'a name beside id-ref'
  if (value === undefined) return 'pairs without a value'
  if (set === 'cluster_property_set')
    return name === 'stonith-action'
      ? value.trim() === 'poweroff' && 'poweroff: use off'
      : /^(?:crmd-(?:(?:finalization|integration)-timeout|transition-delay)|remove-after-stop)$/.test(name) && name
  if (set !== 'meta_attributes' || owner === 'alert' || owner === 'recipient') return false
  return (owner.startsWith('op') ? /^(?:can_fail|role_after_failure)$/ : /^restart-type$/).test(name) && name
}

function featureOf({ name, attributes }: Element): Feature | undefined {
  const role = [attributes.role, attributes['rsc-role'], attributes['with-rsc-role']].find(
    one => one === 'Promoted' || one === 'Unpromoted',
  )
  if (role !== undefined && name !== 'rule') return [7, `the role ${role}`]
  switch (name) {
    case 'podman':
      return [2, '<podman>']
    case 'rsc_expression':
    case 'op_expression':
      return [4, `<${name}>`]
    case 'rule':
      return ['score', 'score-attribute', 'id-ref'].some(one => attributes[one] !== undefined)
        ? undefined
        : [9, 'a rule without a score']
    case 'op':
      return attributes['on-fail'] === 'demote' ? [4, 'on-fail="demote"'] : undefined
    case 'expression':
      return attributes.type === 'integer' ? [5, 'type="integer"'] : undefined
    case 'rsc_colocation':
      return attributes.influence === undefined ? undefined : [6, 'influence']
    case 'acl_target':
    case 'acl_group':
      return attributes.name === undefined ? undefined : [8, `the name of an <${name}>`]
    case 'date_spec':
    case 'duration': {
      const field = ['days', 'yeardays', 'minutes', 'seconds'].find(one => attributes[one] !== undefined)
      return field === undefined ? undefined : [9, `${field} in a <${name}>`]
    }
    default:
      return undefined
  }
}
