/* systemd restarts a daemon that has halted, so it leaves a record for its successor (see `spec/cluster/inheritance.mu`). */
import path from 'node:path'
import type { System } from '../daemon/system.ts'
import { readText } from '../host/state-file.ts'

type Machine = Pick<System, 'files' | 'memoryOf' | 'clock' | 'bootId'>

const name = 'halted'

/** Only the same boot reads the record, so it needs no disk. */
export function recordHalt(folder: string, { memoryOf, clock, bootId }: Machine): void {
  try {
    memoryOf(folder).write(name, JSON.stringify({ boot: bootId(), at: clock.now() }))
  } catch {
    // The successor then joins at once.
  }
}

/** The milliseconds since the previous daemon has halted, if it has in this boot. It removes the record. */
export function takeHaltRecord(folder: string, { files, memoryOf, clock, bootId }: Machine): number | undefined {
  const memory = memoryOf(folder)
  // Release 0.6.0 has it in the state folder.
  const file = path.join(folder, name)
  try {
    const kept = memory.read(name)
    const text = kept ?? readText(files, file)
    if (kept !== undefined) memory.remove(name)
    else if (text !== undefined) files.remove?.(file)
    const { boot, at } = JSON.parse(text ?? '{}')
    return boot === bootId() && at <= clock.now() ? clock.now() - at : undefined
  } catch {
    return undefined
  }
}
