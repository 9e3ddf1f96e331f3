import type nearley from 'nearley'

/** The items of a repetition so far. An Earley parser keeps every prefix of it, so the prefixes share their items. */
class Items {
  readonly before: Items | readonly unknown[]
  readonly last: unknown

  constructor(before: Items | readonly unknown[], last: unknown) {
    this.before = before
    this.last = last
  }
}

function toArray(part: unknown): unknown {
  if (!(part instanceof Items)) return part
  const reversed: unknown[] = []
  let rest: Items['before'] = part
  for (; rest instanceof Items; rest = rest.before) reversed.push(rest.last)
  return [...rest, ...reversed.reverse()]
}

/** nearley copies the array of `x:*` or `x:+` for each item, which takes quadratic time and memory. These rules build it once, for its user. */
export function withLinearRepetitions(grammar: nearley.CompiledRules): nearley.CompiledRules {
  const isStep = ({ name, symbols }: nearley.ParserRule): boolean => name.includes('$ebnf$') && symbols[0] === name
  const repetitions = new Set<unknown>(grammar.ParserRules.filter(isStep).map(one => one.name))
  const ParserRules = grammar.ParserRules.map((rule): nearley.ParserRule => {
    if (isStep(rule)) return { ...rule, postprocess: ([before, last]) => new Items(before, last) }
    if (!rule.symbols.some(one => repetitions.has(one))) return rule
    const { postprocess = parts => parts } = rule
    return { ...rule, postprocess: (parts, ...more) => postprocess(parts.map(toArray), ...more) }
  })
  return { ...grammar, ParserRules }
}
