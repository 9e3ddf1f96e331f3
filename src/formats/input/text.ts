/* Bytes become text here, by the `decode` of the WHATWG's Encoding Standard: UTF-8, unless a byte order mark says otherwise. */

import { isUtf8 } from 'node:buffer'
import { getBOMEncoding, legacyHookDecode, TextDecoder } from '@exodus/bytes/encoding-lite.js'
import { withoutEscapes } from '../ansi.ts'

/** The lines of a larger chunk would live long enough to reach the garbage collector's old generation. */
const maxChunkBytes = 2 ** 15

/** Decodes the start of a file to recognise its kind, or a file in which any bytes are allowed. An invalid byte becomes U+FFFD. */
export function lossyTextIn(bytes: Uint8Array, declared?: string): string {
  return legacyHookDecode(bytes, declared)
}

/** Decodes a whole text. `declared` names the encoding that the text itself declares. Throws with the line and column of a bad byte. */
export function textIn(bytes: Uint8Array, declared?: string, otherRemedy = ''): string {
  const text = lossyTextIn(bytes, declared)
  const nul = text.indexOf('\0')
  if (nul >= 0)
    throw new Error(
      `${positionOf(text, nul)} is a NUL, so the file is not text, or is UTF-16 without a byte order mark. Save it as UTF-8`,
    )
  const replaced = text.indexOf('\ufffd')
  // Valid UTF-8 may have that character of its own.
  if (replaced < 0 || isUtf8(bytes)) return text
  const encoding = utf16Of(bytes) ? 'UTF-16' : 'UTF-8'
  throw new Error(`${positionOf(text, replaced)} is not valid ${encoding}. Save the file as UTF-8${otherRemedy}`)
}

function positionOf(text: string, at: number): string {
  const lines = text.slice(0, at).split(/\r\n?|\n/)
  return `line ${lines.length}, column ${(lines.at(-1)?.length ?? 0) + 1}`
}

/** Decodes the output of a program, which may be a part of a log, and removes its terminal escape sequences. */
export function outputIn(bytes: Uint8Array): string {
  return withoutEscapes(lossyTextIn(bytes))
}

/** The form of UTF-16 that a byte order mark announces, if any. */
export function utf16Of(head: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
  const encoding = getBOMEncoding(head)
  return encoding === null || encoding === 'utf-8' ? undefined : encoding
}

/**
 * Normalises a log to bytes with a line feed after each line. PowerShell and Notepad save UTF-16, and old editors end lines with a
 * carriage return alone. Other bytes are unchanged, since each program that writes to a log has an encoding of its own.
 */
export async function* decoded(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let isFirst = true
  let decoder: InstanceType<typeof TextDecoder> | undefined
  let endsWithCr: boolean | undefined
  for await (const piece of pieces) {
    if (piece.length === 0) continue
    const encoding = isFirst ? utf16Of(piece) : undefined
    isFirst = false
    if (encoding) decoder = new TextDecoder(encoding)
    const plain = decoder ? Buffer.from(decoder.decode(piece, { stream: true })) : piece
    // The first chunk with a line end determines the convention.
    if (endsWithCr === undefined && (plain.includes(13) || plain.includes(10))) endsWithCr = !plain.includes(10)
    const bytes = endsWithCr ? plain.map(byte => (byte === 13 ? 10 : byte)) : plain
    for (let at = 0; at < bytes.length; at += maxChunkBytes) yield bytes.subarray(at, at + maxChunkBytes)
  }
}
