/* Gives one CIB to crm_simulate and to Muster's scheduler, and shrinks it if they differ. */

import { type SpawnSyncReturns, spawnSync } from 'node:child_process'
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { printXml, type Tag } from '../../../src/formats/cib/print-xml.ts'
import { type Decision, decide } from '../../../src/policy/decide.ts'
import { inRelease } from '../../lab/hosts/release.ts'
import { type Graph, graphDecided, graphIn, orderOf, realActions } from './graphs.ts'
import { differences, rootOf } from './levels.ts'

export interface Comparison {
  /** The CIB with the injected events. */
  readonly input: string
  /** The CIB after Pacemaker's transition, if crm_simulate could execute that. */
  readonly output: string | undefined
  readonly theirs: Graph
  readonly ours: Graph
  readonly decision: Decision
  /** The real actions that only Pacemaker has (-), and those that only Muster has (+). If there are none, the same for their order. */
  readonly lines: readonly string[]
}

export function crmSimulate(args: readonly string[], folder?: string): SpawnSyncReturns<string> {
  const [program = '', ...words] = inRelease('crm_simulate', ...args)
  return spawnSync(program, words, { encoding: 'utf8', env: { ...process.env, CIB_shadow_dir: folder } })
}

/** `events` are options of crm_simulate. Version 3.0.0 crashes on a few valid CIBs, at an assertion. */
export function compare(cib: string, events: readonly string[], folder: string): Comparison | 'refused' | 'crashed' {
  const file = (kind: string): string => path.join(folder, `${kind}.xml`)
  const read = (kind: string): string | undefined =>
    existsSync(file(kind)) ? readFileSync(file(kind), 'utf8') : undefined
  const kinds = ['input', 'graph', 'output']
  for (const kind of kinds) rmSync(file(kind), { force: true })
  writeFileSync(file('drawn'), cib)
  const saved = kinds.map(kind => `--save-${kind}=${file(kind)}`)
  const { signal } = crmSimulate(['-SQ', '-x', file('drawn'), ...events, ...saved], folder)
  const [input, graph, output] = kinds.map(read)
  if (input === undefined || graph === undefined) return signal ? 'crashed' : 'refused'
  return { ...compareWithGraph(input, graph), output }
}

export function compareWithGraph(input: string, xml: string): Comparison {
  const decision = decide(rootOf(input), Math.floor(Date.now() / 1000))
  const [theirs, ours] = [graphIn(xml), graphDecided(decision)]
  const actions = differences(realActions(theirs), realActions(ours))
  const lines = actions.length > 0 ? actions : differences(orderOf(theirs), orderOf(ours))
  return { input, output: undefined, theirs, ours, decision, lines }
}

/** Removes resources, nodes, constraints and settings from the CIB, one at a time, for as long as `persists` holds. */
export function shrink(found: Comparison, persists: (one: Comparison) => boolean, folder: string): Comparison {
  let smallest = found
  for (const kind of ['clone', 'group', 'primitive', 'node', ...constraints, 'nvpair', 'op'])
    for (const id of idsOf(rootOf(smallest.input), kind)) {
      const before = rootOf(smallest.input)
      const gone = new Set(descendants(before).flatMap(one => (one.attributes.id === id ? idsOf(one) : [])))
      const tried = gone.size === 0 ? undefined : compare(printXml(without(before, gone)), [], folder)
      if (typeof tried === 'object' && persists(tried)) smallest = tried
    }
  return smallest
}

const constraints = ['rsc_order', 'rsc_colocation', 'rsc_location', 'rsc_ticket']
const references = ['id', 'rsc', 'with-rsc', 'first', 'then', 'node']

function descendants(element: Tag): readonly Tag[] {
  return [element, ...element.children.flatMap(descendants)]
}

function idsOf(element: Tag, kind?: string): readonly string[] {
  return descendants(element).flatMap(({ name, attributes: { id } }) =>
    id !== undefined && name === (kind ?? name) ? String(id) : [],
  )
}

/** Drops the elements that have or name one of the ids, and the sets and constraints that are empty then. */
function without(element: Tag, ids: ReadonlySet<string>): Tag {
  const children = element.children
    .filter(({ attributes }) => !references.some(key => ids.has(String(attributes[key]).replace(/:\d+$/, ''))))
    .map(child => without(child, ids))
    .filter(({ name, attributes, children }) => {
      const isOfSets = constraints.includes(name) && !attributes.rsc && !attributes.first
      return children.length > 0 || !(isOfSets || /^resource_set$|_attributes$|^utilization$/.test(name))
    })
  return { name: element.name, attributes: element.attributes, children }
}
