import { readdirSync, realpathSync, statSync } from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import { Readable, type Writable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { createGzip } from 'node:zlib'
import { looksLikeCibOrText } from '../cib/recognise.ts'
import { compressionOf, magicBytes } from '../packed.ts'
import { archiveMembers } from './archive-members.ts'
import { decompressed, type Pieces } from './decompressed.ts'
import { decompressedHeadOf, headOf, statsOf, streamOf } from './files.ts'
import { costOf, RatioLimit, ratioAllowance } from './ratio.ts'
import { supportKind } from './support.ts'
import { lossyTextIn } from './text.ts'

interface Limits {
  readonly entries: number
  /** Archives in archives, the outermost included. */
  readonly nesting: number
  /** Bytes that are decompressed, wanted or not. */
  readonly unpacked: number
  /** Bytes that are decompressed beyond the limit of the compression ratio. */
  readonly allowance: number
  /** Bytes of the wanted members, which are kept gzipped. */
  readonly held: number
  /** Bytes of the spare members, which are stored unchanged. */
  readonly spare: number
}

export const archiveLimits: Limits = {
  entries: 1_000_000,
  nesting: 3,
  unpacked: 16 * 2 ** 30,
  allowance: ratioAllowance,
  held: 64 * 2 ** 20,
  spare: 32 * 2 ** 20,
}

interface Contents {
  /** The wanted files that are not empty, sorted. `files.ts` reads them by these names. */
  readonly files: readonly string[]
  /** Messages about input that could not be read. The content before each failure is in `files`. */
  readonly gaps: readonly string[]
  /** The spare files, sorted; `undefined` if they exceed their limit. */
  readonly spare: readonly string[] | undefined
}

interface WalkOptions {
  /** Filters the content of a wanted member before it is stored. */
  readonly reduce?: (plain: Pieces) => Pieces
  /** Takes the wanted members of tarballs as they are, in place of storing them. */
  readonly divert?: (label: string, pieces: Pieces) => Promise<void>
  /** Reads a compressed file that is given directly, whatever its name. */
  readonly anyName?: boolean
  /** Selects small files to keep in case they are needed later, which avoids a second pass. */
  readonly spare?: (name: string) => boolean
}

const tarName = /\.(?:tar(?:\.(?:gz|bz2|xz|zstd?|lz4))?|tgz|tbz2?|txz|tzst)$/i
const logName = /(?:\.log|messages|syslog|journal)[\d.-]*\.bz2$/i
const maxFolderDepth = 64
const maxLinkChain = 40
/** tar-stream keeps long names and extended headers in memory, however large they claim to be. */
const maxHeaderBytes = 8 * 2 ** 20

/** Whether a file is a tarball, or one file other than a CIB that needs an external decompressor. With bzip2, the name decides. */
export function isArchive(file: string): boolean {
  if (!statsOf(file)?.isFile()) return false
  if (!needsProgram(file)) return isTar(decompressedHeadOf(file, 4_096))
  if (tarName.test(file) || supportKind(file) === 'log') return true
  const head = decompressedHeadOf(file, 4_096)
  if (compressionOf(head) === 'bzip2') return logName.test(file)
  return isTar(head) || !looksLikeCibOrText(lossyTextIn(head))
}

function needsProgram(file: string): boolean {
  return (compressionOf(headOf(file, magicBytes)) ?? 'gzip') !== 'gzip'
}

function isTar(head: Uint8Array): boolean {
  return Buffer.from(head).toString('latin1', 257, 262) === 'ustar'
}

/** Whether a file needs an external decompressor and is not a tarball. */
async function isPackedAlone(file: string): Promise<boolean> {
  if (tarName.test(file) || !needsProgram(file)) return false
  let head = Buffer.alloc(0)
  for await (const piece of decompressed(streamOf(file), new RatioLimit(ratioAllowance))) {
    head = Buffer.concat([head, piece])
    if (head.length >= 512) break
  }
  return !isTar(head)
}

export function isFolder(file: string): boolean {
  return statsOf(file)?.isDirectory() === true
}

/**
 * Walks folders and tarballs once. `wanted` is given the path within the folder or archive. Symbolic links are not followed.
 * A wanted name whose content is not read, under this name or another, is reported as a gap.
 */
export async function contentsOf(
  given: readonly string[],
  wanted: (name: string) => boolean,
  limits: Limits = archiveLimits,
  options: WalkOptions = {},
): Promise<Contents> {
  const walk = new Walk(wanted, limits, options)
  for (const one of given) await walk.attempt(one, () => walk.given(one))
  walk.reportLinks()
  return { files: [...walk.files].sort(), gaps: walk.gaps, spare: walk.spare && [...walk.spare].sort() }
}

/** The entry header of tar-stream, which ships no types. */
interface Header {
  readonly name: string
  /** `null` for a type that tar-stream does not know, such as a sparse file in the old GNU format. */
  readonly type: string | null
  readonly size: number
  readonly linkname: string | null
  readonly pax: Readonly<Record<string, string>> | null
}
interface Entry extends Pieces {
  readonly header: Header
  resume(): void
}
type Extract = Writable & AsyncIterable<Entry>

/** The pax formats 0.0, 0.1 and 1.0 store a sparse file as a regular one without its holes, and with some of these keys. */
const sparseKeys = ['size', 'numblocks', 'map', 'major', 'realsize'].map(key => `GNU.sparse.${key}`)

function isRegular({ type, pax }: Header): boolean {
  return (type === 'file' || type === 'contiguous-file') && sparseKeys.every(key => pax?.[key] === undefined)
}

/** Names a member under its archive. The name is normalised, so that it cannot pose as a file outside the archive. */
function labelOf(archive: string, name: string): string {
  return `${archive}${path.posix.join('/', name.slice(0, 1_000).replace(/\p{Cc}/gu, '?'))}`
}

/** The label of a symbolic link's target; `undefined` if that is above the top of the archive. */
function targetOf(archive: string, name: string, linkname: string): string | undefined {
  const target = linkname.startsWith('/') ? linkname : path.posix.join(path.posix.dirname(name), linkname)
  return target.startsWith('../') ? undefined : labelOf(archive, target)
}

class Walk {
  readonly files = new Set<string>()
  readonly gaps: string[] = []
  spare: Set<string> | undefined = new Set()
  readonly #wanted: (name: string) => boolean
  readonly #limits: Limits
  readonly #options: WalkOptions
  readonly #used = { entries: 0, unpacked: 0, held: 0, spare: 0 }
  /** The folders, tarballs and wanted files that were found: by label in an archive, and otherwise by real path. */
  readonly #found = new Set<string>()
  /** The target of each link that may hide wanted content, named as in `#found`. */
  readonly #links = new Map<string, string | undefined>()
  /** The cost of reading each held file, which every hard link to it causes again. */
  readonly #costs = new Map<string, number>()
  readonly #ratio: RatioLimit

  constructor(wanted: (name: string) => boolean, limits: Limits, options: WalkOptions) {
    this.#options = options
    this.#wanted = wanted
    this.#limits = limits
    this.#ratio = new RatioLimit(limits.allowance)
  }

  async attempt(name: string, read: () => Promise<void>): Promise<void> {
    try {
      await read()
    } catch (error) {
      this.#report(`${name} was not read to its end: ${(error as Error).message}`)
    }
  }

  /** Called last, since a target may come after its link. */
  reportLinks(): void {
    for (const [link, first] of this.#links) {
      let target = first
      for (let i = 0; i < maxLinkChain && target !== undefined && !this.#found.has(target); i++)
        target = this.#links.get(target)
      if (target === undefined || !this.#found.has(target))
        this.#report(`${link} was not read: it is a link, and its target is not among the files that were read`)
    }
  }

  #report(gap: string): void {
    if (this.gaps.length < 20) this.gaps.push(gap)
  }

  #needs(name: string): boolean {
    return tarName.test(name) || this.#wanted(name)
  }

  #open(file: string): Pieces {
    this.#ratio.credit(statSync(file).size)
    return streamOf(file)
  }

  async given(file: string): Promise<void> {
    if (isFolder(file)) await this.folder(file, '', 0)
    else if (!(await isPackedAlone(file))) await this.tar(file, this.#open(file), 1)
    else if (this.#options.anyName || this.#wanted(path.basename(file))) await this.#hold(file, this.#open(file))
  }

  async folder(root: string, within: string, depth: number): Promise<void> {
    if (depth > maxFolderDepth) throw new Error(`folders are nested more than ${maxFolderDepth} deep`)
    this.#found.add(realpathSync.native(path.join(root, within)))
    for (const entry of readdirSync(path.join(root, within), { withFileTypes: true })) {
      this.#spend('entries', 1)
      const name = path.posix.join(within, entry.name)
      const file = path.join(root, name)
      await this.attempt(file, async () => {
        if (entry.isDirectory()) await this.folder(root, name, depth + 1)
        else if (entry.isFile()) await this.#file(file, name)
        else if (entry.isSymbolicLink()) this.#symbolicLink(file, name)
        else if (this.#needs(name)) this.#report(`${file} was not read: it is not a regular file`)
      })
    }
  }

  async #file(file: string, name: string): Promise<void> {
    if (this.#needs(name)) this.#found.add(realpathSync.native(file))
    if (tarName.test(name)) await this.tar(file, this.#open(file), 1)
    else if (this.#spares(name, 0)) this.spare?.add(file)
    else if (!this.#wanted(name) || statSync(file).size === 0) return
    else if (needsProgram(file)) await this.#hold(file, this.#open(file))
    else this.files.add(file)
  }

  #symbolicLink(file: string, name: string): void {
    const target = statsOf(file)
    if (target?.isDirectory() || this.#needs(name)) this.#links.set(file, target && realpathSync.native(file))
  }

  async tar(archive: string, pieces: Pieces, depth: number): Promise<void> {
    if (depth > this.#limits.nesting) throw new Error(`archives are nested more than ${this.#limits.nesting} deep`)
    const extract = (createRequire(import.meta.url)('tar-stream') as { extract: () => Extract }).extract()
    let allowed = maxHeaderBytes
    const counted = this.#counted(pieces, bytes => {
      allowed -= bytes
      if (allowed < 0) throw new Error('a header is too large')
    })
    const source = Readable.from(counted, { objectMode: false })
    source.on('error', error => extract.destroy(error)).pipe(extract)
    try {
      for await (const entry of extract) {
        this.#spend('entries', 1)
        const { type, size, pax } = entry.header
        allowed = size + maxHeaderBytes
        const name = pax?.['GNU.sparse.name'] ?? entry.header.name
        const label = labelOf(archive, name)
        if (type !== 'directory' && this.#needs(name)) this.#account(archive, name, entry.header)
        if (!isRegular(entry.header) || size === 0) entry.resume()
        else if (tarName.test(name)) await this.#member(label, entry, all => this.tar(label, all, depth + 1))
        else if (this.#wanted(name))
          await this.#member(label, entry, all => this.#options.divert?.(label, all) ?? this.#hold(label, all))
        else if (this.#spares(name, size)) await this.#member(label, entry, all => this.#holdUnchanged(label, all))
        else entry.resume()
      }
    } finally {
      source.destroy()
    }
  }

  /** Records a member that is needed as found, as a link, or as a gap. */
  #account(archive: string, name: string, header: Header): void {
    const label = labelOf(archive, name)
    const linkname = header.linkname ?? ''
    this.#spend('held', label.length + Math.min(linkname.length, 1_000) + 100)
    if (isRegular(header)) this.#found.add(label)
    else if (header.type === 'symlink') this.#links.set(label, targetOf(archive, name, linkname))
    else if (header.type === 'link') this.#hardLink(label, labelOf(archive, linkname))
    else this.#report(`${label} was not read: it is sparse, or not a regular file. Unpack the archive with tar`)
  }

  /** The content of a hard link is stored once, under the name that comes first in the archive. */
  #hardLink(label: string, target: string): void {
    const [content, cost] = [archiveMembers.get(target), this.#costs.get(target)]
    if (content && cost !== undefined) {
      this.#ratio.charge(cost)
      this.#spend('unpacked', cost)
      this.#costs.set(label, cost)
      archiveMembers.set(label, content)
      this.files.add(label)
      this.#found.add(label)
    } else this.#links.set(label, target)
  }

  /** Reads a member. A damaged one is skipped to its end, so that the following members are still read. */
  async #member(label: string, entry: Entry, read: (pieces: Pieces) => Promise<void>): Promise<void> {
    const rest = entry[Symbol.asyncIterator]()
    let last: Promise<IteratorResult<Uint8Array>> | undefined
    let over = false
    const next = () => {
      if (over) return Promise.resolve({ done: true as const, value: undefined })
      last = rest.next()
      return last
    }
    await this.attempt(label, () => read({ [Symbol.asyncIterator]: () => ({ next }) }))
    over = true
    for (let piece = await last; !piece?.done;) piece = await rest.next()
  }

  /** Reserves memory for a spare file. At the limit all spare files are dropped, since an incomplete set is useless. */
  #spares(name: string, size: number): boolean {
    if (!this.spare || !this.#options.spare?.(name)) return false
    this.#used.spare += size + name.length + 500
    if (this.#used.spare <= this.#limits.spare) return true
    for (const one of this.spare) archiveMembers.delete(one)
    this.spare = undefined
    return false
  }

  async #holdUnchanged(name: string, pieces: Pieces): Promise<void> {
    const all: Uint8Array[] = []
    for await (const piece of pieces) all.push(piece)
    // Copy it, since a small buffer is a view that would keep its whole pool in memory.
    archiveMembers.set(name, [new Uint8Array(Buffer.concat(all))])
    this.spare?.add(name)
  }

  async #hold(name: string, pieces: Pieces): Promise<void> {
    const kept: Uint8Array[] = []
    let failure: unknown
    let cost = 0
    const plain = this.#counted(pieces)
    // The data before an error or a limit is stored as a complete gzip stream.
    const upToFailure = async function* () {
      try {
        for await (const piece of plain) {
          if (failure) return
          cost += costOf(piece)
          yield piece
        }
      } catch (error) {
        failure = error
      }
    }
    await pipeline(
      this.#options.reduce?.(upToFailure()) ?? upToFailure(),
      createGzip({ level: 1 }),
      async (packed: Pieces) => {
        for await (const piece of packed) {
          // A piece is a view of a larger buffer.
          kept.push(new Uint8Array(piece))
          try {
            this.#spend('held', piece.length + 200)
          } catch (error) {
            failure ??= error
          }
        }
      },
    )
    const emptyGzip = 20
    if (kept.reduce((sum, one) => sum + one.length, 0) > emptyGzip) {
      archiveMembers.set(name, kept)
      this.files.add(name)
      this.#costs.set(name, cost)
    }
    if (failure) throw failure
  }

  async *#counted(pieces: Pieces, onBytes?: (bytes: number) => void): AsyncGenerator<Uint8Array> {
    this.#spend('held', 0)
    for await (const piece of decompressed(pieces, this.#ratio)) {
      this.#spend('unpacked', piece.length)
      onBytes?.(piece.length)
      yield piece
    }
  }

  #spend(what: 'entries' | 'unpacked' | 'held', amount: number): void {
    this.#used[what] += amount
    const limit = this.#limits[what]
    if (this.#used[what] <= limit) return
    const size = `${limit / 2 ** 20} MiB`
    const words = { entries: `${limit} entries`, unpacked: `${size} unpacked`, held: `${size} in memory` }
    throw new Error(`the limit of ${words[what]} is reached`)
  }
}
