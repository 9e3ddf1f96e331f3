import { readInstant } from '../formats/cib/dates.ts'
import type { Element } from '../formats/cib/xml.ts'
import { WrongRequest } from './wrong-request.ts'

/** Sets the CIB's `execution-date` to this ISO 8601 time, if one is given. */
export function dated(root: Element, time: string | undefined): Element {
  if (time === undefined) return root
  const seconds = readInstant(time)
  if (seconds === undefined) throw new WrongRequest(`${time} is not an ISO 8601 date and time`)
  return { ...root, attributes: { ...root.attributes, 'execution-date': String(seconds) } }
}
