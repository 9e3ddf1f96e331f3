import { key } from './value.ts'

let current: Memo | undefined

/**
 * The latest results of the expensive pure functions, by their arguments. A model checker has one, because many of its steps schedule
 * the same CIB. A running node has none.
 */
export class Memo {
  readonly #results = new Map<string, unknown>()
  readonly #capacity: number
  #keyChars = 0

  /** `capacity` is the number of results that are kept. */
  constructor(capacity: number) {
    this.#capacity = capacity
  }

  /** An estimate: a result is taken to be sixteen times as large as its key. */
  get bytes(): number {
    return 17 * this.#keyChars
  }

  /** Runs `body`, whose calls of `memoised` use this memo. */
  during<T>(body: () => T): T {
    const outer = current
    current = this
    try {
      return body()
    } finally {
      current = outer
    }
  }

  /** Returns the result of a call, and computes it on a miss. The least recently used result makes room. */
  resultOf<T>(call: string, compute: () => T): T {
    const results = this.#results
    const result = results.has(call) ? (results.get(call) as T) : compute()
    if (!results.delete(call)) this.#keyChars += call.length
    results.set(call, result)
    if (results.size > this.#capacity) {
      const [oldest = ''] = results.keys()
      results.delete(oldest)
      this.#keyChars -= oldest.length
    }
    return result
  }
}

/** Evaluates the body of the pure function `name`, unless the current memo has its result for these arguments. */
export function memoised<T>(name: string, args: readonly unknown[], body: () => T): T {
  return current ? current.resultOf(`${name} ${args.map(key).join()}`, body) : body()
}
