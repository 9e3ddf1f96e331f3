import { withoutEscapes } from '../ansi.ts'

/** Fields of `journalctl -o json` that say what the other forms of the journal say. */
interface Entry {
  readonly MESSAGE?: unknown
  readonly _HOSTNAME?: unknown
  readonly SYSLOG_IDENTIFIER?: unknown
  readonly _COMM?: unknown
  readonly _PID?: unknown
  readonly __REALTIME_TIMESTAMP?: unknown
}

/** A line of `journalctl -o json` in the form of `journalctl -o short-iso-precise`; `undefined` when it is none. */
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

/** What is no UTF-8, or has characters that cannot be printed, is a list of bytes. */
function messageOf(message: unknown): string | undefined {
  if (typeof message === 'string') return message.replaceAll('\n', ' ')
  if (!Array.isArray(message)) return undefined
  return Buffer.from(message.map(Number)).toString('latin1').replaceAll('\n', ' ')
}
