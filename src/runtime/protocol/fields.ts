/** One field of a control request. `expected` completes "must be". */
export interface Field<T> {
  readonly expected: string
  readonly accepts: (value: unknown) => value is T
}

/** Control requests by verb, each with its fields. */
export type Verbs = Readonly<Record<string, Readonly<Record<string, Field<unknown>>>>>

/** The requests that a table of verbs accepts. */
export type RequestOf<T extends Verbs> = {
  [V in keyof T]: { readonly do: V } & { readonly [F in keyof T[V]]: T[V][F] extends Field<infer X> ? X : never }
}[keyof T]

export function text(expected = 'a string', pattern = /^/): Field<string> {
  return { expected, accepts: (value): value is string => typeof value === 'string' && pattern.test(value) }
}

export function integer(least: number, most: number): Field<number> {
  return {
    expected: `an integer from ${least} to ${most}`,
    accepts: (value): value is number => Number.isInteger(value) && Number(value) >= least && Number(value) <= most,
  }
}

export const flag: Field<boolean> = { expected: 'true or false', accepts: value => typeof value === 'boolean' }

export function optional<T>({ expected, accepts }: Field<T>): Field<T | undefined> {
  return { expected, accepts: (value): value is T | undefined => value === undefined || accepts(value) }
}

export function nullable<T>({ expected, accepts }: Field<T>): Field<T | null> {
  return { expected: `${expected}, or null`, accepts: (value): value is T | null => value === null || accepts(value) }
}
