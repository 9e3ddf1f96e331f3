import { randomInt } from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { Baseline, type Observed } from '../evidence/baseline.ts'
import type { Allowance, Check } from '../evidence/checks.ts'
import { laxityOf, misfitIn, whyUnfounded } from '../evidence/claims.ts'
import { changedCounts, statesAfter } from '../evidence/counts.ts'
import { type Draw, type DrawnMutant, type Ledger, readLedger, updateLedger } from '../evidence/ledger.ts'
import { evidenceText, hasMarks, withEvidence } from '../evidence/markdown.ts'
import { drawn, mutantsOfSubject, tried } from '../evidence/mutation.ts'
import { type Row, rowOf } from '../evidence/rows.ts'
import { codeDigest, withReasons } from '../evidence/score.ts'
import { deferredFor } from '../evidence/selection.ts'
import { type Subject, subjectsNamed, subjectsOf } from '../evidence/subjects.ts'
import { announce } from '../explore-runner/plan.ts'
import { statsOf } from '../formats/input/files.ts'
import type { TProgram } from '../lang/typed.ts'
import { changeText } from '../report/mutation.ts'
import { loadSpecs, modelsOf, specFolder } from '../spec-loader/load.ts'
import { printProblems } from '../spec-loader/problems.ts'
import { checksOf, isLeftOut, statesFor, withCitedRequired } from './check/ledger-checks.ts'
import { refuse } from './shared/refuse.ts'
import { misuse } from './shared/verdict-code.ts'

interface EvidenceOptions {
  readonly mutants?: number
  readonly seed?: number
  readonly maxSeconds?: number
  readonly budget?: number
  readonly deferred?: boolean
  readonly page?: readonly string[]
  readonly write?: boolean
  readonly uncovered?: boolean
  readonly strict?: boolean
  readonly cache?: string
  readonly json?: boolean
  readonly spec?: string
}

/** No search may take more than this share of a budget. */
const largestShare = 0.2

const tell = (text: string): boolean => process.stderr.write(`${text}\n`)

/** `muster evidence`: runs the checks of a project, and says what they establish. Exits with 1 if one fails or a page is stale. */
export async function run(names: readonly string[], options: EvidenceOptions): Promise<number> {
  const wrong = misuseOf(names, options)
  if (wrong !== undefined) return refuse(wrong)
  const specs = await loadSpecs(options.spec)
  printProblems(specs)
  const { program, sources } = specs
  if (!program) return misuse
  const subjects = names.length > 0 ? subjectsNamed(names, program) : subjectsOf(program)
  if (typeof subjects === 'string') return refuse(subjects)
  if (subjects.length === 0) return refuse('there is no machine in these specs')
  const file = path.relative('.', path.join(options.spec ?? specFolder(), 'evidence.json'))
  const ledger = readLedger(file)
  if (typeof ledger === 'string') return refuse(`${file}: ${ledger}`)
  const misfit = misfitOf(ledger, program)
  if (misfit !== undefined) return refuse(`${file}: ${misfit}`)
  if (options.write && !ledger.states && (options.page ?? options.budget ?? options.mutants) === undefined)
    return refuse(`--write requires --page, --mutants, --budget, or the field "states" in ${file}`)

  const baseline = new Baseline(program, sources, { cache: options.cache, weak: options.mutants !== undefined })
  const checks = checksOf(program, sources, ledger).filter(
    check => names.length === 0 || subjects.some(one => one.isCheckedBy(check)),
  )
  const { observed, deferred, failed } = measured(checks, baseline, withCitedRequired(ledger), options)
  const changed = changedCounts(observed, ledger, modelsOf(program))
  if (options.deferred) {
    tell(`${observed.length - failed} passed, ${failed} failed`)
    return failed > 0 || areCountsStale(file, changed, program, options) ? 1 : 0
  }
  const before = process.cpuUsage()
  const claims = subjects.flatMap(one => claimFailuresOf(one.name, ledger, baseline, observed, options.strict === true))
  const unfounded = claims.filter(one => one !== undefined)
  for (const one of unfounded) tell(`FAILED ${one}`)
  const { user, system } = process.cpuUsage(before)
  const seconds = Math.round(observed.reduce((sum, one) => sum + one.seen.cpuSeconds, (user + system) / 1e6))
  const failures = failed + unfounded.length
  tell(`${observed.length + claims.length - failures} passed, ${failures} failed, in ${seconds} CPU seconds`)
  const passed = failures === 0
  const writes = options.write === true && passed
  const isOther = (name: string): boolean => !checks.some(one => one.name === name)
  if (writes && options.budget !== undefined)
    updateLedger(file, now => ({ deferred: [...now.deferred.filter(isOther), ...deferred].sort() }))
  const seed = options.seed ?? randomInt(2 ** 31)
  const rows = subjects.map(subject => {
    const own = observed.filter(one => subject.isCheckedBy(one.check))
    const recorded = new Map(Object.entries(ledger.draws)).get(subject.name)
    const size = passed ? options.mutants : undefined
    const fresh =
      size === undefined ? undefined : withReasons(drawOf(subject, baseline, own, size, { ...options, seed }), recorded)
    if (fresh && writes) updateLedger(file, now => ({ draws: { ...now.draws, [subject.name]: fresh } }))
    const leftOut = checks.filter(check => subject.isCheckedBy(check) && !own.some(one => one.check === check))
    const guarantee = new Map(Object.entries(ledger.guarantees ?? {})).get(subject.name)
    return rowOf(subject, baseline, own, {
      guarantee,
      draw: fresh ?? recorded,
      deferred: leftOut.map(one => one.model),
    })
  })
  print(rows, options)
  if (!passed && (options.write || options.mutants)) tell('muster: a check fails, so nothing was drawn or written')
  if (!passed) return 1
  const stale = [
    areCountsStale(file, changed, program, options),
    ...(options.page ?? []).map(page => isStale(page, rows, writes)),
  ]
  return stale.includes(true) ? 1 : 0
}

