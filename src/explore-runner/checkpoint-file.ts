import { createHash } from 'node:crypto'
import {
  closeSync,
  fstatSync,
  fsyncSync,
  openSync,
  readFileSync,
  readSync,
  renameSync,
  writeFileSync,
  writeSync,
} from 'node:fs'
import type { Admit, Checkpoint } from '../explore/results/checkpoint.ts'
import type { SavedSearch } from '../explore/results/report.ts'
import type { CheckpointHead } from '../explore/spread/saved.ts'
import { parseHeader } from './checkpoint-json.ts'

/** The start of the first line, which continues with the SHA-256 of the rest of the file. */
const magic = { whole: 'muster checkpoint 1 ', parted: 'muster checkpoint in parts 1 ' } as const
/** Node.js reads, writes and hashes less than 2 GiB at once. */
const maxBytes = 2 ** 30

/** The head of a distributed checkpoint. `parts` names the files that hold its states (`writeParts`). */
export interface PartedCheckpoint extends CheckpointHead {
  readonly parts: readonly string[]
}

export type Resumed = SavedSearch | (PartedCheckpoint & { readonly file: string })

/** Writes the line with the digest, a line of JSON, and then `log`: all visited states in order of discovery, as 32-bit words. */
export function writeCheckpoint(file: string, { checkpoint, log }: SavedSearch): void {
  write(file, magic.whole, checkpoint, bytesOf(log))
}

/** Writes the head of a distributed checkpoint, which has the same format but no states. */
export function writeHead(file: string, head: PartedCheckpoint): void {
  write(file, magic.parted, head, new Uint8Array(0))
}

/** Throws if the file is not a checkpoint or is damaged. */
export function readCheckpoint(file: string, admit: Admit = () => {}): Resumed {
  const all = readAll(file, admit)
  const first = all.indexOf(10)
  const line = all.subarray(0, Math.max(0, first)).toString('latin1')
  const kind = Object.values(magic).find(one => line.startsWith(one))
  if (kind === undefined) throw new Error(`${file} is not a version 1 checkpoint`)
  const rest = all.subarray(first + 1)
  if (digestOf(rest) !== line.slice(kind.length))
    throw new Error(`${file} is damaged: its content changed after it was written`)
  const end = rest.indexOf(10)
  const header = parseHeader(rest.subarray(0, end), admit)
  if (kind === magic.parted) return { ...(header as PartedCheckpoint), file }
  const bytes = rest.subarray(end + 1)
  // The words move down to an aligned address. That overwrites at most the header's closing brackets.
  const log = new Int32Array(all.buffer, 4 * Math.floor(bytes.byteOffset / 4), bytes.length / 4)
  bytesOf(log).set(bytes)
  return { checkpoint: header as Checkpoint, log }
}

/** Frees the states that were read, once a search has copied them. A small buffer may be shared with others. */
export function releaseStates({ log }: SavedSearch): void {
  if (log.buffer.byteLength > 2 ** 24) structuredClone(log.buffer, { transfer: [log.buffer as ArrayBuffer] })
}

/** Writes a temporary file, syncs it and renames it, so that a crash never leaves a partial checkpoint. */
function write(file: string, kind: string, json: object, bytes: Uint8Array): void {
  const hash = createHash('sha256')
  const to = openSync(`${file}.new`, 'w')
  const append = (piece: Uint8Array): void => {
    hash.update(piece)
    writeFileSync(to, piece)
  }
  try {
    writeFileSync(to, `${kind}${'0'.repeat(64)}\n`)
    let text = ''
    stringify(json, piece => {
      text += piece
      if (text.length < 2 ** 15) return
      append(Buffer.from(text))
      text = ''
    })
    append(Buffer.from(`${text}\n`))
    for (let at = 0; at < bytes.length; at += maxBytes) append(bytes.subarray(at, at + maxBytes))
    writeSync(to, hash.digest('hex'), kind.length)
    fsyncSync(to)
  } finally {
    closeSync(to)
  }
  renameSync(`${file}.new`, file)
}

/** `JSON.stringify` in small pieces, since a search is often saved because its memory is full. */
function stringify(value: unknown, out: (piece: string) => void): void {
  if (typeof value !== 'object' || value === null || 'toJSON' in value) out(JSON.stringify(value ?? null))
  else if (Array.isArray(value)) {
    out('[')
    for (const [i, item] of value.entries()) {
      if (i > 0) out(',')
      stringify(item, out)
    }
    out(']')
  } else {
    out('{')
    for (const [i, [name, item]] of Object.entries(value)
      .filter(one => one[1] !== undefined)
      .entries()) {
      out(`${i > 0 ? ',' : ''}${JSON.stringify(name)}:`)
      stringify(item, out)
    }
    out('}')
  }
}

function digestOf(piece: Uint8Array): string {
  const hash = createHash('sha256')
  for (let at = 0; at < piece.length; at += maxBytes) hash.update(piece.subarray(at, at + maxBytes))
  return hash.digest('hex')
}

function readAll(file: string, admit: Admit): Buffer {
  const from = openSync(file, 'r')
  try {
    const { size } = fstatSync(from)
    admit(size)
    // A pipe reports no useful size, so it also takes this path, which reads to the end of the input.
    if (size < maxBytes) return readFileSync(from)
    const all = Buffer.allocUnsafe(size)
    readAt(from, all, 0)
    return all
  } finally {
    closeSync(from)
  }
}

export function writeSynced(file: string, pieces: Iterable<Uint8Array>): void {
  const to = openSync(file, 'w')
  try {
    for (const piece of pieces)
      for (let at = 0; at < piece.length;) at += writeSync(to, piece, at, Math.min(maxBytes, piece.length - at))
    fsyncSync(to)
  } finally {
    closeSync(to)
  }
}

/** Fills `bytes` from a position in an open file, and returns the number of bytes read. */
export function readAt(from: number, bytes: Uint8Array, position: number): number {
  for (let at = 0; at < bytes.length;) {
    const read = readSync(from, bytes, at, Math.min(maxBytes, bytes.length - at), position + at)
    if (read === 0) throw new Error('a checkpoint was truncated while it was read')
    at += read
  }
  return bytes.length
}

export function bytesOf(words: Int32Array): Uint8Array {
  return new Uint8Array(words.buffer, words.byteOffset, words.byteLength)
}
