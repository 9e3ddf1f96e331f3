import type { Diagnostic } from '../core/diagnostic.ts'

interface PrintOptions {
  readonly colour: boolean
}

/**
 * Prints diagnostics in the order of files and positions: `file:line:column: error MU012: message`, the source line with carets, and the
 * hint. The carets allow for tabs, wide characters and combining marks. Control characters of the source are replaced.
 */
export function printDiagnostics(
  diagnostics: readonly Diagnostic[],
  sources: ReadonlyMap<string, string>,
  { colour }: PrintOptions,
): string {
  const paint = (code: number) => (text: string) => (colour ? `\x1b[${code}m${text}\x1b[0m` : text)
  const [bold, dim, red, yellow] = [paint(1), paint(2), paint(31), paint(33)]
  const lines: string[] = []
  const readers = new Map([...sources].map(([file, text]) => [file, lineReader(text)]))
  for (const { severity, code, message, file, span, hint } of [...diagnostics].sort(byPosition)) {
    const mark = severity === 'error' ? red : yellow
    lines.push(`${bold(`${clean(file)}:${span.line}:${span.column}:`)} ${mark(severity)} ${code}: ${clean(message)}`)
    const line = readers.get(file)?.(span.line)
    if (line !== undefined) {
      const { text, carets } = excerpt(line, span.column - 1, span.end - span.start)
      lines.push(`  ${text}`, `  ${mark(carets)}`)
    }
    if (hint !== undefined) lines.push(dim(`  hint: ${clean(hint)}`))
  }
  return lines.map(line => `${line}\n`).join('')
}

/** Lines by their numbers, fastest in rising order. A text may be too large to be split. */
function lineReader(text: string): (line: number) => string | undefined {
  let [at, begin] = [1, 0]
  return line => {
    if (line < at) [at, begin] = [1, 0]
    let end = text.indexOf('\n', begin)
    for (; at < line && end >= 0; at++) {
      begin = end + 1
      end = text.indexOf('\n', begin)
    }
    return at === line ? text.slice(begin, end < 0 ? undefined : end).replace(/\r$/, '') : undefined
  }
}

function byPosition(a: Diagnostic, b: Diagnostic): number {
  if (a.file !== b.file) return a.file < b.file ? -1 : 1
  return a.span.start - b.span.start || (a.code < b.code ? -1 : a.code > b.code ? 1 : 0)
}

const maxWidth = 100
const before = 40

/** A source line, or a window of a long one, and the carets that underline the span. */
function excerpt(line: string, at: number, length: number): { readonly text: string; readonly carets: string } {
  const from = wholeCharacter(line, Math.max(0, Math.min(at - before, line.length - maxWidth)))
  const to = wholeCharacter(line, from + maxWidth)
  const place = line.slice(at, Math.min(Math.max(at, to), at + Math.max(1, length)))
  const carets = '^'.repeat(Math.max(1, columnsOf(clean(place))))
  return { text: clean(line.slice(from, to)), carets: ' '.repeat(columnsOf(clean(line.slice(from, at)))) + carets }
}

/** The nearest index at or before this one that does not split a surrogate pair. */
function wholeCharacter(line: string, index: number): number {
  return index > 0 && /[\uDC00-\uDFFF]/.test(line.charAt(index)) && /[\uD800-\uDBFF]/.test(line.charAt(index - 1))
    ? index - 1
    : index
}

/** Replaces tabs by spaces, and control characters, lone surrogates and bidirectional marks by U+FFFD. */
export function clean(text: string): string {
  return text.replace(/\t/g, '  ').replace(/[\p{Cc}\p{Cs}\u061C\u200E\u200F\u2028-\u202E\u2066-\u2069]/gu, '\uFFFD')
}

const wide: readonly (readonly [number, number])[] = [
  [0x1100, 0x115f],
  [0x2e80, 0xa4cf],
  [0xac00, 0xd7a3],
  [0xf900, 0xfaff],
  [0xfe30, 0xfe6f],
  [0xff00, 0xff60],
  [0xffe0, 0xffe6],
  [0x1f300, 0x1faff],
  [0x20000, 0x3fffd],
]

/** The width on a terminal: East Asian wide characters and emoji take two columns, combining marks none. */
function columnsOf(text: string): number {
  let columns = 0
  for (const character of text) {
    const code = character.codePointAt(0) as number
    if (/[\p{Mn}\p{Me}\p{Cf}]/u.test(character)) continue
    columns += wide.some(([least, most]) => code >= least && code <= most) ? 2 : 1
  }
  return columns
}
