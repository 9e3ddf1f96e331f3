import { randomInt } from 'node:crypto'
import { shellWord } from '../../core/shell.ts'
import { whyNotChecked, whyNotRun } from '../../explore/model/checker-only.ts'
import { close } from '../../explore/model/close.ts'
import type { ClosedModel, ClosedProperty } from '../../explore/model/closed.ts'
import { type Limits, noLimits } from '../../explore/results/report.ts'
import { defaultDepth, simulating, type Walks } from '../../explore/search/simulate.ts'
import { defaultMemoryLimit, drive, interruptible, stopCondition } from '../../explore-runner/drive.ts'
import { clearProgress, ink } from '../../explore-runner/explore-models.ts'
import type { Leader } from '../../explore-runner/mpi/leader.ts'
import { onRanks } from '../../explore-runner/mpi/on-ranks.ts'
import { isLive } from '../../lang/temporal.ts'
import { departuresText } from '../../report/check-text.ts'
import { simulationJson, simulationText } from '../../report/simulation.ts'
import { simulationRunsText } from '../../report/simulation-runs-text.ts'
import { type SimulationRuns, simulationRuns } from '../../simulate/model/runs.ts'
import { linkMachines } from '../../spec-loader/load.ts'
import { printProblems } from '../../spec-loader/problems.ts'
import { selectModels } from '../check/selection.ts'
import { specsFor } from '../shared/load-specs.ts'
import { refuse } from '../shared/refuse.ts'
import { misuse } from '../shared/verdict-code.ts'
import { spreadTimedRuns, spreadWalks, type TimedSimulation, timedRunsTask, walksTask } from './blocks.ts'

interface SimulateOptions {
  readonly seed?: number
  readonly runs?: number
  readonly depth?: number
  readonly steer?: boolean
  readonly maxSeconds?: number
  readonly maxMemory?: number
  readonly json?: boolean
  readonly spec?: string
}

const defaultWalks = 10_000
const defaultTimedRuns = 100
const defaultSeconds = 60

/**
 * Runs random walks, or timed simulation runs for models with running clocks. Exit codes: 0 no violation, 1 a violation, 2 a limit
 * was reached, 4 misuse.
 */
export function run(names: readonly string[], options: SimulateOptions): Promise<number> {
  return onRanks(
    async () => [walksTask, timedRunsTask],
    leader => simulate(names, options, leader),
  )
}

async function simulate(targets: readonly string[], options: SimulateOptions, leader?: Leader): Promise<number> {
  if (targets.length === 0) return refuse('no model given')
  const files = targets.filter(one => /\.mu$/i.test(one))
  const names = targets.filter(one => !files.includes(one))
  const specs = await specsFor(files, names, options.spec)
  if (typeof specs === 'string') return refuse(specs)
  printProblems(specs)
  if (!specs.program) return misuse
  const selection = selectModels(specs, { files, names, nightly: false })
  if (typeof selection === 'string') return refuse(selection)
  if (selection.models.length === 0) return refuse('there is no model in these files')
  const machineOf = await linkMachines(specs.program)
  const seed = options.seed ?? randomInt(1_000_000)
  const steer = options.steer === true
  const results: TimedSimulation[] = []
  const timedRuns = options.runs ?? defaultTimedRuns
  const timedResults: SimulationRuns[] = []
  for (const model of selection.models) {
    const { name } = model
    const closed = close(model, specs.program, machineOf)
    const refused = refusalsOf(closed, steer)
    if (refused.length > 0) return refuse(`${name}: ${refused.join('; ')}`)
    for (const one of uncheckedIn(closed))
      process.stderr.write(
        `muster: ${name}: a simulation does not check \`${one.temporal} ${one.name}\`; \`muster check\` does\n`,
      )
    const interrupt = interruptible()
    const limits = {
      ...noLimits,
      bytes: options.maxMemory === undefined ? defaultMemoryLimit() : options.maxMemory * 2 ** 20,
      enough: stopCondition(interrupt, options.maxSeconds ?? defaultSeconds),
    }
    const simulated = { sources: specs.sources, model: name, maxMemory: options.maxMemory }
    if (model.world.running) {
      const seeds = { seed, runs: timedRuns }
      const drills = await (leader
        ? spreadTimedRuns(leader, simulated, seeds, limits.enough)
        : runTimed(closed, seeds, limits))
      interrupt.release()
      clearProgress()
      timedResults.push(drills)
      if (!options.json) process.stdout.write(simulationRunsText(drills, ink()) + departuresText(closed.nodes))
      continue
    }
    const walks = { seed, runs: options.runs ?? defaultWalks, depth: options.depth ?? defaultDepth(steer), steer }
    const result = await (leader ? spreadWalks(leader, simulated, walks, limits.enough) : walk(closed, walks, limits))
    interrupt.release()
    clearProgress()
    results.push(result)
    if (!options.json)
      process.stdout.write(
        simulationText(
          result.simulation,
          result.cpuSeconds,
          repeatCommand([...files.map(shellWord), name].join(' '), walks),
          ink(),
        ) + departuresText(closed.nodes),
      )
  }
  if (options.json)
    process.stdout.write(`${JSON.stringify({ ...simulationJson(results), drills: timedResults }, null, 2)}\n`)
  if (results.some(one => one.simulation.found) || timedResults.some(one => one.found)) return 1
  return results.some(one => one.simulation.limit !== undefined) || timedResults.some(one => one.runs < timedRuns)
    ? 2
    : 0
}

/** A timed run has an end at which goals are due, and a walk has none. */
function uncheckedIn({ properties, world }: ClosedModel): ClosedProperty[] {
  return properties.filter(
    one => one.abstract || (isLive(one) && !(world.running && one.hasDeadline) && one.text !== 'true'),
  )
}

function refusalsOf(model: ClosedModel, steer: boolean): readonly string[] {
  if (!model.world.running) return model.refused
  if (steer) return ['--steer cannot return to a state of `clocks running`: use `clocks timed` or `clocks untimed`']
  return [...model.refused, ...whyNotRun(model), ...whyNotChecked(model)]
}

function runTimed(
  model: ClosedModel,
  { seed, runs }: Pick<SimulationRuns, 'seed' | 'runs'>,
  limits: Limits,
): Promise<SimulationRuns> {
  const drills = simulationRuns(model, seed, runs, () => limits.enough() !== false)
  return drive(drills, now => progress(model.name, now.runs, now.steps))
}

async function walk(model: ClosedModel, walks: Walks, limits: Limits): Promise<TimedSimulation> {
  const before = process.cpuUsage()
  const simulation = await drive(simulating(model, walks, limits), now => progress(model.name, now.runs, now.steps))
  const used = process.cpuUsage(before)
  return { simulation, cpuSeconds: (used.user + used.system) / 1e6 }
}

function repeatCommand(name: string, walks: Walks): string {
  return `muster simulate ${name} --seed ${walks.seed} --runs ${walks.runs} --depth ${walks.depth}${walks.steer ? ' --steer' : ''}`
}

function progress(name: string, runs: number, steps: number): void {
  if (process.stderr.isTTY) process.stderr.write(`\r\x1b[K${name}: ${runs} walks, ${steps} steps`)
}
