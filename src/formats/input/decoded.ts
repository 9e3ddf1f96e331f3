import { withoutEscapes } from '../ansi.ts'

/** What a text is written in, by how it begins. */
type Encoding = 'utf-16le' | 'utf-16be' | 'bytes'

/** The lines of a larger piece would live long enough to reach the collector's old generation. */
const mostAtOnce = 2 ** 15

/**
 * The bytes of a text with a line feed at the end of each line. PowerShell and Notepad save UTF-16, old editors end lines with
 * a carriage return alone. Other encodings pass as they are: what corosync writes is ASCII in all of them.
 */
export async function* decoded(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let encoding: Encoding | undefined
  let decoder: InstanceType<typeof TextDecoder> | undefined
  let returns: boolean | undefined
  for await (const piece of pieces) {
    if (piece.length === 0) continue
    encoding ??= encodingOf(piece)
    if (encoding !== 'bytes') decoder ??= new TextDecoder(encoding)
    const plain = decoder ? Buffer.from(decoder.decode(piece, { stream: true })) : piece
    // By the first piece that has either.
    if (returns === undefined && (plain.includes(13) || plain.includes(10))) returns = !plain.includes(10)
    const bytes = returns ? plain.map(byte => (byte === 13 ? 10 : byte)) : plain
    for (let at = 0; at < bytes.length; at += mostAtOnce) yield bytes.subarray(at, at + mostAtOnce)
  }
}

/** A whole text, without the mark that some editors put before it. */
export function textIn(bytes: Uint8Array): string {
  const encoding = encodingOf(bytes)
  return new TextDecoder(encoding === 'bytes' ? 'utf-8' : encoding).decode(bytes)
}

/** The same for the output of a program, which may have colours. */
export function outputIn(bytes: Uint8Array): string {
  return withoutEscapes(textIn(bytes))
}

export function encodingOf(head: Uint8Array): Encoding {
  const [first, second, third, fourth] = head
  if ((first === 0xff && second === 0xfe) || (second === 0 && fourth === 0 && first !== 0)) return 'utf-16le'
  if ((first === 0xfe && second === 0xff) || (first === 0 && third === 0 && second !== 0)) return 'utf-16be'
  return 'bytes'
}
