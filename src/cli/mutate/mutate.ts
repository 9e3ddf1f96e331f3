import path from 'node:path'
import { random } from '../../core/random.ts'
import { Baseline, type Observed } from '../../evidence/baseline.ts'
import { type Check, searchOf, walksOf } from '../../evidence/checks.ts'
import { type Ledger, readLedger } from '../../evidence/ledger.ts'
import { mutantsOfSubject, tried } from '../../evidence/mutation.ts'
import { reachedBy } from '../../evidence/reach.ts'
import { type Subject, subjectsNamed } from '../../evidence/subjects.ts'
import { isEnding } from '../../explore-runner/drive.ts'
import { clearProgress, ink } from '../../explore-runner/explore-models.ts'
import type { Leader } from '../../explore-runner/mpi/leader.ts'
import { onRanks } from '../../explore-runner/mpi/on-ranks.ts'
import type { Task } from '../../explore-runner/mpi/task.ts'
import { type Mutant, operators } from '../../lang/mutants.ts'
import type { TMutant, TProgram } from '../../lang/typed.ts'
import { mutationJson, mutationText, type Outcome, type Reached, reachText } from '../../report/mutation.ts'
import { loadSources, loadSpecs, modelsOf, type Source, specFolder } from '../../spec-loader/load.ts'
import { printProblems } from '../../spec-loader/problems.ts'
import { checksOf, isLeftOut, statesFor, withCitedRequired } from '../check/ledger-checks.ts'
import { timedRuns } from '../check/selection.ts'
import { refuse } from '../shared/refuse.ts'
import { misuse } from '../shared/verdict-code.ts'
import { violatedBy } from './named-mutants.ts'

interface MutateOptions {
  readonly model?: readonly string[] | undefined
  readonly operators?: readonly string[]
  readonly sample?: number
  readonly seed?: number
  readonly maxStates?: number | undefined
  readonly weak?: boolean
  readonly cache?: string | undefined
  readonly json?: boolean
  readonly spec?: string
}

/** Models larger than this are not run for every mutant. */
const defaultMaxStates = 50_000

/** What selects the checks for the mutants of one machine or folder. */
interface Trial extends Pick<MutateOptions, 'model' | 'maxStates' | 'cache'> {
  readonly sources: readonly Source[]
  readonly subject: string
  readonly ledger: Ledger
}

interface Measured {
  readonly baseline: Baseline
  readonly observed: readonly Observed[]
}

interface NamedOutcome {
  readonly name: string
  readonly caught: boolean
  readonly by: readonly string[]
}

/** Without `--model`, these are the checks of `muster evidence`, as far as they expect few enough states. */
function checksFor(program: TProgram, { sources, subject, ledger, model = [], maxStates = Infinity }: Trial): Check[] {
  const [{ isCheckedBy }] = subjectsNamed([subject], program) as [Subject]
  const named = [...modelsOf(program).values()].filter(one => model.includes(one.name))
  const isDue = (check: Check): boolean =>
    !isLeftOut(check, withCitedRequired(ledger)) &&
    (check.kind !== 'search' || (check.model.expect.distinct ?? 0) <= maxStates)
  const all =
    model.length > 0
      ? named.map(one => (one.world.running ? walksOf(one, timedRuns) : searchOf(one)))
      : checksOf(program, sources, ledger).filter(isDue)
  return all.filter(isCheckedBy)
}

function measured(program: TProgram, trial: Trial): Measured {
  const { sources, cache, maxStates } = trial
  const baseline = new Baseline(program, sources, { cache, weak: true })
  const observed = checksFor(program, trial).map(check =>
    baseline.observed(check, { states: maxStates === undefined ? statesFor(check.model) : 4 * maxStates }),
  )
  return { baseline, observed }
}

const mutantsTask: Task<Trial, Mutant, Outcome> = {
  name: 'mutants',
  prepare: async trial => {
    const { baseline, observed } = measured((await loadSources(trial.sources)).program as TProgram, trial)
    return async mutant => tried(mutant, baseline, observed)
  },
}

/** Checks named mutants, each given by its index in the program. */
const namedTask: Task<readonly Source[], number, NamedOutcome> = {
  name: 'named mutants',
  prepare: async sources => {
    const all = namedIn((await loadSources(sources)).program as TProgram)
    return async index => namedOutcome(sources, all[index] as TMutant)
  },
}

/** Mutates machines and reports which mutants the models catch. Exits with 1 if a named mutant is not caught. */
export function run(names: readonly string[], options: MutateOptions): Promise<number> {
  return onRanks(
    async () => [mutantsTask, namedTask],
    leader => mutate(names, options, leader),
  )
}

