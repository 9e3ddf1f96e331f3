/*
 * Checks that a step of the operator stops no service and fences no node unless its command has said so. `cluster/disruptions` takes
 * tickets and quorum as the cluster knows them, so this follows the steps that can cost a site either: the start of its first ticket
 * member, a change of the members, and the reload of a nodelist.
 */

import type { Execute } from '../../../../gen/cluster/messages.ts'
import { tags } from '../../../../gen/tags.ts'
import type { QuorumChanged } from '../../../../gen/votequorum/messages.ts'
import type { Named, NodeId } from '../../../core/machine.ts'
import { same } from '../../../core/value.ts'
import { clusterAt, isQuorate, membersAt } from '../daemon-state.ts'
import { hostsOfEachFile } from '../registry-files.ts'
import { isHarmless, type Kind } from '../schedule.ts'
import { dependentsOf } from '../setup.ts'
import { connected, isRunning, type Machine, memberOf, type Process, type Site, violate, type World } from '../world.ts'

/** The first members of a ticket that was granted by hand, or an edit of their booth.conf. */
type TicketStep = 'first-member' | 'edit-members'

export interface HarmlessSteps {
  /** To be called at each tick and at each fault. */
  readonly sample: () => void
}

/** These commands say that they end or move a grant. */
const releasing = ['ticket-revoke', 'ticket-release', 'ticket-bid']
/** These are steps, and no faults of a site. */
const steps: readonly Kind[] = ['edit-members', 'members-absent', 'grant-by-hand', 'late-packets']
/** A member revokes a grant by hand, and a reload changes quorum, within this time. */
const reactionTime = 3000

export function watchHarmlessSteps(world: World): HarmlessSteps {
  watchReloads(world)
  const { booth } = world.setup
  const ticket = booth?.conf.tickets[0]
  if (!booth || !ticket || booth.manual) return { sample: () => undefined }
  const { now } = world.clock
  const dependents = dependentsOf(world.setup, ticket.name)
  /** When each site last had a fault of its own, and last lacked what it needs to renew a lease. */
  const [disturbedAt, outvotedAt] = [new Map<Site, number>(), new Map<Site, number>()]
  const firstMembers = new Map<Site | undefined, number>()
  const restarted = new Set<Site>()
  let [isByHand, releasedAt] = [false, Number.NEGATIVE_INFINITY]

  function sample(): void {
    if (!isByHand && world.wantedBoothFile === undefined) return
    for (const site of world.sites) {
      if (isDisturbed(world, site)) disturbedAt.set(site, now())
      if (isDisturbed(world, site) || !hasMajorities(world, site)) outvotedAt.set(site, now())
    }
  }

  function stepAt(site: Site): TicketStep | undefined {
    const startedAt = firstMembers.get(site) ?? Number.NEGATIVE_INFINITY
    const isCalmFor = (ms: number, since: Map<Site, number>): boolean => now() - (since.get(site) ?? 0) > ms
    // A later start of that member is another step.
    if (now() - startedAt < reactionTime && !restarted.has(site))
      return isCalmFor(reactionTime, disturbedAt) ? 'first-member' : undefined
    const lease = (ticket?.expire ?? 0) + reactionTime
    const isEdited = world.wantedBoothFile !== undefined && now() - releasedAt > 2 * lease
    return isEdited && isCalmFor(lease, outvotedAt) ? 'edit-members' : undefined
  }

  /** A ticket on standby is being handed over, which the owner does only when it is told to. */
  function check({ machine }: Process, victim: Machine | undefined, property: string, harm: string): void {
    const holds = [...dependents.keys()].some(name => victim?.resources.has(name))
    if (!holds || clusterAt(machine)?.cib.tickets.has(ticket?.name ?? '') !== false) return
    const culprit = stepAt(machine.site as Site)
    const step = culprit === 'first-member' ? 'the start of its first member' : 'an edit of booth.conf'
    if (culprit) violate(world, property, `${machine.name} ${harm}, because ${step} has cost its site the ticket`)
  }

  function execute(process: Process, { job: { name, task } }: Execute): void {
    const lowers = dependents.get(name) === 'Promoted' ? 'demote' : 'stop'
    if (dependents.has(name) && task === lowers)
      check(process, process.machine, 'stepsStopNothing', `begins to ${task} ${name}`)
  }

  function fence(process: Process, node: NodeId): void {
    const target = process.machine.site?.machines.find(one => one.nodeid === node)
    check(process, target, 'stepsFenceNobody', `begins to fence ${target?.name}`)
  }

  world.observers.push({
    requested: (_, __, body) => {
      if (body.do === 'resources-ticket-by-hand') isByHand = true
      if (releasing.includes(body.do)) releasedAt = now()
    },
    started: ({ machine: { site }, unit }) => {
      if (unit === 'booth' && isByHand && !firstMembers.has(site)) firstMembers.set(site, now())
      else if (unit === 'booth' && site) {
        outvotedAt.set(site, now())
        if (firstMembers.has(site)) restarted.add(site)
      }
    },
    handlerFor: (process, kind) => {
      if (kind === 'Execute') return signal => execute(process, signal as Execute)
      return kind === tags.QueryTopology ? signal => fence(process, (signal as { node?: NodeId }).node ?? 0) : undefined
    },
  })
  return { sample }
}

