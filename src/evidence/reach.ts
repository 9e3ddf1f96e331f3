/*
 * Decides which mutants the checks reach.
 *
 * A dropped or changed operand of `and` or `or` is reached when the whole chain would have another value, or either version ends
 * in an error. Another operator or number in a comparison is reached when the comparison would have another result, and a dropped
 * guard when the guard fails. A dropped assignment, `become` or `cancel` is reached when the statement changes its target, calls a
 * routine, or ends in an error. `state` for `durable`, or another initial value, is reached when a model has the machine. Any
 * other mutant is reached when its statement or function runs.
 */

import { differencesOf } from '../emit/differences.ts'
import { probesOf } from '../emit/probes.ts'
import type { Mutant } from '../lang/mutants.ts'
import type { TMachine, TModule, TProgram } from '../lang/typed.ts'
import type { Reached } from '../report/mutation.ts'
import type { Observed } from './baseline.ts'
import { isHit } from './instrumented.ts'
import { machinesIn } from './subjects.ts'

type Place = Pick<Mutant['span'], 'start' | 'end'>

const lengthOf = ({ start, end }: Place): number => end - start
const contains = (outer: Place, inner: Place): boolean => outer.start <= inner.start && inner.end <= outer.end

/**
 * Returns whether a check reaches the mutant: at some point its code has another value than the original (weak mutation). No other check
 * can tell them apart. A dropped effect or a negation differs whenever it runs.
 */
export function reachOf({ operator, file, span }: Mutant, program: TProgram): (one: Observed) => boolean {
  const hasFile = (one: TMachine): boolean => [one, ...one.included].some(part => part.file === file)
  const modules = [...program.modules.values()].filter(one => one.file === file || one.machines.some(hasFile))
  const differencesIn = (module: TModule) =>
    differencesOf(module).all.flatMap((one, counter) =>
      one.operator === operator && one.file === file && isAt(one.span) ? { module: module.name, counter } : [],
    )
  // The span of an operator is the space between its operands.
  const isAt = (place: Place): boolean =>
    operator === 'boundary' || operator === 'and-or'
      ? contains(place, span)
      : place.start === span.start && place.end === span.end
  const differences = modules.flatMap(differencesIn)
  if (differences.length > 0)
    return ({ seen }) => differences.some(one => isHit(seen.differed ?? {}, one.module, [one.counter]))
  const regions = modules
    .flatMap(module => probesOf(module).regions.map(one => ({ ...one, module: module.name })))
    .filter(one => one.file === file && contains(one.span, span))
  const least = Math.min(...regions.map(one => lengthOf(one.span)))
  const innermost = regions.filter(one => lengthOf(one.span) === least)
  if (innermost.length > 0) return ({ seen }) => innermost.some(one => isHit(seen.hits, one.module, one.counters))
  // Declarations have no probes.
  return ({ check }) => machinesIn(check.model).some(hasFile)
}

/** A search that ends in a counterexample does not check its other properties. */
export function reachedBy(mutant: Mutant, program: TProgram, all: readonly Observed[]): Reached {
  const reaching = all.filter(reachOf(mutant, program))
  const checking = reaching.filter(({ check, seen }) => check.kind !== 'scenario' && seen.verdict === 'holds')
  const reach = checking.length > 0 ? 'under a property' : reaching.length > 0 ? 'by examples' : 'never'
  return { mutant, reach, by: (checking.length > 0 ? checking : reaching).map(one => one.check.name) }
}
