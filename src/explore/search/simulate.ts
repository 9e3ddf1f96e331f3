import { type Random, random } from '../../core/random.ts'
import type { ClosedModel } from '../model/closed.ts'
import { Coverage, type OneSided } from '../results/coverage.ts'
import { replay } from '../results/path.ts'
import type { Finding, Limits } from '../results/report.ts'
import { withoutChoice } from '../results/rootless.ts'
import { withWitness } from '../results/witness.ts'
import { Series } from '../steer/series.ts'
import { shorten } from '../steer/shorten.ts'
import { type ActionKey, visit } from '../walk/enabled-actions.ts'
import { SafetyChecker, type Violation } from '../walk/safety-checker.ts'
import { play, type Run, shrink } from '../walk/shrink.ts'
import { type ActionKind, actionKinds, faultKinds } from '../world/actions.ts'
import { Space } from '../world/space.ts'
import { defaultSearchOptions, explore } from './search.ts'

export interface Walks {
  readonly seed: number
  /** The number of walks, and the maximum number of steps in each. */
  readonly runs: number
  readonly depth: number
  /** The number of the first walk, if other workers run the earlier ones. `runs` includes those. */
  readonly first?: number
  /** Walks begin at the rare states of earlier ones. `first` must then be a multiple of `seriesLength`. */
  readonly steer?: boolean
  /** The caller needs only the name of a violated property, so a counterexample is not shrunk. */
  readonly unshrunk?: boolean
}

/** The result of random walks. They can find violations but cannot prove their absence. */
export interface Simulation {
  readonly model: string
  readonly seed: number
  readonly runs: number
  readonly steps: number
  /** The failing walk, counted from 0, and its length before shrinking. */
  readonly found?: {
    readonly run: number
    readonly length: number
    readonly finding: Finding
    readonly shortest: boolean
    /** Shrinking has reached its limit. */
    readonly partly?: true
  }
  /** The `sometimes` properties that held in no state. */
  readonly unseen: readonly string[]
  readonly oneSided: readonly OneSided[]
  readonly limit?: string
}

interface Walked {
  readonly runs: number
  readonly steps: number
  readonly bytes: number
}

/** The weights of actions in the random choice. Faults have weight 1, or no walk would make progress. */
const weights: Readonly<Partial<Record<ActionKind, number>>> = {
  deliver: 16,
  timer: 4,
  operator: 4,
  restart: 4,
  heal: 2,
  scheduled: 4,
  tick: 4,
}
const weight = actionKinds.map(kind => weights[kind] ?? 1)
/** The weights in the fault-free prefix of a walk. */
const faultFreeWeight = weight.map((one, kind) => (faultKinds.has(kind) ? 0 : one))
/** A space that holds more than this is replaced with a fresh one, since walks keep interning new states. */
const mostSpaceBytes = 256 * 2 ** 20
/** For a counterexample up to this length, a breadth-first search tries to find a shortest one. */
const searchable = 14
const statesToSearch = 100_000
/** Steered walks forget their states after this many, so that MPI ranks can share the work. */
export const seriesLength = 5000

/** A steered walk continues an earlier run, so a long run costs it little. */
export function defaultDepth(steer: boolean): number {
  return steer ? 2000 : 500
}

/** Runs random walks, deterministic for a seed, until a property fails, and then shrinks the counterexample. */
export function* simulating(model: ClosedModel, walks: Walks, limits: Limits): Generator<Walked, Simulation> {
  if (walks.steer) return yield* steering(model, walks, limits)
  const coverage = new Coverage(model)
  const chances = random(walks.seed)
  let space = new Space(model, coverage.sites)
  let checker = new SafetyChecker(space)
  const header = { model: model.name, seed: walks.seed }
  let steps = 0
  for (let run = walks.first ?? 0; run < walks.runs; run++) {
    const { bytes } = space.parts
    if (bytes > mostSpaceBytes) {
      space = new Space(model, coverage.sites)
      const fresh = new SafetyChecker(space)
      fresh.adopt(checker)
      checker = fresh
    }
    yield { runs: run, steps, bytes }
    const limit = limits.enough() || (bytes >= limits.bytes ? 'memory' : undefined)
    const rest = { unseen: checker.unseen, oneSided: coverage.oneSided() }
    if (limit) return { ...header, runs: run, steps, ...rest, limit }
    const walked = walk(space, checker, chances.fork(run), walks.depth)
    steps += walked.keys.length
    if (!walked.violation) continue
    const violation = walked.violation
    const small = shrink(
      space,
      checker,
      { keys: walked.keys, path: walked.path, steps: [], violation },
      () => !walks.unshrunk && !limits.enough(),
    )
    const found = {
      run,
      length: walked.keys.length,
      ...shortened(walks, space, play(space, checker, small.keys, violation) ?? small),
    }
    return { ...header, runs: run + 1, steps, found, ...rest, unseen: checker.unseen }
  }
  return { ...header, runs: walks.runs, steps, unseen: checker.unseen, oneSided: coverage.oneSided() }
}

