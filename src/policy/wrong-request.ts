import { nearest } from '../formats/nearest.ts'

/** Thrown for a request that cannot be carried out. The message is meant for the user. */
export class WrongRequest extends Error {}

/** The request names a resource, a node or another object that the CIB lacks. */
export class UnknownName extends WrongRequest {}

/** Another change of the CIB has come first, and conflicts with the request. */
export class Conflict extends WrongRequest {}

/** An edit is refused with the same code, whether the node or a command computes it. */
export function codeOf(error: WrongRequest): 'not-found' | 'stale' | 'failed' {
  return error instanceof UnknownName ? 'not-found' : error instanceof Conflict ? 'stale' : 'failed'
}

export function unknownName(kind: string, name: string, known: Iterable<string>): never {
  const close = nearest(name, new Set(known))
  throw new UnknownName(`there is no ${kind} ${name}${close === undefined ? '' : `; did you mean ${close}?`}`)
}
