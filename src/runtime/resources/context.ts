import type { Cluster } from '../../../gen/cluster/messages.ts'
import type { LocalTime } from '../../../gen/policy/dates.ts'
import type { Named } from '../../core/machine.ts'
import { rec } from '../../core/value.ts'
import type { System } from '../daemon/system.ts'
import type { Clock } from '../host/clock.ts'
import type { FileWriter } from '../host/file-work.ts'
import type { Log } from '../host/log.ts'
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
  /** For the files beside the durable state. */
  readonly writer: FileWriter
  readonly log: Log
}

/** The wall-clock time in seconds since 1970, the unit that the controller uses. */
export const seconds = (clock: Pick<Clock, 'wall'>): number => Math.floor(clock.wall() / 1000)

/** The wall-clock time, with the offset of this machine's time zone. */
export function localTime(clock: Pick<Clock, 'wall'>): LocalTime {
  const utc = seconds(clock)
  return rec({ utc, offset: offsetAt(utc) })
}

/** The seconds by which this machine's time zone is ahead of UTC at that time. */
export function offsetAt(utc: number): number {
  return 0 - Math.round(60 * new Date(utc * 1000).getTimezoneOffset())
}
