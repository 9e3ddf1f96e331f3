import type { Observation } from './compare.ts'
import { isCloned, parameterChangedBy, type Scenario, type Step, treeOf } from './scenario.ts'

/**
 * Whether a play ends before this step, because the stacks may then differ in a way that no rule may accept. `played` has the steps so
 * far, and `latest` is Pacemaker's state. src/docs/reference/pacemaker.md lists these cases.
 */
export function endsBefore(step: Step, played: Scenario, latest: Observation): boolean {
  return (
    (step.kind === 'manage' && overlooksInstance(latest)) ||
    tiesWithEarlierMove(step, played) ||
    clearsByInstanceNumber(step, played, latest)
  )
}

/** Only Muster probes a resource that is managed again, and may then stop what was started by hand. */
function overlooksInstance({ placement, report }: Observation): boolean {
  return [...placement].some(([key, state]) => state !== 'stopped' && !report?.roles.has(key))
}

/** Only Muster removes the preference that a move has left for another part of the group. */
function tiesWithEarlierMove(step: Step, played: Scenario): boolean {
  const isMove = (one: Step): boolean => one.kind === 'move' && one.do === 'command' && one.words.includes('-N')
  const subjectOf = (one: Step): string | undefined => (one.do === 'command' ? one.words[2] : undefined)
  const preferring = new Set<string | undefined>()
  for (const one of played.steps)
    if (isMove(one)) preferring.add(subjectOf(one))
    else if (one.kind === 'clear') preferring.delete(subjectOf(one))
  const moved = subjectOf(step)
  return isMove(step) && [...preferring].some(id => id !== moved && treeOf(id, played) === treeOf(moved, played))
}

/** Neither scheduler clears the failure of a stopped instance whose number then goes to a node in maintenance. */
function clearsByInstanceNumber(step: Step, played: Scenario, { failCounts, placement }: Observation): boolean {
  const changed = parameterChangedBy(step)
  const count = (kind: string): number => played.steps.filter(one => one.kind === kind).length
  return (
    isCloned(changed, played) &&
    count('node maintenance') > count('end of node maintenance') &&
    [...failCounts.keys()].some(key => key.startsWith(`${changed}#`) && !placement.has(key.replace(/#\S+/, '')))
  )
}
