import { replaysOf } from '../../../conformance/checker/transitions/check.ts'
import { causesOf } from '../../diagnose/replay/causes.ts'
import type { SavedDecision } from '../../diagnose/replay/inputs.ts'
import type { Outcome } from '../../diagnose/replay/replay.ts'
import type { TransitionLog } from '../../diagnose/transitions.ts'
import { Intractable } from '../../policy/intractable.ts'
import { openCib } from '../shared/load-cib.ts'

/** Each node numbers its own pe-input files, so a report can have several with one name. */
const maxCandidates = 32

/** Replays a decision from each candidate file until one matches the log. Otherwise a mismatch takes precedence. */
export async function outcomeOf(
  decision: SavedDecision,
  files: readonly string[],
  logOf: () => Promise<TransitionLog>,
): Promise<Outcome> {
  let best: Outcome = { result: 'missing', problems: [], causes: [] }
  for (const file of files.slice(0, maxCandidates)) {
    const outcome = await attempt(decision, file, logOf)
    if (outcome?.result === 'matches') return outcome
    if (outcome && best.result !== 'differs') best = outcome
  }
  return best
}

/** Returns undefined if the file is not the input of this decision, as when another node saved it. */
async function attempt(
  { entry, saved }: SavedDecision,
  file: string,
  logOf: () => Promise<TransitionLog>,
): Promise<Outcome | undefined> {
  const failed = (result: Outcome['result'], ...problems: string[]): Outcome => ({ result, file, problems, causes: [] })
  const { root, findings } = await openCib(file)
  if (!root) return failed('unconfirmed', findings.replace(/^muster: /, '').split('\n')[0] ?? '')
  const log = await logOf().catch((error: Error) => error)
  if (log instanceof Error) return failed('unconfirmed', `the log cannot be read again: ${log.message}`)
  try {
    const replay = replaysOf(file, root, log).find(({ logged }) => logged.line === saved.told.line)
    if (!replay) return undefined
    if (!replay.inTime) return failed('unconfirmed', 'it was saved at another time: it may have been overwritten since')
    const { decision, differences } = replay.run()
    const problems = differences.map(({ text, line }) => `${text} (${saved.told.file}:${line})`)
    if (problems.length > 0)
      return failed(differences.some(one => one.certain) ? 'differs' : 'unconfirmed', ...problems)
    return { result: 'matches', file, problems, causes: causesOf(decision, entry) }
  } catch (error) {
    if (error instanceof Intractable) return failed('unconfirmed', error.message)
    throw error
  }
}
