/* Writes the scheduler's input as a CIB, which is the inverse of `src/policy/input.ts` for the CIBs that scenarios build from facts. */

import type { Cib, Constraint, Order, ResourceEntry } from '../../../gen/policy/cib.ts'
import { tags } from '../../../gen/tags.ts'
import { type Tag, tag } from '../../../src/formats/cib/print-xml.ts'
import { roleName, SetWriter } from './sets-xml.ts'
import { type Digest, nodeTag, stateTag } from './status-xml.ts'

/** Throws for Muster's extensions, which no CIB of Pacemaker has. */
export function cibTag(cib: Cib, digest: Digest): Tag {
  const sets = new SetWriter(cib)
  const tops = cib.resources.items.filter(one => one.parent === null)
  const root = {
    'validate-with': 'none',
    crm_feature_set: '3.19.0',
    'have-quorum': Number(cib.quorate),
    'no-quorum-panic': Number(cib.panics),
    'dc-uuid': cib.nodes.at(cib.coordinator ?? -1)?.name,
    'execution-date': cib.now,
  }
  const tickets = [...cib.tickets].map(([id, standby]) =>
    tag('ticket_state', { id, granted: 'true', standby: `${standby}` }),
  )
  return tag('cib', root, [
    tag('configuration', {}, [
      tag('crm_config', {}, sets.of('cluster_property_set', cib.settings)),
      tag(
        'nodes',
        {},
        cib.nodes.items.flatMap(one => nodeTag(one, sets)),
      ),
      tag(
        'resources',
        {},
        tops.map(one => resourceTag(cib, one, sets)),
      ),
      tag('constraints', {}, constraintTags(cib, sets)),
      tag('rsc_defaults', {}, sets.of('meta_attributes', cib.resourceDefaults)),
      tag('op_defaults', {}, sets.of('meta_attributes', cib.operationDefaults)),
    ]),
    tag('status', {}, [
      ...cib.nodes.items.flatMap(one => stateTag(one, { cib, sets, digest })),
      tag('tickets', {}, tickets),
    ]),
  ])
}

const nameAt = (cib: Cib, index: number): string => (cib.resources.at(index) as ResourceEntry).name
const membersOf = (cib: Cib, { members }: ResourceEntry): ResourceEntry[] =>
  members.items.map(index => cib.resources.at(index) as ResourceEntry)

function resourceTag(cib: Cib, resource: ResourceEntry, sets: SetWriter): Tag {
  const { name: id, sort, provider, type } = resource
  const meta = sets.of('meta_attributes', resource.meta)
  if (sort === 'Bundle') return tag('bundle', { id }, [...meta, ...bundleParts(cib, resource, sets)])
  const members = membersOf(cib, resource).map(one => resourceTag(cib, one, sets))
  if (sort !== 'Primitive') return tag(sort.toLowerCase(), { id }, [...meta, ...members])
  const operations = resource.operations.items.map(({ name, interval, role, values }) =>
    tag('op', {
      id: sets.id(),
      name,
      interval: `${interval}ms`,
      role: roleName(role),
      'on-fail': values.get('on-fail')?.text,
    }),
  )
  return tag('primitive', { id, class: resource.class, provider, type }, [...meta, tag('operations', {}, operations)])
}

/** The input has a bundle's implicit resources, from which its settings follow. */
function bundleParts(cib: Cib, bundle: ResourceEntry, sets: SetWriter): Tag[] {
  const members = membersOf(cib, bundle)
  const replicas = members.filter(one => one.name.includes('-podman-')).length
  const address = members.find(one => one.name.includes('-ip-'))?.name.split('-ip-')[1]
  const clone = members.find(one => one.sort === 'Clone')
  return [
    tag('podman', { image: 'image', replicas, 'promoted-max': clone?.name.endsWith('-master') ? 1 : undefined }),
    tag('network', { 'ip-range-start': address, 'control-port': clone && !address ? 3121 : undefined }),
    ...(clone ? membersOf(cib, clone) : []).map(one => resourceTag(cib, one, sets)),
  ]
}

function constraintTags(cib: Cib, sets: SetWriter): Tag[] {
  const all = cib.constraints.items
  const ofSets = all.flatMap(one => (one.kind === tags.RscSetOrder ? one._1.order : []))
  const dependents = [...new Set(ofSets.map(one => one.next))]
  return [
    ...all.flatMap(one => constraintTag(cib, one, sets) ?? []),
    ...dependents.map(next =>
      anyBeforeTag(
        cib,
        ofSets.filter(one => one.next === next),
        sets,
      ),
    ),
  ]
}

function constraintTag(cib: Cib, constraint: Constraint, sets: SetWriter): Tag | undefined {
  const id = sets.id()
  switch (constraint.kind) {
    case tags.RscLocation: {
      const { resource, role, rule, score, attribute, discovery } = constraint._1
      const scored = attribute === null ? { score } : { 'score-attribute': attribute }
      const attributes = { id, rsc: nameAt(cib, resource), 'resource-discovery': discovery }
      if (rule.kind === 'Attribute' && rule.name === '#uname' && rule.test === 'Equal')
        return tag('rsc_location', { ...attributes, node: rule.than.text, role: roleName(role), score })
      return tag('rsc_location', attributes, [sets.rule(rule, { ...scored, role: roleName(role) })])
    }
    case tags.RscColocation: {
      const { dependent, primary, score, attribute } = constraint._1
      const roles = { 'rsc-role': roleName(dependent.role), 'with-rsc-role': roleName(primary.role) }
      const pair = { rsc: nameAt(cib, dependent.resource), 'with-rsc': nameAt(cib, primary.resource) }
      return tag('rsc_colocation', { id, ...pair, ...roles, score, 'node-attribute': attribute })
    }
    case tags.RscOrder: {
      const { first, firstTask, next, nextTask, strength: kind, symmetrical } = constraint._1
      const ends = {
        first: nameAt(cib, first),
        'first-action': firstTask,
        then: nameAt(cib, next),
        'then-action': nextTask,
      }
      return tag('rsc_order', { id, ...ends, kind, symmetrical: symmetrical?.toString() })
    }
    case tags.RscTicket: {
      const { ticket, resource, role, loss } = constraint._1
      return tag('rsc_ticket', {
        id,
        ticket,
        rsc: nameAt(cib, resource),
        'rsc-role': roleName(role),
        'loss-policy': loss,
      })
    }
    case tags.RscSetOrder:
      return undefined
    default:
      throw new Error(`Pacemaker has no constraint ${constraint.kind}`)
  }
}

/** The orderings of one dependent after any member of a set. */
function anyBeforeTag(cib: Cib, orders: readonly Order[], sets: SetWriter): Tag {
  const references = (all: readonly number[]): Tag[] =>
    [...new Set(all)].map(one => tag('resource_ref', { id: nameAt(cib, one) }))
  return tag('rsc_order', { id: sets.id() }, [
    tag(
      'resource_set',
      { id: 'set', sequential: 'false', 'require-all': 'false' },
      references(orders.map(one => one.first)),
    ),
    tag('resource_set', { id: sets.id() }, references(orders.map(one => one.next))),
  ])
}
