import { alternatives } from '../core/lists.ts'
import type { Token } from './token.ts'

/** The part of nearley's Earley columns that is read here. */
export interface Column {
  readonly index: number
  readonly states: readonly State[]
  readonly scannable: readonly State[]
}
interface State {
  readonly rule: Rule
  readonly dot: number
  /** The column where the rule began. */
  readonly reference: number
}
export type GrammarSymbol = string | { readonly literal?: string; readonly type?: string }
export interface Rule {
  readonly name: string
  readonly symbols: readonly GrammarSymbol[]
}
export type Rules = Readonly<Record<string, readonly Rule[]>>

/** The descriptions of nonterminals in error messages. Other nonterminals are expanded to their first symbols. */
const names: Readonly<Record<string, string>> = {
  item: 'a declaration',
  part: 'a part of the machine',
  modelPart: 'a part of the model',
  world: 'a clause of the world',
  act: 'an action',
  fault: 'an action',
  type: 'a type',
  pattern: 'a pattern',
  stmtArm: 'an arm',
  arm: 'an arm',
  field: 'a field',
  stmt: 'a statement',
  ifStmt: 'a statement',
  ret: '`return`',
  link: 'an option of the links',
  any: 'a name',
}
const expressions =
  'expr open impC impO orC orO andC andO notC notO cmp alt add mul unary withx postfix prim source'.split(' ')
const expressionRules: ReadonlySet<string> = new Set(expressions)

const kinds: Readonly<Record<string, string>> = {
  name: 'a name',
  Name: 'a name in upper case',
  number: 'a number',
  text: 'a string in double quotes',
  code: 'code in backquotes',
  duration: 'a duration such as 5s',
  float: 'a number',
}

const operators: ReadonlySet<string> = new Set(
  'implies or and == != < <= > >= in not subset meets is ?? + - * / div mod & with . ['.split(' '),
)
/** A longer list of expected tokens is truncated. */
const maxAlternatives = 6

/** Describes the expected tokens, as in "an operator, a statement or `}`". */
export function expectedIn(column: Column, rules: Rules): string {
  const found = new Set<string>()
  const seen = new Set<string>()
  const expand = (symbol: GrammarSymbol): void => {
    if (typeof symbol !== 'string') {
      found.add(symbol.literal === undefined ? (kinds[symbol.type as string] as string) : symbol.literal)
      return
    }
    const name = expressionRules.has(symbol) ? 'an expression' : names[symbol]
    if (name !== undefined) found.add(name)
    else if (!seen.has(symbol)) {
      seen.add(symbol)
      for (const rule of rules[symbol] ?? [])
        for (const next of rule.symbols) {
          expand(next)
          if (typeof next !== 'string' || !isNullable(rules, next)) break
        }
    }
  }
  for (const { rule, dot, reference } of column.states) {
    const next = rule.symbols[dot]
    if (next !== undefined && (reference < column.index || column.index === 0)) expand(next)
  }
  return phrase([...found])
}

function isNullable(rules: Rules, name: string): boolean {
  return (rules[name] ?? []).some(rule => rule.symbols.length === 0)
}

function phrase(found: readonly string[]): string {
  const hits = found.filter(one => operators.has(one)).length
  const kept = hits < 4 ? found : found.filter(one => !operators.has(one) && one !== '(')
  const words = kept.map(one => (one.includes(' ') || one.startsWith('`') ? one : `\`${one}\``)).sort(wordsFirst)
  if (hits >= 4) words.unshift('an operator')
  const shown = words.length > maxAlternatives ? [...words.slice(0, maxAlternatives - 1), 'something else'] : words
  if (shown.length === 0) return 'nothing more'
  return alternatives(shown)
}

/** Sorts descriptions before quoted tokens. */
function wordsFirst(a: string, b: string): number {
  return Number(a.startsWith('`')) - Number(b.startsWith('`'))
}

/** Whether a token can come next. */
export function accepts(column: Column, token: Token): boolean {
  return column.scannable.some(({ rule, dot }) => {
    const symbol = rule.symbols[dot] as Exclude<GrammarSymbol, string>
    return symbol.type === undefined ? symbol.literal === token.text : symbol.type === token.type
  })
}

/** Whether a name could come next. */
export function wantsName(column: Column): boolean {
  return column.scannable.some(({ rule, dot }) => (rule.symbols[dot] as Exclude<GrammarSymbol, string>).type === 'name')
}

/** Whether this literal token could come next. */
export function wants(column: Column, literal: string): boolean {
  return column.scannable.some(
    ({ rule, dot }) => (rule.symbols[dot] as Exclude<GrammarSymbol, string>).literal === literal,
  )
}
