import { existsSync } from 'node:fs'
import type { NodeId } from '../../core/machine.ts'
import { shellWord } from '../../core/shell.ts'
import { type FileFacts, keepLatest } from '../../diagnose/facts/store.ts'
import { keeper } from '../../diagnose/kept.ts'
import type { LogText } from '../../diagnose/lines.ts'
import { sieved } from '../../diagnose/sieve.ts'
import { survey } from '../../diagnose/survey.ts'
import { type GivenLog, namesIn, separately, type Teller, tellersOf } from '../../diagnose/tellers.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import { nodeOf } from '../../formats/corosync-messages.ts'
import { archiveMembers } from '../../formats/input/archive-members.ts'
import { headOf, piecesOf } from '../../formats/input/files.ts'
import { keepHeapTight } from './tight-heap.ts'

export interface LogFile {
  readonly file: string
  /** The ID of an argument FILE=ID. */
  readonly node: NodeId | undefined
}

/** Dropping old facts reads all that are kept, so it waits until this many have been added. */
const mostAdded = 50_000

/** Parses an argument FILE or FILE=ID. If a file exists under the whole argument, it is not split. */
export function logFileOf(argument: string): LogFile {
  const at = argument.lastIndexOf('=')
  const node = at > 0 && !existsSync(argument) ? nodeOf(argument.slice(at + 1)) : undefined
  return node === undefined ? { file: argument, node } : { file: argument.slice(0, at), node }
}

/**
 * Groups logs by the node that wrote them, or returns an error message. `unread` receives notes about skipped input. If their node ids
 * are inconsistent, the logs are refused or, for a diagnosis, taken separately. `idle` receives the logs without any event.
 */
export async function readLogSources(
  files: readonly LogFile[],
  conf: CorosyncConf | undefined,
  nameOf: (file: string) => string,
  unread: string[] = [],
  ifInconsistent: 'refuse' | 'separately' = 'refuse',
  idle: FileFacts[] = [],
): Promise<readonly Teller[] | string> {
  const given: GivenLog[] = []
  keepHeapTight()
  const keep = keeper()
  let added = 0
  function dropOldest(): void {
    keepLatest([...new Set(given.map(({ log }) => log.facts))])
    added = 0
  }
  for (const { file, node } of files) {
    const name = nameOf(file)
    if (headOf(file, 1).length === 0) return `${name} cannot be read, or is empty`
    // The logs of an archive were filtered while it was read.
    const text: LogText = {
      file: name,
      pieces: archiveMembers.has(file) ? () => piecesOf(file) : keep(() => sieved(piecesOf(file))),
    }
    const logs = await survey(
      text,
      note => {
        unread.push(note)
        process.stderr.write(`muster: ${note}\n`)
      },
      idle,
    )
    if (node !== undefined && logs.length > 1)
      return `${name} has lines from ${logs.map(({ host }) => host ?? 'an unnamed host').join(', ')}: omit =${node}`
    given.push(...logs.map(log => ({ log, told: node })))
    added += logs[0]?.facts.facts.length ?? 0
    if (added > mostAdded) dropOldest()
  }
  dropOldest()
  const { tellers, unknown } = tellersOf(given, namesIn(conf))
  if (!unknown) return tellers
  if (ifInconsistent === 'separately') return separately(given)
  return `cannot determine which node wrote ${unknown.text.file}: pass ${shellWord(unknown.text.file)}=ID`
}
