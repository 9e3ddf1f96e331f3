import { type Incompatible, protocolVersion } from '../../../../gen/cluster/versions.ts'
import type { Node, NodeState } from '../../../core/stack.ts'
import type { Listener } from '../../groups/listeners.ts'
import { nameIn } from '../cluster.ts'
import type { ResourceContext } from '../context.ts'
import { machineState } from '../machines.ts'

/** The release whose protocol is `oldestProtocol`. */
const oldestRelease = '0.8.0'

/** One sentence for each member whose controller cannot work with this one. */
export function versionNotes(node: Node, state: NodeState): string[] {
  const cluster = machineState(node, state, 'Controller')?.replica.cluster
  const foreign = machineState(node, state, 'Versions')?.foreign
  return cluster && foreign ? [...foreign].map(([id, version]) => incompatibility(nameIn(cluster, id), version)) : []
}

/** `used` is the version of the protocol on the current ring. */
export function upgradeNotes(used: number = protocolVersion): string[] {
  if (used >= protocolVersion) return []
  return [
    `Some members run an earlier release, so the ring uses controller protocol ${used}; this node has ${protocolVersion}`,
  ]
}

export function versionLog({ cluster, log }: ResourceContext): Listener {
  const report = ({ node, version }: Incompatible): void =>
    log('version', incompatibility(nameIn(cluster(), node), version), 'error')
  return { handlerFor: kind => (kind === 'Incompatible' ? signal => report(signal as Incompatible) : undefined) }
}

function incompatibility(name: string, version: number): string {
  return (
    `${name} runs an incompatible release (controller protocol ${version}; this node has ${protocolVersion}). ` +
    'Nothing is started, stopped or fenced while both are members. ' +
    `Stop ${name} and upgrade it, or go back on this node and upgrade all nodes to ${oldestRelease} first`
  )
}
