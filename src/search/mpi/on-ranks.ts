import { lacksManager, launchOf } from './launcher.ts'
import type { Command } from './rank.ts'
import type { AnyTask } from './task.ts'

/** Runs a verb; of several ranks only the first does, and may give the others these tasks. Without them nothing of MPI is loaded. */
export async function onRanks(tasks: () => Promise<readonly AnyTask[]>, command: Command): Promise<number> {
  const launch = launchOf(process.env)
  if (launch) return (await import('./rank.ts')).asRank(launch, await tasks(), command)
  if (lacksManager(process.env))
    process.stderr.write(
      'muster: each task runs independently; to make them ranks, use srun --mpi=pmix or --mpi=pmi2\n',
    )
  return command()
}
