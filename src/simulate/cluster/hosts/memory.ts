import type { RecordFolder } from '../../../runtime/host/memory-folder.ts'
import type { Process } from '../world.ts'

/** The memory-backed folder that belongs to a state folder. It lasts until the machine loses its power. */
export function memoryOf(process: Process, stateFolder: string): RecordFolder {
  const { memory } = process.machine
  const records = memory.get(stateFolder) ?? new Map<string, string>()
  memory.set(stateFolder, records)
  return {
    names: () => [...records.keys()],
    read: name => records.get(name),
    write: (name, text) => void (process.alive && records.set(name, text)),
    remove: name => void (process.alive && records.delete(name)),
    tidy: () => undefined,
  }
}
