import {
  colocatedPairs,
  type Members,
  MembersShape,
  orderedBetween,
  orderedWithin,
} from '../../gen/policy/constraints/sets.ts'
import { List } from '../core/value.ts'
import { readBoolean, readScore } from '../formats/cib/data-types.ts'
import { childrenOf, type Element } from '../formats/cib/xml.ts'
import { makes } from './records.ts'

type Attributes = Element['attributes']

const members = makes<Members>(MembersShape)

/** Expands a colocation of resource sets into the attributes of pairwise colocations. */
export function colocationSets({ attributes }: Element, sets: readonly Element[]): readonly Attributes[] {
  const score = (set: Element) => set.attributes.score ?? attributes.score ?? '0'
  const all = sets.map(set => membersOf(set, flagOf(set, 'sequential') ?? true, (readScore(score(set)) ?? 0) < 0))
  return colocatedPairs(new List(all)).items.map(({ one, oneSet, other, otherSet }) => {
    const [dependent, primary] = [sets[oneSet] as Element, sets[otherSet] as Element]
    return withoutUndefined({
      ...attributes,
      rsc: one,
      'with-rsc': other,
      'rsc-role': dependent.attributes.role,
      'with-rsc-role': primary.attributes.role,
      score: oneSet === otherSet ? score(primary) : (attributes.score ?? '0'),
    })
  })
}

/** A pairwise ordering that follows from resource sets. `among` is present if a set has `require-all=false`. */
export interface PairwiseOrder {
  readonly attributes: Attributes
  readonly among?: { readonly firstSet: string | null; readonly nextSet: string | null; readonly neighbours: boolean }
}

/** Expands an ordering of resource sets into pairwise orderings. */
export function orderSets({ attributes }: Element, sets: readonly Element[]): readonly PairwiseOrder[] {
  return sets.flatMap((set, at) => {
    const before = sets[at - 1]
    return [...ordersWithin(attributes, set), ...(before ? ordersBetween(attributes, before, set) : [])]
  })
}

function ordersWithin(constraint: Attributes, set: Element): readonly PairwiseOrder[] {
  const { kind = constraint.kind, symmetrical = constraint.symmetrical } = set.attributes
  const shared = withoutUndefined({ ...constraint, kind, symmetrical, ...actionsOf(set, set) })
  const pairs = orderedWithin(membersOf(set, flagOf(set, 'sequential') ?? true, kind === 'Serialize'))
  return pairs.items.map(({ one, other }) => ({ attributes: { ...shared, first: one, then: other } }))
}

/** Between sets, Pacemaker treats a set as sequential only if `sequential` is explicitly true. */
function ordersBetween(constraint: Attributes, first: Element, next: Element): readonly PairwiseOrder[] {
  const pairs = (ends: boolean) => {
    const side = (set: Element) => membersOf(set, ends && flagOf(set, 'sequential') === true, false)
    return orderedBetween(side(first), side(next)).items
  }
  const enough = (set: Element) => (flagOf(set, 'require-all') === false ? (set.attributes.id ?? '') : null)
  const [firstSet, nextSet] = [enough(first), enough(next)]
  const plain = firstSet === null && nextSet === null
  const ends = new Set(plain ? [] : pairs(true).map(pair => pair.canonical))
  return pairs(plain).map(pair => ({
    attributes: { ...constraint, ...actionsOf(first, next), first: pair.one, then: pair.other },
    ...(!plain && { among: { firstSet, nextSet, neighbours: ends.has(pair.canonical) } }),
  }))
}

function actionsOf(first: Element, next: Element): Attributes {
  return { 'first-action': first.attributes.action ?? 'start', 'then-action': next.attributes.action ?? 'start' }
}

function flagOf(set: Element, name: string): boolean | null {
  return readBoolean(set.attributes[name] ?? '')
}

function membersOf(set: Element, sequential: boolean, apart: boolean): Members {
  const names = new List(childrenOf(set, 'resource_ref').map(({ attributes: { id = '' } }) => id))
  return members({ names, sequential, apart })
}

function withoutUndefined(attributes: Readonly<Record<string, string | undefined>>): Attributes {
  return Object.fromEntries(
    Object.entries(attributes).filter((pair): pair is [string, string] => pair[1] !== undefined),
  )
}
