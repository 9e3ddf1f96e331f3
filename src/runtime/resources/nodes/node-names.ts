import { type NodelistFile, writtenName } from '../../../../gen/cluster/identity.ts'
import type { Cluster } from '../../../../gen/cluster/messages.ts'
import type { NodeEntry } from '../../../../gen/policy/cib.ts'
import { isSatellite } from '../../../../gen/policy/unpack/nodes.ts'
import type { NodeId } from '../../../core/machine.ts'
import { mapOf, rec } from '../../../core/value.ts'
import { element, updating } from '../../../formats/cib/verbatim.ts'
import type { Element } from '../../../formats/cib/xml.ts'
import { unameOf } from '../../../policy/edits/tree.ts'
import { readingOf } from '../../../policy/records.ts'
import { satelliteIdOf } from '../../../policy/satellites.ts'

/* Converts between the XML of a CIB's nodes and the values of `spec/cluster/identity.mu`, which decides what they must be. */

/** A node of the nodelist. */
export interface Member {
  readonly id: NodeId
  readonly name: string
  /** `name` yields to the CIB's: it is only an IP address, or the node keeps its name from an earlier release. */
  readonly unnamed?: true
  /** Set with a dynamic nodelist: a CIB that does not list the node gains it only when the node joins. */
  readonly unseen?: true
}

export type NodeNames = NodelistFile['names']

export function namesOf(ring: readonly Member[], satellites: readonly Member[] = []): NodeNames {
  const entry =
    (satellite: boolean) =>
    ({ id, name, unnamed }: Member) =>
      [
        id,
        rec({ name, key: readingOf(name).text, id: readingOf(String(id)), unnamed: unnamed === true, satellite }),
      ] as const
  return mapOf([...satellites.map(entry(true)), ...ring.map(entry(false))])
}

/** Rewrites the section `nodes` so that it has exactly the nodes of the compiled CIB, each with its id and name. */
export function withNodesOf(root: Element, { cib, hosts }: Pick<Cluster, 'cib' | 'hosts'>): Element {
  return updating(root, ['configuration', 'nodes'], nodes => {
    const unclaimed = new Map(nodes.children.filter(isMachine).map(one => [unameOf(one), one]))
    const rewritten = new Map<Element, Element>()
    const added: Element[] = []
    const entries = [...hosts].map(([id, at]) => ({ id: String(id), entry: cib.nodes.items[at] as NodeEntry }))
    const isRenamed = ({ entry }: (typeof entries)[0]): number => Number(writtenName(entry) !== entry.name)
    // A renamed node comes first, since a later node may have taken its old name.
    for (const { id, entry } of entries.sort((a, b) => isRenamed(b) - isRenamed(a))) {
      const found = unclaimed.get(writtenName(entry))
      const identity = { id, uname: entry.name }
      unclaimed.delete(writtenName(entry))
      if (!found) added.push(element('node', { ...identity, ...(isSatellite(entry) && { type: 'remote' }) }))
      else if (found.attributes.id === id && unameOf(found) === entry.name) rewritten.set(found, found)
      else rewritten.set(found, { ...found, attributes: { ...found.attributes, ...identity } })
    }
    const kept = nodes.children.flatMap(one => (isMachine(one) ? (rewritten.get(one) ?? []) : one))
    return { ...nodes, children: [...kept, ...added] }
  })
}

/** Whether an element is a ring node or a satellite. */
export function isMachine(one: Element): boolean {
  const isRingNode = one.name === 'node' && (one.attributes.type ?? 'member').toLowerCase() === 'member'
  return isRingNode || satelliteIdOf(one) !== undefined
}

/** Describes what the correction of a CIB has done to each `node` element that it has changed. */
export function correctionsOf(
  written: readonly Element[],
  { cib, hosts }: Pick<Cluster, 'cib' | 'hosts'>,
): { readonly at: Element; readonly message: string }[] {
  const entries = new Map(
    [...hosts].map(([id, at]) => {
      const entry = cib.nodes.items[at] as NodeEntry
      return [writtenName(entry), { id: String(id), name: entry.name }]
    }),
  )
  return written.flatMap(at => {
    const [id, name] = [at.attributes.id, unameOf(at)]
    const now = entries.get(name)
    if (!now) return { at, message: droppedText(name) }
    if (now.name !== name) return { at, message: renamedText(now.id, name, now.name) }
    return now.id === id
      ? []
      : { at, message: `${name} is node ${now.id} in the nodelist, not node ${id}: the CIB is corrected` }
  })
}

export function droppedText(name: string): string {
  return `${name} is not in the nodelist: it is removed from the CIB's nodes`
}

export function renamedText(id: NodeId | string, before: string, after: string): string {
  return `node ${id} is ${after} in the nodelist, not ${before}: the CIB is corrected. Review the fence devices and constraints that name ${before}`
}
