import { hostname } from 'node:os'
import { setTimeout } from 'node:timers/promises'
import { gatherItems, type Ranks } from '../../explore/spread/ranks.ts'
import { defaultMemoryLimit, drive } from '../drive.ts'
import { collectivesOf } from './collectives.ts'
import { follow } from './follower.ts'
import type { Launch } from './launcher.ts'
import { Leader } from './leader.ts'
import { openMpi } from './library.ts'
import { mailboxOf } from './mailbox.ts'
import { handleSignals } from './signals.ts'
import type { AnyTask } from './task.ts'

const misuse = 4

/**
 * The main function of a rank. It returns the command's exit code on rank 0, and 0 on the others. An exception ends the process
 * without MPI_Finalize, and the launcher then ends the job.
 */
export async function asRank(launch: Launch, tasks: readonly AnyTask[], command: Command): Promise<number> {
  const mpi = await openMpi(launch)
  if (typeof mpi === 'string') return refuse(launch, mpi)
  // Child processes inherit the launcher's variables.
  process.env.MUSTER_MPI = 'off'
  const { memoryShares, oneCommand } = await handshake(collectivesOf(mpi, () => false))
  if (mpi.size === 1 || !oneCommand) {
    mpi.finalize()
    return command()
  }
  const timedOut = handleSignals(launch)
  if (mpi.rank > 0) {
    await follow(mailboxOf(mpi), tasks, { memoryShares, ranks: collectivesOf(mpi, () => false) })
    mpi.finalize()
    return 0
  }
  const leader = new Leader(mailboxOf(mpi), { memoryShares, ranks: collectivesOf(mpi, timedOut) }, timedOut)
  const code = await command(leader)
  // MPI_Finalize blocks, and the launcher may not wait for it.
  await new Promise(resolve => process.stdout.write('', resolve))
  await leader.dismiss()
  if (!timedOut(0)) mpi.finalize()
  return code
}

/** Divides each host's memory among its ranks. Ranks with different arguments, such as a seed each, run separate commands. */
async function handshake(ranks: Ranks): Promise<{ readonly memoryShares: number[]; readonly oneCommand: boolean }> {
  const room = defaultMemoryLimit()
  const own = { host: hostname(), room, command: process.argv.slice(2).join('\0') }
  const all = await drive(gatherItems(ranks, [own]), () => {})
  return {
    memoryShares: all.map(one => one.room / all.filter(other => other.host === one.host).length),
    oneCommand: all.every(one => one.command === own.command),
  }
}

/** Usually all ranks fail for the same reason. The others wait, so that the launcher ends them once rank 0 has reported it. */
async function refuse({ rank }: Launch, why: string): Promise<number> {
  if (rank > 0) await setTimeout(5000)
  process.stderr.write(`muster: rank ${rank} on ${hostname()}: ${why}\n`)
  return misuse
}

/** A command that returns its exit code. It receives a leader if there are other ranks. */
export type Command = (leader?: Leader) => Promise<number>
