import type { Diagnostic, Span } from '../core/diagnostic.ts'
import { type Column, expectedIn, wants, wantsName } from './expected.ts'
import { foreignFunction } from './hints/names.ts'
import { type Attempt, commaOrCaseHint, missingComma, misspelt } from './hints/repairs.ts'
import { idiomHintAt } from './hints/syntax.ts'
import type { Token } from './token.ts'

interface ParseFailure extends Attempt {
  readonly column: Column
  readonly file: string
}

/** Reports the expected tokens at a syntax error, with a hint if a common mistake explains it. */
export function syntaxError(stuck: ParseFailure): Diagnostic {
  const { tokens, at, column, rules, file } = stuck
  const token = tokens[at]
  const expected = `expected ${expectedIn(column, rules)}`
  if (!token)
    return {
      severity: 'error',
      code: 'MU002',
      message: `unexpected end of file: ${expected}`,
      file,
      span: endOf(tokens),
      ...unclosed(stuck),
    }
  const error = { severity: 'error', file, span: token.span } as const
  const shown = `\`${token.text.length > 40 ? `${token.text.slice(0, 37)}...` : token.text}\``
  if (token.text === 'use' && wants(column, 'machine')) {
    return lateUse(file, token.span)
  }
  const hint =
    methodHint(stuck) ?? misspelt(stuck) ?? (token.type === 'op' ? undefined : missingComma(stuck)) ?? idiomHint(stuck)
  const asName = token.type === 'word' && wantsName(column) && /^(:|=|:=|,|\))$/.test(tokens[at + 1]?.text ?? '')
  if (hint && !asName) return { ...error, code: 'MU001', message: `${expected}, found ${shown}`, hint }
  const meant = expressionWords.has(token.text) || (statementWords.has(token.text) && startsLine(tokens, at))
  if (token.type === 'word' && wantsName(column) && !meant) {
    return {
      ...error,
      code: 'MU008',
      message: `${shown} is a reserved word, so it cannot be a name: ${expected}`,
    }
  }
  return { ...error, code: 'MU001', message: `${expected}, found ${shown}`, ...hintFor(token, stuck) }
}

export function lateUse(file: string, span: Span): Diagnostic {
  const message = '`use` must precede all declarations'
  return { severity: 'error', code: 'MU012', message, file, span, hint: 'move it to the top of the file' }
}

const statementWords: ReadonlySet<string> = new Set(
  'let var if for while when match return emit send arm cancel become assert ignore'.split(' '),
)

const expressionWords: ReadonlySet<string> = new Set(['if', 'forall', 'exists', 'no', 'not', 'match', 'true', 'false'])

function hintFor(token: Token, stuck: ParseFailure): { readonly hint?: string } {
  const { column, tokens, at } = stuck
  if (/^==?$/.test(token.text) && wants(column, ':=')) return { hint: '`:=` assigns a variable, `==` compares' }
  if (token.text === '=' && wants(column, '==')) return { hint: '`==` compares' }
  if (token.text === ':=' && wants(column, '=')) return { hint: '`=` initialises, `:=` assigns' }
  if (comparisons.has(token.text) && wants(column, 'and'))
    return { hint: 'comparisons do not chain: write `a < b and b < c`' }
  if ((quantifiers.has(token.text) || token.text === 'if') && wants(column, '('))
    return { hint: 'put parentheses around it' }
  if (isItemStart(tokens, at)) return unclosed(stuck)
  const hint = commaOrCaseHint(stuck) ?? missingComma(stuck)
  if (hint) return { hint }
  const outer = startsLine(tokens, at - 1) && /^(on|routine|fn|machine|stack|model)$/.test(tokens[at - 1]?.text ?? '')
  return outer && wants(column, ':=') ? unclosed(stuck) : {}
}

/** `xs.push(x)`, `xs.forall(…)`. */
function methodHint({ tokens, at }: ParseFailure): string | undefined {
  const open = tokens[at]?.text === '(' ? at : at + 1
  if (tokens[open]?.text !== '(' || tokens[open - 2]?.text !== '.') return undefined
  const name = tokens[open - 1]?.text ?? ''
  return (
    foreignFunction(name) ??
    `there are no methods: write \`${name}(…)\`; a property reads a node's function as \`n.${name}\``
  )
}

