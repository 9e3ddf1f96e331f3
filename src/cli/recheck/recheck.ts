import path from 'node:path'
import { isFolder } from '../../formats/input/archive.ts'
import { makeTrustedFolder } from '../../os/trust.ts'
import { type RecordingStatus, recheckFolder, recordingStatus, verdictText } from '../../trace/rechecks.ts'
import { storeFolder } from '../../trace/segments.ts'
import { journalPrefix } from '../shared/daemon.ts'
import { asLines, printResult } from '../shared/output.ts'
import { refuse } from '../shared/refuse.ts'
import { foldersIn, stateFolders } from '../shared/stores.ts'
import { Results } from './results.ts'

interface RecheckOptions {
  readonly state?: readonly string[]
  readonly json?: boolean
}

const severities = { rejected: 'error', undetermined: 'warning', accepted: 'info', unchecked: 'info' } as const

/** `muster recheck run`. Exit codes: 1 while a rejection is not cleared, 2 if the latest records are undetermined, 4 on an error. */
export async function run(options: RecheckOptions): Promise<number> {
  const recordings: (RecordingStatus & { readonly folder: string; readonly unchecked: readonly string[] })[] = []
  const isOff = process.env.MUSTER_RECORD === 'off'
  const failed = await forEachRecording(isOff ? [] : options.state, storeFolder, async (folder, results) => {
    await (await import('./advance.ts')).advance(folder, results)
    const found = results.read()
    recordings.push({ folder, ...recordingStatus(path.basename(folder), found), unchecked: found.unchecked ?? [] })
  })
  const lines = recordings.flatMap(one => [
    `${journalPrefix(severities[one.verdict], 1)}${one.folder}: ${verdictText(one)}\n`,
    ...one.unchecked.map(what => `${journalPrefix('info', 1)}  not checked: ${what}\n`),
  ])
  const nothing = failed ? '' : `${isOff ? 'Recording is off' : 'Nothing is recorded'}.\n`
  process.stdout.write(
    options.json ? `${JSON.stringify({ version: 1, recordings }, null, 2)}\n` : lines.join('') || nothing,
  )
  const verdicts = recordings.map(one => one.verdict)
  return failed || (verdicts.includes('rejected') ? 1 : verdicts.includes('undetermined') ? 2 : 0)
}

/** `muster recheck clear`. The same records are not checked again. */
export async function clear(options: RecheckOptions): Promise<number> {
  const [files, lines]: [string[], string[]] = [[], []]
  const failed = await forEachRecording(options.state, recheckFolder, (folder, results) => {
    const { rejected, undetermined } = results.read()
    results.clear()
    if (rejected || undetermined) files.push(folder)
    lines.push(`${folder}: ${rejected || undetermined ? 'cleared' : 'nothing to clear'}`)
  })
  if (!failed || lines.length > 0) printResult(options, { changed: files.length > 0, files }, asLines(lines))
  return failed
}

/** An error in one state folder does not keep the others from their turn. */
async function forEachRecording(
  given: readonly string[] | undefined,
  parentOf: (state: string) => string,
  work: (folder: string, results: Results) => unknown,
): Promise<number> {
  let code = 0
  for (const state of stateFolders(given))
    try {
      if (!isFolder(state)) throw new Error('there is no such folder')
      makeTrustedFolder(state)
      for (const name of foldersIn(parentOf(state)))
        await work(path.join(parentOf(state), name), new Results(state, name))
    } catch (error) {
      code = refuse(`${state}: ${(error as Error).message}`)
    }
  return code
}
