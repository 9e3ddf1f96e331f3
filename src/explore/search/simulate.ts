import { type Random, random } from '../../core/random.ts'
import type { ClosedModel } from '../model/closed.ts'
import { Coverage, type OneSided } from '../results/coverage.ts'
import { replay } from '../results/path.ts'
import type { Finding, Limits } from '../results/report.ts'
import { withoutChoice } from '../results/rootless.ts'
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

/** Runs random walks, deterministic for a seed, until a property fails, and then shrinks the counterexample. */
export function* simulating(model: ClosedModel, walks: Walks, limits: Limits): Generator<Walked, Simulation> {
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
      () => !limits.enough(),
    )
    const found = { run, length: walked.keys.length, ...shortened(model, space, checker, small) }
    return { ...header, runs: run + 1, steps, found, ...rest }
  }
  return { ...header, runs: walks.runs, steps, unseen: checker.unseen, oneSided: coverage.oneSided() }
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
  model: ClosedModel,
  space: Space,
  checker: SafetyChecker,
  run: Run,
): { finding: Finding; shortest: boolean } {
  const { violation } = run
  if (run.path.length <= searchable) {
    const limits = {
      states: statesToSearch,
      depth: run.path.length,
      bytes: Number.POSITIVE_INFINITY,
      enough: () => false as const,
    }
    const report = explore(model, limits, () => {}, [violation.property], defaultSearchOptions)
    const found = report.findings.find(one => one.property === violation.property)
    if (found) return { finding: found, shortest: true }
    // The search reached this depth without a violation, so the run is a shortest one.
    if (report.limit?.startsWith('depth')) return { finding: findingOf(space, run), shortest: true }
  }
  const again = play(space, checker, run.keys, violation) ?? run
  return { finding: findingOf(space, again), shortest: false }
}

function findingOf(space: Space, { violation, path }: Run): Finding {
  const { steps } = replay(space, path)
  return withoutChoice(space, {
    property: violation.property,
    text: violation.text,
    length: path.length,
    path,
    steps,
  })
}
