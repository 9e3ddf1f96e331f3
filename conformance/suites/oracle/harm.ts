import type { Mismatch, Observation } from './compare.ts'

/** Whether Muster has had a faulty plan, has stopped, demoted or fenced more than Pacemaker, or has fewer healthy instances of a resource in some role. */
export function isHarmful({ ours, theirs }: Mismatch): boolean {
  const disturbs = (task: string): boolean =>
    [...ours.actions.keys()].some(key => timesRun(ours, key, task) > timesRun(theirs, key, task))
  const lacks = (states: readonly string[]): boolean =>
    [...theirs.placement.keys()]
      .map(resourceOf)
      .some(resource => instances(ours, resource, states) < instances(theirs, resource, states))
  // A cluster that does not settle may have been observed between a stop and a start.
  const startedMeanwhile = theirs.report
    ? []
    : [...theirs.actions].filter(([, all]) => all.split(' ').includes('start'))
  return (
    ours.decisions.length > 0 ||
    ours.off.some(host => !theirs.off.includes(host)) ||
    ['stop', 'demote'].some(disturbs) ||
    [active, ['promoted']].some(lacks) ||
    startedMeanwhile.some(([key]) => instances(ours, resourceOf(key), active) === 0)
  )
}

const active = ['started', 'promoted']

/** The resource in a key such as `p1 on op1`. */
export function resourceOf(key: string): string {
  return key.split(' ')[0] ?? ''
}

function timesRun({ actions }: Observation, key: string, task: string): number {
  return (actions.get(key) ?? '').split(' ').filter(one => one.split('=')[0] === task).length
}

function instances({ placement }: Observation, resource: string, states: readonly string[]): number {
  return [...placement].filter(([key, state]) => resourceOf(key) === resource && states.includes(state)).length
}
