import { readFileSync } from 'node:fs'
import type { Fault } from '../schedule.ts'
import type { Setup } from '../setup.ts'

/** What a seed once drew: the set-up, its whole schedule, and the shrunk one. `seed` still determines the timing. */
export interface KeptRun {
  readonly seed: number
  readonly setup: Setup
  readonly drawn: readonly Fault[]
  readonly shrunk: readonly Fault[]
}

/** Reads a JSON file of this folder, in which `{ map }` stands for a `Map`. Tests run in the root of the repository. */
export function keptRun(name: string): KeptRun {
  const text = readFileSync(`src/simulate/cluster/testing/${name}.json`, 'utf8')
  return JSON.parse(text, (_, value) => (Array.isArray(value?.map) ? new Map(value.map) : value))
}