async function mutate(given: readonly string[], options: MutateOptions, leader?: Leader): Promise<number> {
  const specs = await loadSpecs(options.spec)
  printProblems(specs)
  const { program } = specs
  if (!program) return misuse
  const subjects = subjectsNamed(given, program)
  if (typeof subjects === 'string') return refuse(subjects)
  const unknownOperator = options.operators?.find(one => !operators.includes(one as (typeof operators)[number]))
  if (unknownOperator !== undefined)
    return refuse(`unknown mutation operator ${unknownOperator}; available: ${operators.join(', ')}`)
  const ledgerFile = path.relative('.', path.join(options.spec ?? specFolder(), 'evidence.json'))
  const ledger = readLedger(ledgerFile)
  if (typeof ledger === 'string') return refuse(`${ledgerFile}: ${ledger}`)
  const { model, cache, maxStates = options.weak ? undefined : defaultMaxStates } = options
  const unknownModel = model?.find(
    name =>
      !modelsOf(program)
        .values()
        .some(one => one.name === name),
  )
  if (unknownModel !== undefined) return refuse(`unknown model ${unknownModel}`)
  const among = model?.length ? ' that --model names' : maxStates ? ` of at most ${maxStates} states` : ''
  const [reached, results]: [Reached[], Outcome[]] = [[], []]
  for (const [i, subject] of subjects.entries()) {
    const trial = { sources: specs.sources, subject: [...new Set(given)][i] as string, ledger, model, cache, maxStates }
    if (checksFor(program, trial).every(one => one.kind === 'scenario'))
      return refuse(`${subject.name} is in no model${among}`)
    if (isEnding()) break
    const all = mutantsOfSubject(subject, specs.sources).filter(
      one => !options.operators?.length || options.operators.includes(one.operator),
    )
    const original = measured(program, trial)
    for (const { check, seen } of original.observed.filter(one => one.seen.unmet.length > 0))
      process.stderr.write(
        `muster: ${check.name} fails without any mutant, so the score is too low: ${seen.unmet[0]}\n`,
      )
    const mutants = sampled(all, options)
    const own = mutants.map(one => reachedBy(one, program, original.observed))
    reached.push(...own)
    if (!options.json) process.stdout.write(reachText(own, ink()))
    if (options.weak) continue
    results.push(
      ...(leader ? await leader.farm(mutantsTask, trial, mutants) : runSerially(subject.name, original, mutants)),
    )
  }
  clearProgress()
  const names = subjects.flatMap(one => one.machines.map(machine => machine.name))
  const named = isEnding() || options.weak ? [] : await namedMutants(program, specs.sources, names, leader)
  if (options.json) process.stdout.write(`${JSON.stringify(mutationJson(reached, results, named), null, 2)}\n`)
  else if (!options.weak) process.stdout.write(mutationText(results, named, ink()))
  if (isEnding()) process.stderr.write('muster: Ctrl-C: not all mutants were tried\n')
  return named.some(one => !one.caught) ? 1 : isEnding() ? 2 : 0
}

function runSerially(machine: string, { baseline, observed }: Measured, mutants: readonly Mutant[]): Outcome[] {
  return mutants.map((mutant, done) => {
    if (process.stderr.isTTY) process.stderr.write(`\r\x1b[K${machine}: ${done} of ${mutants.length}`)
    return tried(mutant, baseline, observed)
  })
}

function sampled(all: readonly Mutant[], { sample, seed }: MutateOptions): readonly Mutant[] {
  if (sample === undefined || sample >= all.length) return all
  const chance = random(seed ?? 1)
  const left = [...all]
  while (left.length > sample) left.splice(chance.between(0, left.length - 1), 1)
  return left
}

/** The named mutants that belong to these machines: each must be caught by the property that it names. */
async function namedMutants(
  program: TProgram,
  sources: readonly Source[],
  machines: readonly string[],
  leader: Leader | undefined,
): Promise<NamedOutcome[]> {
  const all = namedIn(program)
  const own = all.filter(one => machines.includes(one.machine.name))
  const indices = own.map(one => all.indexOf(one))
  return leader ? leader.farm(namedTask, sources, indices) : own.map(one => namedOutcome(sources, one))
}

function namedIn(program: TProgram): TMutant[] {
  return [...program.modules.values()].flatMap(one => one.mutants)
}

function namedOutcome(sources: readonly Source[], mutant: TMutant): NamedOutcome {
  const { name, caught: by } = mutant
  const caught = violatedBy(sources, mutant).every(({ properties }) => by.every(one => properties.includes(one)))
  return { name, caught, by }
}
