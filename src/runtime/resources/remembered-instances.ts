import path from 'node:path'
import type { Instance } from '../../../gen/cluster/outcomes.ts'
import { rec } from '../../core/value.ts'
import { type FileWork, replacing } from '../host/file-work.ts'
import type { Files } from '../host/files.ts'
import { readText } from '../host/state-file.ts'

/**
 * The file of the instances that the gate remembers on this node, and that `active-resources.json` lacks because their parameters are
 * unknown. A node learns of them from the ring if it has lost its state folder.
 */
interface RememberedFile {
  /** What an earlier daemon has stored since the machine has booted. */
  readonly loaded: readonly Instance[]
  readonly differsFrom: (instances: readonly Instance[]) => boolean
  /** Throws if the file cannot be written. */
  readonly save: (instances: readonly Instance[]) => FileWork
}

export function rememberedFile(
  files: Files,
  folder: string,
  boot: string | undefined,
  warn: (text: string) => void,
): RememberedFile {
  const file = path.join(folder, 'remembered-instances.json')
  const print = (instances: readonly Instance[]) =>
    JSON.stringify({ boot, instances: instances.map(({ name, number }) => ({ name, number })) })
  const loaded = load()
  let stored = print(loaded)

  function load(): readonly Instance[] {
    try {
      const found = JSON.parse(readText(files, file) ?? print([]))
      return boot && found.boot && found.boot !== boot ? [] : found.instances.map(checked)
    } catch {
      warn(`${file} is unreadable: only the other members may still know of its instances`)
      return []
    }
  }

  return {
    loaded,
    differsFrom: instances => print(instances) !== stored,
    *save(instances) {
      const text = print(instances)
      if (text !== stored) yield* replacing(file, text)
      stored = text
    },
  }
}

function checked({ name, number }: Instance): Instance {
  if (typeof name !== 'string' || !(number === null || Number.isSafeInteger(number))) throw new TypeError('malformed')
  return rec({ name, number })
}
