/* Release 0.6.0 and earlier ones kept in the state folder what is now in memory-backed storage. */
import path from 'node:path'
import type { Files } from '../host/files.ts'
import { type RecordFolder, recordFolder } from '../host/memory-folder.ts'
import { readText } from '../host/state-file.ts'

/** Returns the record of a halt from the state folder, and removes it. */
export function takeHaltFile(files: Files, folder: string): string | undefined {
  const file = path.join(folder, 'halted')
  const text = readText(files, file)
  if (text !== undefined) files.remove?.(file)
  return text
}

/** The records of actions in flight in this folder. Each gets its `pid`, which was the name of its file. */
export function actionFiles(folder: string): RecordFolder {
  const records = recordFolder(folder)
  function read(name: string): string | undefined {
    const text = records.read(name)
    return text && /^\d+$/.test(name) ? JSON.stringify({ pid: Number(name), ...JSON.parse(text) }) : text
  }
  return { ...records, read }
}
