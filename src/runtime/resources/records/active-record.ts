import type { Json } from '../../../trace/values.ts'
import { sha256 } from '../../host/checksum.ts'
import { type FileWork, replacing, runNow } from '../../host/file-work.ts'
import { type Files, isNoSpace } from '../../host/files.ts'
import { openReserve, type Reserve } from '../../host/reserve.ts'
import { readText } from '../../host/state-file.ts'

/** The file that lists a node's active resources. While the disk is full, a newer list is kept in a reserve beside it. */
interface ActiveRecordFile {
  /** Throws if the file is unreadable. */
  readonly load: () => Json
  /** Throws if the list is stored neither in the file nor in its reserve. */
  readonly save: (list: Json) => FileWork
}

/** The reserve holds the list compressed, so one as large as the file leaves room for growth. */
const minReserveBytes = 16 * 2 ** 10

export function activeRecordFile(files: Files, file: string): ActiveRecordFile {
  let reserve: Reserve | undefined
  let base = ''

  function* allocate(bytes: number): FileWork {
    try {
      if (reserve) yield* reserve.allocate(2 ** Math.ceil(Math.log2(Math.max(minReserveBytes, bytes))))
    } catch {
      // The next save reports why the folder cannot be written.
    }
  }

  function load(): Json {
    reserve = openReserve(files, file, name => readText(files, name))
    const text = readText(files, file) ?? '[]'
    base = sha256(text)
    const { found } = reserve
    if (typeof found === 'object' && found.base === base) return found.delta
    runNow(files, reserve.clear())
    runNow(files, allocate(text.length))
    return JSON.parse(text)
  }

  function* save(list: Json): FileWork {
    const text = JSON.stringify(list)
    try {
      yield* replacing(file, text)
    } catch (error) {
      if (
        isNoSpace(error) &&
        reserve &&
        (yield* reserve.write({ base, lives: 0, delta: list }, Number.POSITIVE_INFINITY))
      )
        return
      throw error
    }
    base = sha256(text)
    if (reserve) yield* reserve.clear()
    yield* allocate(text.length)
  }

  return { load, save }
}
