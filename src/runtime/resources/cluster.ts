import { reconciled } from '../../../gen/cluster/identity.ts'
import { type Cluster, ClusterShape, mappingOf, withMapping } from '../../../gen/cluster/messages.ts'
import type { NodeEntry } from '../../../gen/policy/cib.ts'
import type { Diagnostic } from '../../core/diagnostic.ts'
import type { NodeId } from '../../core/machine.ts'
import { mapOf, rec, setOf } from '../../core/value.ts'
import { cibFrom, findingsIn, readCib } from '../../formats/cib/read-cib.ts'
import { maskedValue } from '../../formats/cib/secrets.ts'
import { bare, printVerbatim, readVerbatim } from '../../formats/cib/verbatim.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import { withCalendar } from '../../policy/calendar.ts'
import { unameOf } from '../../policy/edits/tree.ts'
import { inputOf, type PolicyInput } from '../../policy/input.ts'
import { Intractable } from '../../policy/intractable.ts'
import { namesReadBy } from '../../policy/read-attributes.ts'
import { satellitesIn } from '../../policy/satellites.ts'
import type { ToolsOf } from '../../policy/support/agents.ts'
import { limitationsOf } from '../../policy/support/limitations.ts'
import { withoutRemotes } from '../../policy/support/on-ring.ts'
import { encrypted } from '../../trace/encrypted.ts'
import { textOf } from '../../trace/values.ts'
import { correctionsOf, isMachine, type Member, namesOf, withNodesOf } from './nodes/node-names.ts'

export type { Member }

export function entryIn({ cib, hosts }: Cluster, id: NodeId): NodeEntry | undefined {
  return cib.nodes.items[hosts.get(id) ?? -1]
}

export function nameIn(cluster: Cluster, id: NodeId): string {
  return entryIn(cluster, id)?.name ?? `node ${id}`
}

export interface Admission {
  readonly toolsOf?: ToolsOf | undefined
  /** The cluster may be running this CIB already, so unsafe features are only warnings. `unsupported.ts` blocks their resources. */
  readonly stored?: boolean
  /** It is the first CIB of a node that has a stored one. */
  readonly unused?: boolean
  /** The messages of the limitations that the current CIB already has. They do not block another change. */
  readonly known?: () => ReadonlySet<string>
  /** Whether this satellite may be a node of the CIB. Without it, any may. */
  readonly isListed?: ((id: NodeId) => boolean) | undefined
  /** The satellites that corosync.conf names. */
  readonly satellites?: readonly Member[] | undefined
  /** The text is the result of correcting its nodes. */
  readonly corrected?: true
  /** The tree that the text was printed from. Its lines and columns refer to the author's input. */
  readonly tree?: Element | undefined
}

/** Encrypts the XML, which may contain secrets, because every input of a live node's machines is recorded in traces. */
export function withEncryptedSource(cluster: Cluster): Cluster {
  return rec({ ...cluster, source: encrypted(cluster.source) }) as Cluster
}

/**
 * Compiles a CIB to the controller's input. Its nodes are corrected to `members`, with a warning unless they are only added. Its status is
 * dropped, since it describes an earlier run or another cluster.
 */
export function clusterOf(
  text: string,
  file: string,
  members: readonly Member[],
  admission: Admission = {},
): { readonly cluster: Cluster | undefined; readonly diagnostics: readonly Diagnostic[] } {
  const { tree } = admission
  const { root: given, diagnostics: found } = tree
    ? cibFrom({ root: bare(withoutStatus(tree)), diagnostics: [] }, text, file)
    : readCib(text, file)
  if (!given) return { cluster: undefined, diagnostics: found }
  const at = findingsIn(text, file)
  const satellites = satellitesIn(within(given, 'configuration'))
  const misplaced = satellites.flatMap(one => {
    const why = whyNoSatellite(one, members, admission)
    return why === undefined ? [] : [at(one.at, admission.stored ? 'warning' : 'error', 'CB006', `${one.name}: ${why}`)]
  })
  const diagnostics = [...found, ...misplaced.slice(0, maxFindings), ...unsupportedIn(given, at, admission)]
  if (diagnostics.some(one => one.severity === 'error')) return { cluster: undefined, diagnostics }
  const root = withoutSecrets(withMembers(withoutRemotes(given).root, members))
  const refused = (code: string, message: string) => {
    const span = { start: 0, end: 0, line: 1, column: 1 }
    return {
      cluster: undefined,
      diagnostics: [{ severity: 'error', code, message, file, span } as const, ...diagnostics],
    }
  }
  let input: PolicyInput
  try {
    input = inputOf(root, 0)
  } catch (error) {
    if (error instanceof Intractable) return refused('CB003', error.message)
    throw error
  }
  const written = childrenOf(within(root, 'configuration', 'nodes'), 'node').filter(isMachine)
  const hosts = [...members, ...satellites].flatMap(({ id }) => {
    const entry = written.find(one => one.attributes.id === String(id))
    return entry ? [[id, input.nodes.findIndex(node => node.name === unameOf(entry))] as const] : []
  })
  const asWritten = rec({ source: text, cib: withCalendar(input), hosts: mapOf(hosts) }) as Cluster
  // A client that checks a file has no nodelist.
  const cluster = members.length > 0 ? withListedNames(asWritten, members, admission) : asWritten
  const corrections = members.length > 0 ? correctionsOf(written, cluster).slice(0, maxFindings) : []
  if (corrections.length > 0 && !admission.corrected) {
    const right = withNodesOf(tree ?? (readVerbatim(text, file).root as Element), cluster)
    const again = clusterOf(printVerbatim(withoutStatus(right)), file, members, {
      ...admission,
      tree: right,
      corrected: true,
    })
    const warnings = (admission.unused ? [] : corrections).map(one =>
      at(one.at, 'warning', correctionCode, one.message),
    )
    return again.cluster ? { cluster: again.cluster, diagnostics: [...diagnostics, ...warnings] } : again
  }
  const size = textOf(ClusterShape, cluster).length
  if (size <= maxCompiledBytes) return { cluster, diagnostics }
  const mib = (bytes: number) => `${Math.ceil(bytes / 2 ** 20)} MiB`
  const message = `this CIB takes ${mib(size)} with what is compiled from it, and nodes take at most ${mib(maxCompiledBytes)}`
  return refused('CB007', message)
}

