import { withoutEscapes } from '../ansi.ts'

/** The encoding of a text, as detected from its first bytes. */
type Encoding = 'utf-16le' | 'utf-16be' | 'bytes'

/** The lines of a larger chunk would live long enough to reach the garbage collector's old generation. */
const maxChunkBytes = 2 ** 15

/**
 * Normalises a text to bytes with a line feed after each line. PowerShell and Notepad save UTF-16, and old editors end lines with a
 * carriage return alone. Other encodings are unchanged, since corosync's output is ASCII in all of them.
 */
export async function* decoded(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let encoding: Encoding | undefined
  let decoder: InstanceType<typeof TextDecoder> | undefined
  let endsWithCr: boolean | undefined
  for await (const piece of pieces) {
    if (piece.length === 0) continue
    encoding ??= encodingOf(piece)
    if (encoding !== 'bytes') decoder ??= new TextDecoder(encoding)
    const plain = decoder ? Buffer.from(decoder.decode(piece, { stream: true })) : piece
    // The first chunk with a line end determines the convention.
    if (endsWithCr === undefined && (plain.includes(13) || plain.includes(10))) endsWithCr = !plain.includes(10)
    const bytes = endsWithCr ? plain.map(byte => (byte === 13 ? 10 : byte)) : plain
    for (let at = 0; at < bytes.length; at += maxChunkBytes) yield bytes.subarray(at, at + maxChunkBytes)
  }
}

/** Decodes a whole text, and removes its byte order mark. */
export function textIn(bytes: Uint8Array): string {
  const encoding = encodingOf(bytes)
  return new TextDecoder(encoding === 'bytes' ? 'utf-8' : encoding).decode(bytes)
}

/** Decodes the output of a program, and removes its terminal escape sequences. */
export function outputIn(bytes: Uint8Array): string {
  return withoutEscapes(textIn(bytes))
}

export function encodingOf(head: Uint8Array): Encoding {
  const [first, second, third, fourth] = head
  if ((first === 0xff && second === 0xfe) || (second === 0 && fourth === 0 && first !== 0)) return 'utf-16le'
  if ((first === 0xfe && second === 0xff) || (first === 0 && third === 0 && second !== 0)) return 'utf-16be'
  return 'bytes'
}