/** A hint for an idiom of another language. An omission at the end of a line is detected at the first token of the next. */
function idiomHint({ tokens, at, column }: ParseFailure): string | undefined {
  const textOf = (part: readonly Token[]) =>
    part.map((one, i) => (one.span.end === part[i + 1]?.span.start ? one.text : `${one.text} `))
  const lineOf = (i: number) =>
    tokens.slice(Math.max(0, i - 60), i + 60).filter(one => one.span.line === tokens[i]?.span.line)
  const line = lineOf(at)
  const [texts, place] = [textOf(line), line.indexOf(tokens[at] as Token)]
  const wanted = (sign: string) => wants(column, sign)
  const here = idiomHintAt(texts.slice(0, place).join(''), texts.slice(place).join(''), wanted)
  const complete = wanted('}') || wanted('machine')
  return here ?? (place === 0 && !complete ? idiomHintAt(textOf(lineOf(at - 1)).join(''), '', wanted) : undefined)
}

const comparisons: ReadonlySet<string> = new Set(['==', '!=', '<', '<=', '>', '>=', 'in', 'subset', 'meets'])
const quantifiers: ReadonlySet<string> = new Set(['forall', 'exists', 'no'])

/** A hint that names the innermost unclosed bracket. */
function unclosed({ tokens, from, at }: ParseFailure): { readonly hint?: string } {
  const last = openBrackets(tokens, from, at).at(-1)
  return last ? { hint: `the \`${last.text}\` of line ${last.span.line} is not closed` } : {}
}

function openBrackets(tokens: readonly Token[], from: number, to: number): Token[] {
  const open: Token[] = []
  for (let i = from; i < to; i++) {
    const token = tokens[i] as Token
    if (token.type !== 'op') continue
    if ('([{'.includes(token.text)) open.push(token)
    else if (')]}'.includes(token.text)) open.pop()
  }
  return open
}

/** The empty span after the last token. */
function endOf(tokens: readonly Token[]): Span {
  const last = tokens.at(-1)
  if (!last) return { start: 0, end: 0, line: 1, column: 1 }
  const lines = last.text.split('\n')
  const tail = (lines.at(-1) as string).length
  const column = lines.length > 1 ? tail + 1 : last.span.column + tail
  return { start: last.span.end, end: last.span.end, line: last.span.line + lines.length - 1, column }
}

/** The keywords that begin a declaration, each with the type of token that must follow it. */
const itemWords: Readonly<Record<string, Token['type']>> = {
  use: 'name',
  export: 'name',
  const: 'name',
  fn: 'name',
  scenario: 'text',
  type: 'Name',
  epoch: 'Name',
  opaque: 'Name',
  signal: 'Name',
  ordered: 'name',
  base: 'name',
  part: 'name',
  message: 'Name',
  machine: 'Name',
  monitor: 'Name',
  stack: 'Name',
  model: 'Name',
  mutant: 'Name',
}

function startsLine(tokens: readonly Token[], at: number): boolean {
  const before = tokens[at - 1]
  return before === undefined || before.span.line < (tokens[at] as Token).span.line
}

function isItemStart(tokens: readonly Token[], at: number): boolean {
  const token = tokens[at]
  if (!token || !Object.hasOwn(itemWords, token.text) || !startsLine(tokens, at)) return false
  if (token.text === 'type' && tokens[at - 1]?.text === 'ordered') return false
  if (token.text === 'ordered') return tokens[at + 1]?.text === 'type'
  if (token.text === 'base') return tokens[at + 1]?.text === 'model' && !startsLine(tokens, at + 1)
  if (token.text === 'part') return tokens[at + 1]?.text === 'of'
  return tokens[at + 1]?.type === itemWords[token.text]
}

/** The token indices of the declarations that begin a line outside all brackets. */
export function itemStarts(tokens: readonly Token[]): number[] {
  const starts: number[] = []
  let depth = 0
  for (const [i, token] of tokens.entries()) {
    if (depth === 0 && isItemStart(tokens, i)) starts.push(i)
    if (token.type !== 'op') continue
    if ('([{'.includes(token.text)) depth++
    else if (')]}'.includes(token.text)) depth = Math.max(0, depth - 1)
  }
  return starts
}

/**
 * Error recovery: finds the next declaration that begins a line and is not indented further than the failed one (an `fn` may also be a
 * member of a machine). It may begin the line of the error, since an unclosed bracket makes the parser fail only after the first word of
 * the next declaration.
 */
export function nextItem(
  tokens: readonly Token[],
  { from, at }: { readonly from: number; readonly at: number },
): number | undefined {
  const indent = tokens[from]?.span.column ?? 1
  const begins = (i: number) => (tokens[i] as Token).span.column <= indent && isItemStart(tokens, i)
  const line = tokens[at]?.span.line
  let first = at
  while (first - 1 > from && tokens[first - 1]?.span.line === line) first--
  if (first > from && first < at && begins(first) && openBrackets(tokens, from, first).length > 0) return first
  for (let next = Math.max(at, from + 1); next < tokens.length; next++) if (begins(next)) return next
  return undefined
}
