// Which primitives of a changed configuration are, or may be, those of the earlier one.

import { meaningOf } from '../../formats/cib/crm/meaning.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import { grouped } from '../lookup.ts'
import { idOf } from './tree.ts'

/** A primitive and its ancestors, innermost first. */
export type Lineage = readonly [Element, ...Element[]]

export interface Succession {
  readonly lineage: Lineage
  /** The primitive of the same id. For a new one, the deleted primitives that have its agent, and if possible its parameters. */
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
  const ids = new Set(now.map(([one]) => idOf(one)))
  const deleted = old.filter(([one]) => !ids.has(idOf(one)))
  const byAgent = grouped(deleted.map(one => [agentOf(before, one[0]), one] as const))
  const byDefinition = grouped(deleted.map(one => [definitionOf(before, one[0]), one] as const))
  const created = grouped(
    now.flatMap(([one]) => (byId.has(idOf(one)) ? [] : [[definitionOf(after, one), one] as const])),
  )
  // A deleted primitive that has an exact successor is no candidate for the others.
  const isUnmatched = ([one]: Lineage): boolean => !created.has(definitionOf(before, one))
  return now.map(lineage => {
    const same = byId.get(idOf(lineage[0]))
    if (same) return { lineage, predecessors: [same], isCertain: true }
    const definition = definitionOf(after, lineage[0])
    const equal = byDefinition.get(definition)
    if (equal)
      return { lineage, predecessors: equal, isCertain: equal.length >= (created.get(definition)?.length ?? 0) }
    const agent = agentOf(after, lineage[0])
    // A fence device with other parameters is another device, and may be needed at once.
    const similar = agent.startsWith('stonith:') ? [] : (byAgent.get(agent) ?? [])
    return { lineage, predecessors: similar.filter(isUnmatched), isCertain: false }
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

/** For each of the `chosen` primitives, its outermost ancestor in which no other primitive has a predecessor; or else itself. */
export function outermostCovering(
  all: readonly Succession[],
  chosen: ReadonlySet<Succession>,
): Map<Succession, Element> {
  const others = all.filter(one => !chosen.has(one) && one.predecessors.length > 0)
  const shared = new Set(others.flatMap(one => one.lineage))
  return new Map([...chosen].map(one => [one, one.lineage.findLast(it => !shared.has(it)) ?? one.lineage[0]]))
}
