import type { ClosedModel } from '../../explore/model/closed.ts'
import { replay } from '../../explore/results/path.ts'
import { type PathViolation, violationsAlong } from '../../explore/walk/judge-path.ts'
import { Space } from '../../explore/world/space.ts'
import { wrapped } from '../../report/check-text.ts'
import { refuse } from '../shared/refuse.ts'
import { exitCodes } from '../shared/verdict-code.ts'

/** `muster check --path`: prints the steps of a run, and what it violates. The exit codes are those of a search. */
export function replayPath(model: ClosedModel, given: string): number {
  const path = given.split('/').map(Number)
  if (path.some(one => !Number.isSafeInteger(one) || one < 0))
    return refuse('--path takes action indices such as 0/3/1')
  const space = new Space(model, () => {})
  const { steps, stuck } = replay(space, path)
  const first = space.hasRoot ? 0 : 1
  const { violations, limit } = violationsAlong(model, path)
  const lines = [
    ...steps.flatMap((step, i) => [
      `${String(i + first).padStart(4)}. ${step.text}`,
      ...step.changes.map(change => `        ${change}`),
    ]),
    ...violations.flatMap(one => [`${one.property} ${whenText(one, first)}:`, ...wrapped(`      ${one.text}`, 6)]),
    ...(limit === undefined ? [] : [`A refinement is undecided at the ${limit}.`]),
    ...(violations.length === 0 && !stuck && limit === undefined ? ['This run violates nothing.'] : []),
  ]
  for (const line of lines) process.stdout.write(`${line}\n`)
  if (violations.length > 0) return exitCodes.violated
  if (stuck)
    return refuse(`step ${stuck.at + first}: there are ${stuck.choices} actions here, 0 to ${stuck.choices - 1}`)
  return limit !== undefined ? exitCodes.incomplete : 0
}

function whenText({ property, after }: PathViolation, first: number): string {
  const what = property === 'breach' ? '(a runtime error in the spec) occurs' : 'is violated'
  if (after === undefined) return `${what} by a fair behaviour that stays among these states`
  return after === 0 ? `${what} before the first step` : `${what} at step ${after - 1 + first}`
}
