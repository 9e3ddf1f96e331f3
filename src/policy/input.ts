import type { Cib } from '../../gen/policy/cib.ts'
import { emptyContext } from '../../gen/policy/values.ts'
import { List, mapOf } from '../core/value.ts'
import { readNumber } from '../formats/cib/data-types.ts'
import { childrenOf, type Element, within } from '../formats/cib/xml.ts'
import { blocksOf, isTrue } from './blocks.ts'
import { checkChains } from './chains.ts'
import { constraintsOf, type ResourceResolver } from './constraints.ts'
import { type Document, documentOf } from './document.ts'
import { type NodeName, nodeNames, nodesOf } from './nodes.ts'
import { textsOf } from './parameters.ts'
import { make } from './records.ts'
import { type Configured, resourcesOf } from './resources.ts'

/** The scheduler's input (`cib`), with the names and XML elements that are needed to print its result. */
export interface PolicyInput {
  readonly cib: Cib
  readonly document: Document
  readonly nodes: readonly NodeName[]
  readonly resources: readonly Configured[]
}

/** Unpacks a CIB for the scheduler. `now` is in seconds since 1970, and the CIB's `execution-date` overrides it. */
export function inputOf(root: Element, now: number): PolicyInput {
  const written = readNumber(root.attributes['execution-date'] ?? '')
  const document = documentOf(root, written ?? now)
  const nodes = nodeNames(document)
  const resources = resourcesOf(document)
  const { configuration } = document
  const coordinator = nodes.findIndex(node => node.id === root.attributes['dc-uuid'])
  const cib = make.cib({
    now: document.now,
    quorate: isTrue(root.attributes['have-quorum']),
    panics: isTrue(root.attributes['no-quorum-panic']),
    coordinator: coordinator < 0 ? null : coordinator,
    settings: blocksOf(document, within(configuration, 'crm_config'), 'cluster_property_set', 'cib-bootstrap-options'),
    resourceDefaults: blocksOf(document, within(configuration, 'rsc_defaults'), 'meta_attributes'),
    operationDefaults: blocksOf(document, within(configuration, 'op_defaults'), 'meta_attributes'),
    nodes: nodesOf(document, nodes, resources),
    resources: new List(resources.map(one => one.entry)),
    constraints: new List(constraintsOf(document, namesIn(document, resources))),
    tickets: ticketsOf(document),
  })
  checkChains(cib, document)
  return { cib, document, nodes, resources }
}

function namesIn(document: Document, resources: readonly Configured[]): ResourceResolver {
  const byId = new Map<string, number[]>()
  const add = (id: string, resource: number) => byId.set(id, [...(byId.get(id) ?? []), resource])
  for (const [at, { element, entry }] of resources.entries()) {
    byId.set(entry.name, [at])
    if (element.attributes.template !== undefined) add(element.attributes.template, at)
  }
  for (const tag of childrenOf(within(document.configuration, 'tags'), 'tag'))
    for (const { attributes } of childrenOf(tag, 'obj_ref'))
      for (const resource of byId.get(attributes.id ?? '') ?? []) add(tag.attributes.id ?? '', resource)
  const tops = resources.flatMap(({ entry }, at) => (entry.parent === null ? [at] : []))
  const textOf = (at: number, sets: string, name: string): string | undefined => {
    const one = resources[at]
    const own = textsOf(
      document,
      one?.element ?? within(document.configuration, 'rsc_defaults'),
      sets,
      emptyContext,
    ).get(name)
    return own ?? (one && textOf(one.entry.parent ?? -1, sets, name))
  }
  return {
    textOf,
    idOf: (at: number) => resources[at]?.entry.name ?? '',
    of: id => (id === undefined ? tops : (byId.get(id) ?? [])),
  }
}

function ticketsOf({ status }: Document): Cib['tickets'] {
  return mapOf(
    childrenOf(within(status, 'tickets'), 'ticket_state')
      .filter(({ attributes: { granted } }) => isTrue(granted))
      .map(({ attributes: { id = '', standby } }) => [id, isTrue(standby)] as const),
  )
}
