import type { Position, Statement } from '../text/lines.ts'
import { ParseError } from '../text/words.ts'

export type ExactStatement = Pick<Statement, 'text' | 'pieces' | 'line' | 'column'>

export const maxCharacters: number = 16 * 2 ** 20
const maxLines = 500_000
const maxStatementLength = 2 ** 20
/** Each line of a wrapped value scans it again. */
const maxWrappedLength = 8192
const unclosed = 'this quotation mark is not closed in its line'

/** Splits a file into statements. Unlike `statementsOf`, which repairs posted texts, it changes no character and guesses nothing. */
export function exactStatementsOf(text: string): readonly ExactStatement[] {
  const lines = text.split(/\r\n?|\n/, maxLines + 1)
  if (text.length > maxCharacters || lines.length > maxLines)
    throw new ParseError({ line: 1, column: 1 }, `a text is limited to 16 MiB and ${maxLines} lines`)
  const lastLine = lines.length - 1
  const statements: ExactStatement[] = []
  let open: ExactStatement | undefined
  /** The rest of the previous lines, from a quotation mark that they leave open. */
  let quoted: { readonly text: string; readonly at: Position } | undefined
  let isXml = false
  for (const [index, raw] of lines.entries()) {
    const whole = raw.trim()
    const at = { line: index + 1, column: raw.search(/\S|$/) + 1 }
    if (whole === '' && quoted) throw new ParseError(quoted.at, unclosed)
    // As in crmsh, an empty line ends a statement even after a backslash. The end of the text does not.
    if (whole === '' && index < lastLine) open = undefined
    if (whole === '' || (whole.startsWith('#') && !open)) continue
    if (!quoted && /^#(?:\s|[^\s=]*=)/.test(whole))
      throw new ParseError(at, 'a comment cannot follow a line that ends with a backslash')
    if (!open) {
      isXml = /^xml\s/.test(whole)
      open = { ...at, text: '', pieces: [] }
      statements.push(open)
    }
    const own = whole.replace(/\\$/, '')
    const before = quoted?.text ?? ''
    const [offset = 0, mistake] = mistakeIn(before + own, isXml) ?? []
    const where = quoted && offset < before.length ? quoted.at : { ...at, column: at.column + offset - before.length }
    quoted = mistake === unclosed && own !== whole ? { text: (before + own).slice(offset), at: where } : undefined
    if (mistake !== undefined && !quoted) throw new ParseError(where, mistake)
    if (quoted && quoted.text.length > maxWrappedLength) throw new ParseError(quoted.at, unclosed)
    open.pieces.push({ ...at, offset: open.text.length })
    // A wrapped value keeps the blanks before the backslash, and loses the indentation after it.
    open.text += quoted ? own : `${own} `
    if (open.text.length > maxStatementLength) throw new ParseError(open, 'this statement is longer than 1 MiB')
    if (own === whole) open = undefined
  }
  if (open) throw new ParseError(open.pieces.at(-1) ?? open, 'the text ends after a backslash, so it may be incomplete')
  return statements
}

function mistakeIn(line: string, isXml: boolean): readonly [offset: number, message: string] | undefined {
  const control = line.search(/[^\t\u0020-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/u)
  if (control >= 0) return [control, 'a CIB cannot hold this control character']
  if (isXml) return undefined
  for (const { 0: found, index } of line.matchAll(/\\\S|"(?:[^"\\]|\\.)*"|'[^']*'|["'\\“”‘’]/g)) {
    if (found === '\\') return [index, 'a backslash must end the line; put a value with spaces into quotation marks']
    if (found === '"' || found === "'") return [index, unclosed]
    if (found.length === 1) return [index, 'expected a straight quotation mark']
  }
  return undefined
}
