import { produce } from 'immer'
import { match, P } from 'ts-pattern'
import { attempt } from '../core/attempt.ts'
import { external } from '../core/external.ts'
import type { AnyMachine } from '../core/machine.ts'
import { compare } from '../core/value.ts'
import { differencesOf } from '../emit/differences.ts'
import { Context } from '../emit/file.ts'
import { type Exports, libraries, link } from '../emit/link.ts'
import { emitModule } from '../emit/module.ts'
import { probeLibrary, probesOf } from '../emit/probes.ts'
import type { TMachine, TModule, TProgram, TStmt } from '../lang/typed.ts'
import { provideExterns } from '../spec-loader/externs/machines.ts'
import { provideServices } from '../spec-loader/externs/services.ts'
import { machinesOf } from '../spec-loader/load.ts'

/** For each module that has run, a `1` for each of its counters that is positive, and a `0` for the others. */
export type Hits = Readonly<Record<string, string>>

/** A mutant can make a simulation send messages for ever. This ends it. */
export class OutOfFuel extends Error {}

interface Compilation {
  /** The code of the modules that are compiled already. */
  readonly texts?: Map<string, string>
  /** Whether to note the mutants that would have computed another value. */
  readonly weak?: boolean
}

/** The machines of a program, compiled in memory with probes. */
export class Instrumented {
  readonly program: TProgram
  /** The number of probes that have run since `reset`. */
  work = 0
  #fuel = Number.POSITIVE_INFINITY
  readonly #texts: Map<string, string>
  readonly #counters = new Map<string, Float64Array>()
  /** For weak mutation. It is absent unless that is measured. */
  readonly #differed: Map<string, Uint8Array> | undefined
  /** A mutant's value is being computed, which no probe counts. */
  #isAside = false
  readonly #machines = new Map<string, AnyMachine>()
  readonly #load: (module: string) => Exports

  constructor(program: TProgram, { texts = new Map(), weak = false }: Compilation = {}) {
    this.program = program
    this.#differed = weak ? new Map() : undefined
    this.#texts = texts
    const imports: Record<string, Exports> = {
      ...libraries,
      immer: { produce },
      'ts-pattern': { match, P },
      'src/core/external': { external },
    }
    const textOf = (name: string): string | undefined => {
      const module = program.modules.get(name) as TModule
      const probes = probesOf(module)
      const differences = weak ? differencesOf(module) : undefined
      const $differs = this.#comparing(name, differences?.all.length ?? 0)
      imports[probeLibrary(name)] = { $probe: this.#counting(name, probes.size), $differs }
      if (!texts.has(name)) texts.set(name, emitModule(module, program, { types: false, probes, differences }))
      return texts.get(name)
    }
    this.#load = link({ textOf, libraries: imports })
    provideServices()
  }

  get isWeak(): boolean {
    return this.#differed !== undefined
  }

  #counting(module: string, size: number): (counter: number, value?: unknown) => unknown {
    const counters = new Float64Array(size)
    this.#counters.set(module, counters)
    return (counter, value) => {
      if (this.#isAside) return value
      if (++this.work > this.#fuel) throw new OutOfFuel()
      const at = value === false ? counter + 1 : counter
      counters[at] = (counters[at] as number) + 1
      return value
    }
  }

  #comparing(
    module: string,
    size: number,
  ): (counter: number, original: () => unknown, mutant: () => unknown) => unknown {
    const differed = new Uint8Array(size)
    this.#differed?.set(module, differed)
    return (counter, original, mutant) => {
      if (differed[counter] !== 0 || this.#isAside) return original()
      let value: unknown
      try {
        value = original()
      } catch (error) {
        // The mutant may not evaluate what has failed here.
        differed[counter] = 1
        throw error
      }
      this.#isAside = true
      if (attempt(() => compare(mutant(), value)) !== 0) differed[counter] = 1
      this.#isAside = false
      return value
    }
  }

  readonly machineOf = (name: string): AnyMachine => {
    const known = this.#machines.get(name)
    if (known) return known
    const typed = machinesOf(this.program).get(name) as TMachine
    const exported = new Context(this.program, false).exportsOf(typed.module).of.get(typed) as string
    const machine = this.#load(typed.module)[exported] as AnyMachine
    provideExterns(machine)
    this.#machines.set(name, machine)
    return machine
  }

  /** Compiles a program that differs from this one only within the bodies of these files, and reuses the code of the others. */
  withChanged(program: TProgram, ...files: readonly string[]): Instrumented {
    const texts = new Map(this.#texts)
    for (const module of program.modules.values())
      if ([module, ...module.machines.flatMap(one => one.included)].some(one => files.includes(one.file)))
        texts.delete(module.name)
    return new Instrumented(program, { texts })
  }

  reset(fuel = Number.POSITIVE_INFINITY): void {
    for (const counters of [...this.#counters.values(), ...(this.#differed?.values() ?? [])]) counters.fill(0)
    this.work = 0
    this.#fuel = fuel
  }

  count(module: string, counters: readonly number[]): number {
    return counters.reduce((sum, one) => sum + (this.#counters.get(module)?.[one] ?? 0), 0)
  }

  hasRun(module: string, statement: TStmt): boolean {
    const counter = probesOf(this.program.modules.get(module) as TModule).counterOf.get(statement)
    return counter !== undefined && this.count(module, [counter]) > 0
  }

  hits(): Hits {
    return hitsIn(this.#counters)
  }

  /** By the counters of `Differences`. */
  differed(): Hits | undefined {
    return this.#differed && hitsIn(this.#differed)
  }
}

function hitsIn(all: ReadonlyMap<string, Float64Array | Uint8Array>): Hits {
  const ran = [...all].filter(([, counters]) => counters.some(Boolean))
  return Object.fromEntries(ran.map(([module, counters]) => [module, counters.map(Math.sign).join('')]))
}

export function isHit(hits: Hits, module: string, counters: readonly number[]): boolean {
  return counters.some(one => hits[module]?.[one] === '1')
}
