import { lacksManager, launchOf } from './launcher.ts'
import type { Command } from './rank.ts'
import type { AnyTask } from './task.ts'

/** Runs a command. Under MPI only rank 0 runs it, and can assign `tasks` to the others. Otherwise MPI is not loaded. */
export async function onRanks(tasks: () => Promise<readonly AnyTask[]>, command: Command): Promise<number> {
  const launch = launchOf(process.env)
  if (launch) return (await import('./rank.ts')).asRank(launch, await tasks(), command)
  if (lacksManager(process.env))
    process.stderr.write(
      'muster: each task runs independently; to make them ranks, use srun --mpi=pmix or --mpi=pmi2\n',
    )
  return command()
}
