import type { Features } from './features.ts'
import { firstPrivate, privateOffset, privateStride } from './heap.ts'
import type { Layout } from './layout.ts'

/** The size of a successor's record in the buffer: the state, its hash, its parent and its sleep set. */
export function recordWords(layout: Layout): number {
  return layout.words + 2 + layout.asleep
}
/** The size of a state in the log: the state, then its parent's index + 1, whose sign bit means that it is not to be expanded. */
export function logWords(layout: Layout): number {
  return layout.words + 1
}

/** An entry starts with three words: its flags, the id of its signals for monitors, and the entry for a crash during the step. */
export const entryHead = 3
export const flag = {
  /** The step does not change the node. */
  idle: 1,
  /** The step has no successor, because of a runtime error in the spec or an unhandled input. */
  stop: 2,
  /** The node goes down, and the messages in flight to it are lost. */
  clear: 4,
} as const

/** The values that are cached instead of an entry for a delivery that is not enabled. */
export const noEntry = {
  /** The delivery does not change the node, and the message is never removed. */
  noOp: -1,
  /** An `await` leaves the message in flight. It does not hold back timers. */
  waits: -2,
} as const

/** Returns the words of a state that hold fields. An entry is applied to them by XOR. */
export function fieldWords(layout: Layout): number[] {
  return range(layout.words).filter(word => layout.fields.some(one => one.bits > 0 && one.word === word))
}
/** Returns the words of a state that hold message bits. An entry is applied to them by OR. */
export function netWords(layout: Layout): number[] {
  return layout.net ? range(layout.words).filter(word => layout.net?.[word] !== 0) : []
}
/** The size of an entry: its head, the XOR masks, and then either the OR masks or one parcel id per node. */
export function entryWords(layout: Layout, { links, nodes }: Features): number {
  return entryHead + fieldWords(layout).length + (layout.net ? netWords(layout).length : links ? nodes : 0)
}

export function range(n: number): number[] {
  return [...Array(n).keys()]
}

/** Generates code that hashes a state into `h`. The high bits select the bucket, and the low bits are the tag. */
export function hashText(word: (k: number) => string, words: number): string {
  const mixed = range(words).map(k => `h = (h ^ ${word(k)}) * 0x9E3779B1; h = h ^ (h >>> 15);`)
  return `let h = 0; ${mixed.join(' ')} h = h * 0x85EBCA6B; h = h ^ (h >>> 13);`
}

/** The size of the direct-mapped cache of recent successors. Most successors hit it and need no lookup in the table. */
export const recentStates = 8192
/** The size of one state in that cache. It is a power of two, so that states are aligned with cache lines. */
export function recentWords(layout: Layout): number {
  return 2 ** Math.ceil(Math.log2(layout.words))
}

/** Generates the address at which that cache holds a state with this hash. */
function recentAtText(layout: Layout, hash: string): string {
  return `recent + (${hash} & ${recentStates - 1}) * ${recentWords(layout)}`
}

/** Generates the owner of a hash. The hash is mixed again, since using its bits directly would leave some buckets empty. */
export function ownerText(hash: string, owners: number): string {
  return `((${hash} * 0x2C1B3C6D >>> 16) * ${owners} >>> 16)`
}

/** Generates branch-free code that appends a successor to the buffer unless it was recently seen. `words` and `asleep` are kernel expressions. */
export function emitText(layout: Layout, words: readonly string[], asleep: readonly string[]): string {
  const w = layout.words
  const all = range(w)
  return `{
    ${all.map(k => `let v${k} = ${words[k]};`).join(' ')}
    ${hashText(k => `v${k}`, w)}
    ${all.map(k => `H[bn + ${k}] = v${k};`).join(' ')}
    H[bn + ${w}] = h; H[bn + ${w + 1}] = parent;
    ${asleep.map((set, i) => `H[bn + ${w + 2 + i}] = ${set};`).join(' ')}
    let c = ${recentAtText(layout, 'h')};
    let same = zero(${all.map(k => `(H[c + ${k}] ^ v${k})`).join(' | ')});
    ${all.map(k => `H[c + ${k}] = v${k};`).join(' ')}
    bn = bn + ${recordWords(layout)} - same * ${recordWords(layout)}; skipped = skipped + same;
  }`
}

/**
 * Generates code that takes back all that `expand` has produced for the state `parent`, which may be wrong after a cache miss, and lists
 * that state in the region `todo` for the next pass.
 */
export function postponeText(layout: Layout, todo: number): string {
  const { events, postponed } = privateOffset
  return `
    while (bn > start) { bn = bn - ${recordWords(layout)}; H[${recentAtText(layout, `H[bn + ${layout.words}]`)}] = 0; }
    skipped = skippedBefore; H[me + ${events}] = eventsBefore;
    let place = H[me + ${postponed}]; H[H[${todo}] + place] = parent; H[me + ${postponed}] = place + 1;`
}

/** Generates the value of a field, for a state whose words are the locals `${name}0`, `${name}1`, … */
export function fieldText(layout: Layout, at: number, name: string): string {
  return fieldsText(layout, [at], name)
}

/** Generates the combined value of adjacent fields, with the first in the low bits. */
export function fieldsText(layout: Layout, at: readonly [number, ...number[]], name: string): string {
  const bits = at.reduce((sum, one) => sum + (layout.fields[one]?.bits ?? 0), 0)
  const first = layout.fields[at[0]]
  if (!first || bits === 0) return '0'
  const word = `${name}${first.word}`
  const mask = 2 ** bits - 1
  return first.shift === 0 ? `(${word} & ${mask})` : `((${word} >>> ${first.shift}) & ${mask})`
}

/** The kernel that looks up a pair in a `PairMap` by open addressing. It returns the value, or 0. */
export const findText = `
fn find(region, a, b) {
  let base = H[region];
  let mask = H[base];
  let p = (a ^ 0x9E3779B9) * 0x85EBCA6B ^ (b + 0x7F4A7C15) * 0xC2B2AE35;
  p = (p ^ (p >>> 15)) * 0x2C1B3C6D;
  p = (p ^ (p >>> 12)) & mask;
  let at = base + 2 + p * 3;
  let v = H[at + 2];
  while (v != 0 && !(H[at] == a && H[at + 1] == b)) {
    p = (p + 1) & mask;
    at = base + 2 + p * 3;
    v = H[at + 2];
  }
  return v;
}`

/** The kinds of cache miss. A kernel records a miss as its kind and up to three arguments. */
// biome-ignore format: a table of constants
export const missing = {
  delivery: 1, own: 2, item: 3, spend: 4, shape: 5, changes: 6, choices: 7, added: 8, monitorSteps: 9, paused: 10,
} as const
/** The maximum number of notes of one kind per worker. Further misses recur after the recorded ones are filled. */
export const maxNotes = 4096
export const noteWords = 4

/**
 * Generates a function that appends a note of four words to a region of the worker. `count` is the offset of the private slot that
 * counts all notes, including dropped ones, and `region` is the slot of the first worker's region.
 */
export function noteFnText(name: string, count: number, region: number): string {
  return `
fn ${name}(a, b, c, d) {
  ${meText}
  let n = H[me + ${count}];
  if (n < ${maxNotes}) {
    let at = H[${region} + worker] + n * ${noteWords};
    H[at] = a; H[at + 1] = b; H[at + 2] = c; H[at + 3] = d;
  }
  H[me + ${count}] = n + 1;
  return 0;
}`
}

/** Declares `worker`, the number of the executing worker, and `me`, the address of its private slots. */
export const meText = `let worker = who(); let me = ${firstPrivate} + worker * ${privateStride};`
