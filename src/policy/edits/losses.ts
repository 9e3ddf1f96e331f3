import { type CibObject, optionSections, topology } from '../../formats/cib/crm/objects.ts'
import { namesIn } from '../../formats/cib/read-cib.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import { grouped } from '../lookup.ts'
import { isSetByCommand, shownObjects } from './running-state.ts'
import { successionsBetween } from './succession.ts'
import { idOf, membersOf } from './tree.ts'

const contents: ReadonlyMap<string, string> = new Map([
  ['constraints', 'constraints'],
  [topology, 'fencing levels'],
  ['alerts', 'alerts'],
  ['acls', 'ACLs'],
  ['crm_config', 'properties'],
  ['rsc_defaults', 'resource defaults'],
  ['op_defaults', 'operation defaults'],
])

/** The kinds of statements of which a change leaves none, as a file does that was cut off. `deleted` lists the resources that it deletes. */
export function emptiedSections(before: Element, after: Element, deleted: readonly string[]): string[] {
  const [old, now] = [shownObjects(before), shownObjects(after)]
  const counts = ({ section, element }: CibObject): boolean => {
    if (section === 'constraints') return !namesIn(element).some(id => deleted.includes(id))
    if (section === topology)
      return element.children.some(level => !level.attributes.devices?.split(',').some(id => deleted.includes(id)))
    // The options that commands have set stay, even if the file has none.
    return !optionSections.includes(section) || element.children.some(pair => !isSetByCommand(section, element, pair))
  }
  const hasAny = (all: readonly CibObject[], name: string): boolean =>
    all.some(one => one.section === name && counts(one))
  return [...contents].flatMap(([name, text]) => (hasAny(old, name) && !hasAny(now, name) ? text : []))
}

export function resourcesOnlyIn(root: Element, other: Element): Element[] {
  const resourcesOf = (cib: Element): Element[] => membersOf(within(cib, 'configuration', 'resources'))
  const ids = new Set(resourcesOf(other).map(idOf))
  return resourcesOf(root).filter(one => !ids.has(idOf(one)))
}

export function deletedResources(before: Element, after: Element): string[] {
  return resourcesOnlyIn(before, after).map(idOf)
}

const maxNamed = 10

/** The primitives that stay, perhaps under another name or in another group, and that no longer depend on one of their tickets. */
export function lostTicketConstraints(
  before: Element,
  after: Element,
): (readonly [resource: string, ticket: string])[] {
  const [old, now] = [ticketsIn(before), ticketsIn(after)]
  if (old.size === 0) return []
  const ticketsOf = (all: typeof old, lineage: readonly Element[]): string[] =>
    lineage.flatMap(one => [idOf(one), one.attributes.template ?? '']).flatMap(id => all.get(id) ?? [])
  return successionsBetween(before, after)
    .flatMap(({ lineage, predecessors }) => {
      const needed = new Set(predecessors.flatMap(one => ticketsOf(old, one)))
      const kept = ticketsOf(now, lineage)
      return [...needed].flatMap(ticket => (kept.includes(ticket) ? [] : [[idOf(lineage[0]), ticket] as const]))
    })
    .slice(0, maxNamed)
}

/** The tickets of each id that a constraint names, itself or through a tag. */
function ticketsIn(root: Element): ReadonlyMap<string, readonly string[]> {
  const tags = new Map(
    childrenOf(within(root, 'configuration', 'tags'), 'tag').map(one => [idOf(one), one.children.map(idOf)]),
  )
  const constraints = childrenOf(within(root, 'configuration', 'constraints'), 'rsc_ticket')
  return grouped(
    constraints.flatMap(one =>
      namesIn(one)
        .flatMap(id => tags.get(id) ?? id)
        .map(id => [id, one.attributes.ticket ?? ''] as const),
    ),
  )
}