function isDisturbed(world: World, { machines }: Site): boolean {
  const names = machines.map(one => one.name)
  const isWhole = machines.every(
    one => isRunning(one, 'node') && membersAt(one)?.size === names.length && isQuorate(one),
  )
  return (
    !isWhole ||
    [...world.faults].some(
      one => !isHarmless(one) && !steps.includes(one.kind) && one.on.some(name => names.includes(name)),
    )
  )
}

/** Whether the site's member reaches a majority of healthy members in the first booth.conf, and in each one since. */
function hasMajorities(world: World, { machines }: Site): boolean {
  const own = memberOf(machines[0] as Machine)
  const answers = (member: Machine): boolean =>
    isRunning(member, 'booth') &&
    connected(world, own, member) &&
    (member.site
      ? !isDisturbed(world, member.site)
      : [...world.faults].every(one => isHarmless(one) || steps.includes(one.kind) || !one.on.includes(member.name)))
  return (
    answers(own) &&
    hostsOfEachFile(world).every(({ hosts, size }) => 2 * hosts.map(memberOf).filter(answers).length > size)
  )
}

/** A partition may lose quorum by the reload of a nodelist only if the answer says so. */
function watchReloads(world: World): void {
  const { clock } = world
  const reloads = new Map<Site | undefined, { readonly at: number; hasWarned: boolean }>()
  const verdicts = new WeakMap<Process, QuorumChanged>()

  function change(process: Process, verdict: QuorumChanged): void {
    const { site, name } = process.machine
    const [before, reload] = [verdicts.get(process), reloads.get(site)]
    verdicts.set(process, verdict)
    if (verdict.quorate || !before?.quorate || !same(before.members, verdict.members)) return
    if (!reload || clock.now() - reload.at > reactionTime || verdict.expected === before.expected) return
    if (process.machine.resources.size === 0 || ['freeze', 'ignore'].includes(site?.noQuorumPolicy ?? '')) return
    // A new ring may count twice before any controller has acted.
    let lasts = false
    clock.at(clock.now() + 1, () => {
      lasts = verdicts.get(process)?.quorate === false
    })
    clock.at(clock.now() + reactionTime, () => {
      if (lasts && !reload.hasWarned)
        violate(world, 'stepsStopNothing', `a reload has cost ${name} its quorum, and has not said so`)
    })
  }

  world.observers.push({
    requested: ({ site }, unit, body, answer) => {
      if (unit !== 'node' || body.do !== 'reload') return
      const latest = reloads.get(site)
      const reload = latest?.at === clock.now() ? latest : { at: clock.now(), hasWarned: false }
      reloads.set(site, reload)
      // A node that dies before its answer has not said that all is well either.
      const note = (text: string): void => {
        reload.hasWarned ||= /quorum|hung up/.test(text)
      }
      answer.then(
        json => note(JSON.stringify(json)),
        (error: Error) => note(error.message),
      )
    },
    handlerFor: (process, kind) =>
      kind === 'QuorumChanged' ? (signal: Named) => change(process, signal as QuorumChanged) : undefined,
  })
}
