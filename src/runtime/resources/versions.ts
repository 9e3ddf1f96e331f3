import { isReadableIn, staysReadable, timedProtocol } from '../../../gen/cluster/calendar.ts'
import type { Cluster } from '../../../gen/cluster/messages.ts'
import { type Incompatible, protocolVersion } from '../../../gen/cluster/versions.ts'
import { optionsOf } from '../../../gen/policy/unpack/options.ts'
import type { Node, NodeState } from '../../core/stack.ts'
import type { Listener } from '../groups/listeners.ts'
import { nameIn } from './cluster.ts'
import type { ResourceContext } from './context.ts'
import { machineState } from './machines.ts'

/** One sentence for each member whose controller cannot work with this one. */
export function versionNotes(node: Node, state: NodeState): string[] {
  const cluster = machineState(node, state, 'Controller')?.replica.cluster
  const foreign = machineState(node, state, 'Versions')?.foreign
  return cluster && foreign
    ? [...foreign].map(([id, { version }]) => incompatibility(nameIn(cluster, id), version))
    : []
}

/** `used` is the version of the protocol on the current ring. */
export function upgradeNotes(used: number = protocolVersion): string[] {
  if (used >= protocolVersion) return []
  return [
    `Some members run an earlier release, so the ring uses controller protocol ${used}; this node has ${protocolVersion}`,
  ]
}

/** Why a node of an earlier release could not follow this change of the CIB, if it could not. */
export function whyTooNew(node: Node, state: NodeState, before: Cluster, after: Cluster): string | undefined {
  const established = machineState(node, state, 'Versions')?.established ?? protocolVersion
  if (staysReadable(established, before.cib, after.cib)) return undefined
  const needs = 'date rules and lifetimes need a release that'
  return protocolOf(node, state) < timedProtocol
    ? `${needs} a member of the ring lacks: upgrade all nodes first`
    : `${needs} an absent node may lack: try again when all nodes are online, or on a node that has seen them all with it`
}

/** The features of the cluster's CIB that a member of an earlier release lacks. */
export function olderMemberNotes(node: Node, state: NodeState, { cib }: Cluster): string[] {
  const protocol = protocolOf(node, state)
  if (!isReadableIn(protocol, cib))
    return [
      'A member has a release that cannot read date rules. Nothing is started, stopped or fenced until it is upgraded or stopped',
    ]
  return protocol < timedProtocol && optionsOf(cib).shutdownLock !== null
    ? ['shutdown-lock has no effect until all members are upgraded']
    : []
}

function protocolOf(node: Node, state: NodeState): number {
  return machineState(node, state, 'Replicator')?.protocol ?? protocolVersion
}

export function versionLog({ cluster, log }: ResourceContext): Listener {
  const report = ({ node, version }: Incompatible): void =>
    log('version', incompatibility(nameIn(cluster(), node), version))
  return { handlerFor: kind => (kind === 'Incompatible' ? signal => report(signal as Incompatible) : undefined) }
}

function incompatibility(name: string, version: number | null): string {
  return (
    `${name} runs an incompatible release (controller protocol ${version ?? '1 or 2'}; this node has ${protocolVersion}). ` +
    'Nothing is started, stopped or fenced while both are members'
  )
}
