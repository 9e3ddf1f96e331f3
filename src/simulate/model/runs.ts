/* The simulation runs that `muster simulate`, `test` and `mutate` perform for a model with `clocks running`. */

import { random } from '../../core/random.ts'
import type { ClosedModel } from '../../explore/model/closed.ts'
import { type Fault, faultText } from '../fault.ts'
import { planFaults, planSignalsAndLosses } from './fault-plan.ts'
import type { BriefViolation } from './property-checker.ts'
import { Run } from './run.ts'
import { tick } from './ticks.ts'

interface RunResult {
  readonly seed: number
  /** Milliseconds of simulated time. */
  readonly played: number
  readonly steps: number
  /** `story` describes the faults up to the violation. */
  readonly found?: BriefViolation & { readonly story: readonly string[] }
}

/** The totals of runs with consecutive seeds, and the violation that ended them. */
export interface SimulationRuns extends RunResult {
  readonly model: string
  readonly runs: number
  readonly found?: NonNullable<RunResult['found']> & { readonly seed: number }
}

/** Milliseconds that a run continues after the last repair. */
const recoveryTime = 12_000
const defaultDelay = { least: 0.1, most: 5 }

/** Runs consecutive seeds until one finds a violation or `enough` returns true. Yields the totals after each run. */
export function* simulationRuns(
  model: ClosedModel,
  seed: number,
  runs: number,
  enough: () => boolean,
): Generator<SimulationRuns, SimulationRuns> {
  let all: SimulationRuns = { model: model.name, seed, runs: 0, steps: 0, played: 0 }
  for (let i = 0; i < runs && !enough(); i++) {
    const one = simulationRun(model, seed + i)
    all = { ...all, runs: i + 1, steps: all.steps + one.steps, played: all.played + one.played }
    if (one.found) all = { ...all, found: { ...one.found, seed: one.seed } }
    yield all
    if (one.found) break
  }
  return all
}

/**
 * Performs one run, which spends all fault budgets and repairs everything. It checks only invariants, monitors and deadlines, from
 * the first state on, and only a fault takes a node down.
 */
export function simulationRun(model: ClosedModel, seed: number): RunResult & { readonly violated: readonly string[] } {
  const { least, most } = model.delay ?? defaultDelay
  const duplicate = model.world.duplicating > 0 ? 0.01 : 0
  const { begins: _begins, ...fromStart } = model
  const { gone: _gone, ...world } = model.world
  const run = new Run({
    model: {
      ...fromStart,
      world,
      bounds: [],
      properties: model.properties.filter(one => one.temporal === 'always' || one.hasDeadline),
    },
    seed,
    network: { least, most, loss: 0, duplicate, service: 0.05, capacity: 500 },
  })
  const { sim, checker } = run
  const r = random(seed)
  run.start()
  const end = planFaults(run, model, r.fork(1))
  planSignalsAndLosses(sim, model, r.fork(2), end)
  while (sim.clock.now() < end + recoveryTime && !run.over) {
    sim.run(tick)
    run.check()
  }
  const story = run.faults.map(fault => `${(fault.at / 1000).toFixed(1)} s: ${storyText(fault)}`)
  return {
    seed,
    played: sim.clock.now(),
    steps: run.steps,
    violated: [...checker.violated],
    ...(checker.brief && { found: { ...checker.brief, story } }),
  }
}

function storyText(fault: Fault): string {
  switch (fault.kind) {
    case 'crash':
      return `node ${fault.node} dies`
    case 'reboot':
      return `node ${fault.node} dies, and is back at once`
    case 'pause':
      return `node ${fault.node} is paused`
    case 'cut':
      return `one-way cut from ${fault.from} to ${fault.to}`
    case 'mend':
      return `${fault.to} hears ${fault.from} again`
    case 'split':
      return `${fault.groups.map(group => group.join(' ')).join(' | ')} no longer hear each other`
    case 'heal':
      return 'the halves hear each other again'
    default:
      return faultText(fault)
  }
}
