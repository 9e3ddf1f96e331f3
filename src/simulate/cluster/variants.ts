import { type Random, random } from '../../core/random.ts'
import type { CibFacts } from './cib.ts'
import { drawEpisode, interruption, type Stage } from './draw/episodes.ts'
import { admissible } from './draw/schedule.ts'
import { drawSiteEpisode } from './draw/site-faults.ts'
import type { Run, Trial } from './run.ts'
import { type Fault, type Trigger, triggers } from './schedule.ts'
import { namesIn, type SiteSetup } from './setup.ts'

export type Scheduled = Trial & Pick<Run, 'faults'>

/** Longer schedules cost more, and their faults hide each other. */
const longestSchedule = 24
const latestFault = 90_000

/** The variant `number` of a trial: the same cluster with other timing, and with a changed schedule. */
export function variantOf(trial: Scheduled, number: number): Scheduled {
  const r = random(trial.timing ?? trial.seed).fork(number)
  let { faults } = trial
  for (let left = r.between(1, 2); left > 0; left--) faults = admissible(trial.setup, changed(r, trial, faults))
  return { ...trial, faults, timing: r.next() }
}

function changed(r: Random, { setup, facts }: Trial, faults: readonly Fault[]): readonly Fault[] {
  const stage: Stage = { names: namesIn(setup.sites[0] as SiteSetup), facts: facts[0] as CibFacts }
  // The first grant of a ticket stays as it is.
  const movable = faults.filter(one => one.kind !== 'grant' || one.at > 3000)
  const chosen = movable.length > 0 ? r.pick(movable) : undefined
  const at = Math.min(latestFault, chosen?.at ?? 10_000)
  const near = Math.max(5000, at + r.between(-3000, r.pick([1000, 15_000])))
  const episode = (): Fault[] =>
    setup.booth && r.chance(0.7) ? drawSiteEpisode(r, near, setup, stage.facts) : drawEpisode(r, near, stage)
  if (!chosen) return [...faults, ...episode()]
  const replaced = (...by: Fault[]): Fault[] => faults.flatMap(one => (one === chosen ? by : [one]))
  const cut = (): Fault[] => faults.filter(one => one.at <= at || !movable.includes(one))
  if (faults.length > longestSchedule) return cut()
  return r.pick<() => Fault[]>([
    () => [...faults, ...episode()],
    () => [...cut(), ...episode()],
    () => [...faults.filter(one => !movable.includes(one)), ...episode()],
    () => [...faults, ...interruption(r, near, stage, Object.keys(triggers) as Trigger[])],
    () => [...faults, ...interruption(r, at - 1, stage, ['Regular', 'Serving', 'Execute', 'Revised', 'stop', 'start'])],
    () => replaced(),
    () => replaced({ ...chosen, at: near }),
    () => replaced(chosen.ms ? { ...chosen, ms: r.between(Math.ceil(chosen.ms / 4), 2 * chosen.ms) } : chosen),
  ])()
}
