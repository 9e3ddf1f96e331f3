import { decompressedHeadOf } from '../../formats/input/files.ts'
import { lossyTextIn } from '../../formats/input/text.ts'

/** Selects the CIB with the highest version, in Pacemaker's order. The copy on disk has no status, and `num_updates` 0. */
export function newestCib(cibs: readonly string[]): string | undefined {
  const versions = cibs.map(file => {
    const head = lossyTextIn(decompressedHeadOf(file, 4_096))
    const parts = ['admin_epoch', 'epoch', 'num_updates'].map(name => new RegExp(`\\s${name}="(\\d+)"`).exec(head)?.[1])
    return { file, version: parts.map(one => (one ?? '').padStart(12, '0')).join('') }
  })
  return versions.sort((a, b) => b.version.localeCompare(a.version))[0]?.file
}
