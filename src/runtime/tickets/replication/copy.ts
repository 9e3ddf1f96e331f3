import { createHash } from 'node:crypto'
import { infinity } from '../../../../gen/policy/scores.ts'
import { readScore } from '../../../formats/cib/data-types.ts'
import { element, isElement, updating } from '../../../formats/cib/verbatim.ts'
import { type Element, within } from '../../../formats/cib/xml.ts'
import { withoutRestartHolds } from '../../../policy/edits/roles.ts'
import { idOf, membersOf } from '../../../policy/edits/tree.ts'

// A copy is a `configuration` element with only the parts that depend on one ticket. One site offers its copy to another, which merges it
// into its own CIB. Errors thrown here are meant for the operator.

export const sections: readonly string[] = ['resources', 'constraints', 'tags']

interface Selection {
  readonly copy: Element
  /** The constraints and tags on its resources that are not replicated, each with the reason. */
  readonly left: readonly string[]
}

/**
 * Selects the resources that depend on the ticket, and the constraints and tags that concern only them. The temporary meta-attributes by
 * which a restart command stops a resource are left out, because at another site they would keep the service down after a failover.
 */
export function select(cib: Element, ticket: string): Selection {
  const { copy, left } = selectAsWritten(cib, ticket)
  return { copy: withoutRestartHolds(copy), left }
}

function selectAsWritten(cib: Element, ticket: string): Selection {
  const section = (name: string): Element[] => within(cib, 'configuration', name)?.children.filter(isElement) ?? []
  const [resources = [], constraints = [], tags = []] = sections.map(section)
  const named = resolver(resources, tags)
  const chosen = dependents(constraints, ticket, named)
  const left: string[] = []
  const isInside = (one: Element): boolean => {
    const ids = resourcesNamedBy(one)
    const outside = ids.filter(id => named(id).length === 0 || named(id).some(top => !chosen.has(top)))
    if (!ids.flatMap(named).some(top => chosen.has(top))) return false
    const why = outside.length > 0 ? `it also concerns ${outside[0]}` : namesNode(one) ? 'it names a node' : undefined
    if (why !== undefined) left.push(`${one.name} ${idOf(one)} is not replicated: ${why}`)
    return why === undefined
  }
  const parts = [resources.filter(one => chosen.has(one)), constraints.filter(isInside), tags.filter(isInside)]
  const children = sections.map((name, i) => element(name, {}, parts[i]))
  return { copy: element('configuration', {}, children), left }
}

/** Returns 0 for an empty copy. Ignores the order of attributes and of a section's elements, which differs between equal CIBs. */
export function digestOf(copy: Element): number {
  const shape = ({ name, attributes, children }: Element): unknown => [
    name,
    Object.entries(attributes).sort(([a], [b]) => (a < b ? -1 : 1)),
    children.map(shape),
  ]
  const parts = partsOf(copy).map(one => JSON.stringify(shape(one)))
  if (parts.length === 0) return 0
  return 1 + createHash('sha256').update(parts.sort().join('\n')).digest().readUIntBE(0, 6)
}

export function partsOf(copy: Element): Element[] {
  return copy.children.flatMap(section => section.children)
}

/** Replaces the CIB's own copy with `offered`. All other elements are kept, in their order. */
export function withCopy(cib: Element, ticket: string, offered: Element): Element {
  const own = new Set(partsOf(selectAsWritten(cib, ticket).copy))
  const configuration = within(cib, 'configuration') ?? element('configuration')
  const rest = partsOf(configuration).filter(one => !own.has(one))
  // The ids of nodes are a separate namespace, so they cannot clash.
  const taken = new Set(rest.filter(one => one.name !== 'node').flatMap(idsIn))
  const ids = partsOf(offered).flatMap(idsIn)
  const clash = ids.find(id => taken.has(id))
  if (clash !== undefined)
    throw new Error(`the receiver already has the id ${clash}, on something that does not depend on ${ticket}`)
  const offeredIds = new Set(ids)
  if (offeredIds.size < ids.length) throw new Error('the offer has an id twice')
  const removed = new Set([...own].flatMap(idsIn).filter(id => !offeredIds.has(id)))
  for (const one of rest) {
    const needed = referencesOf(one).find(id => removed.has(id))
    if (needed !== undefined)
      throw new Error(`${needed} would be deleted, but ${idOf(one)} of the receiver refers to it`)
  }
  for (const one of partsOf(offered)) {
    const needed = referencesOf(one).find(id => !offeredIds.has(id) && !taken.has(id))
    if (needed !== undefined) throw new Error(`${idOf(one)} refers to ${needed}, which the receiver has to define`)
  }
  const result = offered.children.reduce((root, section) => withSection(root, own, section), cib)
  // Otherwise a sender could add resources that run here without the ticket, or take over this site's own resources.
  if (digestOf(selectAsWritten(result, ticket).copy) !== digestOf(offered))
    throw new Error(`at the receiver, other resources or constraints would depend on ${ticket} than those of the offer`)
  return result
}

