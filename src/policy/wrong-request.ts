import { nearest } from '../formats/nearest.ts'

/** Thrown for a request that cannot be carried out. The message is meant for the user. */
export class WrongRequest extends Error {}

/** The request names a resource, a node or another object that the CIB lacks. */
export class UnknownName extends WrongRequest {}

export function unknownName(kind: string, name: string, known: Iterable<string>): never {
  const close = nearest(name, new Set(known))
  throw new UnknownName(`there is no ${kind} ${name}${close === undefined ? '' : `; did you mean ${close}?`}`)
}
