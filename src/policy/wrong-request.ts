import { nearest } from '../formats/nearest.ts'

/** What was asked for cannot be done; the message is for the one who asked. */
export class WrongRequest extends Error {}

export function unknownName(kind: string, name: string, known: Iterable<string>): never {
  const close = nearest(name, new Set(known))
  throw new WrongRequest(`there is no ${kind} ${name}${close === undefined ? '' : `; did you mean ${close}?`}`)
}
