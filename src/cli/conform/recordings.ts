import { type Dirent, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { isEvidence, type Recording } from '../../../conformance/checker/traces/sites/recordings.ts'
import { archiveLimits, isFolder } from '../../formats/input/archive.ts'
import {
  isMusterReport,
  manifestName,
  omissionsOf,
  readManifest,
  shortLine,
} from '../../formats/input/muster-report.ts'
import { unpack } from '../../formats/input/unpack.ts'
import { parseSegmentName } from '../../trace/segments.ts'
import { ringsOf } from './rings.ts'

export type { Recording }

export interface Stored {
  readonly recordings: readonly Recording[]
  /** The arguments that have no segment. */
  readonly others: readonly string[]
  /** What `muster report` could not collect. */
  readonly omissions: readonly string[]
  /** Messages about the parts of an archive or folder that could not be read. */
  readonly unread: readonly string[]
  readonly hasReport: boolean
  /** Replaces the paths of unpacked files in a text by their names in the archive. */
  readonly named: (text: string) => string
}

/** Enough for the evidence in a folder of unpacked reports. */
const maxDepth = 7

const isWanted = (name: string): boolean =>
  !/\p{Cc}/u.test(name) &&
  (parseSegmentName(name) !== undefined || [manifestName, 'corosync.conf'].includes(path.basename(name)))

/** Finds the trace stores in folders and in archives of `muster report`. Those are unpacked into a private folder until `work` ends. */
export async function withRecordings<T>(
  given: readonly string[],
  nameOf: (file: string) => string,
  work: (stored: Stored) => Promise<T>,
): Promise<T> {
  const archives = new Map<string, string>()
  const [files, others, unread]: [Map<string, string>, string[], string[]] = [new Map(), [], []]
  try {
    for (const one of given) {
      const root = isMusterReport(one) ? mkdtempSync(path.join(tmpdir(), 'muster-')) : one
      if (root !== one) archives.set(root, nameOf(one))
      if (root !== one) unread.push(...(await unpack(one, root, isWanted, archiveLimits.unpacked)))
      const found = isFolder(root) ? filesIn(root, maxDepth, unread) : [one]
      if (!found.some(parseSegmentName)) others.push(one)
      for (const file of found) files.set(path.resolve(file), file)
    }
    const all = [...files.values()]
    const manifests = all.flatMap(one => (path.basename(one) === manifestName && readManifest(one)) || [])
    const named = (text: string): string =>
      [...archives].reduce((result, [root, name]) => result.replaceAll(root, () => name), text)
    const recordings = grouped(all.filter(parseSegmentName)).map(one => ({ ...one, name: shortLine(one.name) }))
    return await work({
      recordings,
      others,
      unread,
      named,
      omissions: manifests.flatMap(omissionsOf),
      hasReport: manifests.length > 0,
    })
  } finally {
    for (const root of archives.keys()) rmSync(root, { recursive: true })
  }
}

function filesIn(folder: string, depth: number, unread: string[]): string[] {
  const within = (entry: Dirent): string[] => {
    const file = path.join(folder, entry.name)
    // The store of a state folder may be a link to another disk.
    if (entry.isDirectory() || (entry.name === 'traces' && isFolder(file)))
      return depth > 0 ? filesIn(file, depth - 1, unread) : []
    return entry.isFile() && isWanted(file) ? [file] : []
  }
  try {
    return readdirSync(folder, { withFileTypes: true }).flatMap(within).sort()
  } catch (error) {
    unread.push(`${folder} was not read: ${(error as Error).message}`)
    return []
  }
}

/** The stores of a floating member, one on each of its hosts, belong to the same recording. */
function grouped(segments: readonly string[]): Recording[] {
  const folders = groupBy(segments, file => path.resolve(file, '..'))
  const nameOf = (folder: string): string | undefined => {
    const [own = '', recording, parent] = folder.split(path.sep).reverse()
    if (parent === 'recheck') return `rejected.${recording}.${own}`
    return own.startsWith('ticket.') ? own : undefined
  }
  const rings = ringsOf(new Map([...folders].filter(([folder]) => nameOf(folder) === undefined)))
  return [...groupBy([...folders.keys()], folder => nameOf(folder) ?? numbered('node', rings.get(folder) ?? 0))]
    .sort(([a], [b]) => Number(isEvidence(a)) - Number(isEvidence(b)) || (a < b ? -1 : 1))
    .flatMap(([name, its]) => {
      const stores = its.map(one => folders.get(one) ?? [])
      return (isEvidence(name) ? stores : [stores.flat()]).map((files, i) => ({ name: numbered(name, i), files }))
    })
}

const numbered = (name: string, index: number): string => (index === 0 ? name : `${name}:${index + 1}`)

function groupBy(items: readonly string[], keyOf: (item: string) => string): Map<string, string[]> {
  const groups = new Map<string, string[]>()
  for (const item of items) {
    const key = keyOf(item)
    if (!groups.get(key)?.push(item)) groups.set(key, [item])
  }
  return groups
}
