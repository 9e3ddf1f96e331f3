import type { AnyMachine, Named, NodeId } from '../../core/machine.ts'
import type { Node, NodeState } from '../../core/stack.ts'
import { List, mapOf, rec, type SortedMap } from '../../core/value.ts'
import type { MachineConfig } from '../control/configure.ts'
import { readAuthkeys } from '../ring/authkey.ts'
import type { Counters } from '../ring/counters.ts'
import { codecOf } from './codec.ts'
import { createParentLinks, type ParentLinks } from './parent-links.ts'
import type { SatellitesFile } from './satellites-file.ts'

/** What a file of satellites says to the machine `Parent`. */
export function parentConfig({ satellites }: SatellitesFile): MachineConfig {
  return { satellites: mapOf([...satellites.values()].map(({ id, parents }) => [id, new List(parents)] as const)) }
}

/** What a node has to do with satellites: what it is told of them, and what takes their messages. */
export interface Parenthood {
  readonly file: SatellitesFile
  /** The machine at the other end. */
  readonly satellite: AnyMachine
}

export interface ParentPorts {
  readonly deliver: (from: NodeId, message: Named) => void
  readonly hear: (signal: Named) => void
  readonly counters: Counters
}

/** Throws when the key cannot be had. */
export function openParentLinks(node: Node, { file, satellite }: Parenthood, ports: ParentPorts): ParentLinks {
  const parent = node.stack.machines.find(machine => machine.name === 'Parent')
  const [key] = readAuthkeys([file.key])
  if (!parent || !key) throw new TypeError(`${node.stack.name} has no satellites`)
  return createParentLinks({
    ...{ self: node.self, key, satellites: file.satellites, counters: ports.counters, deliver: ports.deliver },
    codecs: { out: codecOf(satellite), into: codecOf(parent) },
    lost: peer => ports.hear(rec({ kind: 'Lost', peer })),
  })
}

/** By satellite the node that has it, as far as this node knows; `null` for an orphan. Nothing, where there are no satellites. */
export function parentsNow({ stack }: Node, state: NodeState): Readonly<Record<string, NodeId | null>> | undefined {
  const place = stack.machines.findIndex(machine => machine.name === 'Parent')
  if (place < 0) return undefined
  const { known } = state[place] as unknown as { readonly known: SortedMap<NodeId, { readonly whose: Whose }> }
  const parentOf = ({ whose }: { readonly whose: Whose }) => (whose.kind === 'Held' ? (whose.parent ?? null) : null)
  return Object.fromEntries([...known].map(([id, one]) => [id, parentOf(one)]))
}

interface Whose {
  readonly kind: string
  readonly parent?: NodeId
}
