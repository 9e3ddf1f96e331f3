import type { SatelliteEntry } from '../../../gen/satellite/messages.ts'
import type { ParentState } from '../../../gen/satellite/parent.ts'
import { tags } from '../../../gen/tags.ts'
import type { NodeId } from '../../core/machine.ts'
import type { NodeConf } from '../../formats/corosync-conf.ts'
import type { SatellitesFile } from './satellites-file.ts'

/** `absent` means that no parent reaches the satellite or has capacity for it, or that it has left. */
export const satelliteStates = ['attached', 'connecting', 'absent'] as const

type SatelliteRow = {
  readonly node: NodeId
  readonly name?: string
  /** These two are absent for a satellite that only other nodes list. */
  readonly address?: string
  readonly port?: number
  readonly preferred: readonly NodeId[]
  readonly state: (typeof satelliteStates)[number]
  /** Only while it is attached. */
  readonly parent?: NodeId
}

export type ParentRow = {
  readonly node: NodeId
  readonly name?: string
  readonly member: boolean
  /** Absent without a limit; 0 for a node that is no parent. */
  readonly capacity?: number
  readonly drained: boolean
  /** The number of satellites that are attached to this node. */
  readonly satellites: number
}

/** The answer to the control request `satellites`. */
export type SatellitesReport = {
  /** Whether this node is in a quorate partition, with the states of all its parents exchanged. */
  readonly active: boolean
  readonly parents: readonly ParentRow[]
  readonly satellites: readonly SatelliteRow[]
}

export function reportOf(state: ParentState, file: SatellitesFile, ring: readonly NodeConf[]): SatellitesReport {
  const loads = new Map<NodeId, number>()
  const satellites = [...state.known].map(([node, known]): SatelliteRow => {
    const { name, address, port, parents = [] } = file.satellites.get(node) ?? {}
    const listed = {
      node,
      ...(name !== undefined && { name }),
      ...(address !== undefined && port !== undefined && { address, port }),
      preferred: parents,
    }
    const parent = parentOf(known)
    if (parent === null)
      return { ...listed, state: known.gone || known.whose.kind === tags.NoParent ? 'absent' : 'connecting' }
    loads.set(parent, (loads.get(parent) ?? 0) + 1)
    return { ...listed, state: 'attached', parent }
  })
  const parents = ring.map(({ id, name }): ParentRow => {
    const capacity = file.capacities.get(id)
    return {
      node: id,
      ...(name !== undefined && { name }),
      member: state.members.has(id),
      ...(capacity !== undefined && { capacity }),
      drained: state.drained.has(id),
      satellites: loads.get(id) ?? 0,
    }
  })
  return { active: state.phase === 'Acting', parents, satellites }
}

/** Maps each satellite to its parent or to `null`, for `muster status`. */
export function parentsNow({ known }: ParentState): Readonly<Record<string, NodeId | null>> {
  return Object.fromEntries([...known].map(([id, one]) => [id, parentOf(one)]))
}

function parentOf({ whose }: SatelliteEntry): NodeId | null {
  return whose.kind === 'Held' ? whose.parent : null
}
