// Which primitives of a changed configuration are, or may be, those of the earlier one.

import { meaningOf } from '../../formats/cib/crm/meaning.ts'
import { readBoolean } from '../../formats/cib/data-types.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import { grouped } from '../lookup.ts'
import { authorOf, plainValue } from './authorship.ts'
import { idOf } from './tree.ts'

/** A primitive and its ancestors, innermost first. */
export type Lineage = readonly [Element, ...Element[]]

export interface Succession {
  readonly lineage: Lineage
  /** The primitives that have left it their agent and parameters; or else the one of the same id, or the deleted ones that resemble it. */
  readonly predecessors: readonly Lineage[]
  /** It is one of them. Otherwise it may as well be another service. */
  readonly isCertain: boolean
}

export function lineagesIn(root: Element): Lineage[] {
  const below = (one: Element, parents: readonly Element[]): Lineage[] =>
    one.name === 'primitive' ? [[one, ...parents]] : one.children.flatMap(child => below(child, [one, ...parents]))
  return (within(root, 'configuration', 'resources')?.children ?? []).flatMap(one => below(one, []))
}

/** One entry for each primitive of `after`. */
export function successionsBetween(before: Element, after: Element): Succession[] {
  const [old, now] = [lineagesIn(before), lineagesIn(after)]
  const byId = new Map(old.map(one => [idOf(one[0]), one]))
  const wanted = new Map(now.map(([one]) => [idOf(one), definitionOf(after, one)]))
  const stays = ([one]: Lineage): boolean => definitionsOf(before, one).includes(wanted.get(idOf(one)) ?? '')
  const deleted = old.filter(([one]) => !wanted.has(idOf(one)))
  const byAgent = grouped(deleted.map(one => [agentOf(before, one[0]), one] as const))
  // A primitive may also leave its definition to another, and keep its id for a new one.
  const byDefinition = grouped(
    old.filter(one => !stays(one)).flatMap(one => definitionsOf(before, one[0]).map(it => [it, one] as const)),
  )
  const isNew = (id: string): boolean => !byId.has(id) || !stays(byId.get(id) as Lineage)
  const created = grouped([...wanted].flatMap(([id, definition]) => (isNew(id) ? [[definition, id] as const] : [])))
  // A deleted primitive that has an exact successor is no candidate for the others.
  const isUnmatched = ([one]: Lineage): boolean => !definitionsOf(before, one).some(it => created.has(it))
  return now.map(lineage => {
    const id = idOf(lineage[0])
    const [same, definition] = [byId.get(id), wanted.get(id) as string]
    const equal = isNew(id) ? byDefinition.get(definition) : undefined
    if (same && !equal) return { lineage, predecessors: [same], isCertain: true }
    if (equal)
      return { lineage, predecessors: equal, isCertain: equal.length >= (created.get(definition)?.length ?? 0) }
    const agent = agentOf(after, lineage[0])
    // A fence device with other parameters is another device, and may be needed at once.
    const similar = agent.startsWith('stonith:') ? [] : (byAgent.get(agent) ?? [])
    const pairs = new Set(parametersOf(after, lineage[0]))
    const resembles = (one: Lineage): boolean =>
      (isPromotable(one) && isPromotable(lineage)) || parametersOf(before, one[0]).some(pair => pairs.has(pair))
    return { lineage, predecessors: similar.filter(one => isUnmatched(one) && resembles(one)), isCertain: false }
  })
}

/** A primitive, followed by its template if it has one. */
export function withTemplate(root: Element, one: Element): Element[] {
  const { template } = one.attributes
  if (template === undefined) return [one]
  return [
    one,
    ...childrenOf(within(root, 'configuration', 'resources'), 'template').filter(it => idOf(it) === template),
  ]
}

function agentOf(root: Element, primitive: Element): string {
  const { class: standard, provider, type } = (withTemplate(root, primitive).at(-1) as Element).attributes
  return [standard, provider, type].join(':')
}

function definitionOf(root: Element, primitive: Element): string {
  const sets = withTemplate(root, primitive).flatMap(one => childrenOf(one, 'instance_attributes'))
  return agentOf(root, primitive) + meaningOf({ ...primitive, attributes: {}, children: sets }, new Set())
}

function parametersOf(root: Element, primitive: Element): string[] {
  const sets = withTemplate(root, primitive).flatMap(one => childrenOf(one, 'instance_attributes'))
  return sets.flatMap(set =>
    childrenOf(set, 'nvpair').map(({ attributes }) => `${attributes.name}=${attributes.value}`),
  )
}

export function isPromotable(lineage: Lineage): boolean {
  return lineage.some(one => one.name === 'master' || readBoolean(plainValue(one, 'promotable') ?? '') === true)
}

/** A text may or may not have the parameters that an agent has written. */
function definitionsOf(root: Element, primitive: Element): string[] {
  const children = primitive.children.map(set => ({ ...set, children: set.children.filter(one => !authorOf(one)) }))
  return [...new Set([primitive, { ...primitive, children }].map(one => definitionOf(root, one)))]
}

/** The primitives whose parameters pass to another id, while their own id stays. Each comes with that other id. */
export function handedOver(before: Element, after: Element): (readonly [former: string, heir: string])[] {
  const all = successionsBetween(before, after)
  const ids = new Set(all.map(one => idOf(one.lineage[0])))
  return all.flatMap(({ lineage: [heir], predecessors }) =>
    predecessors.flatMap(([one]) =>
      idOf(one) !== idOf(heir) && ids.has(idOf(one)) && parametersOf(before, one).length > 0
        ? [[idOf(one), idOf(heir)] as const]
        : [],
    ),
  )
}

/** For each of the `chosen` primitives, its outermost ancestor in which no other primitive has a predecessor; or else itself. */
export function outermostCovering(
  all: readonly Succession[],
  chosen: ReadonlySet<Succession>,
): Map<Succession, Element> {
  const others = all.filter(one => !chosen.has(one) && one.predecessors.length > 0)
  const shared = new Set(others.flatMap(one => one.lineage))
  return new Map([...chosen].map(one => [one, one.lineage.findLast(it => !shared.has(it)) ?? one.lineage[0]]))
}
