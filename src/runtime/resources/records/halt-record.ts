import type { System } from '../../daemon/system.ts'
import { takeHaltFile } from '../../earlier/records.ts'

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
  try {
    const kept = memory.read(name)
    if (kept !== undefined) memory.remove(name)
    const { boot, at } = JSON.parse(kept ?? takeHaltFile(files, folder) ?? '{}')
    return boot === bootId() && at <= clock.now() ? clock.now() - at : undefined
  } catch {
    return undefined
  }
}
