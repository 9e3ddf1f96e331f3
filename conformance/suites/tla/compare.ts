import type { AnyMachine } from '../../../src/core/machine.ts'
import { tlaOf } from '../../../src/emit/tla/of-model.ts'
import { type TlaModule, tlcConfig } from '../../../src/emit/tla/tla.ts'
import type { Report } from '../../../src/explore/results/report.ts'
import { exploreModel } from '../../../src/explore-runner/explore-models.ts'
import { losesWithinQueues } from '../../../src/lang/reads-state.ts'
import type { TModel, TProgram, TProperty } from '../../../src/lang/typed.ts'
import { type TlcRun, timeoutSeconds, tlc } from './tlc.ts'

/** The result of checking one model with Muster and TLC; `lines` are the differences. */
interface Comparison {
  readonly model: string
  readonly distinct: number
  readonly theirs: number
  readonly looks: number
  readonly lines: readonly string[]
  /** The properties that TLC did not check, each with the reason. */
  readonly unchecked: readonly string[]
}

/** Looks up a linked machine by name. */
type Machines = (name: string) => AnyMachine

/**
 * Checks a model with Muster and with TLC. It compares the verdict and the length of the shortest counterexample; the number of distinct
 * states and the depth of the full state graph; whether each `sometimes` property is reachable; and the verdict of each
 * liveness property. The model is left out if TLA+ cannot
 * express it, if it has more than `most` states, or if TLC times out.
 */
export async function compareModel(
  model: TModel,
  program: TProgram,
  machineOf: Machines,
  most: number,
): Promise<Comparison | { readonly leftOut: string }> {
  const module = tlaOf(model, program, machineOf)
  if ('refused' in module) return { leftOut: `not in TLA+: ${module.refused.join(', ')}` }
  const safe = only(model, one => one.temporal === 'always' || one.temporal === 'sometimes')
  const ours = (await exploreModel(safe, program, machineOf, { maxStates: most }, [])).report
  const unchecked = only(model, one => one.temporal === 'sometimes')
  const whole = (await exploreModel(unchecked, program, machineOf, { maxStates: most }, [])).report
  if (ours.limit !== undefined || whole.limit !== undefined) return { leftOut: `more than ${most} states` }
  const run = (invariants: readonly string[], counting = false) =>
    tlc(module.name, module.text, tlcConfig(module, invariants, counting))
  const theirs = run([...module.always.values()])
  const extern = /extern fn \S+ has no body/.exec(theirs.error ?? '')
  if (extern) return { leftOut: `not in TLA+: ${extern[0]}` }
  const counted = theirs.violated ? run([], true) : theirs
  if (theirs.late || counted.late) return { leftOut: `TLC did not end within ${timeoutSeconds} s` }
  // A monitor's failed assertion or a runtime error in the spec always ends Muster's search, leaving no full graph to compare.
  const complete = whole.findings.length === 0
  const asked = complete ? [...module.never].map(([name, never]) => ({ name, run: run([never], true) })) : []
  const seen = asked.filter(one => !one.run.late)
  const late = asked
    .filter(one => one.run.late)
    .map(one => `sometimes ${one.name}: TLC did not end within ${timeoutSeconds} s`)
  const live = ours.findings.length === 0 ? await liveness(model, program, machineOf, module) : []
  return {
    model: model.name,
    distinct: whole.distinct,
    theirs: counted.distinct,
    looks: 1 + (complete ? 2 : 0) + seen.length + live.filter(one => !one.late).length,
    unchecked: [...module.leftOut, ...late, ...live.flatMap(one => one.late ?? [])],
    lines: [
      ...verdicts(ours, theirs, module),
      ...(complete ? counts(whole, counted) : []),
      ...seen.flatMap(one => sometimes(one.name, one.run, whole)),
      ...live.flatMap(one => one.difference ?? []),
    ],
  }
}

/** Checks each exported liveness property alone with both tools. */
async function liveness(
  model: TModel,
  program: TProgram,
  machineOf: Machines,
  module: TlaModule,
): Promise<{ readonly late?: string; readonly difference?: string }[]> {
  const results = []
  for (const [name, formula] of module.live) {
    const alone = only(model, one => one.name === name)
    const { findings, undecided } = (await exploreModel(alone, program, machineOf, {}, [])).report
    const ours = findings.length > 0 || undecided !== undefined
    const { late, lasso = false, error } = tlc(module.name, module.text, tlcConfig(module, [formula]))
    if (late) results.push({ late: `${name}: TLC did not end within ${timeoutSeconds} s` })
    else if (error !== undefined) results.push({ difference: `${name}: TLC: ${error}` })
    else results.push(lasso === ours ? {} : { difference: `${name}: violated for ${ours ? 'Muster' : 'TLC'} alone` })
  }
  return results
}

/** A property that reads `inFlight` changes where a queue loses messages, so it stays as a `sometimes`, which ends no search. */
function only(model: TModel, isKept: (one: TProperty) => boolean): TModel {
  const harmless = ({ goal, each: _, ...one }: TProperty): TProperty[] =>
    [one.condition, ...(goal ? [goal] : [])]
      .map((condition): TProperty => ({ ...one, temporal: 'sometimes', condition }))
      .filter(made => losesWithinQueues({ ...model, properties: [made] }))
  return { ...model, properties: model.properties.flatMap(one => (isKept(one) ? [one] : harmless(one))) }
}

/** TLC stops at the first violation, whereas Muster finishes the current level and reports all violations on it. */
function verdicts(ours: Report, theirs: TlcRun, module: TlaModule): string[] {
  if (theirs.error !== undefined) {
    if (ours.findings.some(one => one.property === 'breach' || one.property === 'unhandled')) return []
    return [`TLC: ${theirs.error}`]
  }
  const { violated } = theirs
  const here = ours.findings.map(one => `${one.property} in ${one.length} steps`).join(', ') || 'nothing violated'
  if (!violated) return ours.findings.length === 0 ? [] : [`TLC: nothing violated; Muster: ${here}`]
  const same = ours.findings.some(
    one => module.always.get(one.property) === violated.invariant && one.length === violated.steps,
  )
  return same ? [] : [`TLC: ${violated.invariant} in ${violated.steps} steps; Muster: ${here}`]
}

function counts(ours: Report, theirs: TlcRun): string[] {
  if (theirs.error !== undefined) return []
  const lines: string[] = []
  if (theirs.distinct !== ours.distinct) lines.push(`distinct: TLC ${theirs.distinct}, Muster ${ours.distinct}`)
  if (theirs.depth !== ours.depth) lines.push(`depth: TLC ${theirs.depth}, Muster ${ours.depth}`)
  return lines
}

function sometimes(name: string, theirs: TlcRun, ours: Report): string[] {
  const here = !ours.vacuous.includes(`sometimes ${name}`)
  if (theirs.error !== undefined) return [`sometimes ${name}: TLC: ${theirs.error}`]
  return (theirs.violated !== undefined) === here ? [] : [`sometimes ${name}: seen by ${here ? 'Muster' : 'TLC'} alone`]
}
