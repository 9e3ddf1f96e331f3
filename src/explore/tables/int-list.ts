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
    if (this.size === this.#values.length) this.#grow()
    this.#values[this.size++] = value
  }

  pushAll(values: Int32Array): void {
    while (this.size + values.length > this.#values.length) this.#grow()
    const all = this.#values
    const at = this.size
    for (let i = 0; i < values.length; i++) all[at + i] = values[i] as number
    this.size += values.length
  }

  #grow(): void {
    const wider = new Int32Array(this.#values.length * 2)
    wider.set(this.#values)
    this.#values = wider
  }

  at(i: number): number {
    return this.#values[i] as number
  }

  set(i: number, value: number): void {
    this.#values[i] = value
  }
}
