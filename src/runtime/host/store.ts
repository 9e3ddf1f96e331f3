import { createHash } from 'node:crypto'
import path from 'node:path'
import type { NodeId } from '../../core/machine.ts'
import type { NodeState, Stack } from '../../core/stack.ts'
import { decodeKept, encodeKept } from '../../trace/events.ts'
import type { Json } from '../../trace/values.ts'
import { type Files, realFiles, replaceFile } from './files.ts'
import { PortError } from './host.ts'

/** What a node finds on its disk. */
export interface Kept {
  /** How often the node was started before. */
  readonly incarnation: number
  /** Absent in its first life, and when the life before ended before it had anything to keep. */
  readonly state?: NodeState
}

/** The durable state of one node, in one file of its state folder: `kept_<nodeid>`. */
export interface Store {
  readonly file: string
  readonly kept: Kept
  /** On disk under its final name when this returns, or the old state still is and this throws a `PortError`. */
  readonly save: (state: NodeState) => void
}

const version = 1
const largest = 16 * 1024 * 1024

/** The state that a file holds is not usable. Starting without it could break what earlier lives promised. */
export class StoreError extends Error {
  constructor(file: string, why: string) {
    super(`${file}: ${why}`)
    this.name = 'StoreError'
  }
}

/** The file is whole, but its state is not of the types that the spec has now. */
export class MisfitError extends StoreError {
  constructor(file: string, why: string) {
    super(file, `was stored by another spec: ${why}`)
  }
}

/** Durable fields by machine, as a file has them. */
export type Stored = Readonly<Record<string, Readonly<Record<string, Json>>>>

/** What to start with instead of what is stored, or why not at all. */
type Adapt = (stored: Stored) => Stored | string

export interface StoreOptions {
  readonly adapt?: Adapt
  readonly files?: Files
  /** For a node that can rejoin without its state: a damaged file is renamed instead of refused, and this logs it. */
  readonly onDamage?: (text: string) => void
}

/**
 * Opens a node's store and counts this start in it. A missing file is a first start; a damaged one is never that in silence,
 * since a node that forgets its ring sequence may reuse a ring id.
 */
export function openStore(folder: string, stack: Stack, self: NodeId, options: StoreOptions = {}): Store {
  const { files = realFiles } = options
  try {
    files.makeFolder(folder)
  } catch (error) {
    throw new StoreError(folder, `cannot be made: ${(error as Error).message}`)
  }
  const file = path.join(folder, `kept_${self}`)
  const kept = load(file, stack, self, options)
  const incarnation = kept.incarnation
  const write = (state: NodeState | undefined) => {
    const content = { node: self, lives: incarnation + 1, kept: state ? encodeKept(stack, state) : null }
    try {
      const text = sealed(content)
      if (Buffer.byteLength(text) > largest) throw new RangeError(`more than ${largest} bytes would not be read again`)
      replaceFile(files, file, text)
    } catch (error) {
      throw new PortError(`${file}: the state cannot be saved: ${(error as Error).message}`, { cause: error })
    }
  }
  write(kept.state)
  return { file, kept, save: write }
}

interface Content {
  readonly node: NodeId
  readonly lives: number
  readonly kept: Stored | null
}

/** One line of JSON for people to read, and over exactly these bytes a checksum, for the disk's mistakes. */
function sealed(content: Content): string {
  const line = JSON.stringify({ muster: 'kept', version, ...content })
  return `${line}\n${createHash('sha256').update(line).digest('hex')}\n`
}

function load(file: string, stack: Stack, self: NodeId, options: StoreOptions): Kept {
  const { adapt = stored => stored, files = realFiles } = options
  const text = contentOf(files, file)
  if (text === undefined) return { incarnation: 0 }
  const [line = '', sum = ''] = text.split('\n')
  if (`${line}\n${sum}\n` !== text || createHash('sha256').update(line).digest('hex') !== sum)
    return setAside(file, options)
  const content = JSON.parse(line) as Content & { readonly version: number }
  if (content.version !== version) throw new StoreError(file, `is of version ${content.version}, not ${version}`)
  if (content.node !== self) throw new StoreError(file, `belongs to node ${content.node}, not to node ${self}`)
  if (content.kept === null) return { incarnation: content.lives }
  const stored = adapt(content.kept)
  if (typeof stored === 'string') throw new MisfitError(file, stored)
  const state = decodeKept(stack, stored)
  if ('why' in state) throw new MisfitError(file, [state.path.slice(2).join('.'), state.why].filter(Boolean).join(': '))
  return { incarnation: content.lives, state }
}

function setAside(file: string, { files = realFiles, onDamage }: StoreOptions): Kept {
  const damaged = 'is damaged: its checksum does not match'
  const advice = 'Move it away and start this node while the others are running: it then joins them without its state'
  if (!onDamage) throw new StoreError(file, `${damaged}. ${advice}`)
  try {
    files.rename(file, `${file}.damaged`)
  } catch (error) {
    throw new StoreError(file, `${damaged}, and it cannot be renamed: ${(error as Error).message}`)
  }
  onDamage(`${file} ${damaged}. It is kept as ${file}.damaged; this node rejoins without its state`)
  return { incarnation: 0 }
}

function contentOf(files: Files, file: string): string | undefined {
  try {
    const size = files.size(file)
    if (size === undefined) return undefined
    if (size > largest) throw new StoreError(file, `is longer than ${largest} bytes`)
    return files.read(file)
  } catch (error) {
    if (error instanceof StoreError) throw error
    throw new StoreError(file, `cannot be read: ${(error as Error).message}`)
  }
}
