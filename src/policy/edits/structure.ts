// Edits that create, nest and delete resources, constraints and fencing levels. `fitted` then supplies the missing ids.

import {
  byKey,
  type CibObject,
  keyOf,
  memberIdsOf,
  objectsOf,
  topology,
  withObjects,
} from '../../formats/cib/crm/objects.ts'
import { element, isElement } from '../../formats/cib/verbatim.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import { UnknownName, unknownName, WrongRequest } from '../wrong-request.ts'
import { keepingHolds } from './holds.ts'
import { idOf, isClone, lineageOf, membersOf, nodeIn, unameOf, withSection } from './tree.ts'

export function withObject(root: Element, added: CibObject): Element {
  const objects = objectsOf(root)
  if (byKey(objects).has(keyOf(added))) throw new WrongRequest(`${keyOf(added)} exists already`)
  return withObjects(root, [...objects, added])
}

function standalone(root: Element, id: string): Element {
  const [resource, parent] = lineageOf(root, id)
  if (parent) throw new WrongRequest(`${id} is already in ${idOf(parent)}`)
  return resource
}

/** Appends primitives to a group, which is created if it does not exist. */
export function inGroup(root: Element, id: string, members: readonly string[]): Element {
  const wrong = members.find(one => standalone(root, one).name !== 'primitive')
  if (wrong !== undefined) throw new WrongRequest(`${wrong} is not a primitive, so it cannot be in a group`)
  const objects = byKey(objectsOf(root))
  const old = objects.get(id)?.element ?? element('group', { id })
  if (old.name !== 'group') throw new WrongRequest(`${id} exists already, and is not a group`)
  const children = [...old.children, ...[...new Set(members)].map(one => element('crmsh-ref', { id: one }))]
  return withObjects(root, [...objects.set(id, { section: 'resources', element: { ...old, children } }).values()])
}

/** As in pcs, the constraints of the resource pass to its clone. */
export function inClone(root: Element, clone: CibObject): Element {
  const [member = ''] = memberIdsOf(clone.element)
  if (isClone(standalone(root, member))) throw new WrongRequest(`${member} is a clone already`)
  return withSection(withObject(root, clone), 'constraints', all => all.map(one => renamed(one, member, keyOf(clone))))
}

const operands: readonly string[] = ['rsc', 'with-rsc', 'first', 'then']

function renamed(one: Element, from: string, to: string): Element {
  const keys = (one.name === 'resource_ref' ? ['id'] : operands).filter(key => one.attributes[key] === from)
  const attributes = { ...one.attributes, ...Object.fromEntries(keys.map(key => [key, to])) }
  return { ...one, attributes, children: one.children.map(child => renamed(child, from, to)) }
}

/** Removes a group or clone with its constraints, and keeps its members, with the stops and bans that it had. */
export function dissolved(root: Element, id: string, kind: 'group' | 'clone'): Element {
  const named = kind === 'clone' ? lineageOf(root, id).find(isClone) : standalone(root, id)
  if (!named || (kind === 'group' && named.name !== kind)) throw new WrongRequest(`${id} is not a ${kind}`)
  return keepingHolds(root, without(root, new Set([idOf(named)])))
}

/** Removes resources with their members, and everything that refers to them. A group or clone goes with its last member. */
export function withoutResources(root: Element, ids: readonly string[]): Element {
  return without(root, new Set(ids.flatMap(id => [id, ...membersOf(lineageOf(root, id)[0]).map(idOf)])))
}

function without(root: Element, gone: Set<string | undefined>): Element {
  const count = gone.size
  const left = objectsOf(root).flatMap(one => {
    const rest = gone.has(keyOf(one)) ? undefined : pruned(one.element, gone)
    if (!rest) gone.add(keyOf(one))
    return rest ? { ...one, element: rest } : []
  })
  return gone.size > count ? without(root, gone) : withObjects(root, left)
}

/** A level that has lost a device is removed as a whole: its other devices alone would not fence the node. */
function pruned(one: Element, gone: ReadonlySet<string | undefined>): Element | undefined {
  const isListed = ({ name }: Element): boolean => /^(?:crmsh-ref|resource_ref|obj_ref|resource_set)$/.test(name)
  const keys = isListed(one) ? ['id'] : [...operands, 'reference', 'devices']
  if (keys.some(key => one.attributes[key]?.split(',').some(id => gone.has(id)))) return undefined
  const children = one.children.flatMap(child => pruned(child, gone) ?? [])
  return one.children.some(isListed) && !children.some(isListed) ? undefined : { ...one, children }
}

export function withoutConstraint(root: Element, id: string): Element {
  const ids = within(root, 'configuration', 'constraints')?.children.filter(isElement).map(idOf) ?? []
  return ids.includes(id) ? without(root, new Set([id])) : unknownName('constraint', id, ids)
}

/** The ids of the fence devices. */
export function withoutAlert(root: Element, id: string): Element {
  return withSection(root, 'alerts', all => {
    if (!all.some(one => idOf(one) === id)) unknownName('alert', id, all.map(idOf))
    return all.filter(one => idOf(one) !== id)
  })
}

export function devicesIn(root: Element): string[] {
  const resources = within(root, 'configuration', 'resources')
  const isDevice = ({ attributes }: Element): boolean => attributes.class === 'stonith'
  const templates = childrenOf(resources, 'template').filter(isDevice).map(idOf)
  return membersOf(resources).flatMap(one =>
    isDevice(one) || templates.includes(one.attributes.template ?? '') ? idOf(one) : [],
  )
}

export function requireDevices(root: Element, ids: readonly string[]): void {
  const known = devicesIn(root)
  for (const id of ids) if (!known.includes(id)) unknownName('fence device', id, known)
}

export function withLevel(root: Element, node: string, index: number, devices: readonly string[]): Element {
  const target = unameOf(nodeIn(root, node))
  requireDevices(root, devices)
  return withSection(root, topology, all => {
    if (all.some(isLevel(target, index))) throw new WrongRequest(`${target} has a level ${index} already`)
    return [...all, element('fencing-level', { target, index: String(index), devices: devices.join() })]
  })
}

export function withoutLevel(root: Element, target: string, index: number): Element {
  return withSection(root, topology, all => {
    if (!all.some(isLevel(target, index))) throw new UnknownName(`${target} has no level ${index}`)
    return all.filter(one => !isLevel(target, index)(one))
  })
}

function isLevel(target: string, index: number): (one: Element) => boolean {
  return ({ attributes }) => attributes.target === target && Number(attributes.index) === index
}
