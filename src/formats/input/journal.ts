import { withoutEscapes } from '../ansi.ts'

/** The fields of `journalctl -o json` that the journal's text formats also show. */
interface Entry {
  readonly MESSAGE?: unknown
  readonly _HOSTNAME?: unknown
  readonly SYSLOG_IDENTIFIER?: unknown
  readonly _COMM?: unknown
  readonly _PID?: unknown
  readonly __REALTIME_TIMESTAMP?: unknown
}

/** Converts a line of `journalctl -o json` to the form of `-o short-iso-precise`. Returns undefined for any other line. */
export function fromJournal(line: string): string | undefined {
  if (!line.startsWith('{') || !line.includes('"MESSAGE"')) return undefined
  let entry: Entry
  try {
    entry = JSON.parse(line) as Entry
  } catch {
    return undefined
  }
  const message = messageOf(entry.MESSAGE)
  const time = new Date(Number(entry.__REALTIME_TIMESTAMP) / 1000)
  if (message === undefined || Number.isNaN(time.getTime())) return undefined
  const program = String(entry.SYSLOG_IDENTIFIER ?? entry._COMM ?? '-')
  const text = withoutEscapes(message)
  return `${time.toISOString()} ${String(entry._HOSTNAME ?? '-')} ${program}[${String(entry._PID ?? 0)}]: ${text}`
}

/** The journal encodes a message as a list of bytes if it is not UTF-8 or has unprintable characters. */
function messageOf(message: unknown): string | undefined {
  if (typeof message === 'string') return message.replaceAll('\n', ' ')
  if (!Array.isArray(message)) return undefined
  return Buffer.from(message.map(Number)).toString('latin1').replaceAll('\n', ' ')
}
