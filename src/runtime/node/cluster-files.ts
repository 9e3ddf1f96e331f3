import type { NodelistFile } from '../../../gen/cluster/identity.ts'
import { rec } from '../../core/value.ts'
import type { LoadedConf } from '../control/reload.ts'
import type { Listener } from '../groups/listeners.ts'
import type { Host } from '../host/host.ts'
import { type ClusterFiles, describer } from '../resources/nodes/description.ts'
import { namesOf } from '../resources/nodes/node-names.ts'
import { type Authkey, readAuthkeys } from '../ring/authkey.ts'
import type { Nodes } from './peers.ts'

export function nodelistOf({ listing, members, satellites }: Nodes): NodelistFile {
  const named = [...(satellites?.file.satellites.values() ?? [])].flatMap(({ id, name }) =>
    name === undefined ? [] : { id, name },
  )
  return rec({ version: listing.version, dynamic: listing.dynamic, names: namesOf(members, named) })
}

export interface NodeDescriber extends Listener {
  /** The `cluster_name` of corosync.conf, or empty. */
  readonly clusterName: () => string
  /** `keys` is absent if they stay as they are. */
  readonly reloaded: (next: LoadedConf<Nodes>, keys: readonly Authkey[] | undefined) => void
}

/** Describes a node that runs resources to its machines, by the files that are in force. */
export function nodeDescriber(
  host: Host,
  first: LoadedConf<Nodes>,
  satellites: Nodes['satellites'],
  damaged: boolean,
): NodeDescriber {
  let keys: readonly Authkey[] = first.wire.knet?.key === undefined ? readAuthkeys(first.wire.keyfiles ?? []) : []
  let files = clusterFilesOf({ ...first, nodes: { ...first.nodes, ...(satellites && { satellites }) } }, keys)
  const { describe, handlerFor } = describer(host, () => files, damaged)
  return {
    handlerFor,
    clusterName: () => files.name,
    reloaded: (next, read = keys) => {
      keys = read
      files = clusterFilesOf(next, keys)
      describe()
    },
  }
}

/** `keys` are those of the key files, which a key in corosync.conf itself overrides. */
function clusterFilesOf({ source: { conf }, nodes, wire }: LoadedConf<Nodes>, keys: readonly Authkey[]): ClusterFiles {
  return {
    nodelist: nodelistOf(nodes),
    name: conf.totem.clusterName ?? '',
    keys: wire.knet?.key === undefined ? keys.map(one => one.secret) : [Buffer.from(wire.knet.key)],
    addresses: conf.nodes.map(one => one.address),
  }
}
