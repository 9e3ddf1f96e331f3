import { random } from '../../core/random.ts'
import { Baseline } from '../../evidence/baseline.ts'
import { scenariosOf, searchOf, walksOf } from '../../evidence/checks.ts'
import { mutantsOfSubject, tried } from '../../evidence/mutation.ts'
import { type Subject, subjectsNamed } from '../../evidence/subjects.ts'
import { isEnding } from '../../explore-runner/drive.ts'
import { clearProgress, ink } from '../../explore-runner/explore-models.ts'
import type { Leader } from '../../explore-runner/mpi/leader.ts'
import { onRanks } from '../../explore-runner/mpi/on-ranks.ts'
import type { Task } from '../../explore-runner/mpi/task.ts'
import { isLibrary } from '../../lang/library.ts'
import { type Mutant, operators } from '../../lang/mutants.ts'
import type { TModel, TMutant, TProgram } from '../../lang/typed.ts'
import { mutationJson, mutationText, type Outcome } from '../../report/mutation.ts'
import { loadSources, loadSpecs, modelsOf, type Source } from '../../spec-loader/load.ts'
import { printProblems } from '../../spec-loader/problems.ts'
import { timedRuns } from '../check/selection.ts'
import { refuse } from '../shared/refuse.ts'
import { misuse } from '../shared/verdict-code.ts'
import { violatedBy } from './named-mutants.ts'

interface MutateOptions {
  readonly model?: readonly string[]
  readonly operators?: readonly string[]
  readonly sample?: number
  readonly seed?: number
  readonly maxStates?: number
  readonly json?: boolean
  readonly spec?: string
}

/** Models larger than this are not run for every mutant. */
const defaultMaxStates = 50_000

/** The models that check the mutants of one machine, and the limit on states for each. */
interface Trial {
  readonly sources: readonly Source[]
  readonly models: readonly string[]
  /** Indices into the program's scenarios. */
  readonly scenarios: readonly number[]
  readonly states: number
}

interface NamedOutcome {
  readonly name: string
  readonly caught: boolean
  readonly by: readonly string[]
}

const mutantsTask = {
  name: 'mutants',
  prepare: async ({ sources, models: names, scenarios, states }: Trial) => {
    const program = (await loadSources(sources)).program as TProgram
    const models = names.map(name => modelsOf(program).get(name) as TModel)
    const checks = [
      ...scenariosOf(program).filter((_, i) => scenarios.includes(i)),
      ...models.map(model => (model.world.running ? walksOf(model, timedRuns) : searchOf(model))),
    ]
    const baseline = new Baseline(program, sources)
    const observed = checks.map(check => baseline.observed(check, { states }))
    for (const { check, seen } of observed.filter(one => one.seen.unmet.length > 0))
      process.stderr.write(
        `muster: ${check.name} fails without any mutant, so the score is too low: ${seen.unmet[0]}\n`,
      )
    return async (mutant: Mutant) => tried(mutant, baseline, observed)
  },
} satisfies Task<Trial, Mutant, Outcome>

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
  const stateLimit = options.maxStates ?? defaultMaxStates
  const results: Outcome[] = []
  for (const subject of subjects) {
    const { name } = subject
    const models = modelsFor(program, subject, options.model, stateLimit)
    if (models.length === 0) return refuse(`${name} is in no model of at most ${stateLimit} states`)
    if (isEnding()) break
    const all = mutantsOfSubject(subject, specs.sources).filter(
      one => !options.operators?.length || options.operators.includes(one.operator),
    )
    const scenarios = options.model?.length
      ? []
      : scenariosOf(program).flatMap((one, i) => (subject.isCheckedBy(one) ? [i] : []))
    const trial = { sources: specs.sources, scenarios, models: models.map(one => one.name), states: stateLimit * 4 }
    const mutants = sampled(all, options)
    results.push(...(await (leader ? leader.farm(mutantsTask, trial, mutants) : runSerially(name, trial, mutants))))
  }
  clearProgress()
  const names = subjects.flatMap(one => one.machines.map(machine => machine.name))
  const named = isEnding() ? [] : await namedMutants(program, specs.sources, names, leader)
  const text = options.json
    ? `${JSON.stringify(mutationJson(results, named), null, 2)}\n`
    : mutationText(results, named, ink())
  process.stdout.write(text)
  if (isEnding()) process.stderr.write('muster: Ctrl-C: not all mutants were tried\n')
  return named.some(one => !one.caught) ? 1 : isEnding() ? 2 : 0
}

async function runSerially(machine: string, trial: Trial, mutants: readonly Mutant[]): Promise<Outcome[]> {
  const outcomeOf = await mutantsTask.prepare(trial)
  const outcomes: Outcome[] = []
  for (const mutant of mutants) {
    if (process.stderr.isTTY) process.stderr.write(`\r\x1b[K${machine}: ${outcomes.length} of ${mutants.length}`)
    outcomes.push(await outcomeOf(mutant))
  }
  return outcomes
}

/** Selects the machine's models that expect a result, unless they expect too many states. If none has a known size, it takes all. */
function modelsFor(
  program: TProgram,
  subject: Subject,
  wanted: readonly string[] | undefined,
  stateLimit: number,
): TModel[] {
  const all = [...modelsOf(program).values()].filter(model => subject.isCheckedBy(searchOf(model)))
  if (wanted && wanted.length > 0) return all.filter(model => wanted.includes(model.name))
  const size = (model: TModel) =>
    model.expect.distinct ?? (model.expect.verdict === 'violated' ? 0 : Number.POSITIVE_INFINITY)
  const pinned = all
    .filter(model => model.expect.verdict !== undefined && size(model) <= stateLimit)
    .sort((a, b) => size(a) - size(b))
  const unsized = all.filter(
    model => !isLibrary(model) && !model.world.running && size(model) === Number.POSITIVE_INFINITY,
  )
  return pinned.length > 0 ? [...pinned, ...unsized.filter(model => model.expect.verdict === 'holds')] : unsized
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
