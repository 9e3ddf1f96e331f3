import { clearProgress } from '../../explore-runner/explore-models.ts'
import type { Leader } from '../../explore-runner/mpi/leader.ts'
import type { Task } from '../../explore-runner/mpi/task.ts'
import { mapInProcesses } from '../../explore-runner/process-pool.ts'
import type { ConfigurationCounterexamples } from '../../report/causes.ts'
import { type CauseJob, causeJobs, causesOfJob } from './causes.ts'
import type { ExploreLimits } from './explore.ts'
import { type MatrixJob, type MatrixRowResult, matrixJobs, rowOfJob } from './matrix.ts'

/** A row of the table of options, or one `CauseJob`. */
type TableJob = { readonly limits: ExploreLimits } & ({ readonly row: MatrixJob } | { readonly causes: CauseJob })

/** Runs one job, in this process, a worker or an MPI rank. */
export async function runJob(job: TableJob): Promise<MatrixRowResult | ConfigurationCounterexamples[]> {
  const made = 'row' in job ? await rowOfJob(job.row, job.limits) : await causesOfJob(job.causes, job.limits)
  clearProgress()
  return made
}

export const tableTask: Task<undefined, TableJob, MatrixRowResult | ConfigurationCounterexamples[]> = {
  name: 'table',
  prepare: async () => runJob,
}

/** Where the jobs run (on MPI ranks or in local processes), and whether to stop early. */
export interface JobRunner {
  readonly leader?: Leader
  readonly processes: number
  readonly ended: () => boolean
}

/** Yields the rows of the table in order. */
export async function* matrixRows(
  sizes: readonly number[],
  limits: ExploreLimits,
  runner: JobRunner = inProcess,
): AsyncGenerator<MatrixRowResult> {
  const jobs = matrixJobs(sizes).map((row): TableJob => ({ row, limits }))
  yield* runJobs(jobs, runner) as AsyncGenerator<MatrixRowResult>
}

/** Yields the counterexamples of every combination of options and cluster size, in order. */
export async function* causeRows(
  sizes: readonly number[],
  limits: ExploreLimits,
  runner: JobRunner = inProcess,
): AsyncGenerator<ConfigurationCounterexamples> {
  const jobs = causeJobs(sizes).map((causes): TableJob => ({ causes, limits }))
  for await (const rows of runJobs(jobs, runner) as AsyncGenerator<ConfigurationCounterexamples[]>) yield* rows
}

const inProcess: JobRunner = { processes: 1, ended: () => false }

async function* runJobs(
  jobs: readonly TableJob[],
  { leader, processes, ended }: JobRunner,
): AsyncGenerator<MatrixRowResult | ConfigurationCounterexamples[]> {
  const worker = new URL('./matrix-worker.js', import.meta.url)
  yield* leader
    ? await leader.farm(tableTask, undefined, jobs)
    : mapInProcesses(jobs, { work: runJob, worker, processes, ended })
}
