import type { Observation } from './compare.ts'
import { isCloned, parameterChangedBy, type Scenario, type Step } from './scenario.ts'

/**
 * Whether a play ends before this step, because the stacks may then differ in a way that no rule may accept. `played` has the steps so
 * far, and `latest` is Pacemaker's state. src/docs/pacemaker.md lists these cases.
 */
export function endsBefore(step: Step, played: Scenario, latest: Observation): boolean {
  return (step.kind === 'manage' && overlooksInstance(latest)) || clearsByInstanceNumber(step, played, latest)
}

/** Only Muster probes a resource that is managed again, and may then stop what was started by hand. */
function overlooksInstance({ placement, report }: Observation): boolean {
  return [...placement].some(([key, state]) => state !== 'stopped' && !report?.roles.has(key))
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
