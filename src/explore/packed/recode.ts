import type { Parts } from '../state/parts.ts'
import type { Codec, Message } from './codec.ts'
import { type Heap, slot } from './heap.ts'
import { type Backend, linkKernel } from './kernels.ts'
import type { Layout, PackedField } from './layout.ts'
import { logWords, range } from './macros.ts'

/** Returns a function that converts the first `count` states of a heap's log from one layout to another. */
export function recoder(heap: Heap, old: Codec, to: Codec, parts: Parts, engine: Backend): (count: number) => void {
  const text = recodeText(old, to)
  const kernel = text === undefined ? undefined : linkKernel(text, engine, heap.backing, {})
  return count => {
    heap.reserveLog(count * Math.max(logWords(old.layout), logWords(to.layout)))
    if (kernel) kernel.recode?.(count)
    else recode(heap.words, heap.words[slot.log] as number, count, old, to, parts)
  }
}

/** Converts the log at `base` in place, and preserves the parents. */
function recode(words: Int32Array, base: number, count: number, old: Codec, to: Codec, parts: Parts): void {
  const [from, into] = [logWords(old.layout), logWords(to.layout)]
  const state = new Int32Array(parts.width)
  const packed = new Int32Array(to.layout.words)
  // A log that grows is converted from its end, so that no state is overwritten before it is read.
  const backwards = into > from
  for (let i = 0; i < count; i++) {
    const index = backwards ? count - 1 - i : i
    const parent = words[base + index * from + old.layout.words] as number
    to.encode(old.decode(words, base + index * from, state), packed, 0)
    words.set(packed, base + index * into)
    words[base + index * into + to.layout.words] = parent
  }
}

/**
 * Generates the kernel `recode(count)`, which does the same by shifting fields and runs of message bits. Returns `undefined` if only
 * one of the layouts has message bits.
 */
function recodeText(old: Codec, to: Codec): string | undefined {
  if ((old.layout.net === undefined) !== (to.layout.net === undefined)) return undefined
  return recodeFieldsText(old.layout, to.layout, runs(old, to))
}

/** Generates `recode(count)` from the two layouts and the moves of message bits, if there are any. */
export function recodeFieldsText(old: Layout, to: Layout, moves: ReturnType<typeof runs> = []): string {
  const [from, into] = [logWords(old), logWords(to)]
  const terms = range(to.words).map(k => [...(k === 0 ? ['1'] : []), ...fieldTerms(old, to, k)])
  for (const { word, target, mask, by } of moves) {
    const bits = `(w${word} & ${mask})`
    terms[target]?.push(by === 0 ? bits : by > 0 ? `(${bits} << ${by})` : `(${bits} >>> ${-by})`)
  }
  const backwards = into > from
  return `
fn recode(count) {
  let L = H[${slot.log}]; let i = 0;
  while (i < count) {
    let index = ${backwards ? 'count - 1 - i' : 'i'};
    let a = L + index * ${from}; let b = L + index * ${into};
    ${range(old.words)
      .map(k => `let w${k} = H[a + ${k}];`)
      .join(' ')}
    let parent = H[a + ${old.words}];
    ${terms.map((one, k) => `H[b + ${k}] = ${one.length === 0 ? '0' : one.join(' | ')};`).join(' ')}
    H[b + ${to.words}] = parent;
    i = i + 1;
  }
  return 0;
}`
}

function fieldTerms(old: Layout, to: Layout, word: number): string[] {
  return to.fields.flatMap((field, i) => {
    const oldField = old.fields[i] as PackedField
    if (field.word !== word || field.bits === 0 || oldField.bits === 0) return []
    return [`(((w${oldField.word} >>> ${oldField.shift}) & ${oldField.mask}) << ${field.shift})`]
  })
}

/** Groups the message bits that move by the same distance between the same pair of words. */
function runs(old: Codec, to: Codec): { word: number; target: number; mask: number; by: number }[] {
  const found = new Map<string, { word: number; target: number; mask: number; by: number }>()
  for (const [bit, message] of old.messages.entries()) {
    if (!message) continue
    const next = to.bit((message as Message).to, (message as Message).input)
    const [word, target, by] = [bit >>> 5, next >>> 5, (next & 31) - (bit & 31)]
    const name = `${word} ${target} ${by}`
    const mask = (found.get(name)?.mask ?? 0) | (1 << (bit & 31))
    found.set(name, { word, target, mask, by })
  }
  return [...found.values()]
}