export const correctionCode = 'CB016'

function withListedNames(cluster: Cluster, members: readonly Member[], { satellites }: Admission): Cluster {
  const required = setOf(members.flatMap(one => (one.unseen ? [] : one.id)))
  return withMapping(cluster, reconciled(mappingOf(cluster), namesOf(members, satellites), required))
}

function withoutStatus(root: Element): Element {
  return { ...root, children: root.children.filter(one => one.name !== 'status') }
}

function whyNoSatellite({ id, name }: Member, members: readonly Member[], { isListed }: Admission): string | undefined {
  if (members.some(one => one.id === id || one.name.toLowerCase() === name.toLowerCase()))
    return 'a ring node cannot have type="remote"'
  return isListed?.(id) === false ? `there is no satellite with nodeid ${id} in corosync.conf` : undefined
}

/** Limits the compiled size, since resource sets and patterns can expand a short text greatly. About 25,000 resources fit. */
const maxCompiledBytes = 16 * 2 ** 20

/** The limit applies to each severity separately. */
const maxFindings = 100

function unsupportedIn(
  root: Element,
  at: ReturnType<typeof findingsIn>,
  { toolsOf, stored, known }: Admission,
): Diagnostic[] {
  const found = limitationsOf(root, toolsOf)
  const old = found.length > 0 ? known?.() : undefined
  const all = found.filter(one => !old?.has(one.message))
  return [true, false].flatMap(unsafe =>
    all
      .filter(one => one.unsafe === unsafe)
      .slice(0, maxFindings)
      .map(one => at(one.at, unsafe && !stored ? 'error' : 'warning', unsafe ? 'CB006' : 'CB012', one.message)),
  )
}

/** Masks secrets that no rule refers to, since the scheduler's input has node attributes, meta-attributes and options in clear. */
function withoutSecrets(root: Element): Element {
  const isRead = namesReadBy(root)
  const without = (element: Element): Element => {
    if (element.name === 'utilization') return element
    if (element.name !== 'nvpair') {
      const children = element.children.map(without)
      return children.every((one, at) => one === element.children[at]) ? element : { ...element, children }
    }
    const { name = '', value } = element.attributes
    if (value === undefined || isRead(name) || /^(?:master-|#|pcmk_)/.test(name)) return element
    return { ...element, attributes: { ...element.attributes, value: maskedValue(name, value) } }
  }
  return without(root)
}

/** Attributes of the root element that record the state of the cluster that wrote the file. */
const stateAttributes = ['have-quorum', 'dc-uuid', 'execution-date']

function withMembers(root: Element, members: readonly Member[]): Element {
  const configuration = within(root, 'configuration') as Element
  const nodes = within(configuration, 'nodes')
  const listed = childrenOf(nodes, 'node').map(one => one.attributes)
  const { line, column } = nodes ?? configuration
  const added = members
    .filter(
      ({ id, name, unseen }) =>
        !unseen && !listed.some(one => one.id === String(id) || one.uname?.toLowerCase() === name.toLowerCase()),
    )
    .map(({ id, name }) => ({ name: 'node', attributes: { id: String(id), uname: name }, children: [], line, column }))
  const all = { name: 'nodes', attributes: {}, line, column, children: [...(nodes?.children ?? []), ...added] }
  const others = configuration.children.filter(one => one !== nodes)
  const attributes = Object.fromEntries(
    Object.entries(root.attributes).filter(([name]) => !stateAttributes.includes(name)),
  )
  return { ...root, attributes, children: [{ ...configuration, children: [all, ...others] }] }
}

/** Compiles the text of a stored CIB again. One that no longer compiles stays as it is. */
export function recompiled(stored: Cluster): Cluster['cib'] {
  const members = stored.hosts.keys.map(id => ({ id, name: nameIn(stored, id) }))
  return (clusterOf(stored.source, 'CIB', members, { stored: true }).cluster ?? stored).cib
}
