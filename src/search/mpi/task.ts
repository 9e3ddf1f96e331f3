import type { Ranks } from '../../explore/spread/ranks.ts'

/** What a rank has to work with. */
export interface RankContext {
  readonly ranks: Ranks
  /** By rank, its share of the free memory of its machine, in bytes. */
  readonly memoryShares: readonly number[]
}

/** Does a job; `ended` names a limit once the job is to end early. */
export type Work<J, R> = (job: J, ended: () => false | string) => Promise<R>

/** Something that rank 0 can have others do. Setup, jobs and results travel as structured clones. */
export interface Task<S, J, R> {
  readonly name: string
  readonly prepare: (setup: S, context: RankContext) => Promise<Work<J, R>>
}
export type AnyTask = Task<never, never, unknown>

/** From rank 0 to another. Only a job that has an index is answered; `stop` ends those with a higher index than `after`. */
export type Order =
  | { readonly kind: 'task'; readonly name: string; readonly setup: unknown }
  | { readonly kind: 'job'; readonly job: unknown; readonly index?: number }
  | { readonly kind: 'stop'; readonly after: number; readonly why: string }
  | { readonly kind: 'end' }

export interface Reply {
  readonly index: number
  /** Absent when the job was stopped before it began. */
  readonly result?: unknown
  /** That rank got a signal. */
  readonly ending: boolean
}

/** How often an idle rank looks for letters, in milliseconds. */
export const pollEvery = 10
