import type { NodelistFile } from '../../../../gen/cluster/identity.ts'
import type { Cluster, Configuration, FirstCib } from '../../../../gen/cluster/messages.ts'
import type { Home } from '../../../../gen/cluster/provenance.ts'
import type { Description } from '../../../../gen/cluster/replication/introductions.ts'
import { emptyContext, merged, textValue } from '../../../../gen/policy/values.ts'
import { rec, same, setOf } from '../../../core/value.ts'
import { keyIn } from '../../../trace/encrypted.ts'
import type { Listener } from '../../groups/listeners.ts'
import { sha256 } from '../../host/checksum.ts'
import type { Host } from '../../host/host.ts'
import { machineState } from '../machines.ts'

/** What corosync.conf and the ring's keys say about a node's cluster. */
export interface ClusterFiles {
  readonly nodelist: NodelistFile
  readonly name: string
  /** Empty without encryption. */
  readonly keys: readonly Uint8Array[]
  readonly addresses: readonly string[]
}

export interface Describer extends Listener {
  /** To be called when the files have changed. */
  readonly describe: () => void
}

const digest = (text: string): string => sha256(`muster identity ${text}`).slice(0, 16)

/** Gives the machine `Replicator` its `Description`: before the first ring, and after each change. */
export function describer({ node, state, sendSignal }: Host, files: () => ClusterFiles, damaged: boolean): Describer {
  let firstCib = ''

  function describe(): void {
    const replicator = machineState(node, state(), 'Replicator')
    const configuration = replicator?.loaded.at(0)
    if (!configuration) return
    const now = files()
    const description: Description = rec({
      file: now.nodelist,
      home: homeOf(now, firstCib),
      cluster: identityOf(configuration),
      named: textValue(merged(configuration.cluster.cib.settings, emptyContext), 'cluster-name', ''),
      damaged,
    })
    if (!same(description, replicator?.description)) sendSignal(rec({ kind: 'Described', description }))
  }

  return {
    describe,
    handlerFor: kind => {
      if (kind !== 'FirstCib') return kind === 'SaveCib' ? describe : undefined
      return signal => {
        firstCib = resourcesDigest((signal as FirstCib).cluster)
        describe()
      }
    },
  }
}

function homeOf({ name, keys, nodelist, addresses }: ClusterFiles, firstCib: string): Home {
  const names = [...nodelist.names].flatMap(([id, one]) => (one.satellite ? [] : `${id} ${one.key}`))
  return rec({
    name: name.toLowerCase(),
    keys: setOf(keys.length > 0 ? keys.map(key => digest(Buffer.from(key).toString('hex'))) : ['']),
    nodes: digest([...names, ...addresses.toSorted()].join()),
    firstCib,
  })
}

function resourcesDigest({ cib }: Cluster): string {
  return cib.resources.size === 0 ? '' : digest(cib.resources.items.map(one => one.name).join())
}

/**
 * The text of a first CIB is encrypted with a random key, which every change keeps. That key therefore identifies the cluster, also in the
 * folders of earlier releases. The exception is an unchanged CIB of 0.1.0, which each node has encrypted for itself.
 */
function identityOf({ cluster, imported, lineage }: Configuration): string {
  const key = keyIn(cluster.source)
  return key === undefined || imported?.epoch === lineage.at(0)?.epoch ? '' : digest(key)
}
