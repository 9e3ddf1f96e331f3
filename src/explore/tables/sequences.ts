/** Interns arrays of integers of any length, and keeps them. Ids count from 0 in order of insertion. */
export class Sequences {
  readonly all: (readonly number[])[] = []
  /** Open addressing: a hash and an id, counted from 1, in each slot. */
  #slots = new Int32Array(128)
  #items = 0

  get bytes(): number {
    return this.#slots.byteLength + 56 * this.all.length + 8 * this.#items
  }

  id(items: readonly number[]): number {
    let hash = items.length
    for (let i = 0; i < items.length; i++) {
      hash = Math.imul(hash ^ (items[i] as number), 0x9e3779b1)
      hash ^= hash >>> 15
    }
    const slots = this.#slots
    const mask = slots.length - 2
    let at = (2 * hash) & mask
    for (; slots[at + 1] !== 0; at = (at + 2) & mask) {
      const id = (slots[at + 1] as number) - 1
      if (slots[at] === hash && equal(this.all[id] as readonly number[], items)) return id
    }
    slots[at] = hash
    slots[at + 1] = this.all.push(items)
    this.#items += items.length
    if (4 * this.all.length > slots.length) this.#grow()
    return this.all.length - 1
  }

  #grow(): void {
    const old = this.#slots
    const slots = new Int32Array(2 * old.length)
    const mask = slots.length - 2
    for (let from = 0; from < old.length; from += 2) {
      if (old[from + 1] === 0) continue
      let at = (2 * (old[from] as number)) & mask
      while (slots[at + 1] !== 0) at = (at + 2) & mask
      slots[at] = old[from] as number
      slots[at + 1] = old[from + 1] as number
    }
    this.#slots = slots
  }
}

function equal(a: readonly number[], b: readonly number[]): boolean {
  if (a.length !== b.length) return false
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false
  return true
}
