import type { AttributesState } from '../../../gen/cluster/attributes.ts'
import type { ControllerState } from '../../../gen/cluster/controller.ts'
import type { FenceHistoryState } from '../../../gen/cluster/fence-history.ts'
import type { FenceSchedulerState } from '../../../gen/cluster/fence-scheduler.ts'
import type { FencerState } from '../../../gen/cluster/fencer.ts'
import type { LeasesState } from '../../../gen/cluster/leases.ts'
import type { NodelistState } from '../../../gen/cluster/nodelist.ts'
import type { RemoteNodesState } from '../../../gen/cluster/remote-nodes.ts'
import type { ReplicatorState } from '../../../gen/cluster/replication.ts'
import type { VersionsState } from '../../../gen/cluster/versions.ts'
import type { WatchdogState, WatchdogWitnessState } from '../../../gen/cluster/watchdog.ts'
import type { ParentState } from '../../../gen/satellite/parent.ts'
import type { EvsState } from '../../../gen/totem/evs.ts'
import type { Node, NodeState } from '../../core/stack.ts'

interface States {
  readonly Attributes: AttributesState
  readonly Controller: ControllerState
  readonly Evs: EvsState
  readonly FenceHistory: FenceHistoryState
  readonly FenceScheduler: FenceSchedulerState
  readonly Fencer: FencerState
  readonly Leases: LeasesState
  readonly Nodelist: NodelistState
  readonly Parent: ParentState
  readonly RemoteNodes: RemoteNodesState
  readonly Replicator: ReplicatorState
  readonly Versions: VersionsState
  readonly Watchdog: WatchdogState
  readonly WatchdogWitness: WatchdogWitnessState
}

/** The state of one machine of a node that runs resources. */
export function machineState<M extends keyof States>(
  { stack }: Node,
  state: NodeState,
  name: M,
): States[M] | undefined {
  return state[stack.machines.findIndex(one => one.name === name)] as States[M] | undefined
}
