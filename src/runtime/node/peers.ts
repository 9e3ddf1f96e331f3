import type { Listing, PeersAre } from '../../../gen/nodelist.ts'
import type { NodeId } from '../../core/machine.ts'
import { rec } from '../../core/value.ts'
import type { Listener } from '../groups/listeners.ts'
import type { Host } from '../host/host.ts'
import type { Member } from '../resources/cluster.ts'
import type { Transport } from '../ring/udp.ts'

/** The nodelist of a corosync.conf that was read anew. */
export interface Nodes {
  readonly listing: Listing
  readonly addresses: ReadonlyMap<NodeId, string>
  readonly members: readonly Member[]
}

/** Whom a running node speaks with: the machine `Nodelist` says when that changes. */
export interface Peers extends Listener {
  readonly relist: (nodes: Nodes) => void
  readonly members: () => readonly Member[]
}

export function createPeers(first: Omit<Nodes, 'listing'>, transport: Transport, host: () => Host): Peers {
  let { addresses, members } = first

  function change({ peers }: PeersAre): void {
    addresses = new Map([...addresses].filter(([id]) => peers.has(id)))
    transport.readdress(addresses)
    host().configure('Evs', { peers })
  }

  return {
    hears: kind => (kind === 'PeersAre' ? signal => change(signal as PeersAre) : undefined),
    members: () => members,
    relist: nodes => {
      // A node that is spoken with keeps its address, also where it is delisted and listed again.
      addresses = new Map([...nodes.addresses, ...addresses])
      members = nodes.members
      host().hear(rec({ kind: 'Relisted', listing: nodes.listing, succeeded: true }))
    },
  }
}
