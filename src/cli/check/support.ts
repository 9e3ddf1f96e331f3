import { statusText, troublesIn, verdictOf } from '../../diagnose/status/status.ts'
import { contentsOf } from '../../formats/input/archive.ts'
import { bytesOf } from '../../formats/input/files.ts'
import { type SupportKind, supportKind } from '../../formats/input/support.ts'
import { lossyTextIn, textIn } from '../../formats/input/text.ts'
import type { Case } from '../../report/junit.ts'
import { newestCib } from '../shared/newest-cib.ts'
import { refuse } from '../shared/refuse.ts'
import { exitCodes, misuse } from '../shared/verdict-code.ts'
import { reportStatus } from './status.ts'

const limits = { ofFile: 4 * 2 ** 20, files: 64 }

const checkedKinds: readonly (SupportKind | undefined)[] = ['status', 'cib', 'corosync', 'sbd']

/** Reports the status outputs in support archives, then passes one configuration file of each kind to `check`. */
export async function checkSupport(
  given: readonly string[],
  quiet: boolean,
  check: (files: readonly string[], cases: readonly Case[]) => Promise<number>,
): Promise<number> {
  const { files, gaps } = await contentsOf(given, name => checkedKinds.includes(supportKind(name)))
  const problems = [...gaps]
  const of = (kind: SupportKind) => files.filter(one => supportKind(one) === kind)
  const textsOf = (kind: SupportKind) =>
    of(kind).flatMap((file, i) => {
      try {
        if (i >= limits.files) throw new Error(`only ${limits.files} files of a kind are read`)
        // corosync and sbd accept any bytes in their files.
        return { file, text: (kind === 'status' ? textIn : lossyTextIn)(bytesOf(file, limits.ofFile)) }
      } catch (error) {
        problems.push(`${file} was not read: ${(error as Error).message}`)
        return []
      }
    })
  const [statuses, confs, sbds] = [textsOf('status'), textsOf('corosync'), textsOf('sbd')]
  for (const [first, ...others] of [confs, sbds])
    for (const other of others.filter(one => settingsIn(one.text) !== settingsIn(first?.text ?? '')))
      problems.push(`${other.file} differs from ${first?.file}, and only that is checked`)
  for (const one of problems.slice(0, 20)) process.stderr.write(`muster: ${one}\n`)
  const configured = sbds.filter(one => /^\s*SBD_/m.test(one.text))
  const chosen = [newestCib(of('cib')), confs[0]?.file, configured[0]?.file].flatMap(one => one ?? [])
  if (chosen.length + statuses.length === 0)
    return refuse(`${given.join(', ')} has no CIB, corosync.conf or status; for its logs use muster conform`)
  const codes = [problems.length > 0 ? exitCodes.incomplete : 0]
  if (chosen.length === 0) codes.push(reportStatus(statuses, quiet))
  else {
    const now = troublesIn(statuses)
    ;(quiet ? process.stderr : process.stdout).write(statusText(now))
    const cases = [
      archiveCase('files', problems.length === 0, problems.join('\n')),
      archiveCase('status', verdictOf(now) === 'holds', statusText(now)),
    ]
    codes.push(exitCodes[verdictOf(now)], await check(chosen, cases))
  }
  return [misuse, exitCodes.violated, exitCodes.incomplete, exitCodes.vacuous].find(one => codes.includes(one)) ?? 0
}

function archiveCase(name: string, isFine: boolean, details: string): Case {
  return { suite: 'archive', name, status: isFine ? 'ok' : 'FAILED', title: `the ${name} in the archive`, details }
}

function settingsIn(text: string): string {
  return text.replace(/^[ \t]*#.*/gm, '').replace(/\s+/g, '')
}
