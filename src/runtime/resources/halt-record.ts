/*
 * systemd restarts a daemon that has halted, possibly before the other members have given it up. If the cause remains, it would then
 * hold up their transitions again and again, and never be fenced. So it leaves a record for its successor.
 */
import path from 'node:path'
import { longestStall } from '../../../gen/totem/delivery-queue.ts'
import type { System } from '../daemon/system.ts'
import { awaitWithTimeout, type Clock } from '../host/clock.ts'
import { type FileWork, runInBackground } from '../host/file-work.ts'
import type { Planner } from './planning/planner.ts'

type Machine = Pick<System, 'files' | 'clock' | 'bootId'>

const fileIn = (folder: string): string => path.join(folder, 'halted')
const writeMs = 200

/** Only the same boot reads the record, so it need not wait for the disk. */
export async function recordHalt(folder: string, { files, clock, bootId }: Machine): Promise<void> {
  function* writing(): FileWork {
    yield ['write', fileIn(folder), JSON.stringify({ boot: bootId(), at: clock.now() })]
  }
  await awaitWithTimeout(
    clock,
    writeMs,
    runInBackground(files, writing()).catch(() => undefined),
  )
}

/** The milliseconds since the previous daemon has halted, if it has in this boot. It removes the record. */
export function takeHaltRecord(folder: string, { files, clock, bootId }: Machine): number | undefined {
  try {
    const text = files.read(fileIn(folder))
    files.remove?.(fileIn(folder))
    const { boot, at } = JSON.parse(text)
    return boot === bootId() && at <= clock.now() ? clock.now() - at : undefined
  } catch {
    return undefined
  }
}

/**
 * For a node that no member has fenced after its halt. A plan that hangs again counts as failed, and so do all costly ones until it ends.
 * The node then stops what it must without a plan, and takes changes of the CIB.
 */
export function givingUp(planner: Planner, clock: Clock): Planner {
  const limit = longestStall / 2
  let overdue = 0
  return {
    within: planner.within,
    inThread: async call => {
      const running = overdue > 0 ? undefined : planner.inThread(call).then(result => ({ result }))
      const done = running && (await awaitWithTimeout(clock, limit, running))
      if (done) return done.result
      if (running) overdue++
      void running?.catch(() => undefined).then(() => overdue--)
      throw new Error(`a plan has not ended in ${limit / 1000} s`)
    },
  }
}
