import type { Fact } from '../facts/fact.ts'
import { type Answer, noCause } from '../incidents/answer.ts'
import { policyQuestion } from '../incidents/decisions.ts'
import type { Outcome, ReplayedAnswer } from './replay.ts'

/** A decision of the scheduler: the entry that an answer rests on, and the one that names the saved input. */
export interface SavedDecision {
  readonly entry: Fact
  readonly saved: Fact & { readonly name: string }
}

/** The scheduler logs its summary and the name of its input within this many milliseconds. */
const longestDecision = 5_000

/** Selects one transition of a recovery: the one that fences, else bans, else moves, else the first. */
export function decisionOf({ chain }: Answer, timeline: readonly Fact[]): SavedDecision | undefined {
  const lines = new Set(chain.flatMap(({ told }) => told))
  const entries = timeline.filter(one => lines.has(one.told))
  const entry =
    entries.find(({ kind }) => kind === 'fence-wanted') ??
    entries.find(({ kind }) => kind === 'banned') ??
    entries.find(({ kind, to }) => kind === 'planned' && to !== undefined) ??
    entries.find(({ kind }) => kind === 'planned')
  if (!entry) return undefined
  const { host, told, at } = entry
  const saved = timeline.find(
    one =>
      one.kind === 'input-saved' &&
      one.host === host &&
      one.told.file === told.file &&
      one.told.line > told.line &&
      Math.abs(one.at - at) <= longestDecision,
  )
  return saved?.name === undefined ? undefined : { entry, saved: { ...saved, name: saved.name } }
}

/** Adds the outcome of the replay to an answer. If the input is missing, the answer names the file that is needed. */
export function withOutcome(answer: Answer, { saved }: SavedDecision, outcome: Outcome): ReplayedAnswer {
  const { name: input, host, told } = saved
  const unknown = answer.unknown.filter(one => !one.startsWith(policyQuestion))
  if (outcome.result === 'missing')
    unknown.push(
      `${policyQuestion}, and which change would have avoided it: add /var/lib/pacemaker/pengine/${input} of ${host} to the arguments, or run \`muster policy --why\` on it.`,
    )
  const [cause] = outcome.causes
  const text =
    answer.kind === 'move' && cause
      ? `${answer.text.replace(` ${noCause}`, '')} The replay shows why: ${cause.text}.`
      : answer.text
  return { ...answer, text, unknown, replay: { input, host, told, ...outcome } }
}
