/** A call of a costly pure function of the library. `name` is `module.function`. */
export interface CostlyCall<T> {
  readonly name: string
  readonly argument: unknown
  readonly compute: () => T
}

/** Returns the result of a call, which it may have computed elsewhere. It may also throw, to abandon the step. */
export type Delegate = <T>(call: CostlyCall<T>) => T

let current: Delegate | undefined

/** Runs `body`, whose costly calls go to `delegate`. */
export function withDelegate<T>(delegate: Delegate | undefined, body: () => T): T {
  const outer = current
  current = delegate
  try {
    return body()
  } finally {
    current = outer
  }
}

/** Generated code makes its costly calls through this. Those within such a call are made directly. */
export function $delegated<A, T>(name: string, fn: (argument: A) => T, argument: A): T {
  const delegate = current
  if (!delegate) return fn(argument)
  return withDelegate(undefined, () => delegate({ name, argument, compute: () => fn(argument) }))
}
