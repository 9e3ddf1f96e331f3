/** The bit field that holds the id of one part of a state. A field of width 0 is 0 in every state. */
export interface PackedField {
  readonly word: number
  readonly shift: number
  readonly bits: number
  /** A mask of `bits` ones, not shifted. */
  readonly mask: number
}

/**
 * Describes how a global state is packed into 32-bit words. Fields do not straddle words. Bit 0 of word 0 is always set, so a zero
 * word marks an empty cell. With `net`, every bit outside the fields can stand for one message in flight.
 */
export interface Layout {
  readonly words: number
  /** Indexed by position in the tuple (`Parts`). With `net`, the fields of the inboxes have width 0. */
  readonly fields: readonly PackedField[]
  /** The mask of message bits in each word, or `undefined` if inboxes are fields. */
  readonly net: readonly number[] | undefined
  /** The number of words in a state's sleep set (`SleepPlan`). */
  readonly asleep: number
}

/** Thrown when a field, the message bits or a buffer is too small. The search continues with a new layout. */
export class Overflow extends Error {}

/**
 * Packs fields with `sizes` values each, and at least `messages` message bits, into few words. Spare bits go to the fields, the
 * largest first, because these are the most likely to grow.
 */
export function layoutOf(sizes: readonly number[], messages: number | undefined): Layout {
  const minimal = sizes.map(size => bitsFor(size))
  const { words } = packed(minimal, messages)
  const bySize = sizes.map((size, i) => ({ size, i })).filter(one => one.size > 1)
  bySize.sort((a, b) => b.size - a.size || a.i - b.i)
  let widths = minimal
  for (const extra of [2, 1, 1])
    for (const { i } of bySize) {
      const wider = widths.with(i, (widths[i] as number) + extra)
      if ((wider[i] as number) < 31 && packed(wider, messages).words === words) widths = wider
    }
  return packed(widths, messages)
}

function packed(widths: readonly number[], messages: number | undefined): Layout {
  const used: number[] = [1]
  const free = [31]
  const fields: PackedField[] = widths.map(() => ({ word: 0, shift: 0, bits: 0, mask: 0 }))
  const order = widths.map((bits, i) => ({ bits, i })).sort((a, b) => b.bits - a.bits || a.i - b.i)
  for (const { bits, i } of order) {
    if (bits === 0) continue
    if (bits > 31) throw new Error('a part of a state has more than 2^31 values')
    let word = free.findIndex(left => left >= bits)
    if (word < 0) {
      word = free.length
      free.push(32)
      used.push(0)
    }
    const shift = 32 - (free[word] as number)
    const mask = 2 ** bits - 1
    fields[i] = { word, shift, bits, mask }
    free[word] = (free[word] as number) - bits
    used[word] = (used[word] as number) | (mask << shift)
  }
  if (messages === undefined) return { words: used.length, fields, net: undefined, asleep: 0 }
  for (let left = messages - free.reduce((sum, one) => sum + one, 0); left > 0; left -= 32) used.push(0)
  return { words: used.length, fields, net: used.map(one => ~one), asleep: 0 }
}

export function bitsFor(count: number): number {
  return count <= 1 ? 0 : 32 - Math.clz32(count - 1)
}
