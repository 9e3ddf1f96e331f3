import type { ControllerState } from '../../../gen/cluster/controller.ts'
import { type Cluster, type RequestAnswered, satellitesOf } from '../../../gen/cluster/messages.ts'
import type { NoSpace } from '../../../gen/cluster/replication/storage.ts'
import type { Stale } from '../../../gen/cluster/replication.ts'
import {
  answersStopped,
  entryAfter,
  isInEffect,
  type TicketSituation,
  ticketOrder,
} from '../../../gen/cluster/ticket-requests.ts'
import { tags } from '../../../gen/tags.ts'
import type { NodeId } from '../../core/machine.ts'
import type { Node, NodeState } from '../../core/stack.ts'
import { rec, type Value } from '../../core/value.ts'
import { keepingStandby, withStandby } from '../../policy/edits/standby.ts'
import { findNode } from '../../policy/edits/tree.ts'
import { withDerivedKey } from '../../trace/encrypted.ts'
import type { Json } from '../../trace/values.ts'
import type { Listener } from '../groups/listeners.ts'
import { awaitWithTimeout } from '../host/clock.ts'
import { quorumAdvice } from '../protocol/operator-requests.ts'
import type { Request, ResourceRequest } from '../protocol/request.ts'
import { outdatedNotes, presentVotes, rivalNotes, unattended } from './authority.ts'
import { parsed } from './cib/changes.ts'
import { type Consent, createEditor, type Editor, type EditRequest, type Refused } from './cib/editor.ts'
import { entryIn, type Member, nameIn } from './cluster.ts'
import type { ResourceContext } from './context.ts'
import { machineState } from './machines.ts'
import { wantedCibNotes } from './nodes/introductions.ts'
import { membersFor } from './nodes/nodelist.ts'
import { versionNotes } from './nodes/versions.ts'
import { slowMembersMs, stableRingMs } from './patience.ts'
import type { CostCheck } from './planning/plan-cost.ts'
import { resourcesStatus } from './status/status.ts'
import { noSpaceText } from './storage.ts'

export interface Requests extends Listener {
  readonly ask: (request: ClusterRequest) => Json | Promise<Json>
  /** Resolves when all members have applied this `Order`, or with the reason why not. */
  readonly order: (kind: string, fields: Readonly<Record<string, Value>>) => Promise<Result>
  readonly editor: Editor
  /** Asks for this node's shutdown, without a time limit. */
  readonly retire: () => void
}

export interface RequestsOptions {
  readonly node: Node
  readonly state: () => NodeState
  /** How long a request waits for the ring, in milliseconds. */
  readonly patience: () => number
  readonly checkCost?: CostCheck
  readonly consent?: Consent
  /** Called with each new CIB, before it is sent. */
  readonly beforeChange?: (next: Cluster) => void
  /** The nodes that corosync.conf currently lists. */
  readonly members: () => readonly Member[]
}

export type Result = { readonly done: true } | Refused
type CleanupRequest = Extract<Request, { readonly do: 'resources-cleanup' }>
export type ClusterRequest =
  | Exclude<ResourceRequest, { readonly do: 'resources' }>
  | CleanupRequest
  | Extract<Request, { readonly do: 'resources-fail' }>
type TicketRequest = Extract<ResourceRequest, { readonly do: 'resources-ticket' }>

const unconfirmed = 'the request was not confirmed by all members, and may still take effect: check, and try again'

