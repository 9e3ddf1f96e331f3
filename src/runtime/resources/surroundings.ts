import type { Cluster } from '../../../gen/cluster.ts'
import type { Named } from '../../core/machine.ts'
import type { System } from '../daemon/system.ts'
import type { Clock } from '../host/clock.ts'
import type { AgentSystem } from './agents/program.ts'
import type { Executor } from './agents/run.ts'

/** What the parts that work for the controller of a node have in common. */
export interface Surroundings {
  readonly cluster: () => Cluster
  /** This node's place in the CIB. */
  readonly here: () => number
  readonly system: System & AgentSystem
  readonly executor: Executor
  readonly hear: (signal: Named) => void
  readonly log: (event: string, text: string) => void
}

/** The time as controllers have it. */
export const seconds = (clock: Clock): number => Math.floor(clock.wall() / 1000)
