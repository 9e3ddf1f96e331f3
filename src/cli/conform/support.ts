import { exitCodes } from '../../../conformance/checker/traces/judgement.ts'
import { sieved } from '../../diagnose/sieve.ts'
import { archiveLimits, contentsOf, isArchive, isFolder } from '../../formats/input/archive.ts'
import { inputName, isSavedInput } from '../../formats/input/series.ts'
import { type SupportKind, supportKind } from '../../formats/input/support.ts'
import { refuse } from '../shared/refuse.ts'
import type { InputSources } from './replays.ts'

/**
 * Passes `check` the logs found in folders and tarballs, and all other arguments except pe-input files. If the input was read only in
 * part, `accepted` becomes `undetermined`. `kinds` selects further files of the reports, which are passed with the logs.
 */
export async function conformSupport(
  given: readonly string[],
  check: (logs: readonly string[], sources: InputSources, gaps: readonly string[]) => Promise<number>,
  kinds: readonly (SupportKind | undefined)[] = ['log'],
  ifNone: 'refuse' | 'check' = 'refuse',
): Promise<number> {
  const reports = given.filter(one => isFolder(one) || isArchive(one))
  const options = { reduce: sieved, spare: isSavedInput, anyName: true }
  const { files, gaps, spare } = await contentsOf(
    reports,
    name => kinds.includes(supportKind(name)),
    archiveLimits,
    options,
  )
  for (const gap of gaps) process.stderr.write(`muster: ${gap}\n`)
  const others = given.filter(one => !reports.includes(one))
  const logs = [...files, ...others.filter(one => inputName(one) === undefined)]
  if (logs.length === 0 && ifNone === 'refuse')
    return refuse(
      `no log of a cluster was found in ${reports.join(', ')}; name its files if they have unusual names, or for configurations use muster check`,
    )
  const inputs = [...others.filter(isSavedInput), ...(spare ?? [])]
  const code = await check(logs, { files: inputs, reports: spare ? [] : reports }, gaps)
  return code === exitCodes.accepted && gaps.length > 0 ? exitCodes.undetermined : code
}
