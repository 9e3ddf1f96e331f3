import { calendarOf, evaluatedAt, timeOfCompilation } from '../../../gen/cluster/calendar.ts'
import type { Cluster } from '../../../gen/cluster/messages.ts'
import { mayRun } from '../../../gen/cluster/outcomes.ts'
import type { Diagnostic } from '../../core/diagnostic.ts'
import { List, rec, type SortedSet, setOf } from '../../core/value.ts'
import { bare } from '../../formats/cib/verbatim.ts'
import type { Element } from '../../formats/cib/xml.ts'
import type { ToolsOf } from '../../policy/support/agents.ts'
import { limitationsOf } from '../../policy/support/limitations.ts'
import { encryptedLike } from '../../trace/encrypted.ts'
import { admit, type Validation } from './admission.ts'
import { correctionCode, entryIn, type Member } from './cluster.ts'
import { configurationOf } from './configuration.ts'
import { startParametersOf } from './operations.ts'

export interface Replacement {
  readonly cluster: Cluster
  /** The resources whose parameters have changed, and which therefore restart or reload. */
  readonly changed: SortedSet<string>
  /** Those that a client can find by itself begin with their line and column. */
  readonly warnings: readonly string[]
}

/**
 * Compiles a replacement CIB, or returns all errors, one on each line. A limitation is a use of a Pacemaker feature that Muster does not
 * fully support. With `lenient`, the limitations that the current CIB already has are not reported.
 */
export function replacementOf(
  text: string,
  current: Cluster,
  members: readonly Member[],
  toolsOf?: ToolsOf,
  {
    lenient,
    ...validation
  }: Pick<Validation, 'tree' | 'stored' | 'isListed' | 'previous' | 'satellites'> & { readonly lenient?: boolean } = {},
): Replacement | { readonly error: string } {
  const before = lenient ? configurationOf(current) : undefined
  const known = () =>
    new Set(
      before &&
        limitationsOf(bare(before.tree), toolsOf)
          .concat(before.limitations)
          .map(one => one.message),
    )
  const { cluster: plain, diagnostics } = admit(text, 'CIB', members, { ...validation, toolsOf, known })
  const lines = (severity: Diagnostic['severity']) =>
    diagnostics
      .filter(one => one.severity === severity)
      .map(({ span, code, message }) => (code === correctionCode ? message : `${span.line}:${span.column}: ${message}`))
  if (!plain) return { error: lines('error').join('\n') || 'this is not a CIB' }
  // The XML may contain secrets and is recorded in traces, so it is encrypted if the current one is.
  const cluster = rec({ ...plain, source: encryptedLike(current.source, plain.source) }) as Cluster
  if (!configurationOf(cluster)) return { error: 'the result exceeds the limits on the depth and size of elements' }
  return { cluster, changed: changedIn(current, withTransient(cluster, current)), warnings: lines('warning') }
}

/** Rules may depend on transient attributes and the time, which a change of the configuration leaves as they are. */
function withTransient(cluster: Cluster, current: Cluster): Cluster {
  const nodes = cluster.cib.nodes.items.map(node =>
    rec({ ...node, transient: (current.cib.nodes.items.find(one => one.name === node.name) ?? node).transient }),
  )
  const cib = rec({ ...cluster.cib, nodes: new List(nodes) }) as Cluster['cib']
  return rec({ ...cluster, cib: evaluatedAt(cib, calendarOf(current.cib)?.time ?? timeOfCompilation) }) as Cluster
}

/**
 * The resources whose start parameters differ. Rules make parameters depend on the node, so they are compared on the nodes where the
 * resource may be active, or else on all nodes. Resources in `unchanged` are skipped.
 */
export function changedIn(
  before: Cluster,
  after: Cluster,
  unchanged: ReadonlySet<string> = unchangedResources(before, after),
): SortedSet<string> {
  const nodes = before.hosts.keys.filter(id => after.hosts.has(id))
  const historiesOn = (id: number) => entryIn(before, id)?.peer?.histories.items ?? []
  const names = new Set([...before.cib.resources.items, ...nodes.flatMap(historiesOn)].map(one => one.name))
  const running = new Map(
    nodes.map(id => [id, new Set(historiesOn(id).flatMap(one => (mayRun(one.outcomes) ? one.name : [])))]),
  )
  const changed = [...names].filter(name => {
    if (unchanged.has(name)) return false
    const textIn = (cluster: Cluster, id: number) =>
      JSON.stringify([...startParametersOf(cluster, cluster.hosts.get(id) ?? -1, name)].sort())
    const active = nodes.filter(id => running.get(id)?.has(name))
    return (active.length > 0 ? active : nodes).some(id => textIn(before, id) !== textIn(after, id))
  })
  return setOf(changed)
}

/** The resources whose parameters are evidently unchanged: their XML and their parents' is equal, and has no rule or reference. */
function unchangedResources(before: Cluster, after: Cluster): ReadonlySet<string> {
  const [old = [], now = []] = [before, after].map(one => configurationOf(one)?.resources)
  const byName = new Map(old.map(one => [one.entry.name, one]))
  const unchanged = new Set<string>()
  if (byName.size < old.length || new Set(now.map(one => one.entry.name)).size < now.length) return unchanged
  // Parents precede their members in this list.
  for (const { element, entry } of now) {
    const was = byName.get(entry.name)
    if (was?.entry.sort !== entry.sort) continue
    const parent = now[entry.parent ?? -1]?.entry.name
    if (parent !== old[was.entry.parent ?? -1]?.entry.name || (parent !== undefined && !unchanged.has(parent))) continue
    if (allEqual(holdersOf(was.element), holdersOf(element))) unchanged.add(entry.name)
  }
  return unchanged
}

/** The children of a resource that can contain parameters. */
function holdersOf({ children }: Element): readonly Element[] {
  return children.filter(({ name }) => name === 'instance_attributes' || name === 'operations')
}

function allEqual(ones: readonly Element[], others: readonly Element[]): boolean {
  return ones.length === others.length && ones.every((one, at) => isEqual(one, others[at] as Element))
}

/** A rule or an id-ref never counts as equal, because its effect depends on more than its own XML. */
function isEqual({ name, attributes, children }: Element, other: Element): boolean {
  if (name !== other.name || name === 'rule' || 'id-ref' in attributes) return false
  for (const key in attributes) if (attributes[key] !== other.attributes[key]) return false
  for (const key in other.attributes) if (!(key in attributes)) return false
  return allEqual(children, other.children)
}
