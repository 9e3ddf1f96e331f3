/**
 * The binary framing of a node's control socket, in both directions. A frame is a little-endian u32 with the number of bytes that
 * follow, one byte for the kind, and the content. Message bodies are raw bytes, whereas the line protocol uses base64.
 */

/** The kind 1 means `send` towards the node, and `delivery` from it. */
export const frameKind = {
  /** A request, answer or event, as in the line protocol. */
  text: 0,
  /** To the node: a sequence of messages, each prefixed by its length (u32). */
  send: 1,
  viewSend: 2,
  /** From the node: u32 node, u32 pid, u8 length of the group's name, the name, and the body to the end. */
  delivery: 1,
} as const

/** The same limit as for a line. Without base64, every message that fits in a line fits in a frame. */
export const longestFrame = 1_500_000

/** Length and kind. */
export const headSize = 5

/** The size of one write, unless a single frame is larger. */
const blockSize = 64 * 2 ** 10

const emptyBuffer = Buffer.alloc(0)

/** A complete frame. Its content is `bytes` from `from` to `to`, and is valid until the next `push` to its inbox. */
export interface Frame {
  /** -1 for a frame of length 0. */
  readonly kind: number
  readonly bytes: Buffer
  readonly from: number
  readonly to: number
}

/** A message to deliver to the local members of a group. All strings are latin1, one character per byte. */
export interface DeliveryParts {
  readonly group: string
  readonly node: number
  readonly pid: number
  /** The pieces of the body. */
  readonly parts: Iterable<string>
}

/**
 * A receive buffer from which lines or frames are read. It allocates by the bytes received, never by an announced length. Bytes are
 * copied only while an incomplete line or frame is pending, and each only a few times, however small the chunks are.
 */
export class Inbox {
  #buffer: Buffer = emptyBuffer
  #from = 0
  #to = 0
  /** The offset up to which the unread bytes contain no newline. */
  #searched = 0
  /** Whether the buffer belongs to this inbox, rather than to the caller of `push`. */
  #owned = false

  get size(): number {
    return this.#to - this.#from
  }

  /** Adds the first `size` bytes of the chunk. The inbox may refer to the chunk until `release`. */
  push(chunk: Buffer, size = chunk.length): void {
    if (this.size === 0) this.#setBuffer(chunk, 0, size, false)
    else this.#append(chunk, size)
  }

  /** Copies any unread bytes out of the pushed chunk, so that the caller can reuse it. */
  release(): void {
    if (this.size === 0) this.clear()
    else if (!this.#owned) this.moveTo(Buffer.allocUnsafeSlow(2 * this.size))
  }

  clear(): void {
    this.#setBuffer(emptyBuffer, 0, 0, false)
  }

  /** Returns the first bytes as text, without consuming them. */
  peek(most: number): string {
    return this.#buffer.toString('utf8', this.#from, Math.min(this.#to, this.#from + most))
  }

  /** Consumes the next line and returns it without its newline, or `undefined` if it is incomplete or exceeds `longest` bytes. */
  line(longest: number): string | undefined {
    const found = this.#buffer.subarray(this.#searched, this.#to).indexOf(0x0a)
    const end = found < 0 ? this.#to : this.#searched + found
    this.#searched = end
    if (found < 0 || end - this.#from > longest) return undefined
    const line = this.#buffer.toString('utf8', this.#from, end)
    this.#from = this.#searched = end + 1
    return line
  }

  /** The length field of the next frame, or 0 until it has arrived. */
  get announced(): number {
    return this.size < 4 ? 0 : this.#buffer.readUInt32LE(this.#from)
  }

  /** Consumes the next frame if it is complete. */
  frame(): Frame | undefined {
    const length = this.announced
    if (this.size < 4 + length || this.size < 4) return undefined
    const at = this.#from + 4
    this.#from = this.#searched = at + length
    const kind = length === 0 ? -1 : (this.#buffer[at] as number)
    return { kind, bytes: this.#buffer, from: Math.min(at + 1, this.#from), to: this.#from }
  }

  #setBuffer(buffer: Buffer, from: number, to: number, owned: boolean): void {
    // When the content moves to an owned buffer, the search offset moves with it.
    this.#searched = owned ? this.#searched - this.#from + from : from
    this.#buffer = buffer
    this.#from = from
    this.#to = to
    this.#owned = owned
  }

  #append(chunk: Buffer, more: number): void {
    const whole = this.size + more
    if (!this.#owned || this.#to + more > this.#buffer.length) {
      // Compacts in place only if the buffer is at most half full, so that the cost of copying is amortised.
      const reuse = this.#owned && 2 * this.size <= this.#buffer.length && whole <= this.#buffer.length
      this.moveTo(reuse ? this.#buffer : Buffer.allocUnsafeSlow(2 * whole))
    }
    chunk.copy(this.#buffer, this.#to, 0, more)
    this.#to += more
  }

  /** Moves the unread bytes to this buffer, which the inbox then owns. */
  moveTo(to: Buffer): void {
    this.#buffer.copy(to, 0, this.#from, this.#to)
    this.#setBuffer(to, 0, this.size, true)
  }
}

/** Batches frames in one buffer, which `flush` passes to `write`. */
export class FrameWriter {
  readonly #write: (frames: Buffer) => boolean
  #block: Buffer = emptyBuffer
  #from = 0
  #at = 0

  /** `write` returns true if it no longer needs any buffer that it was given. Only then is that memory reused. */
  constructor(write: (frames: Buffer) => boolean) {
    this.#write = write
  }

  /** Bytes since the last flush. */
  get waiting(): number {
    return this.#at - this.#from
  }

  text(json: string): void {
    const size = Buffer.byteLength(json)
    this.#head(frameKind.text, size)
    this.#at += this.#block.write(json, this.#at, 'utf8')
  }

  deliver({ group, node, pid, parts }: DeliveryParts): void {
    let size = 9 + group.length
    for (const part of parts) size += part.length
    this.#head(frameKind.delivery, size)
    const block = this.#block
    block.writeUInt32LE(node, this.#at)
    block.writeUInt32LE(pid, this.#at + 4)
    block[this.#at + 8] = group.length
    this.#at += 9
    this.#at += block.write(group, this.#at, 'latin1')
    for (const part of parts) this.#at += block.write(part, this.#at, 'latin1')
  }

  flush(): void {
    if (this.waiting === 0) return
    // The block is reused where possible, because it is still in the CPU cache.
    const done = this.#write(this.#block.subarray(this.#from, this.#at))
    if (this.#block.length > blockSize) this.#block = emptyBuffer
    if (done) this.#at = 0
    this.#from = this.#at
  }

  /** Reserves space for the whole frame, and writes its header. */
  #head(kind: number, size: number): void {
    const whole = headSize + size
    if (this.#at + whole > this.#block.length) {
      this.flush()
      // Avoids Node's pool of small buffers, which the rest of the block would keep alive.
      this.#block = Buffer.allocUnsafeSlow(Math.max(blockSize, whole))
      this.#from = this.#at = 0
    }
    this.#at = writeHead(this.#block, this.#at, kind, size)
  }
}

export function textFrame(json: string): Buffer {
  const size = Buffer.byteLength(json)
  const frame = Buffer.allocUnsafe(headSize + size)
  frame.write(json, writeHead(frame, 0, frameKind.text, size), 'utf8')
  return frame
}

/** Writes the header of a frame with `size` bytes of content, and returns the offset of the content. */
export function writeHead(to: Buffer, at: number, kind: number, size: number): number {
  to.writeUInt32LE(1 + size, at)
  to[at + 4] = kind
  return at + headSize
}
