import { Breach } from './machine.ts'

/** The limit on the results of one step. */
export const mostBranches = 65_536

/** One result of a step, with the values that its `oneOf` calls returned, in order. */
export interface Branch<T> {
  readonly result: T
  readonly chosen: readonly unknown[]
}

/** The enumeration in progress. A running node has none. */
let current: Choices | undefined

/** Runs a step once for every sequence of choices that it can make, depth first. `step` must catch its own `Breach`. */
export function branchesOf<T>(step: () => T): Branch<T>[] {
  const [outer, choices] = [current, new Choices()]
  const branches: Branch<T>[] = []
  current = choices
  try {
    do branches.push({ result: step(), chosen: choices.chosen })
    while (choices.advance())
    return branches
  } finally {
    current = outer
  }
}

/** Implements `oneOf` at the position `where`. */
export function choose<T>(items: readonly T[], where: string): T {
  if (!current) throw new Breach(where, '`oneOf` works only in the model checker')
  return current.next(items, where)
}

/** An odometer over the choices of a step, whose later digits depend on the earlier ones. */
class Choices {
  chosen: unknown[] = []
  readonly #digits: { index: number; readonly count: number }[] = []
  #branches = 1

  next<T>(items: readonly T[], where: string): T {
    if (items.length === 0) throw new Breach(where, '`oneOf` an empty collection')
    if (this.#branches > mostBranches) throw new Breach(where, `more than ${mostBranches} choices in one step`)
    const digit = this.#digits[this.chosen.length] ?? { index: 0, count: items.length }
    this.#digits[this.chosen.length] = digit
    const item = items[digit.index] as T
    this.chosen.push(item)
    return item
  }

  /** Moves to the next sequence of choices. Returns false if there is none. */
  advance(): boolean {
    this.chosen = []
    if (this.#branches++ > mostBranches) return false
    for (let last = this.#digits.at(-1); last; last = this.#digits.at(-1)) {
      if (++last.index < last.count) return true
      this.#digits.pop()
    }
    return false
  }
}
