/** A growable array of 32-bit integers. */
export class IntList {
  #values: Int32Array
  size = 0

  constructor(capacity = 64) {
    this.#values = new Int32Array(Math.max(64, capacity))
  }

  /** A view of the contents, which is valid until the next `push`. */
  get values(): Int32Array {
    return this.#values.subarray(0, this.size)
  }

  push(value: number): void {
    if (this.size === this.#values.length) {
      const wider = new Int32Array(this.size * 2)
      wider.set(this.#values)
      this.#values = wider
    }
    this.#values[this.size++] = value
  }

  at(i: number): number {
    return this.#values[i] as number
  }
}
