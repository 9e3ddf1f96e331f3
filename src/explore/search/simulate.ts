import { type Random, random } from '../../core/random.ts'
import type { ClosedModel } from '../model/closed.ts'
import { Coverage, type OneSided } from '../results/coverage.ts'
import { replay } from '../results/path.ts'
import type { Finding, Limits } from '../results/report.ts'
import { withoutChoice } from '../results/rootless.ts'
import { type Deed, visit } from '../walk/deeds.ts'
import { play, type Run, shrink } from '../walk/shrink.ts'
import { Watcher, type Wrong } from '../walk/wrong.ts'
import { type ActionKind, actionKinds, faultKinds } from '../world/actions.ts'
import { Space } from '../world/space.ts'
import { explore, usual } from './search.ts'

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

export interface Walked {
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
const calmWeight = weight.map((one, kind) => (faultKinds.has(kind) ? 0 : one))
/** A space that holds more than this is replaced with a fresh one, since walks keep interning new states. */
const roomForSpace = 256 * 2 ** 20
/** For a counterexample up to this length, a breadth-first search tries to find a shortest one. */
const searchable = 14
const statesToSearch = 100_000

/** Runs random walks, deterministic for a seed, until a property fails, and then shrinks the counterexample. */
export function* simulating(model: ClosedModel, walks: Walks, limits: Limits): Generator<Walked, Simulation> {
  const coverage = new Coverage(model)
  const chances = random(walks.seed)
  let space = new Space(model, coverage.sites)
  let watcher = new Watcher(space)
  const told = { model: model.name, seed: walks.seed }
  let steps = 0
  for (let run = walks.first ?? 0; run < walks.runs; run++) {
    const { bytes } = space.parts
    if (bytes > roomForSpace) {
      space = new Space(model, coverage.sites)
      const fresh = new Watcher(space)
      fresh.adopt(watcher)
      watcher = fresh
    }
    yield { runs: run, steps, bytes }
    const limit = limits.enough() || (bytes >= limits.bytes ? 'memory' : undefined)
    const rest = { unseen: watcher.unseen, oneSided: coverage.oneSided() }
    if (limit) return { ...told, runs: run, steps, ...rest, limit }
    const walked = walk(space, watcher, chances.fork(run), walks.depth)
    steps += walked.deeds.length
    if (!walked.wrong) continue
    const wrong = walked.wrong
    const small = shrink(
      space,
      watcher,
      { deeds: walked.deeds, path: walked.path, steps: [], wrong },
      () => !limits.enough(),
    )
    const found = { run, length: walked.deeds.length, ...shortened(model, space, watcher, small) }
    return { ...told, runs: run + 1, steps, found, ...rest }
  }
  return { ...told, runs: walks.runs, steps, unseen: watcher.unseen, oneSided: coverage.oneSided() }
}

/** Runs one walk, which ends at the first violation. */
function walk(
  space: Space,
  watcher: Watcher,
  chance: Random,
  depth: number,
): { deeds: Deed[]; path: number[]; wrong?: Wrong } {
  const deeds: Deed[] = []
  const path: number[] = []
  const first = watcher.begin(space)
  let state = space.next.slice()
  if (first) return { deeds, path, wrong: first }
  let next = state.slice()
  // Fault budgets are small, so half of the walks begin with a fault-free prefix to reach later phases of the protocol.
  const calm = chance.chance(0.5) ? chance.between(0, depth >> 1) : 0
  while (deeds.length < depth && watcher.within(state)) {
    let total = 0
    let chosen: { action: number; deed: Deed; wrong: Wrong | undefined } | undefined
    visit(space, state, one => {
      const share = (deeds.length < calm ? calmWeight : weight)[one.kind] ?? 1
      if (share === 0) return
      total += share
      if (chance.between(1, total) > share) return
      chosen = { action: one.action, deed: one.deed(), wrong: watcher.step(one) }
      next.set(one.next)
    })
    if (!chosen) break
    deeds.push(chosen.deed)
    path.push(chosen.action)
    const wrong = chosen.wrong ?? watcher.state(next)
    if (wrong) return { deeds, path, wrong }
    ;[state, next] = [next, state]
  }
  return { deeds, path }
}

/** Turns a shrunk run into a finding. If the run is short, a breadth-first search tries to find a shorter one. */
function shortened(
  model: ClosedModel,
  space: Space,
  watcher: Watcher,
  run: Run,
): { finding: Finding; shortest: boolean } {
  const { wrong } = run
  if (run.path.length <= searchable) {
    const limits = {
      states: statesToSearch,
      depth: run.path.length,
      bytes: Number.POSITIVE_INFINITY,
      enough: () => false as const,
    }
    const report = explore(model, limits, () => {}, [wrong.property], usual)
    const found = report.findings.find(one => one.property === wrong.property)
    if (found) return { finding: found, shortest: true }
    // The search reached this depth without a violation, so the run is a shortest one.
    if (report.limit?.startsWith('depth')) return { finding: findingOf(space, run), shortest: true }
  }
  const again = play(space, watcher, run.deeds, wrong) ?? run
  return { finding: findingOf(space, again), shortest: false }
}

function findingOf(space: Space, { wrong, path }: Run): Finding {
  const { steps } = replay(space, path)
  return withoutChoice(space.model, { property: wrong.property, text: wrong.text, length: path.length, path, steps })
}
