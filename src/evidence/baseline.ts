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

interface Measuring {
  readonly cache?: string | undefined
  /** Whether to measure weak mutation, which `reachOf` needs. */
  readonly weak?: boolean
}

/** Changes with the numbering of the probes, which a cached observation refers to. */
const probeLayout = 3

export function digestOf(parts: readonly unknown[]): string {
  return createHash('sha256').update(JSON.stringify(parts)).digest('hex').slice(0, 16)
}

/** Runs checks on the specs as they are. With a cache folder, a check is repeated only after a file that it uses has changed. */
export class Baseline {
  readonly code: Instrumented
  readonly sources: readonly Source[]
  readonly #cache: string | undefined
  readonly #weak: boolean
  readonly #digests = new Map<string, string>()

  constructor(program: TProgram, sources: readonly Source[], { cache, weak = false }: Measuring = {}) {
    this.code = new Instrumented(program, { weak })
    this.#weak = weak
    this.sources = sources
    this.#cache = cache
    if (cache !== undefined) mkdirSync(cache, { recursive: true })
  }

  observed(check: Check, allowance: Allowance): Observed {
    const serves = ({ limit, cpuSeconds, hits, differed }: Observation): boolean =>
      (this.#weak ? differed : hits) !== undefined &&
      (limit === undefined || (limit === 'time' && cpuSeconds > (allowance.cpuSeconds ?? Number.POSITIVE_INFINITY)))
    const name = [{ ...check, model: undefined }, allowance.states]
    return { check, seen: this.remembered([check.module], name, () => observe(check, this.code, allowance), serves) }
  }

  /** Computes a result that depends only on its `name` and on these modules, unless the cache has one that `serves`. */
  remembered<T extends object>(
    modules: readonly string[],
    name: readonly unknown[],
    compute: () => T,
    serves: (kept: T) => boolean = () => true,
  ): T {
    if (this.#cache === undefined) return compute()
    const file = path.join(this.#cache, `${digestOf([...modules.map(one => this.#digestOf(one)), ...name])}.json`)
    const kept = keptIn(file) as T | undefined
    if (kept && serves(kept)) return kept
    const made = compute()
    writeFileSync(file, JSON.stringify(made))
    return made
  }

  #digestOf(module: string): string {
    if (!this.#digests.has(module)) {
      const home = this.sources.filter(one => one.module === module)
      this.#digests.set(
        module,
        digestOf([packageVersion(), probeLayout, ...closure(this.sources, home).map(one => one.text)]),
      )
    }
    return this.#digests.get(module) as string
  }
}

/** A file that an interrupted run has left incomplete counts as missing. */
function keptIn(file: string): unknown {
  try {
    return JSON.parse(readFileSync(file, 'utf8'))
  } catch {
    return undefined
  }
}
