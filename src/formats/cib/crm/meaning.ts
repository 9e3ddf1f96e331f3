import { descendants } from '../text/elements.ts'
import { element, isElement } from '../verbatim.ts'
import { childrenOf, type Element, within } from '../xml.ts'
import type { CibObject } from './objects.ts'

/** The ids that other elements refer to. Any other id within an object is only a label, which the text leaves out. */
export type Targets = ReadonlySet<string | undefined>

export function targetsIn(objects: readonly CibObject[]): Targets {
  const all = objects.flatMap(one => descendants(one.element))
  return new Set(all.flatMap(({ attributes }) => attributes['id-ref'] ?? attributes.reference ?? []))
}

/** The id of these elements names another object. */
export const references: readonly string[] = ['crmsh-ref', 'resource_ref', 'obj_ref', 'role']
const containers = /^(?:instance_attributes|meta_attributes|utilization|operations)$/
const defaults: ReadonlySet<string> = new Set([
  ...['rule boolean-op=and', 'resource_set sequential=true', 'resource_set require-all=true'],
  ...['op interval=0', 'op interval=0s', 'expression value-source=literal', 'node type=normal', 'node type=member'],
])

/** An element without its labels, comments, empty sets and default values. A `<master>` becomes a promotable clone. */
export function essenceOf(given: Element, targets: Targets, parent?: Element): Element {
  const one = given.name === 'master' ? asClone(given) : given
  const { name } = one
  const matters = ([key, value]: readonly [string, string]): boolean => {
    if (key === 'id') return !parent || references.includes(name) || targets.has(value)
    if (key === 'score' && name === 'rule') return parent?.name === 'rsc_location' || targets.has(one.attributes.id)
    return !defaults.has(`${name} ${key}=${value}`)
  }
  const attributes = Object.entries(one.attributes)
    .filter(matters)
    .map(([key, value]) => [key, key === 'score' ? value.replace(/^\+/, '') : value])
  const children = one.children.filter(isElement).map(child => essenceOf(child, targets, one))
  return { ...one, attributes: Object.fromEntries(attributes), children: children.filter(child => !isEmpty(child)) }
}

export function isEmpty({ name, attributes, children }: Element): boolean {
  return containers.test(name) && children.length === 0 && Object.keys(attributes).length === 0
}

function asClone(master: Element): Element {
  const old = childrenOf(master, 'meta_attributes').find(set => !within(set, 'rule') && !set.attributes['id-ref'])
  const others = old?.children.filter(one => one.attributes.name !== 'promotable') ?? []
  const pair = element('nvpair', { name: 'promotable', value: 'true' })
  const set = element('meta_attributes', old?.attributes, [...others, pair])
  const children = old ? master.children.map(one => (one === old ? set : one)) : [...master.children, set]
  return { ...master, name: 'clone', children }
}

/** Two elements have the same effect on a cluster if this text is the same. */
export function meaningOf(one: Element, targets: Targets, parent?: Element): string {
  return canonical(essenceOf(one, targets, parent))
}

/** The order of children matters only among those with the same rank. */
function canonical({ name, attributes, children }: Element): string {
  const rankOf = (one: Element): string =>
    one.name === 'fencing-level' ? canonical(one) : `${one.name} ${one.attributes.name ?? ''}`
  const ranked = children.map(one => [rankOf(one), canonical(one)] as const)
  ranked.sort(([a], [b]) => Number(a > b) - Number(a < b))
  return `${name}${JSON.stringify(Object.entries(attributes).sort())}(${ranked.map(([, text]) => text)})`
}
