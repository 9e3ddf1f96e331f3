import type { Files } from '../../host/files.ts'
import type { Log } from '../../host/log.ts'
import type { RecordFolder } from '../../host/memory-folder.ts'
import type { ResourceContext } from '../context.ts'
import { promptWriter } from './writer.ts'

/** The memory-backed folder of one boot. */
export function emptyMemory(): RecordFolder {
  const records = new Map<string, string>()
  return {
    names: () => [...records.keys()],
    read: name => records.get(name),
    write: (name, text) => void records.set(name, text),
    remove: name => void records.delete(name),
    tidy: () => undefined,
  }
}

/** A daemon whose writes end at once, and whose timers never fire. Without `memory`, its machine has just been reset. */
export function recordsContext(files: Files, memory = emptyMemory(), log: Log = () => undefined): ResourceContext {
  const clock = { soon: () => undefined, after: () => () => undefined }
  const system = { files, memoryOf: () => memory, bootId: () => 'boot', clock }
  return { system, log, writer: promptWriter(files) } as unknown as ResourceContext
}
