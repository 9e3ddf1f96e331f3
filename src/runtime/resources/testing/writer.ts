import { type FileWriter, runNow } from '../../host/file-work.ts'
import type { Files } from '../../host/files.ts'

/** A writer whose work has ended when `update` returns. */
export function promptWriter(files: Files): FileWriter {
  return {
    update: (_, work, onError) => {
      try {
        runNow(files, work())
      } catch (error) {
        onError(error as Error)
      }
    },
    idle: async () => undefined,
  }
}
