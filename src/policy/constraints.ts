import type { Constraint } from '../../gen/policy/cib.ts'
import { tags } from '../../gen/tags.ts'
import { rec } from '../core/value.ts'
import { readBoolean, readRole, readScore } from '../formats/cib/data-types.ts'
import { readTicketName } from '../formats/cib/ticket-name.ts'
import { childrenOf, type Element, within } from '../formats/cib/xml.ts'
import { type RuleSubject, ruleOf } from './blocks.ts'
import { colocationSets, orderSets, type PairwiseOrder } from './constraint-sets.ts'
import { type Document, resolvedChildren } from './document.ts'
import { expandSubmatches, matchPattern } from './patterns.ts'
import { make, readingOf } from './records.ts'

/** Resolves ids to resource indices. `of` takes the id of a resource, tag or template; without one it gives all top-level resources. */
export interface ResourceResolver {
  readonly of: (id?: string) => readonly number[]
  readonly idOf: (resource: number) => string
  /** Looks a value up in the sets with this element name: in the resource, then its parents, then the defaults. */
  readonly textOf: (resource: number, sets: string, name: string) => string | undefined
}

type Attributes = Element['attributes']

const booleanOf = (text: string | undefined) => (text === undefined ? null : readBoolean(text))

/** Converts all constraints, with resource sets and tags expanded. */
export function constraintsOf(document: Document, resolver: ResourceResolver): readonly Constraint[] {
  return (within(document.configuration, 'constraints')?.children ?? []).flatMap(element => {
    const sets = resolvedChildren(document, element, 'resource_set').map(set => withoutTags(set, resolver))
    switch (element.name) {
      case 'rsc_location':
        return locations(document, element, sets, resolver).map(
          one => rec({ kind: tags.RscLocation, _1: one }) as Constraint,
        )
      case 'rsc_colocation':
        return (sets.length > 0 ? colocationSets(element, sets) : [element.attributes])
          .flatMap(one => colocations(one, resolver))
          .map(one => rec({ kind: tags.RscColocation, _1: one }) as Constraint)
      case 'rsc_order':
        return (sets.length > 0 ? orderSets(element, sets) : [element]).flatMap(
          ({ attributes, among }: PairwiseOrder) =>
            orders(attributes, resolver).map(
              order =>
                rec(
                  among
                    ? { kind: tags.RscSetOrder, _1: make.among({ order, ...among }) }
                    : { kind: tags.RscOrder, _1: order },
                ) as Constraint,
            ),
        )
      case 'rsc_ticket':
        return tickets(element, sets, resolver)
      default:
        return []
    }
  })
}

/** Replaces each tag or template in a set with its resources, in order. */
function withoutTags(set: Element, resolver: ResourceResolver): Element {
  const children = childrenOf(set, 'resource_ref').flatMap(reference =>
    resolver
      .of(reference.attributes.id ?? '')
      .map(resource => ({ ...reference, attributes: { id: resolver.idOf(resource) } })),
  )
  return { ...set, children }
}

function locations(document: Document, element: Element, sets: readonly Element[], resolver: ResourceResolver) {
  const { attributes: a } = element
  const pattern = a['rsc-pattern']
  const targets = sets.flatMap(set =>
    childrenOf(set, 'resource_ref').flatMap(({ attributes: { id } }) =>
      resolver
        .of(id)
        .map(resource => ({ resource, role: set.attributes.role ?? a.role, score: set.attributes.score ?? a.score })),
    ),
  )
  const plain = (
    pattern === undefined ? (a.rsc === undefined ? [] : resolver.of(a.rsc)) : matching(pattern, resolver)
  ).map(resource => ({ resource, role: a.role, score: a.score }))
  // Before Pacemaker 3 a location could have several rules, each with its score.
  const rules = a.node === undefined ? resolvedChildren(document, element, 'rule') : [undefined]
  const each = (sets.length > 0 ? targets : plain).flatMap(one => rules.map(rule => ({ ...one, rule })))
  return each.flatMap(({ resource, role, score, rule }) => {
    const subject: RuleSubject = {
      expanded: name => (pattern === undefined ? name : expandSubmatches(name, pattern, resolver.idOf(resource))),
      textOf: (source, name) =>
        resolver.textOf(resource, source === 'meta' ? 'meta_attributes' : 'instance_attributes', name),
    }
    const by: Readonly<Record<string, string | undefined>> | undefined =
      a.node === undefined ? rule?.attributes : { score }
    if (!by) return []
    const nodeRule = { kind: 'Attribute', name: '#uname', test: 'Equal', than: readingOf(a.node ?? ''), as: 'Text' }
    return make.location({
      name: a.id ?? '',
      resource,
      role: readRole(a.node === undefined ? by.role : role),
      rule: a.node === undefined ? ruleOf(document, rule, subject) : (rec(nodeRule) as never),
      score: readScore(by.score ?? '') ?? 0,
      attribute: by['score-attribute'] === undefined ? null : subject.expanded(by['score-attribute']),
      discovery: a['resource-discovery']?.toLowerCase() ?? 'always',
    })
  })
}

function matching(pattern: string, resolver: ResourceResolver): readonly number[] {
  const all = resolver.of()
  const fits = matchPattern(pattern, all.map(resolver.idOf))
  return all.filter((_, i) => fits[i])
}

function colocations(a: Attributes, resolver: ResourceResolver) {
  return (a.rsc === undefined ? [] : resolver.of(a.rsc)).flatMap(dependent =>
    resolver.of(a['with-rsc']).map(primary =>
      make.colocation({
        name: a.id ?? '',
        dependent: make.party({ resource: dependent, role: readRole(a['rsc-role']) }),
        primary: make.party({ resource: primary, role: readRole(a['with-rsc-role']) }),
        score: readScore(a.score ?? '') ?? 0,
        attribute: a['node-attribute'] ?? '#uname',
        influence: booleanOf(a.influence),
      }),
    ),
  )
}

function orders(a: Attributes, resolver: ResourceResolver) {
  const firstTask = a['first-action'] ?? 'start'
  // In the legacy syntax without `kind`, a score of 0 means an optional ordering.
  const kind = a.kind ?? (a.score !== undefined && readScore(a.score) === 0 ? 'Optional' : 'Mandatory')
  return resolver.of(a.first).flatMap(first =>
    a.then === undefined
      ? []
      : resolver.of(a.then).map(next =>
          make.order({
            name: a.id ?? '',
            first,
            firstTask,
            next,
            nextTask: a['then-action'] ?? firstTask,
            strength: kind === 'Optional' || kind === 'Serialize' ? kind : 'Mandatory',
            symmetrical: booleanOf(a.symmetrical),
            requireAll: booleanOf(a['require-all']) ?? true,
          }),
        ),
  )
}

function tickets({ attributes: a }: Element, sets: readonly Element[], resolver: ResourceResolver): Constraint[] {
  const { ticket, owned } = readTicketName(a.ticket ?? '')
  const targets =
    sets.length === 0
      ? (a.rsc === undefined ? [] : resolver.of(a.rsc)).map(resource => ({ resource, role: a['rsc-role'] }))
      : sets.flatMap(set =>
          childrenOf(set, 'resource_ref').flatMap(({ attributes: { id } }) =>
            resolver.of(id).map(resource => ({ resource, role: set.attributes.role })),
          ),
        )
  return targets.map(({ resource, role }) => {
    const one = make.ticket({ ticket, resource, role: readRole(role), loss: a['loss-policy']?.toLowerCase() ?? '' })
    return rec({ kind: owned ? tags.RscTicket : 'Unowned', _1: one }) as Constraint
  })
}
