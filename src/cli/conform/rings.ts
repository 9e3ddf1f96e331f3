import { existsSync } from 'node:fs'
import path from 'node:path'
import { sectionsAt } from '../../../conformance/checker/traces/runtime/conf-text.ts'
import { firstHeaderOf } from '../../../conformance/checker/traces/segments.ts'
import { headOf } from '../../formats/input/files.ts'
import { manifestName } from '../../formats/input/muster-report.ts'
import type { Header } from '../../trace/format.ts'

/**
 * Numbers the rings of these stores, which are given with their segments. Sites have rings of their own, with the same node ids, but
 * their nodelists have no node in common. A store without a nodelist belongs to the ring that has it as a satellite, or else to the first.
 * If no store has a nodelist, the nodes of their CIBs serve instead.
 */
export function ringsOf(stores: ReadonlyMap<string, readonly string[]>): Map<string, number> {
  const headers = new Map([...stores].map(([store, files]) => [store, endsOf(files)]))
  let rings: { readonly nodes: ReadonlySet<string>; readonly stores: readonly string[] }[] = []
  const listed = [...headers].map(
    ([store, own]) => [store, [...own.map(one => one.file ?? ''), reportedFile(store)].flatMap(nodesIn)] as const,
  )
  const named = [...headers].map(([store, own]) => [store, own.flatMap(nodesOfCib)] as const)
  for (const [store, nodes] of listed.some(([, nodes]) => nodes.length > 0) ? listed : named) {
    if (nodes.length === 0) continue
    const met = rings.filter(ring => nodes.some(one => ring.nodes.has(one)))
    const joined = {
      nodes: new Set([...nodes, ...met.flatMap(one => [...one.nodes])]),
      stores: [store, ...met.flatMap(one => one.stores)],
    }
    rings =
      met.length === 0
        ? [...rings, joined]
        : rings.flatMap(one => (one === met[0] ? [joined] : met.includes(one) ? [] : [one]))
  }
  const numbers = new Map(rings.flatMap((ring, i) => ring.stores.map(store => [store, i] as const)))
  for (const [store, [own]] of headers) {
    const isParent = (other: string): boolean => headers.get(other)?.some(one => hasSatellite(one, own?.node)) === true
    if (!numbers.has(store))
      numbers.set(
        store,
        Math.max(
          0,
          rings.findIndex(ring => ring.stores.some(isParent)),
        ),
      )
  }
  return numbers
}

/** The nodelist may have changed between the first segment and the last. Snapshots are dropped, since they are large. */
function endsOf(files: readonly string[]): Header[] {
  return [...new Set([files[0], files.at(-1)])].flatMap(file => {
    const { resumes: _, ...header } = firstHeaderOf([file as string]) ?? {}
    return 'node' in header ? [header as Header] : []
  })
}

/** The corosync.conf of the store's machine in a report. Traces of earlier releases have no nodelist. */
function reportedFile(store: string): string {
  const machine = path.join(store, '../../..')
  const isInReport = existsSync(path.join(machine, '..', manifestName))
  return isInReport ? Buffer.from(headOf(path.join(machine, 'corosync.conf'), 2 ** 22)).toString() : ''
}

function nodesIn(text: string): string[] {
  return sectionsAt(text, 'nodelist.node').map(node => `${node.get('name')} ${node.get('ring0_addr')}`)
}

/** The id and name of each node in the first CIB of a ring node. Other daemons have none. */
function nodesOfCib({ config }: Header): string[] {
  const { hosts, cib } = (config.Controller?.initial ?? {}) as {
    hosts?: unknown
    cib?: { nodes?: { name?: unknown }[] }
  }
  return (Array.isArray(hosts) ? hosts : [])
    .filter(Array.isArray)
    .map(([id, host]) => `${id} ${cib?.nodes?.[host]?.name}`)
}

function hasSatellite({ config }: Header, node: number | undefined): boolean {
  const listed = config.Parent?.satellites
  return Array.isArray(listed) && listed.some(one => Array.isArray(one) && one[0] === node)
}
