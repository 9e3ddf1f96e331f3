import { createHash } from 'node:crypto'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { TProgram } from '../lang/typed.ts'
import { closure, type Source } from '../spec-loader/load.ts'
import { packageVersion } from '../spec-loader/project.ts'
import { type Allowance, type Check, type Observation, observe } from './checks.ts'
import { Instrumented } from './instrumented.ts'

export interface Observed {
  readonly check: Check
  readonly seen: Observation
}

export function digestOf(parts: readonly unknown[]): string {
  return createHash('sha256').update(JSON.stringify(parts)).digest('hex').slice(0, 16)
}

/** Runs checks on the specs as they are. With a cache folder, a check is repeated only after a file that it uses has changed. */
export class Baseline {
  readonly code: Instrumented
  readonly sources: readonly Source[]
  readonly #cache: string | undefined
  readonly #digests = new Map<string, string>()

  constructor(program: TProgram, sources: readonly Source[], cache?: string) {
    this.code = new Instrumented(program)
    this.sources = sources
    this.#cache = cache
    if (cache !== undefined) mkdirSync(cache, { recursive: true })
  }

  observed(check: Check, allowance: Allowance): Observed {
    if (this.#cache === undefined) return { check, seen: observe(check, this.code, allowance) }
    const key = digestOf([this.#digestOf(check.module), { ...check, model: undefined }, allowance.states])
    const file = path.join(this.#cache, `${key}.json`)
    const kept = keptIn(file)
    const outOfTime = kept?.limit === 'time' && kept.cpuSeconds > (allowance.cpuSeconds ?? Number.POSITIVE_INFINITY)
    if (kept && (kept.limit === undefined || outOfTime)) return { check, seen: kept }
    const seen = observe(check, this.code, allowance)
    writeFileSync(file, JSON.stringify(seen))
    return { check, seen }
  }

  #digestOf(module: string): string {
    if (!this.#digests.has(module)) {
      const home = this.sources.filter(one => one.module === module)
      this.#digests.set(module, digestOf([packageVersion(), ...closure(this.sources, home).map(one => one.text)]))
    }
    return this.#digests.get(module) as string
  }
}

/** A file that an interrupted run has left incomplete counts as missing. */
function keptIn(file: string): Observation | undefined {
  try {
    const kept: Observation = JSON.parse(readFileSync(file, 'utf8'))
    return kept.hits ? kept : undefined
  } catch {
    return undefined
  }
}
