import { editDistance } from '../../core/edit-distance.ts'
import { earley, type Start } from '../earley.ts'
import type { Rules } from '../expected.ts'
import { lex } from '../lexer.ts'
import { near } from '../near.ts'
import type { Token } from '../token.ts'

/** A failed parse: `from` is the index of its first token, and `at` that of the unexpected one. */
export interface Attempt {
  readonly start: Start
  readonly tokens: readonly Token[]
  readonly from: number
  readonly at: number
  readonly rules: Rules
}

// A repair is only proposed if the parser gets further with it.

/** Suggests a keyword for a misspelt one. The previous token is tried too, since `sned` can still begin an assignment. */
export function misspelt(attempt: Attempt): string | undefined {
  const words = wordsOf(attempt.rules)
  for (const at of [attempt.at, attempt.at - 1]) {
    const token = attempt.tokens[at]
    if (!token || token.type === 'word' || at < attempt.from || !/^[a-z]{2}/i.test(token.text)) continue
    const maxEdits = token.text.length < 6 ? 1 : 2
    const meant = near(token.text, words)
      .filter(word => editDistance(token.text.toLowerCase(), word.toLowerCase(), 3) <= maxEdits)
      .slice(0, 3)
      .find(word => repairParses(attempt, at, 1, word))
    if (meant)
      return at === attempt.at ? `did you mean \`${meant}\`?` : `did you mean \`${meant}\` for \`${token.text}\`?`
  }
  return undefined
}

export function missingComma(attempt: Attempt): string | undefined {
  const { tokens, at } = attempt
  const foreign = tokens[at]?.text === 'if' || /^(lambda|new)$/.test(tokens[at - 1]?.text ?? '')
  return !foreign && repairParses(attempt, at, 0, ',')
    ? `a comma is missing before \`${tokens[at]?.text.slice(0, 40)}\``
    : undefined
}

/** Suggests a fix for a superfluous comma, or for a name in the wrong case. */
export function commaOrCaseHint(attempt: Attempt): string | undefined {
  const { tokens, at } = attempt
  const { text, type } = tokens[at] as Token
  if (text === ',') return repairParses(attempt, at, 1, '') ? 'remove this comma' : undefined
  if (tokens[at - 1]?.text === ',' && repairParses(attempt, at - 1, 1, '')) return `remove the comma before \`${text}\``
  if (type !== 'name' && type !== 'Name') return undefined
  const [first, rest] = [text.charAt(0), text.slice(1)]
  const other =
    type === 'name' ? first.toUpperCase() + rest : /[a-z]/.test(rest) ? first.toLowerCase() + rest : text.toLowerCase()
  if (!repairParses(attempt, at, 1, other)) return undefined
  return `this name must begin in ${type === 'name' ? 'upper' : 'lower'} case: \`${other}\``
}

function repairParses({ start, tokens, from, at: stuck }: Attempt, at: number, removed: number, text: string): boolean {
  const edited = tokens.slice(from, stuck + 2).toSpliced(at - from, removed, ...lex(text, '').tokens)
  const outcome = earley(start, edited, { from: 0, to: edited.length })
  return outcome.kind === 'parsed' || (outcome.kind === 'stuck' && outcome.at === edited.length)
}

function wordsOf(rules: Rules): Set<string> {
  const symbols = Object.values(rules).flatMap(all => all.flatMap(rule => rule.symbols))
  return new Set(
    symbols.flatMap(symbol =>
      typeof symbol === 'object' && /^\w/.test(symbol.literal ?? '') ? (symbol.literal ?? []) : [],
    ),
  )
}
