/** A hash set of integers from 0 to 2^53 - 1, with linear probing. A slot takes eight bytes; the load factor is at most a half. */
export class IntegerSet {
  /** A slot holds its number plus 1, since 0 marks an empty slot. */
  #slots = new Float64Array(64)
  #size = 0

  has(number: number): boolean {
    return this.#slots[this.#slotOf(number + 1)] !== 0
  }

  add(number: number): void {
    const slot = this.#slotOf(number + 1)
    if (this.#slots[slot] !== 0) return
    this.#slots[slot] = number + 1
    this.#size++
    if (2 * this.#size >= this.#slots.length) this.#grow()
  }

  /** Returns the slot that holds the entry, or the empty slot where it belongs. */
  #slotOf(entry: number): number {
    const slots = this.#slots
    const mask = slots.length - 1
    let slot = (entry >>> 0) & mask
    while (slots[slot] !== 0 && slots[slot] !== entry) slot = (slot + 1) & mask
    return slot
  }

  #grow(): void {
    const before = this.#slots
    this.#slots = new Float64Array(2 * before.length)
    for (const entry of before) if (entry !== 0) this.#slots[this.#slotOf(entry)] = entry
  }
}
