import nearley from 'nearley'
import { accepts, type Column, type Rules } from './expected.ts'
import grammar from './grammar.gen.ts'
import { withLinearRepetitions } from './repetitions.ts'
import type { Token } from './token.ts'

export type Outcome =
  | { readonly kind: 'parsed'; readonly tree: unknown }
  /** The token at this index is unexpected. An index past the last token means that the input ended early. */
  | { readonly kind: 'stuck'; readonly at: number; readonly column: Column; readonly rules: Rules }
  /** The Earley column at this token exceeds `maxColumnStates`, so the text is nested too deeply. */
  | { readonly kind: 'deep'; readonly at: number }
  /** The declaration has more than `maxTokens`. */
  | { readonly kind: 'long'; readonly at: number }

export type Start = 'file' | 'expr'

/** Indices of tokens; `to` is exclusive. */
export interface Range {
  readonly from: number
  readonly to: number
}

const compiled = withLinearRepetitions(grammar as unknown as nearley.CompiledRules)
const grammars: Partial<Record<Start, nearley.Grammar>> = {}

/** Builds the grammar lazily, since a run with cached syntax trees parses nothing. */
function grammarOf(start: Start): nearley.Grammar {
  grammars[start] ??= nearley.Grammar.fromCompiled(start === 'file' ? compiled : { ...compiled, ParserStart: 'expr' })
  return grammars[start]
}

/** Columns of the shipped specs hold up to 82 states; each level of right-nested text (`not not …`) adds one to six. */
const maxColumnStates = 1500
/** The parser retains some kilobytes for each token of a declaration. */
export const maxTokens = 50_000

/**
 * Parses a range of tokens. Each token is tested before nearley receives it, because nearley's own error report takes seconds on a long
 * file. Throws if there are two parses, which means that the grammar is ambiguous.
 */
export function earley(start: Start, tokens: readonly Token[], { from, to }: Range): Outcome {
  let at = from
  let deep = false
  let column = undefined as Column | undefined
  const feed = {
    has: () => true,
    reset: () => {},
    save: () => ({}),
    formatError: () => '',
    next: (): Token | undefined => {
      const { table, current } = parser as unknown as { readonly table: readonly Column[]; readonly current: number }
      column = table[current] as Column
      deep = column.states.length > maxColumnStates
      const token = tokens[at]
      if (deep || !token || at >= to || at - from >= maxTokens || !accepts(column, token)) return undefined
      at++
      return token
    },
  }
  const parser = new nearley.Parser(grammarOf(start), { lexer: feed as unknown as nearley.Lexer })
  parser.feed('')
  if (deep) return { kind: 'deep', at: at - 1 }
  if (at < to && at - from >= maxTokens) return { kind: 'long', at: from }
  const results = at === to ? parser.results : []
  if (results.length > 1) throw new Error(`invariant: the grammar gives ${results.length} parses`)
  if (results.length === 1) return { kind: 'parsed', tree: results[0] }
  const { byName } = grammarOf(start) as unknown as { readonly byName: Rules }
  return { kind: 'stuck', at, column: column as Column, rules: byName }
}
