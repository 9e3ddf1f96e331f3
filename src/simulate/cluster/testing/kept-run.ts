import { readFileSync } from 'node:fs'
import { factsOf } from '../cib.ts'
import type { Spec } from '../daemons.ts'
import type { Fault } from '../schedule.ts'
import type { Setup } from '../setup.ts'
import type { Scheduled } from '../variants.ts'

/** What a seed once drew: the set-up, and its whole schedule, the shrunk one or both. `seed` still determines the timing. */
export interface KeptRun {
  readonly seed: number
  /** Replaces the seed of the timing, in a variant, or if the seed's own timing no longer leads to the situation. */
  readonly timing?: number
  readonly setup: Setup
  readonly records?: boolean
  readonly drawn?: readonly Fault[]
  readonly shrunk?: readonly Fault[]
}

/** Reads a JSON file of this folder, in which `{ map }` stands for a `Map`. Tests run in the root of the repository. */
export function keptRun(name: string): KeptRun {
  const text = readFileSync(`src/simulate/cluster/testing/${name}.json`, 'utf8')
  return JSON.parse(text, (_, value) => (Array.isArray(value?.map) ? new Map(value.map) : value))
}

/** A kept run with its whole schedule, if it has that. Unlike a seed, it stays the same when the draws change. */
export function keptTrial(name: string, spec: Spec): Scheduled {
  const { seed, timing = seed, setup, records = false, drawn, shrunk = [] } = keptRun(name)
  return { spec, setup, facts: setup.sites.map(factsOf), seed, timing, records, faults: drawn ?? shrunk }
}