function* steering(model: ClosedModel, walks: Walks, limits: Limits): Generator<Walked, Simulation> {
  const coverage = new Coverage(model)
  const { seed, first = 0, depth } = walks
  const seriesFrom = (run: number): Series => new Series(model, coverage.sites, random(seed).fork(run), depth)
  let series = seriesFrom(first)
  let earlierSteps = 0
  const totals = (runs: number): Simulation => ({
    model: model.name,
    seed,
    runs,
    steps: earlierSteps + series.steps,
    unseen: series.stepper.checker.unseen,
    oneSided: coverage.oneSided(),
  })
  for (let run = first; run < walks.runs; run++) {
    const { bytes } = series.stepper.space.parts
    yield { runs: run, steps: earlierSteps + series.steps, bytes }
    const limit = limits.enough() || (bytes >= limits.bytes && 'memory')
    if (limit) return { ...totals(run), limit }
    if (run > first && (run % seriesLength === 0 || bytes > 2 * mostSpaceBytes)) {
      const { checker } = series.stepper
      earlierSteps += series.steps
      series = seriesFrom(run)
      series.stepper.checker.adopt(checker)
    }
    series.walk()
    const { failed, stepper } = series
    if (!failed) continue
    const result = totals(run + 1)
    const { end, minimal } = shorten(stepper, failed, () => walks.unshrunk || limits.enough())
    const small = shortened(walks, stepper.space, {
      path: stepper.pathTo(end),
      violation: stepper.violation(end) as Violation,
    })
    return { ...result, found: { run, length: failed.depth, ...small, ...(!minimal && { partly: true }) } }
  }
  return totals(walks.runs)
}

/** Runs one walk, which ends at the first violation. */
function walk(
  space: Space,
  checker: SafetyChecker,
  chance: Random,
  depth: number,
): { keys: ActionKey[]; path: number[]; violation?: Violation } {
  const keys: ActionKey[] = []
  const path: number[] = []
  const first = checker.begin(space)
  let state = space.next.slice()
  if (first) return { keys, path, violation: first }
  let next = state.slice()
  // Fault budgets are small, so half of the walks begin with a fault-free prefix to reach later phases of the protocol.
  const faultFree = chance.chance(0.5) ? chance.between(0, depth >> 1) : 0
  while (keys.length < depth && checker.within(state)) {
    let total = 0
    let chosen: { action: number; key: ActionKey; violation: Violation | undefined } | undefined
    visit(space, state, one => {
      const share = (keys.length < faultFree ? faultFreeWeight : weight)[one.kind] ?? 1
      if (share === 0) return
      total += share
      if (chance.between(1, total) > share) return
      chosen = { action: one.action, key: one.key(), violation: checker.step(one) }
      next.set(one.next)
    })
    if (!chosen) break
    keys.push(chosen.key)
    path.push(chosen.action)
    const violation = chosen.violation ?? checker.state(next)
    if (violation) return { keys, path, violation }
    ;[state, next] = [next, state]
  }
  return { keys, path }
}

/** Turns a shrunk run into a finding. If the run is short, a breadth-first search tries to find a shorter one. */
function shortened(
  { steer, unshrunk }: Walks,
  space: Space,
  run: Pick<Run, 'path' | 'violation'>,
): { finding: Finding; shortest: boolean } {
  const { violation } = run
  if (run.path.length <= searchable && !unshrunk) {
    const limits = {
      // Models for steered walks have many costly actions.
      states: steer ? statesToSearch / 20 : statesToSearch,
      depth: run.path.length,
      bytes: Number.POSITIVE_INFINITY,
      enough: () => false as const,
    }
    const report = explore(space.model, limits, () => {}, [violation.property], defaultSearchOptions)
    const found = report.findings.find(one => one.property === violation.property)
    if (found) return { finding: found, shortest: true }
    // The search reached this depth without a violation, so the run is a shortest one.
    if (report.limit?.startsWith('depth')) return { finding: findingOf(space, run), shortest: true }
  }
  return { finding: findingOf(space, run), shortest: false }
}

function findingOf(space: Space, { violation, path }: Pick<Run, 'path' | 'violation'>): Finding {
  const { steps } = replay(space, path)
  return withoutChoice(
    space,
    withWitness(space, {
      property: violation.property,
      text: violation.text,
      length: path.length,
      path,
      steps,
    }),
  )
}
