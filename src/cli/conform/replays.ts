import path from 'node:path'
import type { Diagnosis } from '../../diagnose/diagnosis.ts'
import { decisionOf, withOutcome } from '../../diagnose/replay/inputs.ts'
import type { Outcome, ReplayedAnswer } from '../../diagnose/replay/replay.ts'
import type { Teller } from '../../diagnose/tellers.ts'
import { type TransitionLog, transitionsIn } from '../../diagnose/transitions.ts'
import { contentsOf } from '../../formats/input/archive.ts'
import { statsOf } from '../../formats/input/files.ts'
import { inputName, isSavedInput } from '../../formats/input/series.ts'

/** Further sources of pe-input files, in addition to the folders of the logs. */
export interface InputSources {
  readonly files: readonly string[]
  /** Folders and tarballs that have yet to be searched. */
  readonly reports: readonly string[]
}

/** Only the first answers are replayed, since each replay may take seconds. */
const maxReplays = 5

/** Replays the scheduler decisions behind the incident's answers, where their pe-input files are found. */
export async function withReplays(
  incident: Diagnosis,
  logSources: readonly Teller[],
  sources: InputSources,
): Promise<Diagnosis> {
  const decisions = incident.answers.map((one, i) => (i < maxReplays ? decisionOf(one, incident.timeline) : undefined))
  const wanted = new Set(decisions.flatMap(one => inputName(one?.saved.name ?? '') ?? []))
  if (wanted.size === 0) return incident
  const isWanted = (file: string) => wanted.has(inputName(file) ?? '') && isSavedInput(file)
  const found = [...sources.files.filter(isWanted), ...(await contentsOf(sources.reports, isWanted)).files]
  const logs = logSources.flatMap(one => one.logs.map(log => log.text))
  const read = new Map<string, Promise<TransitionLog>>()
  const answers: ReplayedAnswer[] = [...incident.answers]
  for (const [i, answer] of incident.answers.entries()) {
    const decision = decisions[i]
    const text = logs.find(({ file }) => file === decision?.saved.told.file)
    if (!decision || !text) continue
    const { name } = decision.saved
    const files = [...found.filter(one => inputName(one) === inputName(name)), ...inputsNearLog(text.file, name)]
    const logOf = () => {
      const log = read.get(text.file) ?? transitionsIn({ file: text.file, pieces: text.pieces }, wanted)
      read.set(text.file, log)
      return log
    }
    // The scheduler is loaded only if there is a file to replay.
    const outcome =
      files.length === 0 ? missing : await (await import('./outcome.ts')).outcomeOf(decision, files, logOf)
    answers[i] = withOutcome(answer, decision, outcome)
  }
  return { ...incident, answers }
}

const missing: Outcome = { result: 'missing', problems: [], causes: [] }

/** Finds a pe-input file in the log's folder, in its subfolder `pengine`, and in `var/lib` if the log is under `var/log`. */
function inputsNearLog(log: string, name: string): readonly string[] {
  const folder = path.dirname(log)
  const variable = /^(.*\/var)\/log(?:\/|$)/.exec(path.resolve(folder))?.[1]
  const folders = [folder, path.join(folder, 'pengine'), ...(variable ? [`${variable}/lib/pacemaker/pengine`] : [])]
  return folders.map(one => path.join(one, name)).filter(one => statsOf(one)?.isFile())
}
