import type { Ranks } from '../../explore/spread/ranks.ts'

export interface RankContext {
  readonly ranks: Ranks
  /** Each rank's share of the free memory of its host, in bytes. */
  readonly memoryShares: readonly number[]
}

/** Runs a job. `ended` returns the name of a limit once the job must end early. */
export type Work<J, R> = (job: J, ended: () => false | string) => Promise<R>

/** A kind of work that rank 0 can assign to other ranks. Setup, jobs and results are sent as structured clones. */
export interface Task<S, J, R> {
  readonly name: string
  readonly prepare: (setup: S, context: RankContext) => Promise<Work<J, R>>
}
export type AnyTask = Task<never, never, unknown>

/** A message from rank 0. Only a job with an index is answered. `stop` ends the jobs whose index is above `after`. */
export type Order =
  | { readonly kind: 'task'; readonly name: string; readonly setup: unknown }
  | { readonly kind: 'job'; readonly job: unknown; readonly index?: number }
  | { readonly kind: 'stop'; readonly after: number; readonly why: string }
  | { readonly kind: 'end' }

export interface Reply {
  readonly index: number
  /** Absent when the job was stopped before it began. */
  readonly result?: unknown
  /** The replying rank has received a signal. */
  readonly ending: boolean
}

/** The interval at which an idle rank polls for messages, in milliseconds. */
export const pollEvery = 10
