/** Literal strings, of which every match of a pattern contains at least one. */
type Words = readonly string[]

/**
 * Builds a fast prefilter that accepts every line that one of the patterns matches, and few others. It searches for the
 * literal strings that the patterns require.
 */
export function quickTest(patterns: readonly RegExp[]): RegExp {
  const words = [...new Set(patterns.flatMap(requiredWords))]
  return new RegExp(words.map(word => word.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')).join('|'))
}

/** Many programs share their patterns. */
const analysed = new WeakMap<RegExp, Words>()

/** The result includes the empty string, which is in every line, if the pattern requires no literal or is not understood. */
export function requiredWords(pattern: RegExp): Words {
  const words = analysed.get(pattern) ?? wordsIn(pattern)
  analysed.set(pattern, words)
  return words
}

function wordsIn(pattern: RegExp): Words {
  if (/[iuv]/.test(pattern.flags)) return ['']
  const tokens = pattern.source.match(token) ?? []
  let next = 0

  function alternatives(): Words {
    const words = [...sequence()]
    while (tokens[next++] === '|') words.push(...sequence())
    return words
  }

  function sequence(): Words {
    let best: Words = ['']
    let run = ''
    for (let one = tokens[next]; one !== undefined && one !== '|' && one !== ')'; one = tokens[next]) {
      next++
      const inner = one.startsWith('(') ? alternatives() : undefined
      const times = quantifier.test(tokens[next] ?? '') ? tokens[next++] : undefined
      const optional = times !== undefined && /^(?:[?*]|\{0)/.test(times)
      const character = literal.exec(one)?.[0].at(-1)
      run = character === undefined || optional ? '' : run + character
      best = rarer(best, inner && !optional && !lookaround.test(one) ? inner : [run])
      if (times !== undefined) run = ''
    }
    return best
  }
  return alternatives()
}

const token =
  /\[(?:\\.|[^\]\\])*\]|\\(?:x\w{2}|u\w{4}|c\w|k<\w+>|\d+|.)|\((?:\?(?:<\w+>|<?[=!]|:))?|(?:[?*+]|\{\d+,?\d*\})\??|./gs
const quantifier = /^(?:[?*+]|\{\d)/
const lookaround = /^\(\?<?[=!]/
const literal = /^(?:[^.^$([\\]|\\\W)$/

/** Picks the more selective set, by its most common word. A word with a capital is rarer than its length suggests. */
function rarer(one: Words, other: Words): Words {
  const rarity = (words: Words) => Math.min(...words.map(word => word.length + (/[A-Z].{4}/.test(word) ? 8 : 0)))
  return rarity(other) > rarity(one) ? other : one
}
