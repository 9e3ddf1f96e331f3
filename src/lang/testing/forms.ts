import nearley from 'nearley'
import { accepts, type Column, type Rule } from '../expected.ts'
import grammar from '../grammar.gen.ts'
import { lex } from '../lexer.ts'

const rules = grammar.ParserRules as readonly Rule[]
/** The nonterminals as which an example in the manual may parse. */
const pieces = ['file', 'part', 'stmt', 'expr', 'type', 'modelPart', 'world', 'act']

/** The grammar, with each tree replaced by the numbers of the rules that it is made of. */
const counting = nearley.Grammar.fromCompiled({
  ParserStart: 'piece',
  ParserRules: [...rules, ...pieces.map(name => ({ name: 'piece', symbols: [name] }))].map((rule, i) => ({
    name: rule.name,
    symbols: [...rule.symbols],
    postprocess: (parts: unknown[]) => [i, ...parts.filter(Array.isArray)],
  })),
} as nearley.CompiledRules)

/** The alternatives and optional parts of the grammar that none of these texts uses. */
export function formsMissingIn(texts: Iterable<string>): string[] {
  const used = new Set([...texts].flatMap(rulesOf))
  return rules
    .filter(({ name }, i) => !used.has(i) && !/\$ebnf\$\d+$/.test(name))
    .map(
      ({ name, symbols }) =>
        `${name} -> ${symbols.map(one => (typeof one === 'string' ? one : (one.literal ?? one.type))).join(' ')}`,
    )
}

/** The rules that a text uses; none if it does not parse. */
function rulesOf(text: string): number[] {
  const waiting = lex(text, '').tokens.toReversed()
  const next = () => {
    const { table, current } = parser as unknown as { table: Column[]; current: number }
    const token = waiting.at(-1)
    return token && accepts(table[current] as Column, token) ? waiting.pop() : undefined
  }
  const lexer = { next, reset: () => {}, save: () => ({}) } as unknown as nearley.Lexer
  const parser: nearley.Parser = new nearley.Parser(counting, { lexer })
  parser.feed('')
  return waiting.length > 0 ? [] : parser.results.flat(Number.POSITIVE_INFINITY)
}
