import type { Diagnostic } from '../core/diagnostic.ts'
import { count } from '../core/lists.ts'
import { attachComments, docLine } from './comments.ts'
import { earley, maxTokens, type Outcome, type Start } from './earley.ts'
import { lex } from './lexer.ts'
import { itemStarts, lateUse, nextItem, syntaxError } from './syntax-error.ts'
import type { Token } from './token.ts'
import type { Expr, FileTree, Item, Use } from './tree.ts'

export interface Parsed {
  /** Absent when there is any error. */
  readonly tree: FileTree | undefined
  /** Sorted by position. */
  readonly diagnostics: readonly Diagnostic[]
  /** The tokens of each declaration, for hashing (`bareTexts`), if they are cached. */
  readonly bare?: readonly string[]
}

/** Deeper trees would overflow the stack in recursive traversals. */
const maxTreeDepth = 400
/** Parsing stops after this many errors. */
const maxErrors = 50
const maxCharacters = 2_000_000

/**
 * Parses one file, and never throws on invalid input. After an error it resumes at the next declaration that begins a line, so that one
 * pass reports several errors.
 */
export function parse(text: string, file: string): Parsed {
  if (text.length > maxCharacters)
    return { tree: undefined, diagnostics: [tooLarge(file, nowhere, 'file', `${count(maxCharacters)} characters`)] }
  const lexed = lex(text, file)
  const state: ParseState = { start: 'file', file, tokens: lexed.tokens, found: [...lexed.diagnostics] }
  const { uses, items } = readItems(state)
  if (state.found.length > 0) return { tree: undefined, diagnostics: sorted(state) }
  const span = { start: 0, end: text.length, line: 1, column: 1 }
  const { comments, gaps } = attachComments(lexed, documentedStarts(items))
  const tree: FileTree = { kind: 'file', doc: lexed.headDoc.map(docLine), uses, items, comments, gaps, span }
  return { tree, diagnostics: [] }
}

/** Parses one expression, as a command line or a test has them. Never throws. */
export function parseExpr(
  text: string,
  file = 'expression',
): { readonly expr: Expr | undefined; readonly diagnostics: readonly Diagnostic[] } {
  const { tokens, diagnostics } = lex(text, file)
  const state: ParseState = { start: 'expr', file, tokens, found: [...diagnostics] }
  const outcome = isTooDeep(state) ? undefined : earley('expr', tokens, { from: 0, to: tokens.length })
  if (outcome) reportOutcome(state, outcome, 0)
  const expr = outcome?.kind === 'parsed' && state.found.length === 0 ? (outcome.tree as Expr) : undefined
  return { expr, diagnostics: sorted(state) }
}

interface ParseState {
  readonly start: Start
  readonly file: string
  readonly tokens: readonly Token[]
  readonly found: Diagnostic[]
}

function sorted(state: ParseState): Diagnostic[] {
  return state.found.sort((a, b) => a.span.start - b.span.start)
}

function isTooDeep(state: ParseState): boolean {
  return state.found.some(one => one.code === 'MU009')
}

/**
 * Parses each declaration that begins a line separately. This is faster than one Earley parse of the file, which retains all its states.
 * Since the grammar is unambiguous, the resulting tree is the same.
 */
function readItems(state: ParseState): Pick<FileTree, 'uses' | 'items'> {
  const { tokens, found, file } = state
  const uses: Use[] = []
  const items: Item[] = []
  const cuts = itemStarts(tokens)
  for (
    let from: number | undefined = 0;
    from !== undefined && from < tokens.length && !isTooDeep(state) && found.length < maxErrors;
  ) {
    const start = from
    let to: number = cuts.find(cut => cut > start) ?? tokens.length
    let outcome = earley('file', tokens, { from, to })
    if (outcome.kind !== 'parsed' && outcome.kind !== 'long' && to < tokens.length) {
      // The apparent start of the next declaration may belong to this one.
      to = tokens.length
      outcome = earley('file', tokens, { from, to })
    }
    reportOutcome(state, outcome, from)
    if (outcome.kind === 'parsed') {
      const part = outcome.tree as Pick<FileTree, 'uses' | 'items'>
      if (items.length > 0) for (const use of part.uses) found.push(lateUse(file, use.span))
      uses.push(...part.uses)
      items.push(...part.items)
      from = to
    } else from = nextItem(tokens, { from, at: outcome.at })
  }
  return { uses, items }
}

function reportOutcome({ start, file, tokens, found }: ParseState, outcome: Outcome, from: number): void {
  if (outcome.kind === 'parsed') {
    const span = deepNode(outcome.tree)
    if (span) found.push({ ...nestedTooDeeply, file, span })
    return
  }
  const token = tokens[outcome.at]
  if (outcome.kind === 'long')
    found.push(tooLarge(file, token?.span ?? nowhere, 'declaration', `${count(maxTokens)} tokens`))
  else if (outcome.kind === 'deep')
    found.push({ ...nestedTooDeeply, file, span: (token ?? tokens[from])?.span ?? nowhere })
  // The lexer has reported invalid tokens already.
  else if (token?.type !== 'bad') found.push(syntaxError({ ...outcome, start, tokens, from, file }))
}

const nowhere = { start: 0, end: 0, line: 1, column: 1 }
function tooLarge(file: string, span: Diagnostic['span'], what: string, limit: string): Diagnostic {
  return {
    severity: 'error',
    code: 'MU009',
    message: `this ${what} has more than ${limit}`,
    hint: 'split it',
    file,
    span,
  }
}

const nestedTooDeeply = {
  severity: 'error',
  code: 'MU009',
  message: 'this is nested too deeply',
  hint: 'extract a part into a `const` or `fn`',
} as const

/** The start offsets of the nodes that accept doc comments. */
function documentedStarts(items: readonly Item[]): Set<number> {
  const starts = new Set<number>()
  const visit = (part: unknown): void => {
    if (Array.isArray(part)) for (const one of part) visit(one)
    else if (typeof part === 'object' && part !== null) {
      const { doc, span } = part as { doc?: unknown; span?: { start: number } }
      if (doc && span) starts.add(span.start)
      for (const one of Object.values(part)) if (typeof one === 'object') visit(one)
    }
  }
  visit(items)
  return starts
}

interface Visited {
  readonly part: object
  readonly depth: number
}

/** The span of a node that is nested too deeply. The traversal is iterative, since the tree may be as deep as the text is long. */
function deepNode(tree: unknown): Diagnostic['span'] | undefined {
  const waiting: Visited[] = [{ part: tree as object, depth: 0 }]
  for (let next = waiting.pop(); next; next = waiting.pop()) {
    const { part, depth } = next
    const span = (part as { span?: Diagnostic['span'] }).span
    if (depth > maxTreeDepth && span) return span
    for (const [name, one] of Object.entries(part)) {
      if (name === 'span' || typeof one !== 'object' || one === null) continue
      waiting.push({ part: one, depth: Array.isArray(one) ? depth : depth + 1 })
    }
  }
  return undefined
}
