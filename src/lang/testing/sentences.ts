import type { Random } from '../../core/random.ts'
import type { GrammarSymbol, Rule } from '../expected.ts'
import grammar from '../grammar.gen.ts'
import { reserved } from '../lexer.ts'

/** Random sentences of the grammar, as lists of tokens. */
export interface Sentences {
  /** Derives a sentence from a rule. `branches` limits the depth of branching, and `tokens` is a soft limit on the length. */
  readonly sentence: (from: string, size: { readonly branches: number; readonly tokens: number }) => string[]
}

const rules = grammar.ParserRules as unknown as readonly Rule[]

/** The contextual keywords, which are the likeliest cause of an ambiguity. */
const contextual = [
  ...new Set(
    rules
      .flatMap(rule => rule.symbols)
      .flatMap(symbol => (typeof symbol === 'object' && symbol.literal !== undefined ? [symbol.literal] : []))
      .filter(word => /^[a-z]\w*$/i.test(word) && !reserved.has(word)),
  ),
]
const samples: Readonly<Record<string, readonly string[]>> = {
  name: ['a', 'b', '_', ...contextual],
  Name: ['A', 'B'],
  number: ['0', '1', '1_000'],
  float: ['1.0'],
  duration: ['5s'],
  text: ['"t"'],
  code: ['`c`'],
}

export function sentences(random: Random): Sentences {
  const byName = new Map<string, Rule[]>()
  for (const rule of rules) byName.set(rule.name, [...(byName.get(rule.name) ?? []), rule])
  const heights = heightsOf(byName)
  const height = (rule: Rule) =>
    1 + Math.max(0, ...rule.symbols.map(symbol => (typeof symbol === 'string' ? (heights.get(symbol) ?? 0) : 0)))
  let tokensLeft = 0
  const derive = (symbol: GrammarSymbol, branches: number): string[] => {
    if (typeof symbol !== 'string') {
      tokensLeft--
      return [symbol.literal ?? random.pick(samples[symbol.type as string] as readonly string[])]
    }
    const all = byName.get(symbol) as readonly Rule[]
    const least = heights.get(symbol)
    const rule = random.pick(branches > 0 && tokensLeft > 0 ? all : all.filter(one => height(one) === least))
    const left = rule.symbols.length > 1 ? branches - 1 : branches
    return rule.symbols.flatMap(one => derive(one, left))
  }
  return {
    sentence: (from, { branches, tokens }) => {
      tokensLeft = tokens
      return derive(from, branches)
    },
  }
}

/** The minimum height of a derivation tree for each nonterminal, used to end a derivation that has reached its limits. */
function heightsOf(byName: ReadonlyMap<string, readonly Rule[]>): Map<string, number> {
  const heights = new Map<string, number>()
  for (let changed = true; changed;) {
    changed = false
    for (const [name, all] of byName)
      for (const rule of all) {
        const height =
          1 +
          Math.max(
            0,
            ...rule.symbols.map(symbol =>
              typeof symbol === 'string' ? (heights.get(symbol) ?? Number.POSITIVE_INFINITY) : 0,
            ),
          )
        if (height < (heights.get(name) ?? Number.POSITIVE_INFINITY)) {
          heights.set(name, height)
          changed = true
        }
      }
  }
  return heights
}
