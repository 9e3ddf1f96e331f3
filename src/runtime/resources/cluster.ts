import { type Cluster, ClusterShape, type Device } from '../../../gen/cluster.ts'
import type { NodeEntry } from '../../../gen/policy/cib.ts'
import type { Diagnostic } from '../../core/diagnostic.ts'
import type { NodeId } from '../../core/machine.ts'
import { List, mapOf, rec, setOf } from '../../core/value.ts'
import { readCib } from '../../formats/cib/read-cib.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import { devicesOf } from '../../policy/devices.ts'
import { inputOf, type PolicyInput } from '../../policy/input.ts'
import { Intractable } from '../../policy/intractable.ts'
import { textOf } from '../../trace/values.ts'
import { onRing } from './on-ring.ts'

/** A node of the ring, and what it is called there. */
export interface Member {
  readonly id: NodeId
  readonly name: string
  /** Of a dynamic nodelist: a CIB that does not name it gets it only when it joins. */
  readonly unseen?: true
}

export function entryIn({ cib, hosts }: Cluster, id: NodeId): NodeEntry | undefined {
  return cib.nodes.items[hosts.get(id) ?? -1]
}

export function nameIn(cluster: Cluster, id: NodeId): string {
  return entryIn(cluster, id)?.name ?? `node ${id}`
}

/**
 * What controllers are given of a CIB. Nodes that it does not list are added, as Pacemaker adds them; what it says of a cluster's
 * state is of another life, or of another cluster, and left out.
 */
export function clusterOf(
  text: string,
  file: string,
  members: readonly Member[],
): { readonly cluster: Cluster | undefined; readonly diagnostics: readonly Diagnostic[] } {
  const { root: given, diagnostics: found } = readCib(text, file)
  if (!given) return { cluster: undefined, diagnostics: found }
  const able = onRing(given, text, file)
  const diagnostics = [...found, ...able.diagnostics]
  const root = withMembers(able.root, members)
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
  const hosts = members.flatMap(({ id, name }) => {
    const at = input.nodes.findIndex(node => node.id === String(id) || node.name === name)
    return at < 0 ? [] : [[id, at] as const]
  })
  const devices = devicesOf(root, input).map(
    ({ name, fences }) => rec({ name, nodes: fences ? setOf(fences) : null }) as Device,
  )
  const cluster = rec({ source: text, cib: input.cib, hosts: mapOf(hosts), devices: new List(devices) }) as Cluster
  const size = textOf(ClusterShape, cluster).length
  if (size <= largest) return { cluster, diagnostics }
  const kib = (bytes: number) => `${Math.ceil(bytes / 1024)} KiB`
  const message = `this CIB comes to ${kib(size)}, and members of a ring can hand each other ${kib(largest)}`
  return refused('CB007', message)
}

/** A message of the ring has up to a mebibyte, and what happens to resources needs about as much as they do. */
const largest = 400 * 1024

/** Attributes of the root that say how a cluster was when it wrote the file. */
const ofItsState = ['have-quorum', 'dc-uuid', 'execution-date']

function withMembers(root: Element, members: readonly Member[]): Element {
  const configuration = within(root, 'configuration') as Element
  const nodes = within(configuration, 'nodes')
  const listed = childrenOf(nodes, 'node').map(one => one.attributes)
  const { line, column } = nodes ?? configuration
  const added = members
    .filter(({ id, name, unseen }) => !unseen && !listed.some(one => one.id === String(id) || one.uname === name))
    .map(({ id, name }) => ({
      ...{ name: 'node', attributes: { id: String(id), uname: name }, children: [], line, column },
    }))
  const all = { name: 'nodes', attributes: {}, line, column, children: [...(nodes?.children ?? []), ...added] }
  const others = configuration.children.filter(one => one !== nodes)
  const attributes = Object.fromEntries(Object.entries(root.attributes).filter(([name]) => !ofItsState.includes(name)))
  return { ...root, attributes, children: [{ ...configuration, children: [all, ...others] }] }
}
