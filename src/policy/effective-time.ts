import { readInstant } from '../formats/cib/dates.ts'
import type { Element } from '../formats/cib/xml.ts'
import { WrongRequest } from './wrong-request.ts'

/** The CIB as if it were decided about at this time, whatever date it carries. */
export function dated(root: Element, time: string | undefined): Element {
  if (time === undefined) return root
  const seconds = readInstant(time)
  if (seconds === undefined) throw new WrongRequest(`${time} is not an ISO 8601 date and time`)
  return { ...root, attributes: { ...root.attributes, 'execution-date': String(seconds) } }
}