function misuseOf(
  names: readonly string[],
  { page = [], budget, mutants, seed, maxSeconds, deferred, json, uncovered, strict }: EvidenceOptions,
): string | undefined {
  if (names.length > 0 && page.length > 0) return 'a page shows all machines: name none with --page'
  if (mutants === 0 || budget === 0) return '--mutants and --budget must be at least 1'
  if (seed !== undefined && mutants === undefined) return '--seed requires --mutants'
  if (maxSeconds !== undefined && (mutants === undefined || maxSeconds === 0))
    return '--max-seconds requires --mutants, and must be at least 1'
  if (deferred && (page.length > 0 || (budget ?? mutants ?? json ?? uncovered ?? strict) !== undefined))
    return '--deferred prints no table, so it takes only --write, --cache and --spec'
  for (const file of page) {
    if (!statsOf(file)?.isFile()) return `${file}: there is no such file`
    const bytes = readFileSync(file)
    if (!bytes.equals(Buffer.from(String(bytes)))) return `${file} is not in UTF-8`
    if (!hasMarks(String(bytes)))
      return `${file} needs a line <!-- evidence --> or <!-- evidence short -->, and then a line <!-- end -->`
  }
  return undefined
}

function misfitOf(
  { walks, steered = {}, guarantees = {}, required, deferred }: Ledger,
  program: TProgram,
): string | undefined {
  const models = modelsOf(program)
  const named = [walks, steered, ...Object.values(guarantees).map(one => one.searches)].flatMap(Object.keys)
  const unknown = [...named, ...required, ...deferred].find(name => !models.has(name))
  if (unknown !== undefined) return `there is no model ${JSON.stringify(unknown)}`
  const running = Object.keys(steered).find(name => models.get(name)?.world.running)
  if (running !== undefined) return `${running} has \`clocks running\`, so its walks cannot be steered`
  const subjects = subjectsNamed(Object.keys(guarantees), program)
  if (typeof subjects === 'string') return subjects
  return Object.values(guarantees).flatMap(one => misfitIn(one, program) ?? [])[0]
}

