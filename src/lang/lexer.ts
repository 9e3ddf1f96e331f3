import moo from 'moo'
import type { Diagnostic, Span } from '../core/diagnostic.ts'
import { docAbove, docLine, docOfFile, type Lexed, type LexedComment, lexedComment } from './comments.ts'
import { characterHint, fairness } from './hints/syntax.ts'
import { readNumber, readText } from './literals.ts'
import type { Token, TokenType } from './token.ts'

/** The reserved words. Other keywords (`state`, `from`, `timer` …) are contextual and may be used as names. */
export const reserved: ReadonlySet<string> = new Set(
  `let var if then else for in where by while limit when match return emit send to arm cancel become assert ignore and
  or not implies is with div mod subset meets forall exists no true false`.split(/\s+/),
)

const types: readonly TokenType[] = ['word', 'name', 'Name', 'number', 'float', 'duration', 'text', 'code', 'op', 'bad']

/** nearley uses this to recognise token types when it loads the grammar. */
export const tokenTypes = { has: (type: string): boolean => (types as readonly string[]).includes(type) }

const rules = moo.compile({
  space: { match: /[ \t\r\n\uFEFF]+/, lineBreaks: true },
  comment: /\/\/[^\n]*/,
  text: /"(?:\\[^\n]|[^"\\\n])*"?/,
  code: { match: /`[^`]*`?/, lineBreaks: true },
  number: /[0-9][0-9A-Za-z_]*(?:\.[0-9][0-9A-Za-z_]*)?/,
  Name: /[A-Z][A-Za-z0-9_]*/,
  name: /[a-z_][A-Za-z0-9_]*/,
  // biome-ignore format: one line reads better
  op: ['..', ':=', '=>', '~>', '??', '==', '!=', '<=', '>=', '<', '>', '=', '+', '-', '*', '/', '&', '?', '|', '(', ')', '[', ']', '{', '}', ',', ':', '.'],
  bad: { match: /[\uD800-\uDBFF][\uDC00-\uDFFF]|[\s\S]/, lineBreaks: true },
})

/** The limit on reported invalid characters. */
const maxBadCharacters = 20
/** The limit on nested brackets, which protects recursive traversals from stack overflow. */
const maxNesting = 200

/** Splits a text into tokens and comments. Never throws; lexical errors are returned as diagnostics. */
export function lex(text: string, file: string): Lexed {
  const diagnostics: Diagnostic[] = []
  const report = (code: string, span: Span, message: string, hint?: string) =>
    diagnostics.push({ severity: 'error', code, message, file, span, ...(hint === undefined ? {} : { hint }) })
  const tokens: Token[] = []
  const allComments: LexedComment[] = []
  const docs = new Map<number, readonly LexedComment[]>()
  let headDoc: readonly LexedComment[] = []
  let above: LexedComment[] = []
  let afterBlank = false
  let lastLine = 0
  let bad = 0

  rules.reset(text)
  for (const raw of rules) {
    const span: Span = { start: raw.offset, end: raw.offset + raw.text.length, line: raw.line, column: raw.col }
    if (raw.type === 'space') {
      afterBlank = raw.lineBreaks > 1 && tokens.length + allComments.length > 0
      continue
    }
    if (raw.type === 'comment') {
      if (/\r\s*\S/.test(raw.text))
        report(
          'MU003',
          { ...span, end: span.start + raw.text.indexOf('\r') },
          'this line ends with CR alone, so the comment hides the lines after it',
          'convert the line ends to LF or CRLF',
        )
      above.push(lexedComment(raw.text, span, { alone: raw.line > lastLine, afterBlank }))
      allComments.push(above.at(-1) as LexedComment)
    } else {
      if (tokens.length === 0) headDoc = docOfFile(above, { word: raw.text, afterBlank })
      const doc = docAbove(above).filter(entry => !headDoc.includes(entry))
      if (doc.length > 0) docs.set(tokens.length, doc)
      const made = classify(raw.type as string, raw.text, (code, message, hint) => report(code, span, message, hint))
      const continuesBadToken = tokens.at(-1)?.type === 'bad' && tokens.at(-1)?.span.end === span.start
      const repeats = made.type === 'bad' && isReported(diagnostics.at(-1), span, text)
      if (made.type === 'bad' && !continuesBadToken && !repeats && bad++ < maxBadCharacters)
        report('MU003', span, ...badCharacter(raw.text, characterHint(text, span.start)))
      tokens.push({ ...made, span, doc: doc.map(docLine), afterBlank })
      above = []
    }
    afterBlank = false
    lastLine = raw.line + raw.lineBreaks
  }
  if (tokens.length === 0) headDoc = docOfFile(above, undefined)
  const deep = tooDeep(tokens)
  if (deep)
    report(
      'MU009',
      deep.span,
      `more than ${maxNesting} brackets are open here`,
      'extract a part into a `const` or `fn`',
    )
  return { tokens, allComments, headDoc, docs, diagnostics }
}

/** Whether an invalid character follows a reported single quote or `#` on its line, and so belongs to the same error. */
function isReported(last: Diagnostic | undefined, span: Span, text: string): boolean {
  return last?.span.line === span.line && /['#]/.test(text.charAt(last.span.start))
}

function tooDeep(tokens: readonly Token[]): Token | undefined {
  let depth = 0
  for (const token of tokens) {
    if (token.type !== 'op') continue
    if (/^[([{]$/.test(token.text)) depth++
    else if (/^[)\]}]$/.test(token.text)) depth--
    if (depth > maxNesting) return token
  }
  return undefined
}

type Report = (code: string, message: string, hint?: string) => void

/** Gives a raw token its type and value; a malformed one keeps a usable value, so that the parser can go on. */
function classify(type: string, text: string, report: Report): Pick<Token, 'type' | 'text' | 'value'> {
  switch (type) {
    case 'name':
    case 'Name': {
      if (/.[_]/.test(text)) {
        const better = (/[a-z]/.test(text) ? text : text.toLowerCase()).replace(
          /(?<=.)_+([A-Za-z0-9]?)/g,
          (_, next: string) => next.toUpperCase(),
        )
        report(
          'MU010',
          `names must not contain an underscore: ${text}`,
          /^[WS]F_/.test(text) ? fairness : `write \`${better}\``,
        )
      }
      return { type: reserved.has(text) ? 'word' : type, text, value: text }
    }
    case 'number':
      return { ...readNumber(text, report), text }
    case 'text':
      return { type, text, value: readText(text, report) }
    case 'code': {
      const closed = text.length > 1 && text.endsWith('`')
      if (!closed) report('MU011', 'this code has no closing backquote')
      return { type, text, value: closed ? text.slice(1, -1) : text.slice(1) }
    }
    default:
      return { type: type as TokenType, text, value: text }
  }
}

/** Hints for characters that other languages use. */
const characterHints: Readonly<Record<string, string>> = {
  ';': 'statements need no separator',
  '!': 'write `not`, or `!=`',
  "'": 'strings use double quotes',
  '%': 'write `mod`',
  '\\': 'there are no anonymous functions; comprehensions and quantifiers take their place',
}

function badCharacter(text: string, idiomHint: string | undefined): [string, string?] {
  const point = text.codePointAt(0) as number
  const name = `U+${point.toString(16).toUpperCase().padStart(4, '0')}`
  const shown = /[\p{L}\p{N}\p{P}\p{S}]/u.test(text) ? `\`${text}\`` : name
  const hint =
    idiomHint ??
    characterHints[text] ??
    (point > 126 ? 'non-ASCII letters are allowed only in strings and comments' : undefined)
  const message = `invalid character ${shown}`
  return hint === undefined ? [message] : [message, hint]
}
