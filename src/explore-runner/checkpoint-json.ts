import type { Admit } from '../explore/results/checkpoint.ts'
import type { Saved } from '../explore/results/saved-values.ts'

/** A longer array or object is taken apart. */
const longestPiece = 2 ** 16
/** A shorter value needs less memory when it is parsed than a view of its bytes does. */
const shortestUnparsed = 64

const [quote, backslash, comma, openArray, closeArray, openObject, closeObject] = Buffer.from('"\\,[]{}')

/**
 * Parses the JSON of a checkpoint, which has no white space, in pieces. Its tree would take many times the size of the text, so the
 * items of long arrays in `parts` remain views of `bytes` until they are restored.
 */
export function parseHeader(bytes: Buffer, admit: Admit): unknown {
  let at = 0
  const value = (inParts: boolean, isItem: boolean): unknown => {
    admit(0)
    const [from, first] = [at, bytes[at]]
    const end = endOf(bytes, from)
    if (end === undefined) return first === openArray ? array(inParts) : object(inParts)
    at = end
    return inParts && isItem && first === openObject && end - from >= shortestUnparsed
      ? ({ json: bytes.subarray(from, end) } satisfies Saved)
      : JSON.parse(bytes.toString('utf8', from, end))
  }
  const array = (inParts: boolean): unknown[] => {
    const items: unknown[] = []
    while (bytes[at++] !== closeArray) items.push(value(inParts, true))
    return items
  }
  const object = (inParts: boolean): object => {
    const fields: [string, unknown][] = []
    while (bytes[at++] !== closeObject) {
      const name = value(false, false) as string
      at++
      fields.push([name, value(inParts || name === 'parts', false)])
    }
    return Object.fromEntries(fields)
  }
  return value(false, false)
}

/** The end of the value that begins at `from`, unless it is an array or object that is too long for one piece. */
function endOf(bytes: Buffer, from: number): number | undefined {
  let depth = 0
  for (let at = from; at < bytes.length; at++) {
    if (at - from > longestPiece) return undefined
    const byte = bytes[at]
    if (byte === quote) {
      for (at++; at < bytes.length && bytes[at] !== quote; at++) if (bytes[at] === backslash) at++
      if (depth === 0) return at + 1
    } else if (byte === openArray || byte === openObject) depth++
    else if (byte === closeArray || byte === closeObject) {
      if (depth === 0) return at
      if (--depth === 0) return at + 1
    } else if (byte === comma && depth === 0) return at
  }
  return bytes.length
}
