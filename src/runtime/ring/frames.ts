const header = 4

/** A heartbeat is a length that no frame has, with no body. It shows that the sender is alive. */
export const heartbeat = Buffer.alloc(header, 0xff)

/** Prefixes the bytes with their length, as four bytes in big endian. */
export function frame(bytes: Uint8Array): Buffer {
  const framed = Buffer.allocUnsafe(header + bytes.length)
  framed.writeUInt32BE(bytes.length)
  framed.set(bytes, header)
  return framed
}

/** Returns a parser that takes chunks of a stream and yields the completed frames. It must not be used after `'too long'`. */
export function frameReader(longest: () => number): (chunk: Buffer) => Generator<Buffer | 'too long'> {
  const head = Buffer.alloc(header)
  let filling = head
  let filled = 0
  return function* (chunk) {
    for (let at = 0; ;) {
      const copied = chunk.copy(filling, filled, at)
      at += copied
      filled += copied
      if (filled < filling.length) return
      const full = filling
      filling = head
      filled = 0
      if (full !== head) yield full
      else if (head.equals(heartbeat)) continue
      else if (head.readUInt32BE() > longest()) return yield 'too long'
      else filling = Buffer.allocUnsafe(head.readUInt32BE())
    }
  }
}
