/* Checks that changes succeed while a quorum of the members is healthy, whether an operator or an agent asks for them. */

import type { Request } from '../../../runtime/protocol/request.ts'
import type { Json } from '../../../trace/values.ts'
import { controllerAt, isOperational, isQuorate, replicatorAt } from '../daemon-state.ts'
import { hasDelayedPlan } from '../hosts/delays.ts'
import { diskKinds, type Kind } from '../schedule.ts'
import { connected, faultOn, hadFault, isRunning, type Machine, type Site, violate, type World } from '../world.ts'
import { hasDisjointQuorums, votesOf } from './owed-changes.ts'

interface OpenChange {
  readonly machine: Machine
  readonly verb: string
  /** The ring of that machine, and since when all its members have been able to answer. */
  ring: number | undefined
  steadySince: number
}

const changing = [
  'resources-configure',
  'resources-edit',
  'resources-standby',
  'resources-cleanup',
  'cib-patch',
  'cib-attribute',
  'cib-rollback',
]
/** The errors that are not about the content of a change. */
const unavailable = /no quorum|full or failing|not confirmed by all|came first for|may have a newer CIB/
/** A steady ring has to answer in this time, which is the shortest timeout of an agent in the random clusters. */
const answerTime = 10_000
/** A save that has begun on a sick disk can last this long after the fault. */
export const diskAftermath = 25_000
/** Under these faults no ring may form at all, or its token may be lost until knet has changed the link. */
export const unsettling: readonly Kind[] = ['one-way-cut', 'packet-loss', 'link-down']

const owed = new WeakSet<Promise<unknown>>()

/** Whether this request has failed or hung although a quorum was healthy. */
export const wasOwed = (answer: Promise<unknown>): boolean => owed.has(answer)

/** Returns a function that is to be called at each tick and at each fault. */
export function watchAvailability(world: World, mayWait: (machine: Machine) => boolean): () => void {
  const { now } = world.clock
  const open = new Map<Promise<Json>, OpenChange>()

  function isAnswerOwed(machine: Machine): boolean {
    if (!hasHealthyQuorum(world, machine)) return false
    const site = machine.site as Site
    const verdict = replicatorAt(machine)?.ringVerdict
    if (!verdict?.hasNewest) return !mayWait(machine)
    // `recovers` checks that a rival is fenced.
    return !(hasDisjointQuorums(site) && verdict.absentHeirs.size > 0)
  }

  function fail(answer: Promise<Json>, how: string): void {
    const change = open.get(answer)
    if (!change || !open.delete(answer) || !isAnswerOwed(change.machine)) return
    owed.add(answer)
    violate(world, 'changesSucceed', `a quorum is healthy, but ${change.verb} on ${change.machine.name} ${how}`)
  }

  function end(answer: Promise<Json>, error: string | undefined): void {
    if (error !== undefined && unavailable.test(error)) fail(answer, `fails: ${error.trim()}`)
    open.delete(answer)
  }

  world.observers.push({
    requested: (machine, unit, body, answer) => {
      if (unit !== 'node' || !isChange(body) || !isAnswerOwed(machine)) return
      open.set(answer, { machine, verb: body.do, ring: steadyRing(world, machine), steadySince: now() })
      answer.then(
        output => end(answer, (output as { readonly stderr?: string } | null)?.stderr),
        (error: Error) => end(answer, error.message),
      )
    },
  })

  return () => {
    for (const [answer, change] of open) {
      const ring = steadyRing(world, change.machine)
      if (ring === undefined || ring !== change.ring) Object.assign(change, { ring, steadySince: now() })
      if (!isAnswerOwed(change.machine)) open.delete(answer)
      else if (now() - change.steadySince >= answerTime) fail(answer, `has no answer after ${answerTime / 1000} s`)
    }
  }
}

function isChange(body: Request): boolean {
  if (body.do === 'tool') return body.tool === 'cibadmin' && !body.args[0]?.startsWith('-Q')
  return changing.includes(body.do) && !('dryRun' in body)
}

/** Whether this node is healthy, and is in a ring with enough other healthy nodes for quorum. */
function hasHealthyQuorum(world: World, machine: Machine): boolean {
  const { machines, currentConf } = machine.site as Site
  if (!machines?.includes(machine) || !isHealthy(world, machine) || !isQuorate(machine)) return false
  // Members with the states of different clusters have no CIB that they could change.
  if (replicatorAt(machine)?.wantsCib) return false
  if (machines.some(one => hadFault(world, one, unsettling, 0))) return false
  const healthy = membersOf(machine).filter(one => isHealthy(world, one) && connected(world, machine, one))
  const { twoNode, device } = currentConf.quorum
  // A device casts its vote only some time after the first ring.
  const isCast = (replicatorAt(machine)?.ringVotes?.total ?? 0) > membersOf(machine).length
  const isReached = healthy.every(one => !hadFault(world, one, ['device-unreachable'], 0))
  const deviceVotes = device !== undefined && isCast && isReached
  return 2 * votesOf(healthy) + Number(twoNode === true || deviceVotes) > votesOf(machines)
}

function isHealthy(world: World, machine: Machine): boolean {
  return (
    isResponsive(machine) &&
    !hadFault(world, machine, diskKinds, diskAftermath) &&
    !faultOn(world, machine, 'plan-throws')
  )
}

export function isResponsive(machine: Machine): boolean {
  return isRunning(machine, 'node') && !machine.processes.get('node')?.terminating && !hasDelayedPlan(machine)
}

export function membersOf(machine: Machine): Machine[] {
  const members = controllerAt(machine)?.members
  return machine.site?.machines.filter(one => members?.has(one.nodeid)) ?? []
}

/** The number of the node's ring, if all its members are on it and can apply a change. */
export function steadyRing(world: World, machine: Machine): number | undefined {
  const ring = controllerAt(machine)?.ring.seq
  const members = membersOf(machine)
  const isOnRing = (one: Machine): boolean =>
    isResponsive(one) && connected(world, machine, one) && controllerAt(one)?.ring.seq === ring && isOperational(one)
  return members.length === controllerAt(machine)?.members.size && members.every(isOnRing) ? ring : undefined
}
