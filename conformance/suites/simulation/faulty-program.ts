import type { Random } from '../../../src/core/random.ts'
import { isStale } from '../../../src/lang/mutate.ts'
import type { TMutant } from '../../../src/lang/typed.ts'
import type { Spec } from '../../../src/simulate/cluster/daemons.ts'
import { mutatedSpec } from '../../../src/simulate/cluster/spec.ts'
import { readSources, shippedFolder } from '../../../src/spec-loader/load.ts'

/** Specs with several mutants at once. */
export interface FaultyProgram {
  readonly spec: Spec
  /** The mutants of each machine. */
  readonly groups: readonly (readonly TMutant[])[]
}

export interface Compiler {
  /** The specs with these mutants, which must be of one machine. */
  readonly specOf: (group: readonly TMutant[]) => Promise<Spec>
  /** Applies as many of the mutants as possible. Of those that change the same text, it draws one. */
  readonly programOf: (mutants: readonly TMutant[], r: Random) => Promise<FaultyProgram>
}

export function createCompiler(shipped: Spec): Compiler {
  const sources = readSources(shippedFolder())
  const compiled = new Map<string, Promise<Spec>>()

  function specOf(group: readonly TMutant[]): Promise<Spec> {
    const key = String(group.map(one => one.name).sort())
    if (!compiled.has(key)) compiled.set(key, mutatedSpec(combined(group)))
    return compiled.get(key) as Promise<Spec>
  }

  async function programOf(mutants: readonly TMutant[], r: Random): Promise<FaultyProgram> {
    const groups = new Map<string, TMutant[]>()
    const shuffled = mutants.map(one => ({ one, order: r.next() })).sort((a, b) => a.order - b.order)
    for (const { one } of shuffled) {
      const larger = [...(groups.get(one.machine.name) ?? []), one]
      if (!isStale(sources, combined(larger))) groups.set(one.machine.name, larger)
    }
    const specs = new Map<string, Spec>()
    for (const [name, group] of groups) specs.set(name, await specOf(group))
    return { spec: name => (specs.get(name) ?? shipped)(name), groups: [...groups.values()] }
  }

  return { specOf, programOf }
}

function combined(group: readonly TMutant[]): TMutant {
  const first = group[0] as TMutant
  const name = group.map(one => one.name).join(' with ')
  return { ...first, name, decl: { ...first.decl, changes: group.flatMap(one => one.decl.changes) } }
}
