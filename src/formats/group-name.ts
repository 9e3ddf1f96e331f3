import { isUtf8 } from 'node:buffer'

/** The size of `cpg_name`. A name is any bytes: Pacemaker's end in a NUL. */
export const longestGroup = 128

/** As in PEP 383: U+DC80 to U+DCFF stand for the bytes 0x80 to 0xFF, so that text can name any group. */
const escapeBase = 0xdc00
const escapes = /([\udc80-\udcff])/u

/** Encodes a name as UTF-8, apart from escaped bytes. Returns `undefined` if it has any other lone surrogate. */
export function groupBytes(name: string): Buffer | undefined {
  const pieces = name.split(escapes)
  if (pieces.some((piece, i) => i % 2 === 0 && /\p{Surrogate}/u.test(piece))) return undefined
  return Buffer.concat(
    pieces.map((piece, i) => (i % 2 === 0 ? Buffer.from(piece) : Buffer.of(piece.charCodeAt(0) - escapeBase))),
  )
}

/** A name that is not UTF-8 has all its bytes above 0x7F escaped. */
export function groupText(bytes: Buffer): string {
  if (isUtf8(bytes)) return bytes.toString()
  return String.fromCharCode(...[...bytes].map(byte => (byte < 0x80 ? byte : escapeBase + byte)))
}
