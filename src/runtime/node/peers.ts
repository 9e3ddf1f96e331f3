import type { Listing, PeersChanged } from '../../../gen/cluster/nodelist.ts'
import { tags } from '../../../gen/tags.ts'
import type { NodeId } from '../../core/machine.ts'
import { rec, type SortedSet, same, setOf } from '../../core/value.ts'
import type { Listener } from '../groups/listeners.ts'
import type { Host } from '../host/host.ts'
import type { Member } from '../resources/cluster.ts'
import type { Transport } from '../ring/udp.ts'
import type { Listing as Satellites } from '../satellites/listing.ts'

export interface PeerOptions {
  /** The names of the nodes. A node without one is shown by its address. */
  readonly names?: ReadonlyMap<NodeId, string>
}

/** The nodelist of a corosync.conf. */
export interface Nodes {
  readonly listing: Listing
  /** The addresses on the first link. */
  readonly addresses: ReadonlyMap<NodeId, string>
  readonly names: ReadonlyMap<NodeId, string>
  readonly members: readonly Member[]
  /** Present if the node was started with satellites. */
  readonly satellites?: Satellites
}

/** The peers of a running node: those in the nodelist or, if it runs resources, those that the machine `Nodelist` selects. */
export interface Peers extends Listener {
  readonly relist: (nodes: Nodes) => void
  readonly addresses: () => Nodes['addresses']
  readonly names: () => Nodes['names']
  readonly members: () => readonly Member[]
  readonly nameOf: (id: NodeId) => string
}

export function createPeers(first: Omit<Nodes, 'listing'>, transport: Transport, host: Host): Peers {
  let { addresses, names, members } = first
  let listed = setOf(addresses.keys())

  function change(peers: SortedSet<NodeId>): void {
    addresses = new Map([...addresses].filter(([id]) => peers.has(id)))
    names = new Map([...names].filter(([id]) => peers.has(id)))
    transport.readdress(addresses)
    host.configure('Evs', { peers })
  }

  function relist(nodes: Nodes): void {
    const { listing } = nodes
    const before = setOf(addresses.keys())
    // A removed node that is still a peer keeps its address, even if it is listed again.
    const kept = [...addresses].filter(([id]) => !listed.has(id))
    addresses = new Map([...addresses, ...nodes.addresses, ...kept])
    names = new Map([...names, ...nodes.names])
    members = nodes.members
    listed = listing.ids
    const followed = host.sendSignal(rec({ kind: 'Relisted', listing, succeeded: true }))
    if (!followed && !same(before, listed)) change(listed)
  }

  return {
    handlerFor: kind => (kind === tags.PeersChanged ? signal => change((signal as PeersChanged).peers) : undefined),
    relist,
    addresses: () => addresses,
    names: () => names,
    members: () => members,
    nameOf: id => names.get(id) ?? addresses.get(id) ?? members.find(one => one.id === id)?.name ?? '',
  }
}
