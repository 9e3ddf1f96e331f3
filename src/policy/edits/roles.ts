import { stopped } from '../../../gen/policy/state.ts'
import { readRole } from '../../formats/cib/data-types.ts'
import { type Element, within } from '../../formats/cib/xml.ts'
import { elementsAt } from '../elements.ts'
import { isRestartBan, isRestartSet } from '../restart-marks.ts'
import { WrongRequest } from '../wrong-request.ts'
import { instancesOf } from './instances.ts'
import { manualConstraints, type Placement, withLocation, withoutConstraints } from './placement.ts'
import { idOf, isClone, lineageOf, membersOf, withResources } from './tree.ts'
import { ownValue, withValue } from './values.ts'

/** Sets `target-role=Stopped`. Members that were disabled individually stay disabled when their group is enabled again. */
export function disabled(given: Element, id: string): Element {
  const root = afterRestart(given, { resource: id })
  const overriding = membersOf(lineageOf(root, id)[0]).filter(one => !isDisabled(one))
  return withMeta(withoutMeta(root, overriding, 'target-role'), id, 'target-role', 'Stopped')
}

/** Removes `target-role`, as pcs does. A clone and the resource in it count as one. */
export function enabled(given: Element, id: string): Element {
  const root = afterRestart(given, { resource: id })
  const [resource, ...parents] = lineageOf(root, id)
  const partners = isClone(resource) ? membersOf(resource).slice(0, 1) : parents.slice(0, 1).filter(isClone)
  const holder = parents.find(one => !partners.includes(one) && isDisabled(one))
  if (holder && !isDisabled(resource))
    throw new WrongRequest(`${id} is part of ${idOf(holder)}, which is disabled: enable that`)
  const plain = withoutMeta(root, [resource, ...partners], 'target-role')
  const staysStopped = (cib: Element): boolean => instancesOf(cib, id).every(one => one.instance.target === stopped)
  if (holder || !staysStopped(plain)) return plain
  // The resource defaults or a template may disable it.
  const explicit = withMeta(plain, id, 'target-role', 'Started')
  return staysStopped(explicit) ? withoutMeta(plain, membersOf(resource), 'target-role') : explicit
}

/** Sets or clears `maintenance` for a resource, and removes its members' own values. */
export function inMaintenance(root: Element, id: string, on: boolean): Element {
  const members = membersOf(lineageOf(root, id)[0])
  return withMeta(withoutMeta(root, members, 'maintenance'), id, 'maintenance', on ? 'true' : null)
}

/**
 * The first half of a restart. It adds elements of its own and changes none, so `afterRestart` restores exactly what was
 * configured. Of a clone, `node` selects one instance.
 */
export function stoppedForRestart(given: Element, { resource: id, node }: Placement): Element {
  const root = afterRestart(given, { resource: id, node })
  const lineage = lineageOf(root, id)
  const instances = instancesOf(root, id).filter(({ nodes }) => nodes.some(one => one === (node ?? one)))
  if (instances.length === 0) throw new WrongRequest(`${id} is not active${node === undefined ? '' : ` on ${node}`}`)
  const blockedOn = instances.flatMap(one => (one.instance.blocked ? one.nodes : []))
  if (blockedOn.length > 0)
    throw new WrongRequest(
      `${id} is blocked on ${[...new Set(blockedOn)].join(', ')} after a failure, so it cannot be stopped there. Clean it up first`,
    )
  if (instances.some(one => !one.instance.managed)) throw new WrongRequest(`${id} is unmanaged or in maintenance`)
  const clone = lineage.find(isClone)
  if (clone && node !== undefined)
    return withLocation(root, `cli-ban-for-restart-${id}-on-${node}`, { resource: idOf(clone), node }, '-INFINITY')
  const { element } = elementsAt(root)
  return withResources(root, [id, ...membersOf(lineage[0]).map(idOf)], one => {
    const name = `cli-restart-${idOf(one)}`
    const pair = element('nvpair', { id: `${name}-target-role`, name: 'target-role', value: 'Stopped' })
    const set = element('meta_attributes', { id: name, score: 'INFINITY' }, [pair])
    return { ...one, children: [...one.children, set] }
  })
}

/** Without `node`, it also ends the restarts of single instances. */
export function afterRestart(root: Element, { resource: id, node }: Placement): Element {
  const [resource, ...parents] = lineageOf(root, id)
  const ids = [resource, ...membersOf(resource)].map(idOf)
  const clones = [resource, ...parents].filter(isClone).map(idOf)
  const free = withoutConstraints(
    root,
    one =>
      isRestartBan(one) &&
      clones.includes(one.attributes.rsc ?? '') &&
      one.attributes.node === (node ?? one.attributes.node),
  )
  return withResources(free, ids, one => ({ ...one, children: one.children.filter(set => !isRestartSet(set)) }))
}

/** A resource without the meta-attributes that a restart has added to it or its members. */
export function withoutRestartHolds(resource: Element): Element {
  return { ...resource, children: resource.children.filter(one => !isRestartSet(one)).map(withoutRestartHolds) }
}

/** The outermost resources that are between the two halves of a restart. */
export function heldByRestart(root: Element): readonly string[] {
  const held = (parent: Element | undefined): string[] =>
    (parent?.children ?? []).flatMap(one =>
      one.children.some(isRestartSet) ? [idOf(one)] : one.name === 'primitive' ? [] : held(one),
    )
  const bans = manualConstraints(root).filter(isRestartBan)
  return [
    ...new Set([...held(within(root, 'configuration', 'resources')), ...bans.map(one => one.attributes.rsc ?? '')]),
  ]
}

function isDisabled(resource: Element): boolean {
  return readRole(ownValue(resource, 'meta_attributes', 'target-role')) === stopped
}

function withMeta(root: Element, id: string, name: string, value: string | null): Element {
  return withValue(root, id, 'meta_attributes', { name, value })
}

function withoutMeta(root: Element, resources: readonly Element[], name: string): Element {
  return resources.reduce((cib, one) => withMeta(cib, idOf(one), name, null), root)
}
