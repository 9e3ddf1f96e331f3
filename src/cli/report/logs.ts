import { existsSync } from 'node:fs'
import { descendants } from '../../formats/cib/text/elements.ts'
import type { Element } from '../../formats/cib/xml.ts'
import type { Pieces } from '../../formats/input/decompressed.ts'
import { piecesOf } from '../../formats/input/files.ts'
import { whyNoUnit } from '../../runtime/resources/agents/unit-names.ts'
import { utcText } from '../../trace/rechecks.ts'
import type { ReportOptions } from './options.ts'
import { outputOf } from './programs.ts'

const units = [
  'muster',
  'muster-ticket',
  'muster-satellite',
  'muster-qdevice',
  'muster-recheck',
  'corosync',
  'corosync-qdevice',
  'pacemaker',
  'sbd',
  'dlm',
]
const floatingMemberLog = '/var/log/muster-ticket.log'
const syslogFiles = ['/var/log/syslog.1', '/var/log/syslog', '/var/log/messages']
/** A daemon logs its start at about the time of its first event. */
const startSlackMs = 10_000
const maxLogBytes = 32 * 2 ** 20

/** The logs of this machine, under names that `muster explain` finds in an archive. */
export function logsOf(
  { since, until, log }: ReportOptions,
  cibs: readonly Element[],
): (readonly [name: string, read: () => Pieces])[] {
  if (log) return log.map((file, i) => [i === 0 ? 'muster.log' : `muster.log.${i}`, () => piecesOf(file)])
  const window = [
    `--since=@${Math.floor(since / 1000)}`,
    ...(until === undefined ? [] : [`--until=@${Math.ceil(until / 1000)}`]),
  ]
  const journal = (...matches: readonly string[]): Pieces =>
    outputOf('journalctl', ['--quiet', '--no-pager', '--output=short-iso-precise', ...window, ...matches])
  const services = [...new Set(cibs.flatMap(unitsIn))].map(one => `--unit=${one}`)
  return [
    ['muster.log', () => journal(...units.map(one => `--unit=${one}.service`))],
    ...(services.length > 0 ? [['journal.log', () => journal(...services)] as const] : []),
    ['kern.log', () => journal('_TRANSPORT=kernel')],
    ...(existsSync(floatingMemberLog) ? [['muster-ticket.log', () => piecesOf(floatingMemberLog)] as const] : []),
  ]
}

/** The units that run the resources of a CIB. */
function unitsIn(cib: Element): string[] {
  return descendants(cib)
    .filter(
      ({ name, attributes }) =>
        /^(?:primitive|template)$/.test(name) && /^(?:systemd|service)$/.test(attributes.class ?? ''),
    )
    .flatMap(({ attributes: { type = '' } }) => (whyNoUnit(type) === undefined ? [type] : []))
}

/** When the traces of this machine begin within the window, and whether a daemon was started in it. */
export interface Recorded {
  readonly from: number
  readonly hasStart: boolean
}

/** Why the journal cannot have all that the daemons logged in that time. `text` is what it had of their units. */
export async function whyJournalLacks({ from, hasStart }: Recorded, text: string): Promise<string | undefined> {
  let begins = Infinity
  for await (const piece of outputOf('journalctl', ['--quiet', '--no-pager', '--output=short-unix'])) {
    begins = 1000 * Number.parseFloat(Buffer.from(piece.subarray(0, 40)).toString())
    break
  }
  const remedy = 'A journal in memory is lost at a reboot: create /var/log/journal'
  if (begins === Infinity) return `the log is missing, since the journal is empty. ${remedy}`
  if (begins > from + startSlackMs)
    return `the log begins too late: the journal begins at ${utcText(begins)}, and the traces at ${utcText(from)}. ${remedy}`
  return hasStart && text === ''
    ? 'the log is missing, since the journal has no line of a daemon that ran: give its file with --log'
    : undefined
}

/** The lines of the cluster's programs in the files of syslog, whatever their times. */
export async function syslogLines(): Promise<string> {
  const program = new RegExp(`^.{0,100}? (?:${units.join('|')})[\\w-]*\\[\\d+\\]: .*\\n`, 'gm')
  let text = ''
  for (const file of syslogFiles.filter(one => existsSync(one)))
    text += (await tailOf(piecesOf(file))).text.match(program)?.join('') ?? ''
  return text
}

/** The last whole lines of a log, up to the limit. */
export async function tailOf(pieces: Pieces): Promise<{ readonly text: string; readonly isCut: boolean }> {
  const kept: Uint8Array[] = []
  let [bytes, isCut] = [0, false]
  for await (const piece of pieces) {
    kept.push(piece)
    bytes += piece.length
    isCut ||= bytes > maxLogBytes
    while (bytes > maxLogBytes) bytes -= (kept.shift() as Uint8Array).length
  }
  const text = Buffer.concat(kept).toString()
  return { text: isCut ? text.slice(text.indexOf('\n') + 1) : text, isCut }
}
