/*
 * The faults of Muster that the simulation finds, and that are not repaired yet. A search counts them and continues. Each is recognised
 * by its cause, so that another fault that violates the same property is still reported. The repair of one removes its entry.
 */

import { tentativeVersion } from '../../../gen/ticket/members/lists.ts'
import type { ElectorateChanged } from '../../../gen/ticket/members/signals.ts'
import { same } from '../../core/value.ts'
import type { HarmlessSteps } from './harmless-steps.ts'
import { isOutvoted } from './registry-files.ts'
import type { Machine, Process, World } from './world.ts'

export interface KnownFailure {
  readonly name: string
  readonly summary: string
  /** The property whose violation shows the harm that it does to users. */
  readonly harm: string
  /** The properties that it violates without spoiling the rest of the run. */
  readonly passing: readonly string[]
  /** The properties whose violation ends the run. */
  readonly fatal: readonly string[]
  /** Returns a test of whether its cause is present. */
  readonly watch: (world: World, steps: HarmlessSteps) => (property: string) => boolean
}

const twoOwners = ['once', 'revokedIsStopped']

export const knownFailures: readonly KnownFailure[] = [
  {
    name: 'resumed-site',
    summary: 'a site whose clock stood still in a pause acts on its lease after another site has taken over',
    harm: 'once',
    passing: ['oneOwner', 'stepsStopNothing', 'stepsFenceNobody'],
    fatal: twoOwners,
    watch: world => () => world.machines.some(one => hasOutdatedLease(world, one)),
  },
  {
    name: 'second-registry',
    summary: 'members without state that hear no other found a second registry',
    harm: 'oneOwner',
    // When the two registries meet, the owner in one of them loses its ticket.
    passing: ['stepsStopNothing', 'stepsFenceNobody'],
    fatal: [...twoOwners, 'oneOwner', 'membersChange'],
    watch: watchFoundings,
  },
  {
    name: 'step-without-majority',
    summary: 'the members move to a list of which no majority can vote',
    harm: 'stepsStopNothing',
    passing: ['stepsStopNothing', 'stepsFenceNobody'],
    fatal: [],
    watch: watchSteps,
  },
  {
    name: 'first-member',
    summary: 'the first member of a site revokes a ticket that was granted by hand, so that loss-policy applies',
    harm: 'stepsFenceNobody',
    passing: ['stepsStopNothing', 'stepsFenceNobody'],
    fatal: [],
    watch: (_, steps) => () => steps.culprit() === 'first-member',
  },
]

/** The harm of the failure that is `sought` ends the run. */
export function recogniseKnownFailures(world: World, steps: HarmlessSteps, sought: string | undefined): void {
  const causes = knownFailures.map(failure => ({ ...failure, isPresent: failure.watch(world, steps) }))
  world.explain = property => {
    const cause = causes.find(one => [...one.passing, ...one.fatal].includes(property) && one.isPresent(property))
    if (!cause) return undefined
    return {
      name: cause.name,
      endsRun: cause.fatal.includes(property) || (cause.name === sought && cause.harm === property),
    }
  }
}

/** Whether a lease from before a pause may still be running by this machine's clock, or its resources may still be stopping. */
function hasOutdatedLease({ setup, clock }: World, { site, stoodStill, resumedAt }: Machine): boolean {
  const ticket = setup.booth?.conf.tickets[0]
  if (!ticket || !site || stoodStill.monotonic === 0) return false
  return clock.now() - resumedAt < 1.02 * (ticket.expire + ticket.acquireAfter)
}

/** A member takes the list of its own file at its first election, although other members have had another list. */
function watchFoundings(world: World): () => boolean {
  const latest = new WeakMap<Process, ElectorateChanged['electorate']>()
  const lists: unknown[] = []
  let isFoundedApart = false
  function note(process: Process, { electorate }: ElectorateChanged): void {
    const isFounding = latest.get(process)?.basis === 'OwnFile' && electorate.version === tentativeVersion
    isFoundedApart ||= isFounding && lists.some(voters => !same(voters, electorate.voters))
    latest.set(process, electorate)
    if (electorate.version >= tentativeVersion) lists.push(electorate.voters)
  }
  world.observers.push({
    handlerFor: (process, kind) =>
      kind === 'ElectorateChanged' ? signal => note(process, signal as ElectorateChanged) : undefined,
  })
  return () => isFoundedApart
}

/** A member that has just restarted is up, but may still be bound by its promise to an earlier owner. */
function watchSteps(world: World, steps: HarmlessSteps): () => boolean {
  const [{ expire = 0, acquireAfter = 0 } = {}] = world.setup.booth?.conf.tickets ?? []
  const [started, restartedAt] = [new Set<Machine>(), new Map<Machine, number>()]
  world.observers.push({
    started: ({ machine, unit }) => {
      if (unit !== 'booth') return
      if (started.has(machine)) restartedAt.set(machine, world.clock.now())
      started.add(machine)
    },
  })
  const canVote = (member: Machine): boolean =>
    world.clock.now() - (restartedAt.get(member) ?? Number.NEGATIVE_INFINITY) > expire + acquireAfter
  return () => steps.culprit() === 'edit-members' && world.sites.some(site => isOutvoted(world, site, canVote))
}
