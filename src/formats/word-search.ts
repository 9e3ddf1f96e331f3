/** Whether the bytes between two offsets contain one of some words. */
export type WordSearch = (bytes: Uint8Array, from: number, until: number) => boolean

const byteValues = 256
const [unknown, found] = [0, -1]

/**
 * Builds a search for hundreds of Latin-1 words, which a regular expression would try one by one. It is the automaton of Aho and
 * Corasick: its state is the longest prefix of a word with which the bytes so far end. A transition is computed when it is first taken.
 */
export function wordSearch(words: readonly string[]): WordSearch {
  const wanted = new Set(words)
  if (wanted.has('')) return () => true
  const prefixes = [...new Set(['', ...words.flatMap(word => Array.from(word, (_, i) => word.slice(0, i)))])]
  /** A state is the offset of its row in `transitions`. No state has the row 0. */
  const states = new Map(prefixes.map((prefix, i) => [prefix, (i + 1) * byteValues]))
  const transitions = new Int32Array((prefixes.length + 1) * byteValues)

  function follow(state: number, byte: number): void {
    const text = prefixes[state / byteValues - 1] + String.fromCharCode(byte)
    const suffixes = Array.from(text, (_, i) => text.slice(i))
    const longest = suffixes.find(one => states.has(one)) ?? ''
    transitions[state + byte] = suffixes.some(one => wanted.has(one)) ? found : (states.get(longest) as number)
  }

  return (bytes, from, until) => {
    const table = transitions
    let state = byteValues
    for (let at = from; ; follow(state, bytes[at] as number)) {
      // The inner loop is faster without a call, so the outer one computes the missing transitions.
      let next = state
      for (; at < until; at++) {
        next = table[(state + (bytes[at] as number)) | 0] as number
        if (next <= unknown) break
        state = next
      }
      if (next !== unknown) return next === found
    }
  }
}
