import { nearest } from '../formats/nearest.ts'

/** Thrown for a request that cannot be carried out. The message is meant for the user. */
export class WrongRequest extends Error {}

export function unknownName(kind: string, name: string, known: Iterable<string>): never {
  const close = nearest(name, new Set(known))
  throw new WrongRequest(`there is no ${kind} ${name}${close === undefined ? '' : `; did you mean ${close}?`}`)
}
