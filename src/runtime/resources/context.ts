import type { Cluster } from '../../../gen/cluster/messages.ts'
import type { Named } from '../../core/machine.ts'
import type { System } from '../daemon/system.ts'
import type { Clock } from '../host/clock.ts'
import type { AgentSystem } from './agents/program.ts'
import type { Executor } from './agents/run.ts'

/** The dependencies that all parts of a node's resource manager share. */
export interface ResourceContext {
  readonly cluster: () => Cluster
  /** The index of this node among the nodes of the CIB. */
  readonly here: () => number
  readonly system: System & AgentSystem
  readonly executor: Executor
  readonly sendSignal: (signal: Named) => void
  readonly log: (event: string, text: string) => void
}

/** The wall-clock time in seconds since 1970, the unit that the controller uses. */
export const seconds = (clock: Clock): number => Math.floor(clock.wall() / 1000)
