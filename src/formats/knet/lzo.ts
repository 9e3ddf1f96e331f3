interface Match {
  readonly distance: number
  readonly length: number
  /** The number of literal bytes that follow, 0 to 3. */
  readonly literals: number
}

interface Input {
  readonly bytes: Buffer
  at: number
}

/**
 * Decompresses a raw LZO1X stream. The existing libraries are under the GPL or run only in browsers. Throws if the stream is corrupt
 * or expands to more than `most` bytes.
 */
export function unlzo(packed: Uint8Array, most: number): Uint8Array {
  const input = { bytes: Buffer.from(packed.buffer, packed.byteOffset, packed.length), at: 0 }
  const plain = Buffer.allocUnsafe(most)
  let end = 0
  let literals = input.bytes.readUInt8(0) > 17 ? byte(input) - 17 : 0
  for (;;) {
    if (end + literals > most) throw new RangeError('too long')
    for (let i = 0; i < literals; i++) plain[end++] = byte(input)
    const code = byte(input)
    if (code < 16 && literals === 0) {
      literals = 3 + count(input, code, 15)
      continue
    }
    const match = code >= 16 && code < 64 ? longMatch(input, code) : shortMatch(input, code, literals)
    if (!match) return Buffer.from(plain.subarray(0, end))
    if (match.distance > end || end + match.length > most) throw new RangeError('a match outside the message')
    for (let i = 0; i < match.length; i++, end++) plain[end] = plain[end - match.distance] as number
    literals = match.literals
  }
}

const byte = (input: Input) => input.bytes.readUInt8(input.at++)

/** A count in the bits `mask` of the code; if those are zero, it continues in the next bytes. */
function count(input: Input, code: number, mask: number): number {
  if (code & mask) return code & mask
  for (let sum = mask; ; sum += 255) {
    const next = byte(input)
    if (next !== 0) return sum + next
  }
}

/** The meaning of a code below 16 depends on the number of literals before it. */
function shortMatch(input: Input, code: number, before: number): Match {
  const literals = code & 3
  if (code >= 64) return { distance: (byte(input) << 3) + ((code >> 2) & 7) + 1, length: (code >> 5) + 1, literals }
  const distance = (byte(input) << 2) + (code >> 2) + 1
  return before < 4 ? { distance, length: 2, literals } : { distance: distance + 2048, length: 3, literals }
}

/** Returns `undefined` at the end-of-stream marker. */
function longMatch(input: Input, code: number): Match | undefined {
  const length = 2 + count(input, code, code >= 32 ? 31 : 7)
  const word = byte(input) | (byte(input) << 8)
  const literals = word & 3
  if (code >= 32) return { distance: (word >> 2) + 1, length, literals }
  const beyond = ((code & 8) << 11) + (word >> 2)
  return beyond === 0 ? undefined : { distance: 16_384 + beyond, length, literals }
}
