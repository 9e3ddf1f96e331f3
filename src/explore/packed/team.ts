import type { Backing } from './heap.ts'
import { type Backend, linkKernel } from './kernels.ts'
import type { Functions } from './link.ts'

/** The workers that run kernels on one shared memory. In a kernel, `who()` returns the worker's number. */
export interface Team {
  readonly size: number
  readonly backing: Backing
  /** Compiles a kernel text and loads it into every worker. */
  readonly load: (text: string, engine: Backend) => void
  /**
   * Runs the named function on each worker with that worker's arguments, and returns all results. `work` is the number of states or
   * successors to process. If it is small, the calling thread may run every worker's call itself.
   */
  readonly run: (name: string, args: readonly (readonly number[])[], work: number) => readonly number[]
  readonly close: () => void
}

/** Creates a team that consists of the calling thread. */
export function singleThreadTeam(backing: Backing): Team {
  let functions: Functions = {}
  return {
    size: 1,
    backing,
    load: (text, engine) => {
      functions = linkKernel(text, engine, backing, { who: () => 0 })
    },
    run: (name, [args]) => [(functions[name] as (...args: number[]) => number)(...(args as readonly number[]))],
    close: () => {},
  }
}
