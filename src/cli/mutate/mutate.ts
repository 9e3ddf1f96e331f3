import { random } from '../../core/random.ts'
import { close } from '../../explore/model/close.ts'
import { noLimits, type Report } from '../../explore/results/report.ts'
import { defaultSearchOptions, explore } from '../../explore/search/search.ts'
import { check } from '../../lang/check.ts'
import { isLibrary } from '../../lang/library.ts'
import { applied, type Mutant, mutantsOf, operators } from '../../lang/mutants.ts'
import type { TModel, TMutant, TProgram } from '../../lang/typed.ts'
import { type MutantStatus, mutationJson, mutationText, type Outcome } from '../../report/mutation.ts'
import { isEnding } from '../../search/drive.ts'
import { clearProgress, ink } from '../../search/explore-models.ts'
import type { Leader } from '../../search/mpi/leader.ts'
import { onRanks } from '../../search/mpi/on-ranks.ts'
import type { Task } from '../../search/mpi/task.ts'
import { linkMachines, loadSources, loadSpecs, machinesOf, modelsOf, type Source } from '../../specs/load.ts'
import { printProblems } from '../../specs/problems.ts'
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
  readonly states: number
}

interface NamedOutcome {
  readonly name: string
  readonly caught: boolean
  readonly by: readonly string[]
}

const mutantsTask = {
  name: 'mutants',
  prepare: async ({ sources, models: names, states }: Trial) => {
    const program = (await loadSources(sources)).program as TProgram
    const models = names.map(name => modelsOf(program).get(name) as TModel)
    const base = await reportsOf(program, models, states)
    return async (mutant: Mutant) => ({ mutant, ...(await checkMutant(mutant, sources, models, base, states)) })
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

/** The name by which a machine that is declared as `Name as "Other"` is known outside the spec. */
function serialisedName(name: string, sources: readonly { readonly text: string }[]): string {
  const declared = sources.flatMap(({ text }) => [...text.matchAll(/\bmachine\s+(\w+)\s+as\s+"(\w+)"/g)])
  return declared.find(([, source]) => source === name)?.[2] ?? name
}

async function mutate(given: readonly string[], options: MutateOptions, leader?: Leader): Promise<number> {
  const specs = await loadSpecs(options.spec)
  printProblems(specs)
  const { program } = specs
  if (!program) return misuse
  const machines = machinesOf(program)
  const names = given.map(name => (machines.has(name) ? name : serialisedName(name, specs.sources)))
  const unknown = [...names].find(name => !machines.has(name))
  if (unknown !== undefined) return refuse(`unknown machine ${unknown}; available: ${[...machines.keys()].join(', ')}`)
  const unknownOperator = options.operators?.find(one => !operators.includes(one as (typeof operators)[number]))
  if (unknownOperator !== undefined)
    return refuse(`unknown mutation operator ${unknownOperator}; available: ${operators.join(', ')}`)
  const stateLimit = options.maxStates ?? defaultMaxStates
  const results: Outcome[] = []
  for (const name of names) {
    const machine = machines.get(name)
    const text = specs.sources.find(one => one.file === machine?.file)?.text
    const models = modelsFor(program, name, options.model, stateLimit)
    if (!machine || text === undefined) continue
    if (models.length === 0) return refuse(`no model of ${name} has an \`expect\` of at most ${stateLimit} states`)
    if (isEnding()) break
    const all = mutantsOf(machine, text, specs.sources).filter(
      one => !options.operators?.length || options.operators.includes(one.operator),
    )
    const trial = { sources: specs.sources, models: models.map(one => one.name), states: stateLimit * 4 }
    const mutants = sampled(all, options)
    results.push(...(await (leader ? leader.farm(mutantsTask, trial, mutants) : runSerially(name, trial, mutants))))
  }
  clearProgress()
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

/** Selects the machine's models that have a pinned result, the smallest first. If there are none, it takes those of unknown size. */
function modelsFor(
  program: TProgram,
  machine: string,
  wanted: readonly string[] | undefined,
  stateLimit: number,
): TModel[] {
  const all = [...modelsOf(program).values()].filter(model =>
    model.groups.some(group => group.stack.machines.some(one => one.name === machine)),
  )
  if (wanted && wanted.length > 0) return all.filter(model => wanted.includes(model.name))
  const size = (model: TModel) =>
    model.expect.distinct ?? (model.expect.verdict === 'violated' ? 0 : Number.POSITIVE_INFINITY)
  const pinned = all
    .filter(model => model.expect.verdict !== undefined && size(model) <= stateLimit)
    .sort((a, b) => size(a) - size(b))
  if (pinned.length > 0) return pinned
  return all.filter(model => !isLibrary(model) && !model.world.running && model.expect.distinct === undefined)
}

function sampled(all: readonly Mutant[], { sample, seed }: MutateOptions): readonly Mutant[] {
  if (sample === undefined || sample >= all.length) return all
  const chance = random(seed ?? 1)
  const left = [...all]
  while (left.length > sample) left.splice(chance.between(0, left.length - 1), 1)
  return left
}

async function reportsOf(program: TProgram, models: readonly TModel[], states: number): Promise<(Report | string)[]> {
  const machineOf = await linkMachines(program)
  return models.map(model => {
    const closed = close(model, program, machineOf)
    if (closed.refused.length > 0) return closed.refused.join('; ')
    return explore(closed, { ...noLimits, states }, () => {}, [], defaultSearchOptions)
  })
}

async function checkMutant(
  mutant: Mutant,
  sources: readonly Source[],
  models: readonly TModel[],
  base: readonly (Report | string)[],
  states: number,
): Promise<{ readonly fate: MutantStatus; readonly by?: string }> {
  const changed = sources.map(one => (one.file === mutant.file ? { ...one, text: applied(one.text, mutant) } : one))
  const { program } = check(changed)
  if (!program) return { fate: 'does not check' }
  const known = modelsOf(program)
  let [same, decided] = [true, true]
  for (const [i, model] of models.entries()) {
    const [before] = [base[i]]
    const [after] = await reportsOf(program, [known.get(model.name) as TModel], states)
    if (typeof after === 'string' || typeof before === 'string' || !after || !before)
      return { fate: 'killed', by: `${model.name}: refused` }
    const killer = killedBy(before, after)
    if (killer !== undefined) return { fate: 'killed', by: `${model.name}: ${killer}` }
    if (after.verdict === 'incomplete') decided = false
    if (after.distinct !== before.distinct || after.generated !== before.generated || after.depth !== before.depth)
      same = false
  }
  return { fate: !decided ? 'undecided' : same ? 'looks equivalent' : 'survived' }
}

/** Returns why a model kills a mutant: a new violation, an expected one that is gone, or a condition that is no longer reached. */
function killedBy(before: Report, after: Report): string | undefined {
  const failed = new Set(before.findings.map(one => one.property))
  const fresh = after.findings.find(one => !failed.has(one.property))
  if (fresh) return fresh.property
  if (before.verdict === 'violated' && after.verdict !== 'violated' && after.verdict !== 'incomplete')
    return `${[...failed].join(', ')} is no longer violated`
  if (after.undecided && !before.undecided)
    return `${after.undecided[0]?.run.property} is no longer reached within the bounds`
  const unseenIn = (report: Report) => [...report.vacuous, ...(report.neverTrue ?? [])]
  const unseen = unseenIn(after).find(one => !unseenIn(before).includes(one))
  return unseen === undefined ? undefined : `never reached: ${unseen}`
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
