import type { FailCountEntry, History, NodeEntry, Promotion } from '../../gen/policy/cib.ts'
import type { Rule } from '../../gen/policy/values.ts'
import { List, rec } from '../core/value.ts'
import { readBoolean, readNumber, readScore } from '../formats/cib/data-types.ts'
import { childrenOf, type Element, eachChild, within } from '../formats/cib/xml.ts'
import { blocksOf, utilizationOf } from './blocks.ts'
import type { Document } from './document.ts'
import { historiesOf, type NegativeProbes } from './histories.ts'
import { digestComparer, parametersIn } from './parameters.ts'
import { make, readingOf, valuesOf } from './records.ts'
import { isRemoteConnection, pairIn, remoteNodes } from './remotes.ts'
import type { Configured } from './resources.ts'
import { satelliteIdOf } from './satellites.ts'
import { deviceChanged } from './unfencing.ts'

/** The name, id and kind of a node. */
export interface NodeName {
  readonly name: string
  readonly id: string
  readonly kind: 'cluster' | 'remote' | 'container'
  /** For a guest node that appears only in the history, the resource in which it runs. */
  readonly launcher?: string | undefined
}

/** All nodes in the scheduler's order: by name, with embedded numbers compared numerically. */
export function nodeNames(document: Document): readonly NodeName[] {
  const nodes = childrenOf(within(document.configuration, 'nodes'), 'node').flatMap(({ attributes }): NodeName[] => {
    const { id, uname = id, type = 'member' } = attributes
    const kind = type.toLowerCase() === 'member' ? 'cluster' : type.toLowerCase() === 'remote' ? 'remote' : undefined
    return id === undefined || uname === undefined || kind === undefined ? [] : [{ id, name: uname, kind }]
  })
  const all = new Map(nodes.map(one => [one.name, one]))
  const configured = new Set(document.resources.map(one => one.attributes.id))
  for (const { name, kind } of remoteNodes(document.resources))
    all.set(name, { id: all.get(name)?.id ?? name, name, kind })
  // Connections that were removed from the configuration may still be active.
  for (const state of childrenOf(document.status, 'node_state'))
    for (const { attributes } of eachChild(within(state, 'lrm', 'lrm_resources'), /type="remote"/))
      if (
        attributes.id !== undefined &&
        isRemoteConnection(attributes) &&
        !configured.has(attributes.id) &&
        (all.get(attributes.id)?.kind ?? 'remote') === 'remote'
      )
        all.set(attributes.id, {
          id: attributes.id,
          name: attributes.id,
          kind: 'remote',
          launcher: attributes.container ?? all.get(attributes.id)?.launcher,
        })
  return [...all.values()].sort((a, b) => byName(a.name, b.name))
}

function byName(a: string, b: string): number {
  const parts = (text: string) => text.toLowerCase().match(/\d+|\D/g) ?? []
  const [left, right] = [parts(a), parts(b)]
  for (let i = 0; i < left.length && i < right.length; i++) {
    const [x, y] = [left[i] as string, right[i] as string]
    if (x === y) continue
    const numbers = /^\d/.test(x) && /^\d/.test(y)
    return numbers ? Number(x) - Number(y) || x.length - y.length : x < y ? -1 : 1
  }
  return left.length - right.length
}

