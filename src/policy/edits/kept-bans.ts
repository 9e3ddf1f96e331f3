// The part of `holds.ts` for the constraints of moves and bans, and for the records that agents keep under a resource's name.

import { promoted } from '../../../gen/policy/state.ts'
import { readRole } from '../../formats/cib/data-types.ts'
import { descendants } from '../../formats/cib/text/elements.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import { isManual } from './placement.ts'
import { isDrbdBan, isStatePair } from './running-state.ts'
import { isPromotable, type Lineage, outermostCovering, type Succession, successionsBetween } from './succession.ts'
import { freshId, idOf, isClone, nodesOf, unameOf, withSection } from './tree.ts'

interface Reporting {
  readonly note: (text: string) => void
  readonly refuse: (id: string, message: string) => never
}

const locationsIn = (root: Element): readonly Element[] =>
  childrenOf(within(root, 'configuration', 'constraints'), 'rsc_location')
const has = (lineage: Lineage, id: string | undefined): boolean => lineage.some(one => idOf(one) === id)

export function keepingBans(before: Element, after: Element, { note, refuse }: Reporting): Element {
  const all = successionsBetween(before, after)
  const [outdated] = exposedCopies(before, after, all)
  if (outdated) refuse(outdated.id, outdated.message)
  let root = after
  for (const ban of locationsIn(before).filter(isManual)) {
    const { rsc = '' } = ban.attributes
    const escaped = escapedFrom(ban, after, all)
    const doubtful = escaped.find(one => !one.isCertain || !one.predecessors.every(lineage => has(lineage, rsc)))
    if (doubtful) {
      const id = idOf(doubtful.lineage[0])
      refuse(
        id,
        `${id} may be ${rsc} or a part of it, which has ${idOf(ban)}. To lift that: muster resource clear ${rsc}`,
      )
    }
    const isForPromotion = descendants(ban).some(one => readRole(one.attributes.role) === promoted)
    const covering = outermostCovering(all, new Set(escaped))
    const targets = escaped.flatMap(one => {
      // Instances are placed by the constraints on their clone.
      const clone = one.lineage.find(isClone)
      if (clone || isForPromotion) return clone ?? []
      return one.predecessors.some(([former]) => idOf(former) === rsc) ? one.lineage[0] : (covering.get(one) ?? [])
    })
    for (const target of new Set(targets.map(idOf))) {
      const copy = retargeted(root, ban, target)
      root = withSection(root, 'constraints', others => [...others, copy])
      note(`${target} inherits ${idOf(ban)} as ${idOf(copy)}`)
    }
    // Its copy on the clone replaces a constraint on a resource that has been cloned.
    if (escaped.some(one => has(one.lineage, rsc)))
      root = withSection(root, 'constraints', others => others.filter(one => idOf(one) !== idOf(ban)))
  }
  return root
}

/** The primitives to which a constraint has applied, or may have, and applies no longer. */
function escapedFrom(ban: Element, after: Element, all: readonly Succession[]): Succession[] {
  const [was, is] = [ban, locationsIn(after).find(one => idOf(one) === idOf(ban))].map(one => one?.attributes.rsc)
  const isCloned = (lineage: Lineage, id: string | undefined): boolean =>
    lineage.some(one => isClone(one) && idOf(one) !== id)
  return all.filter(({ lineage, predecessors }) => {
    const covered = predecessors.filter(one => has(one, was))
    const applies = has(lineage, is) && (!isCloned(lineage, is) || covered.some(one => isCloned(one, was)))
    return covered.length > 0 && !applies
  })
}

/** A copy of a constraint for another resource, with the ids that a command would give it. */
function retargeted(root: Element, ban: Element, target: string): Element {
  const { rsc = '' } = ban.attributes
  const kind = /^cli-(?:ban-for-restart|ban|prefer|standby)-/.exec(idOf(ban))?.[0] ?? ''
  const rest = idOf(ban).slice(kind.length)
  const id = freshId(root, kind + target + (rest.startsWith(rsc) ? rest.slice(rsc.length) : ''))
  const unnamed = ({ attributes: { id: _, ...attributes }, ...one }: Element): Element => ({
    ...one,
    attributes,
    children: one.children.map(unnamed),
  })
  return { ...ban, attributes: { ...ban.attributes, id, rsc: target }, children: ban.children.map(unnamed) }
}

export interface ExposedCopy {
  /** The primitive that could be promoted. */
  readonly id: string
  /** The id of the constraint, or the name of the node attribute. */
  readonly record: string
  readonly message: string
}

/** The records of outdated copies that a change would void. They cannot follow a new name, because only their agent may end them. */
export function exposedCopies(
  before: Element,
  after: Element,
  all: readonly Succession[] = successionsBetween(before, after),
): ExposedCopy[] {
  const bans = locationsIn(before)
    .filter(isDrbdBan)
    .flatMap(ban => {
      const { rsc } = ban.attributes
      const unpromotable = all.filter(
        ({ lineage, predecessors }) =>
          has(lineage, rsc) && !isPromotable(lineage) && predecessors.some(one => has(one, rsc) && isPromotable(one)),
      )
      return [...escapedFrom(ban, after, all), ...unpromotable].map(({ lineage: [one] }) => ({
        id: idOf(one),
        record: idOf(ban),
        message: `${idOf(one)} must stay in ${rsc} while ${idOf(ban)} bans an outdated copy. If all copies are current: muster constraint delete ${idOf(ban)}`,
      }))
    })
  return [...bans, ...all.flatMap(one => renamedReplica(before, one))]
}

/** The agents for PostgreSQL, MySQL and Galera keep the state of each copy in a node attribute that begins with the primitive's id. */
function renamedReplica(before: Element, { lineage: [primitive], predecessors }: Succession): ExposedCopy[] {
  const id = idOf(primitive)
  const names = predecessors.flatMap(one => (idOf(one[0]) !== id && isPromotable(one) ? idOf(one[0]) : []))
  return names.flatMap(former =>
    nodesOf(before).flatMap(node =>
      node.children.flatMap(set =>
        set.children
          .filter(pair => isStatePair('nodes', set, pair) && pair.attributes.name?.startsWith(`${former}-`))
          .map(({ attributes: { name = '' } }) => ({
            id,
            record: name,
            message: `${id} may be ${former} under another name, and would not see its attribute ${name}. If all copies are current: muster node attribute ${unameOf(node)} ${name}=`,
          })),
      ),
    ),
  )
}
