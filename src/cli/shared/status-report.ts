import { statusText, troublesIn } from '../../diagnose/status/status.ts'
import { headOf } from '../../formats/input/files.ts'
import { outputIn } from '../../formats/input/text.ts'

/** A status is found at the start of its file, and a long log may follow it. */
const maxStatusBytes = 4 * 2 ** 20

/** The text about the problems that these status outputs show. It is empty if they show none. */
export function statusReport(files: readonly string[], nameOf: (file: string) => string): string {
  return statusText(troublesIn(files.map(one => ({ file: nameOf(one), text: outputIn(headOf(one, maxStatusBytes)) }))))
}
