/*
 * systemd restarts a daemon that has halted, possibly before the other members have given it up. If the cause remains, it would then
 * hold up their transitions again and again, and never be fenced. So it leaves a record for its successor.
 */
import path from 'node:path'
import type { System } from '../daemon/system.ts'
import { awaitWithTimeout } from '../host/clock.ts'
import { type FileWork, runInBackground } from '../host/file-work.ts'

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