export function nodesOf(
  document: Document,
  names: readonly NodeName[],
  resources: readonly Configured[],
): List<NodeEntry> {
  const configured = childrenOf(within(document.configuration, 'nodes'), 'node')
  const states = childrenOf(document.status, 'node_state')
  const options = within(document.configuration, 'crm_config')
  const cluster = options && pairIn(options, 'cluster_property_set', 'cluster-name')
  const absences: NegativeProbes = new Map()
  const coordinator = document.root.attributes['dc-uuid']
  return new List(
    names.map(({ id, name, kind, launcher }) => {
      const element = configured.find(one => one.attributes.id === id)
      const state = states.find(one => one.attributes.id === id) ?? states.find(one => one.attributes.uname === name)
      const transient = within(state, 'transient_attributes')
      const site = (element && pairIn(element, 'instance_attributes', 'site-name')) ?? cluster
      const own = {
        ...(cluster && { '#cluster-name': cluster }),
        ...(site && { '#site-name': site }),
        '#uname': name,
        '#id': id,
        '#kind': kind,
        '#is_dc': String(id === coordinator),
      }
      const place = state ? { '#state': String(states.indexOf(state)) } : {}
      const { node_fenced: fenced, node_in_maintenance: maintained } = state?.attributes ?? {}
      const attributes = attributesOf(element, transient)
      const values = valuesOf([...attributes, ...Object.entries(own)])
      const changed = deviceChanged(resources, attributes, parametersIn(document, resources, values))
      const builtIn = make.block({
        rule: always,
        values: valuesOf(
          Object.entries({
            ...own,
            ...place,
            ...(!element && kind === 'remote' && !document.byId(name) && { '#former': 'true' }),
            ...(element &&
              satelliteIdOf(element) &&
              !isRemoteConnection(document.byId(name)?.attributes ?? {}) && {
                '#satellite': 'true',
                '#kind': 'satellite',
              }),
            // The launcher is stored as a name, because values are converted to lower case.
            ...(launcher && { [launcher]: '#launcher' }),
            ...(element?.attributes.score && { '#score': element.attributes.score }),
            ...(changed && { '#device-changed': 'true' }),
            ...(fenced && { '#fenced': fenced }),
            ...(maintained && { '#maintained': maintained }),
          }),
        ),
      })
      const compare = digestComparer(document, resources, values)
      return make.node({
        name,
        permanent: new List([
          builtIn,
          ...blocksOf(document, element, 'instance_attributes').items,
          ...utilizationOf(document, element),
        ]),
        transient: new List([
          ...blocksOf(document, transient, 'instance_attributes').items,
          ...utilizationOf(document, transient),
        ]),
        failures: failuresOf(attributes),
        promotions: promotionsOf(attributes),
        health: new List(
          [...attributes].filter(([key]) => key.startsWith('#health')).map(([, text]) => readingOf(text)),
        ),
        peer: state ? peerOf(document, state, historiesOf(state, compare, absences)) : null,
      })
    }),
  )
}

const always = rec({ kind: 'Known', holds: true }) as Rule

/** The node attributes by name. Later holders override earlier ones, so transient attributes override permanent ones. */
function attributesOf(...holders: readonly (Element | undefined)[]): ReadonlyMap<string, string> {
  return new Map(
    holders.flatMap(holder =>
      childrenOf(holder, 'instance_attributes').flatMap(set =>
        childrenOf(set, 'nvpair').map(({ attributes: { name = '', value = '' } }) => [name, value] as const),
      ),
    ),
  )
}

/** Parses the attributes `fail-count-NAME#OPERATION_INTERVAL` and `last-failure-…`. Clone instances have `NAME:NUMBER`. */
function failuresOf(attributes: ReadonlyMap<string, string>): List<FailCountEntry> {
  const found = [...attributes].flatMap(([name, value]) => {
    const parts = /^(fail-count|last-failure)-(.+?)(?::(\d+))?#(.+)_(\d+)$/.exec(name)
    if (!parts) return []
    const counts = parts[1] === 'fail-count'
    const whose = { name: parts[2] as string, number: readNumber(parts[3] ?? '') }
    return [
      make.failures({
        ...whose,
        task: parts[4] as string,
        interval: readNumber(parts[5] ?? '') ?? 0,
        reason: '',
        count: counts ? (readScore(value) ?? 0) : 0,
        last: counts ? null : readNumber(value),
      }),
    ]
  })
  return new List(found)
}

/** Parses the promotion scores, which agents set as `master-NAME`. */
export function promotionsOf(attributes: ReadonlyMap<string, string>): List<Promotion> {
  const found = [...attributes].flatMap(([name, value]) => {
    const parts = /^master-(.+?)(?::(\d+))?$/.exec(name)
    return parts
      ? [
          make.promotion({
            name: parts[1] as string,
            number: readNumber(parts[2] ?? ''),
            score: readingOf(value).score ?? 0,
          }),
        ]
      : []
  })
  return new List(found)
}

function peerOf(document: Document, { attributes }: Element, histories: List<History>) {
  const member = attributes.in_ccm === undefined ? null : readBoolean(attributes.in_ccm)
  const when = readNumber(attributes.in_ccm ?? '')
  const crmd = attributes.crmd?.toLowerCase()
  return make.peer({
    member: attributes.in_ccm === undefined ? -1 : member === null ? (when ?? -1) : member ? document.now : 0,
    online: crmd === 'online' ? 1 : Math.max(0, readNumber(crmd ?? '') ?? 0),
    join: attributes.join ?? '',
    expected: attributes.expected ?? null,
    histories,
  })
}
