import { Breach } from '../core/machine.ts'
import { random } from '../core/random.ts'
import { check as checkFiles, parsedOf } from '../lang/check.ts'
import { applied, type Mutant, mutantsIn, mutantsOf } from '../lang/mutants.ts'
import type { FnDecl } from '../lang/tree.ts'
import type { TMachine } from '../lang/typed.ts'
import type { Outcome } from '../report/mutation.ts'
import { closure, type Source } from '../spec-loader/load.ts'
import type { Baseline, Observed } from './baseline.ts'
import { type Allowance, type Observation, observe, prepare } from './checks.ts'
import { type Instrumented, OutOfFuel } from './instrumented.ts'
import { reachOf } from './reach.ts'
import type { Subject } from './subjects.ts'

/** A mutant may take this many times the states and the work of the original, and a little more for small checks. */
const growth = { factor: 4, states: 50_000, work: 10_000_000 }

export function allowanceBeside({ counts, work }: Observation): Required<Pick<Allowance, 'states' | 'fuel'>> {
  return { states: growth.factor * (counts[0] ?? 0) + growth.states, fuel: growth.factor * work + growth.work }
}

/** All mutants of a subject's machines, and then of its functions. */
export function mutantsOfSubject({ machines, functions }: Subject, sources: readonly Source[]): Mutant[] {
  const textOf = ({ file }: TMachine): string => sources.find(one => one.file === file)?.text ?? ''
  const inFunctions = (source: Source): Mutant[] => {
    const starts = functions.filter(fn => fn.module === source.module).map(fn => fn.span.start)
    const items = parsedOf(source).tree?.items ?? []
    const wanted = items.filter((one): one is FnDecl => one.kind === 'fn' && starts.includes(one.span.start))
    return mutantsIn(wanted, source.file, source.text)
  }
  return [...machines.flatMap(one => mutantsOf(one, textOf(one), sources)), ...sources.flatMap(inFunctions)]
}

/** The mutants in the order in which this seed draws them. */
export function* drawn(all: readonly Mutant[], seed: number): Generator<Mutant> {
  const chance = random(seed)
  const left = [...all]
  while (left.length > 0) yield* left.splice(chance.between(0, left.length - 1), 1)
}

/**
 * Tries a mutant on the checks that reach it, the cheapest first, and scenarios last. Changed counts of states do not kill it.
 * Searches and walks get `cpuSeconds` in all.
 */
export function tried(
  mutant: Mutant,
  { code, sources }: Baseline,
  all: readonly Observed[],
  cpuSeconds = Number.POSITIVE_INFINITY,
): Outcome {
  const isScenario = ({ check }: Observed): boolean => check.kind === 'scenario'
  const reaching = all
    .filter(reachOf(mutant, code.program))
    .sort((a, b) => Number(isScenario(a)) - Number(isScenario(b)) || costOf(a) - costOf(b))
  const homes = new Set(reaching.map(one => one.check.module))
  const roots = sources.filter(one => homes.has(one.module) || one.file === mutant.file)
  const { program } = checkFiles(
    closure(sources, roots).map(one => (one.file === mutant.file ? { ...one, text: applied(one.text, mutant) } : one)),
  )
  if (!program) return { mutant, fate: 'does not check' }
  if (reaching.length === 0) return { mutant, fate: 'not reached' }
  for (const { check } of reaching) prepare(check, code)
  const changed = code.withChanged(program, mutant.file)
  const fates = new Set<Outcome['fate']>()
  const before = process.cpuUsage()
  for (const one of reaching) {
    const { user, system } = process.cpuUsage(before)
    const left = isScenario(one) ? Number.POSITIVE_INFINITY : cpuSeconds - (user + system) / 1e6
    const { fate, by } = fateIn(one, changed, left)
    if (fate === 'killed') return { mutant, fate, by: `${one.check.name}: ${by}` }
    fates.add(fate)
  }
  return { mutant, fate: (['undecided', 'survived'] as const).find(one => fates.has(one)) ?? 'looks equivalent' }
}

/** Unlike the time, this is the same in every run. A generated state costs about as much as ten probes. */
function costOf({ check, seen }: Observed): number {
  const [steps = 0, generated = steps] = seen.counts
  // Steered walks reach most code, and usually find a bug early.
  return (seen.work + 10 * generated) / ('steer' in check ? 4 : 1)
}

function fateIn({ check, seen: before }: Observed, code: Instrumented, cpuSeconds: number): Omit<Outcome, 'mutant'> {
  if (cpuSeconds <= 0) return { fate: 'undecided' }
  try {
    const after = observe(check, code, {
      ...allowanceBeside(before),
      ...(Number.isFinite(cpuSeconds) && { cpuSeconds }),
    })
    const expected = check.kind === 'search' ? check.model.expect.violated.map(one => one.property) : []
    const by = killedBy(before, after, expected)
    if (by !== undefined) return { fate: 'killed', by }
    if (after.limit !== undefined) return { fate: 'undecided' }
    return { fate: String(after.counts) === String(before.counts) ? 'looks equivalent' : 'survived' }
  } catch (error) {
    if (error instanceof OutOfFuel) return { fate: 'undecided' }
    if (error instanceof Breach) return { fate: 'killed', by: error.message }
    throw error
  }
}

/** Why a check fails with a mutant: a new violation, an expected one that is gone, or a condition that is no longer reached. */
function killedBy(before: Observation, after: Observation, expected: readonly string[]): string | undefined {
  // A check that fails anyway tells nothing.
  if (before.verdict === 'refused' || (before.verdict === 'violated' && expected.length === 0)) return undefined
  if (after.verdict === 'refused') return 'refused'
  const fresh = (of: 'violated' | 'undecided' | 'vacuous'): string | undefined =>
    after[of].find(one => !before[of].includes(one))
  if (expected.length > 0) {
    const gone = expected.filter(one => before.violated.includes(one) && !after.violated.includes(one))
    if (gone.length === 0 || after.limit !== undefined) return undefined
    return fresh('violated') ?? `${gone.join(', ')} is no longer violated`
  }
  if (after.verdict === before.verdict || (after.limit !== undefined && after.verdict !== 'violated')) return undefined
  if (fresh('undecided')) return `${fresh('undecided')} is no longer reached within the bounds`
  return fresh('violated') ?? (fresh('vacuous') && `never reached: ${fresh('vacuous')}`)
}