/** Runs the checks that the ledger does not defer. With a budget, it runs those too, and then chooses again. */
function measured(
  checks: readonly Check[],
  baseline: Baseline,
  ledger: Ledger,
  { budget, deferred: onlyDeferred = false }: EvidenceOptions,
): { readonly observed: readonly Observed[]; readonly deferred: readonly string[]; readonly failed: number } {
  const due = checks.filter(
    one => isLeftOut(one, budget === undefined ? ledger : { ...ledger, deferred: [] }) === onlyDeferred,
  )
  const models = due.filter(one => one.kind !== 'scenario').map(one => one.model)
  const progress = announce(models, due.length - models.length)
  const allowanceOf = ({ kind, name, model }: Check): Allowance => ({
    states: statesFor(model),
    ...(budget && kind === 'search' && !ledger.required.includes(name) && { cpuSeconds: budget * largestShare }),
  })
  const fails = ({ seen }: Observed): boolean => seen.unmet.length > 0 && seen.limit !== 'time'
  const all = due.map(check => {
    if (check.kind !== 'scenario') progress(check.model)
    const one = baseline.observed(check, allowanceOf(check))
    if (fails(one)) tell(`FAILED ${check.name}: ${one.seen.unmet.join('; ')}`)
    return one
  })
  const failed = all.filter(fails)
  const deferred = budget === undefined ? [] : deferredFor(budget, all, ledger.required).filter(one => !fails(one))
  const observed = all.filter(one => !deferred.includes(one))
  return { observed, deferred: deferred.map(one => one.check.name), failed: failed.length }
}

/** Reports the changed numbers of states, or records them. */
function areCountsStale(
  file: string,
  changed: ReadonlyMap<string, number>,
  program: TProgram,
  { write }: EvidenceOptions,
): boolean {
  if (changed.size === 0) return false
  if (write) updateLedger(file, now => ({ states: statesAfter(now, changed, modelsOf(program)) }))
  const lines = [...changed].map(([name, count]) => `${name} has ${count} states`)
  tell([write ? `wrote ${file}` : `${file} is stale; --write updates it`, ...lines].join('\n+ '))
  return !write
}

/** One entry for each claim of a subject, which is `undefined` if it is founded, and one for each objection of `--strict`. */
function claimFailuresOf(
  name: string,
  { guarantees = {} }: Ledger,
  baseline: Baseline,
  observed: readonly Observed[],
  strict: boolean,
): (string | undefined)[] {
  const guarantee = new Map(Object.entries(guarantees)).get(name)
  if (!guarantee) return []
  const ofClaims = (guarantee.claims ?? []).map(claim => {
    const why = whyUnfounded(claim, baseline, observed)
    return why && `${JSON.stringify(claim.text)}: ${why}`
  })
  return [...ofClaims, ...(strict ? laxityOf(guarantee, baseline, observed) : []).map(why => `${name}: ${why}`)]
}

/** Tries random mutants until this many have compiled. */
function drawOf(
  subject: Subject,
  baseline: Baseline,
  own: readonly Observed[],
  size: number,
  { seed, maxSeconds }: EvidenceOptions & { readonly seed: number },
): Draw {
  const all = mutantsOfSubject(subject, baseline.sources)
  tell(
    `muster: drawing ${Math.min(size, all.length)} of the ${all.length} mutants of ${subject.name} with seed ${seed}`,
  )
  const mutants: DrawnMutant[] = []
  for (const mutant of drawn(all, seed)) {
    const { fate, by } = tried(mutant, baseline, own, maxSeconds)
    if (fate === 'does not check') continue
    tell(`  ${fate}: ${mutant.name}: ${by ?? changeText(mutant)}`)
    mutants.push({ name: mutant.name, change: changeText(mutant), fate, ...(by !== undefined && { by }) })
    if (mutants.length === size) break
  }
  return {
    seed,
    code: codeDigest(subject, baseline.sources),
    propertiesFirst: true,
    ...(maxSeconds && { maxSeconds }),
    mutants,
  }
}

function print(rows: readonly Row[], { json, uncovered, page }: EvidenceOptions): void {
  if (json) process.stdout.write(`${JSON.stringify({ version: 1, machines: rows }, null, 2)}\n`)
  else if (uncovered)
    process.stdout.write([...new Set(rows.flatMap(row => [...row.uncovered, ...row.uncoveredOperands])), ''].join('\n'))
  else if (!page) process.stdout.write(evidenceText(rows))
}

/** Compares a page with the rows, or brings it up to date. */
function isStale(file: string, rows: readonly Row[], writes: boolean): boolean {
  const text = readFileSync(file, 'utf8')
  const wanted = withEvidence(text, rows)
  if (wanted === text) return false
  if (writes) writeFileSync(file, wanted)
  const present = new Set(text.split('\n'))
  const missing = wanted.split('\n').filter(line => !present.has(line))
  tell(writes ? `wrote ${file}` : [`${file} is stale; --write updates it`, ...missing].join('\n+ '))
  return !writes
}