/** Turns the requests of the control socket into those of `spec/cluster/replication.mu`. */
export function createRequests(
  { node, state, members, patience, checkCost, consent, beforeChange }: RequestsOptions,
  context: ResourceContext,
): Requests {
  const { cluster, sendSignal, system } = context
  const waiting = new Map<number, (done: boolean | Refused) => void>()
  /** For each ticket, the last completed request and the ring on which it completed. */
  const ticketsDone = new Map<string, TicketSituation>()
  let count = 0
  let onSynchronized: (() => void) | undefined
  const controller = () => machineState(node, state(), 'Controller') as ControllerState
  const replicator = () => machineState(node, state(), 'Replicator')
  const nodes = (partial = true) =>
    membersFor(members(), controller(), { agreed: replicator()?.names, keptNames: replicator()?.keptNames, partial })
  const editor = createEditor(
    {
      node,
      state,
      patience,
      checkCost,
      consent,
      beforeChange,
      members: nodes,
      revise: edit => order('Revise', { edit }),
      supply,
    },
    context,
  )

  const advice = (): string => quorumAdvice(presentVotes(node, state()))
  const whyStalled = (): string | undefined => [...versionNotes(node, state()), ...wantedCibNotes(node, state())][0]

  async function order(kind: string, fields: Readonly<Record<string, Value>>): Promise<Result> {
    const stalled = whyStalled()
    if (stalled !== undefined) return { error: stalled }
    const id = ++count
    const wasWritable = replicator()?.phase === 'Accepting' ? replicator()?.writable : controller().quorate
    const answer = new Promise<boolean | Refused>(resolve => waiting.set(id, resolve))
    sendSignal(rec({ kind: tags.SubmitRequest, id, order: rec({ kind, ...fields }) }))
    // A ticket's lease runs while its request waits, and the ticket's member repeats the request by itself.
    let timeoutMs = 'ticket' in fields ? stableRingMs : patience()
    // On a ring, only disks and plans can be slow, and both have a limit. They may also delay its first transition, or lead to a new ring.
    const hasRing = (): boolean =>
      controller().phase === 'Acting' || (machineState(node, state(), 'Evs')?.phase === 'Operational' && !whyStalled())
    let done: Awaited<typeof answer> | undefined
    // The patience counts from the last moment at which the node was seen to have a ring.
    for (let waitedMs = 0; done === undefined && waitedMs < timeoutMs;) {
      const ms = Math.min(stableRingMs, timeoutMs - waitedMs)
      done = await awaitWithTimeout(system.clock, ms, answer)
      waitedMs += ms
      const isHeld = kind === 'Revise' && unattended(node, state()).size > 0
      if (done === undefined && !('ticket' in fields) && hasRing() && !isHeld)
        timeoutMs = Math.max(timeoutMs, Math.min(waitedMs + patience(), slowMembersMs))
    }
    waiting.delete(id)
    if (typeof done === 'object') return done
    if (done) return { done }
    if (done === undefined) sendSignal(rec({ kind: 'Withdraw', id }))
    const [outdated] = outdatedNotes(node, state())
    if (outdated !== undefined) return { error: outdated, ...(wasWritable && { code: 'unconfirmed' }) }
    const [rival] = kind === 'Revise' ? rivalNotes(node, state()) : []
    if (rival !== undefined) return { error: `${unconfirmed}. ${rival}`, code: 'unconfirmed' }
    const slow = done === undefined && controller().phase === 'Acting'
    const why = slow ? `no answer within ${timeoutMs / 1000} s` : 'the membership is changing'
    if (controller().quorate || replicator()?.writable) return { error: `${why}; ${unconfirmed}`, code: 'unconfirmed' }
    if (!wasWritable) return { error: `this partition has no quorum. ${advice()}` }
    return { error: `this partition has no quorum; ${unconfirmed}. ${advice()}`, code: 'unconfirmed' }
  }

  /** Gives a CIB to a ring that has none. The barrier shows that all members have adopted it. */
  async function supply(compiled: Cluster): Promise<Result> {
    // The key identifies the cluster, and this node's present one may be that of another.
    const given = rec({ ...compiled, source: withDerivedKey(compiled.source, String(system.clock.wall())) }) as Cluster
    if (!replicator()?.hasQuorum) return { error: `this partition has no quorum. ${advice()}` }
    const adopted = new Promise<void>(resolve => (onSynchronized = resolve))
    sendSignal(rec({ kind: 'SupplyCib', cluster: given }))
    await awaitWithTimeout(system.clock, patience(), adopted)
    const isOwn = cluster().source === given.source
    const result = await order('Barrier', {})
    return isOwn || 'error' in result
      ? result
      : { error: 'a member has supplied its CIB meanwhile, so this one was not loaded' }
  }

  function withNode(name: string, then: (id: NodeId) => Result | Promise<Result>): Result | Promise<Result> {
    const satellites = satellitesOf(cluster()).items.map(id => ({ id, name: nameIn(cluster(), id) }))
    const id = [...nodes(), ...satellites].find(one => one.name === name || String(one.id) === name)?.id
    return id === undefined ? { error: `there is no node ${name}`, code: 'not-found' } : then(id)
  }

  async function setTicket({ ticket, granted, until, standby = false }: TicketRequest): Promise<Json> {
    const validFor = until === undefined ? null : Math.floor(until - system.clock.now())
    const wanted = ticketOrder(ticket, granted, standby, validFor)
    const situation = (): TicketSituation => {
      const { ring, phase, quorate } = controller()
      const entries = { wanted: entryAfter(wanted), entry: cluster().cib.tickets.get(ticket) ?? null }
      return rec({ ...entries, until: until ?? null, ring: ring.seq, acting: phase === 'Acting', quorate })
    }
    if (!isInEffect(situation(), ticketsDone.get(ticket) ?? null, controller().doubtedTickets.has(ticket))) {
      ticketsDone.delete(ticket)
      const { kind, ...fields } = wanted
      const result = await order(kind, fields)
      if ('error' in result) return result
      ticketsDone.set(ticket, situation())
    }
    const stopped = answersStopped(wanted, controller().vacant.get(ticket) ?? null)
    return stopped === null ? { done: true } : { done: true, stopped }
  }

  /** Omits the epoch, which the answers to these requests do not have. */
  async function edit(request: EditRequest): Promise<Result> {
    const result = await editor.edit(request)
    return 'error' in result ? result : { done: true, ...(result.warnings && { warnings: result.warnings }) }
  }

  function replace(cib: string): Result | Promise<Result> {
    const given = parsed(cib)
    return 'error' in given
      ? given
      : edit({ summary: 'replace', whole: true, change: root => keepingStandby(root, given) })
  }

  function setStandby(name: string, on: boolean): Promise<Result> {
    return edit({
      summary: `${on ? 'standby' : 'online'} ${name}`,
      change: root => (findNode(root, name) ? withStandby(root, name, on) : { error: `${name} is not in the CIB` }),
    })
  }

  function withResource(name: string | undefined, then: () => Result | Promise<Result>): Result | Promise<Result> {
    if (name === undefined || cluster().cib.resources.items.some(one => one.name === name)) return then()
    // A deleted resource may still be running, or have a failure.
    if (cluster().cib.nodes.items.some(({ peer }) => peer?.histories.items.some(one => one.name === name)))
      return then()
    const known = (resourcesStatus(node, state())?.resources ?? []).map(one => one.name)
    return {
      error: `there is no resource ${name}; there are ${known.slice(0, 20).join(', ') || 'none'}`,
      code: 'not-found',
    }
  }

  function cleanUp({
    resource,
    node: on,
    refresh,
    alone = false,
    operation,
    interval,
  }: CleanupRequest): Result | Promise<Result> {
    const options = {
      alone,
      refresh: refresh ?? resource !== undefined,
      task: operation ?? null,
      interval: interval ?? null,
    }
    const submit = (id: NodeId | null) =>
      order('CleanUp', { cleanup: rec({ resource: resource ?? null, node: id, ...options }) })
    return withResource(resource, () => (on === undefined ? submit(null) : withNode(on, submit)))
  }

  function ask(request: ClusterRequest): Json | Promise<Json> {
    switch (request.do) {
      case 'resources-configure':
        return replace(request.cib)
      case 'resources-cleanup':
        return cleanUp(request)
      case 'resources-fail':
        return withResource(request.resource, () =>
          withNode(request.node, id => order('FailResource', { resource: request.resource, node: id })),
        )
      case 'resources-standby':
        return withNode(request.node, id => setStandby(nameIn(cluster(), id), request.on))
      case 'resources-confirm-fenced':
        return withNode(request.node, id =>
          controller().members.has(id)
            ? { error: `${request.node} is still a member of the ring: try again when it has left` }
            : entryIn(cluster(), id)?.peer?.online && satellitesOf(cluster()).has(id)
              ? { error: `${request.node} is still connected: try again when it is lost` }
              : order('ConfirmFenced', { node: id }),
        )
      case 'resources-ticket':
        return setTicket(request)
    }
  }

  return {
    ask,
    order,
    editor,
    retire: () =>
      sendSignal(rec({ kind: tags.SubmitRequest, id: ++count, order: rec({ kind: tags.RequestShutdown }) })),
    handlerFor: kind => {
      if (kind === 'Synchronized') return () => onSynchronized?.()
      if (kind === 'Stale')
        return signal => waiting.get((signal as Stale).id)?.({ error: 'the CIB has changed meanwhile', code: 'stale' })
      if (kind === 'NoSpace')
        return signal => {
          const { id, node: full, refused } = signal as NoSpace
          waiting.get(id)?.({
            error: noSpaceText(nameIn(cluster(), full), refused),
            code: refused ? 'failed' : 'unconfirmed',
          })
        }
      return kind === tags.RequestAnswered
        ? signal => waiting.get((signal as RequestAnswered).id)?.((signal as RequestAnswered).done)
        : editor.handlerFor(kind)
    },
  }
}
