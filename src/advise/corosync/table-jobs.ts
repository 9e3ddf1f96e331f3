import type { Surprises } from '../../report/candidates.ts'
import { clearProgress } from '../../search/explore-models.ts'
import type { Leader } from '../../search/mpi/leader.ts'
import type { Task } from '../../search/mpi/task.ts'
import { sideBySide } from '../../search/side-by-side.ts'
import { type CauseJob, causeJobs, causesOfJob } from './causes.ts'
import type { ExploreLimits } from './explore.ts'
import { type MatrixJob, type MatrixMade, matrixJobs, rowOfJob } from './matrix.ts'

/** A row of the table of options, or one `CauseJob`. */
export type TableJob = { readonly limits: ExploreLimits } & (
  | { readonly row: MatrixJob }
  | { readonly causes: CauseJob }
)

/** Runs one job, in this process, a worker or an MPI rank. */
export async function done(job: TableJob): Promise<MatrixMade | Surprises[]> {
  const made = 'row' in job ? await rowOfJob(job.row, job.limits) : await causesOfJob(job.causes, job.limits)
  clearProgress()
  return made
}

export const tableTask: Task<undefined, TableJob, MatrixMade | Surprises[]> = {
  name: 'table',
  prepare: async () => done,
}

/** Where the jobs run (on MPI ranks or in local processes), and whether to stop early. */
export interface Doing {
  readonly leader?: Leader
  readonly processes: number
  readonly ended: () => boolean
}

/** Yields the rows of the table in order. */
export async function* matrixRows(
  sizes: readonly number[],
  limits: ExploreLimits,
  doing: Doing = here,
): AsyncGenerator<MatrixMade> {
  const jobs = matrixJobs(sizes).map((row): TableJob => ({ row, limits }))
  yield* all(jobs, doing) as AsyncGenerator<MatrixMade>
}

/** Yields the counterexamples of every combination of options and cluster size, in order. */
export async function* causeRows(
  sizes: readonly number[],
  limits: ExploreLimits,
  doing: Doing = here,
): AsyncGenerator<Surprises> {
  const jobs = causeJobs(sizes).map((causes): TableJob => ({ causes, limits }))
  for await (const rows of all(jobs, doing) as AsyncGenerator<Surprises[]>) yield* rows
}

const here: Doing = { processes: 1, ended: () => false }

async function* all(
  jobs: readonly TableJob[],
  { leader, processes, ended }: Doing,
): AsyncGenerator<MatrixMade | Surprises[]> {
  const worker = new URL('./matrix-worker.js', import.meta.url)
  yield* leader
    ? await leader.farm(tableTask, undefined, jobs)
    : sideBySide(jobs, { work: done, worker, processes, ended })
}
