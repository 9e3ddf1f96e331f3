import { type Data, MAX_MESSAGE } from './frame.ts'

/** Reassembles the messages of one sender. It retains the payloads without copying them, for at most 32 incomplete messages. */
export interface Reassembly {
  /** Returns the message, still compressed, if this frame completes it. The caller must detect duplicates. */
  readonly add: (frame: Data) => Uint8Array | undefined
  readonly clear: () => void
}

interface Unfinished {
  readonly parts: (Uint8Array | undefined)[]
  missing: number
  size: number
}

const maxUnfinished = 32
const maxFragments = 255
/** Sequence numbers wrap, so fragments further than this from the current number are evicted before their number is reused. */
const seqWindow = 4096

/** The frames of one message; their payloads are views of its payload. */
export function split(message: Omit<Data, 'fragments' | 'fragment'>, mtu: number): Data[] {
  const { node, seq, compression, broadcast, channel } = message
  const fragments = Math.ceil(message.payload.length / mtu)
  if (fragments > maxFragments)
    throw new RangeError(`${message.payload.length} bytes need more than ${maxFragments} fragments of ${mtu}`)
  const frames: Data[] = []
  for (let i = 0; i < fragments; i++) {
    const payload = message.payload.subarray(i * mtu, (i + 1) * mtu)
    const fragment = fragments === 1 ? 0 : i + 1
    frames.push({ kind: 'data', node, seq, compression, broadcast, fragments, fragment, channel, payload })
  }
  return frames
}

export function reassembly(): Reassembly {
  const waiting = new Map<number, Unfinished>()

  function add({ seq, fragments, fragment, payload }: Data): Uint8Array | undefined {
    if (waiting.size > 0) evictFarFrom(seq)
    if (fragments === 1) return payload
    const known = waiting.get(seq)
    const message = known?.parts.length === fragments ? known : begin(seq, fragments)
    if (message.parts[fragment - 1]) return undefined
    message.parts[fragment - 1] = payload
    message.size += payload.length
    message.missing--
    if (message.missing > 0 && message.size <= MAX_MESSAGE) return undefined
    waiting.delete(seq)
    return message.size > MAX_MESSAGE ? undefined : Buffer.concat(message.parts as Uint8Array[], message.size)
  }

  function begin(seq: number, fragments: number): Unfinished {
    const message = { parts: new Array(fragments), missing: fragments, size: 0 }
    waiting.set(seq, message)
    if (waiting.size > maxUnfinished) waiting.delete(waiting.keys().next().value as number)
    return message
  }

  function evictFarFrom(seq: number): void {
    for (const other of waiting.keys()) if (((seq - other + seqWindow) & 0xffff) > 2 * seqWindow) waiting.delete(other)
  }
  return { add, clear: () => waiting.clear() }
}
