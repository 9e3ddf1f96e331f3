import type { Span } from '../../core/diagnostic.ts'

/** A `key = value` line with the spans of both, or a syntax error. */
type BoothLine =
  | { readonly key: string; readonly value: string; readonly at: Span; readonly valueAt: Span }
  | { readonly wrong: string; readonly hint: string; readonly at: Span }

/** boothd reads this many bytes at once. It treats the rest of a longer line, even a comment, as a separate line. */
const maxLineBytes = 1023
/** Applies to keys as well. */
const maxBytes = 64

/** Parses the lines of a booth.conf as boothd does, and omits blank lines and comments. */
export function boothLines(text: string): BoothLine[] {
  const lines: BoothLine[] = []
  let start = 0
  for (const [i, line] of text.split('\n').entries()) {
    let offset = 0
    for (const piece of pieces(line)) {
      const made = readLine(piece, (from, until) => {
        const [a, b] = [offset + from, offset + until]
        return { start: start + a, end: start + b, line: i + 1, column: a + 1 }
      })
      if (made) lines.push(made)
      offset += piece.length
    }
    start += line.length + 1
  }
  return lines
}

function pieces(line: string): string[] {
  if (Buffer.byteLength(line) < maxLineBytes) return [line]
  const bytes = Buffer.from(line)
  const count = Math.ceil(bytes.length / maxLineBytes)
  return Array.from({ length: count }, (_, i) => bytes.toString('utf8', i * maxLineBytes, (i + 1) * maxLineBytes))
}

function readLine(line: string, span: (from: number, until: number) => Span): BoothLine | undefined {
  const from = line.search(/[^ \t\v\f\r]/)
  if (from < 0 || line[from] === '#') return undefined
  const wrong = (why: string, hint: string, at = from, until = line.trimEnd().length) => ({
    wrong: why,
    hint,
    at: span(at, Math.max(at + 1, until)),
  })
  const key = /^[A-Za-z0-9_-]*/.exec(line.slice(from))?.[0] ?? ''
  if (key === '') {
    const marked = line.charCodeAt(from) === 0xfeff
    const hint = marked
      ? 'save the file without a byte order mark'
      : 'expected `key = value`, or a comment starting with #'
    return wrong('expected a key', hint, from, from + 1)
  }
  const equals = from + key.length + (/^\s*/.exec(line.slice(from + key.length))?.[0].length ?? 0)
  if (line[equals] !== '=')
    return wrong(`expected "=" after "${key}"`, 'expected `key = value`, or a comment starting with #')
  const at = equals + 1 + (/^\s*/.exec(line.slice(equals + 1))?.[0].length ?? 0)
  const read = valueAt(line, at)
  if ('wrong' in read) return wrong(read.wrong, read.hint, at)
  if (Buffer.byteLength(key) > maxBytes || Buffer.byteLength(read.value) > maxBytes)
    return wrong(`boothd accepts values of at most ${maxBytes} bytes`, 'use a shorter path or a wrapper script', at)
  return { key, value: read.value, at: span(from, from + key.length), valueAt: span(at, at + read.length) }
}

function valueAt(
  line: string,
  at: number,
): { value: string; length: number } | { readonly wrong: string; readonly hint: string } {
  const quote = line[at]
  if (quote !== '"' && quote !== "'") {
    const value = line.slice(at).trimEnd()
    return value === '' ? { wrong: 'expected a value', hint: 'remove the line' } : { value, length: value.length }
  }
  const end = line.indexOf(quote, at + 1)
  if (end < 0) return { wrong: 'unterminated quoted value', hint: `close it with ${quote}` }
  if (/^\s*[^\s#]/.test(line.slice(end + 1)))
    return { wrong: 'unexpected text after the quoted value', hint: 'begin a comment with #' }
  return { value: line.slice(at + 1, end), length: end + 1 - at }
}
