/** A table of integers with a row for each id, which grows on demand. A cell is 0 until it is set. */
export class Rows {
  readonly #width: number
  #cells = new Int32Array(0)

  constructor(width: number) {
    this.#width = width
  }

  get bytes(): number {
    return this.#cells.byteLength
  }

  get(id: number, column: number): number {
    const at = id * this.#width + column
    return at < this.#cells.length ? (this.#cells[at] as number) : 0
  }

  set(id: number, column: number, value: number): void {
    const at = id * this.#width + column
    if (at >= this.#cells.length) {
      const wider = new Int32Array(2 * (id + 32) * this.#width)
      wider.set(this.#cells)
      this.#cells = wider
    }
    this.#cells[at] = value
  }
}