function withSection(cib: Element, own: ReadonlySet<Element>, { name, children: offered }: Element): Element {
  if (offered.length === 0 && !within(cib, 'configuration', name)) return cib
  return updating(cib, ['configuration', name], section => {
    const waiting = new Map(offered.map(one => [idOf(one), one]))
    const children = section.children.flatMap(one => {
      if (!own.has(one)) return [one]
      const next = waiting.get(idOf(one))
      waiting.delete(idOf(one))
      return next ? [next] : []
    })
    return { ...section, children: [...children, ...waiting.values()] }
  })
}

type Resolver = (id: string) => readonly Element[]

/** Maps the id of a resource, template or tag to the top-level resources that it stands for. */
function resolver(resources: readonly Element[], tags: readonly Element[]): Resolver {
  const tops = new Map<string, Element[]>()
  for (const top of resources.filter(one => one.name !== 'template'))
    for (const one of [top, ...membersOf(top)])
      for (const id of [idOf(one), one.attributes.template ?? []].flat())
        if (tops.get(id)?.push(top) === undefined) tops.set(id, [top])
  const tagged = new Map(tags.map(tag => [idOf(tag), resourcesNamedBy(tag).flatMap(id => tops.get(id) ?? [])]))
  return id => tops.get(id) ?? tagged.get(id) ?? []
}

/**
 * The top-level resources that an `rsc_ticket` ties to owning the ticket or, with `not.TICKET`, to not owning it. The resources that need
 * these through mandatory colocations or orderings are included, transitively.
 */
function dependents(constraints: readonly Element[], ticket: string, named: Resolver): ReadonlySet<Element> {
  const needs = constraints.filter(
    ({ name, attributes }) => name === 'rsc_ticket' && [ticket, `not.${ticket}`].includes(attributes.ticket ?? ''),
  )
  const followers = new Map<Element, Element[]>()
  for (const [first, then] of constraints.flatMap(mandatoryPairs))
    for (const top of named(first))
      for (const next of named(then)) if (followers.get(top)?.push(next) === undefined) followers.set(top, [next])
  const chosen = new Set(needs.flatMap(resourcesNamedBy).flatMap(named))
  for (const top of chosen) for (const next of followers.get(top) ?? []) chosen.add(next)
  return chosen
}

/** Returns a pair of ids if the constraint keeps the second resource from running without the first. Resource sets give no pairs. */
function mandatoryPairs({ name, attributes }: Element): (readonly [string, string])[] {
  const { score, kind = score === '0' ? 'Optional' : 'Mandatory', first, then, rsc, 'with-rsc': other } = attributes
  if (name === 'rsc_colocation' && rsc && other && readScore(score ?? '') === infinity) return [[other, rsc]]
  const starts = ['first-action', 'then-action'].every(key => ['start', 'promote'].includes(attributes[key] ?? 'start'))
  return name === 'rsc_order' && first && then && kind === 'Mandatory' && starts ? [[first, then]] : []
}

function namesNode(constraint: Element): boolean {
  return allOf(constraint).some(
    ({ attributes }) => 'node' in attributes || /^#(?:uname|id)$/.test(attributes.attribute ?? ''),
  )
}

/** The elements whose `id` refers to another element instead of defining an id. */
const pointers: readonly string[] = ['resource_ref', 'obj_ref']

function resourcesNamedBy(part: Element): string[] {
  const own = ['rsc', 'with-rsc', 'first', 'then'].flatMap(key => part.attributes[key] ?? [])
  const listed = allOf(part).filter(one => pointers.includes(one.name))
  return [...own, ...listed.map(idOf)]
}

function referencesOf(part: Element): string[] {
  const shared = allOf(part).flatMap(one =>
    ['template', 'id-ref', 'reference'].flatMap(key => one.attributes[key] ?? []),
  )
  return [...resourcesNamedBy(part), ...shared]
}

function idsIn(part: Element): string[] {
  return allOf(part).flatMap(one => (pointers.includes(one.name) ? [] : (one.attributes.id ?? [])))
}

function allOf(root: Element): Element[] {
  return [root, ...root.children.flatMap(allOf)]
}
