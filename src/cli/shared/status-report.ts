import { statusText, troublesIn } from '../../diagnose/status/status.ts'
import { wholeOutputOf } from '../../formats/input/status-file.ts'

/** The text about the problems that these status outputs show. It is empty if they show none. */
export function statusReport(files: readonly string[], nameOf: (file: string) => string): string {
  const outputs = files.map(one => ({ file: nameOf(one), ...wholeOutputOf(one) }))
  const gaps = outputs.flatMap(({ file, unread }) => (unread ? `${file} ${unread}.\n` : []))
  return statusText(troublesIn(outputs)) + gaps.join('')
}
