import { isUtf8 } from 'node:buffer'
import { encodingOf, textIn } from './decoded.ts'

/** `exact`: the text is to be stored, so no byte may become U+FFFD. */
export type Fidelity = 'exact' | 'lossy'

const declaration = /^(<\?xml\s[^>]*?encoding\s*=\s*)(["'](?:iso[-_]?8859-1|latin-?1|(windows-1252|cp1252))["'])/i
/** 0x80 to 0x9f of windows-1252. Some releases of Node decode that encoding as ISO-8859-1. */
const windows = '€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ'

/** Decodes a text in the encoding of its XML declaration. With `exact`, invalid UTF-8 throws an error with line and column. */
export function xmlTextIn(given: Uint8Array, fidelity: Fidelity): string {
  if (encodingOf(given) !== 'bytes') return textIn(given)
  const bytes = Buffer.from(given.buffer, given.byteOffset, given.length)
  const [declared, before, name = '', isWindows] = declaration.exec(bytes.toString('latin1', 0, 200)) ?? []
  if (declared !== undefined) {
    const rest = bytes.toString('latin1', declared.length)
    // The text will be written as UTF-8, so the declaration is changed. The padding preserves the columns.
    const head = `${before}${'"UTF-8"'.padEnd(name.length)}`
    return head + (isWindows ? rest.replace(/[\x80-\x9f]/g, one => windows.charAt(one.charCodeAt(0) - 0x80)) : rest)
  }
  if (fidelity === 'exact' && !isUtf8(bytes))
    throw new Error(
      `${firstInvalid(bytes)} is not valid UTF-8. Save the file as UTF-8, or begin it with <?xml version="1.0" encoding="ISO-8859-1"?> if it is that`,
    )
  return textIn(bytes)
}

function firstInvalid(bytes: Buffer): string {
  const repaired = Buffer.from(bytes.toString())
  const at = repaired.findIndex((byte, i) => byte !== bytes[i])
  const lines = new TextDecoder().decode(bytes.subarray(0, at), { stream: true }).split(/\r\n?|\n/)
  return `line ${lines.length}, column ${(lines.at(-1)?.length ?? 0) + 1}`
}
