import type { Compiled } from '../explore/packed/link.ts'

/** The commands to a worker thread. The worker resets the command to 0 when it is done, or sets it to `failed`. */
export const command = { load: 1, run: 2, leave: 3, failed: 4 } as const
/** The word offsets in the control block that the caller shares with each worker. */
export const control = { command: 0, name: 1, count: 2, result: 3, arguments: 4 } as const
export const controlWords = 4
export const maxArguments = 8

/** The kernel that a worker must link, and the worker's number. */
export interface Assignment {
  readonly compiled: Compiled
  readonly worker: number
}
/** The kernel functions that a team can run. */
export const names = ['expand', 'distribute', 'insert', 'append', 'rebuild', 'check'] as const
