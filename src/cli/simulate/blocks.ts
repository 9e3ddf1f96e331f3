import { close } from '../../explore/model/close.ts'
import type { ClosedModel } from '../../explore/model/closed.ts'
import type { OneSided } from '../../explore/results/coverage.ts'
import { noLimits } from '../../explore/results/report.ts'
import { type Simulation, seriesLength, simulating, type Walks } from '../../explore/search/simulate.ts'
import { sum } from '../../explore/spread/ranks.ts'
import { drive } from '../../explore-runner/drive.ts'
import type { Leader } from '../../explore-runner/mpi/leader.ts'
import type { Task } from '../../explore-runner/mpi/task.ts'
import type { TModel, TProgram } from '../../lang/typed.ts'
import { type SimulationRuns, simulationRuns } from '../../simulate/model/runs.ts'
import { linkMachines, loadSources, modelsOf, type Source } from '../../spec-loader/load.ts'

// Divides random walks and simulation runs among MPI ranks, in blocks of consecutive seeds. The merged result equals that of a single
// process.

export interface Simulated {
  readonly sources: readonly Source[]
  readonly model: string
  readonly maxMemory: number | undefined
}

export interface TimedSimulation {
  readonly simulation: Simulation
  readonly cpuSeconds: number
}

/** The largest block sizes. Each block of walks has to fill its own step cache. */
const maxBlockSize = { walks: 10_000, drills: 4 } as const

export const walksTask: Task<Simulated, Walks & { readonly first: number }, TimedSimulation> = {
  name: 'walks',
  prepare: async (simulated, { ranks, memoryShares }) => {
    const closed = await closedOf(simulated)
    const bytes =
      simulated.maxMemory === undefined ? (memoryShares[ranks.rank] as number) : simulated.maxMemory * 2 ** 20
    return async (walks, enough) => {
      const before = process.cpuUsage()
      const all = await drive(simulating(closed, walks, { ...noLimits, bytes, enough }), () => {})
      const { user, system } = process.cpuUsage(before)
      return { simulation: { ...all, runs: all.runs - walks.first }, cpuSeconds: (user + system) / 1e6 }
    }
  },
}

export const timedRunsTask: Task<Simulated, { readonly seed: number; readonly runs: number }, SimulationRuns> = {
  name: 'drills',
  prepare: async simulated => {
    const closed = await closedOf(simulated)
    return ({ seed, runs }, ended) =>
      drive(
        simulationRuns(closed, seed, runs, () => ended() !== false),
        () => {},
      )
  },
}

export async function spreadWalks(
  leader: Leader,
  simulated: Simulated,
  walks: Walks,
  ended: () => false | string,
): Promise<TimedSimulation> {
  // A series of steered walks cannot be divided.
  const [shares, longest] = walks.steer ? [1, seriesLength] : [leader.size, maxBlockSize.walks]
  const jobs = blocks(walks.runs, shares, longest, (first, runs) => ({ ...walks, first, runs }))
  const done = await leader.farm(walksTask, simulated, jobs, { ended, isLast: one => 'found' in one.simulation })
  const all = done.map(one => one.simulation)
  const runs = sum(all.map(one => one.runs))
  const { found } = all.at(-1) as Simulation
  const limit = !found && runs < walks.runs && (all.find(one => one.limit)?.limit ?? ended())
  const simulation = {
    model: simulated.model,
    seed: walks.seed,
    runs,
    steps: sum(all.map(one => one.steps)),
    ...(found && { found }),
    unseen: all.map(one => one.unseen).reduce((a, b) => a.filter(name => b.includes(name))),
    oneSided: all.map(one => one.oneSided).reduce(stillOneSided),
    ...(limit && { limit }),
  }
  return { simulation, cpuSeconds: sum(done.map(one => one.cpuSeconds)) }
}

export async function spreadTimedRuns(
  leader: Leader,
  simulated: Simulated,
  { seed, runs }: Pick<SimulationRuns, 'seed' | 'runs'>,
  ended: () => false | string,
): Promise<SimulationRuns> {
  const jobs = blocks(runs, leader.size, maxBlockSize.drills, (from, to) => ({ seed: seed + from, runs: to - from }))
  const all = await leader.farm(timedRunsTask, simulated, jobs, { ended, isLast: one => 'found' in one })
  return all.reduce((a, b) => ({
    ...b,
    seed,
    runs: a.runs + b.runs,
    steps: a.steps + b.steps,
    played: a.played + b.played,
  }))
}

/** Yields at least one block, and sizes the blocks so that the runs are spread over all ranks. */
function* blocks<T>(
  runs: number,
  ranks: number,
  longest: number,
  block: (from: number, to: number) => T,
): Generator<T> {
  const size = Math.max(1, Math.min(longest, Math.ceil(runs / ranks)))
  for (let from = 0; from === 0 || from < runs; from += size) yield block(from, Math.min(runs, from + size))
}

/** Merges the coverage of two blocks: returns the conditions that have still not been both true and false. */
function stillOneSided(a: readonly OneSided[], b: readonly OneSided[]): OneSided[] {
  return a.flatMap(one => {
    const other = b.find(({ machine, site }) => machine === one.machine && site === one.site)
    if (other && one.seen === 'never') return [other]
    return other?.seen === 'never' || other?.seen === one.seen ? [one] : []
  })
}

async function closedOf({ sources, model }: Simulated): Promise<ClosedModel> {
  const program = (await loadSources(sources)).program as TProgram
  return close(modelsOf(program).get(model) as TModel, program, await linkMachines(program))
}
