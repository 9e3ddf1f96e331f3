import { existsSync } from 'node:fs'
import type { Pieces } from '../../formats/input/decompressed.ts'
import { piecesOf } from '../../formats/input/files.ts'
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
const maxLogBytes = 32 * 2 ** 20

/** The logs of this machine, under names that `muster explain` finds in an archive. */
export function logsOf({ since, until, log }: ReportOptions): (readonly [name: string, read: () => Pieces])[] {
  if (log) return log.map((file, i) => [i === 0 ? 'muster.log' : `muster.log.${i}`, () => piecesOf(file)])
  const window = [
    `--since=@${Math.floor(since / 1000)}`,
    ...(until === undefined ? [] : [`--until=@${Math.ceil(until / 1000)}`]),
  ]
  const journal = (...matches: readonly string[]): Pieces =>
    outputOf('journalctl', ['--quiet', '--no-pager', '--output=short-iso-precise', ...window, ...matches])
  return [
    ['muster.log', () => journal(...units.map(one => `--unit=${one}.service`))],
    ['kern.log', () => journal('_TRANSPORT=kernel')],
    ...(existsSync(floatingMemberLog) ? [['muster-ticket.log', () => piecesOf(floatingMemberLog)] as const] : []),
  ]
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
