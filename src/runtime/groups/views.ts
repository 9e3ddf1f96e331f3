import type { Departure, Published } from '../../../gen/groups/view-filter-messages.ts'
import { tags } from '../../../gen/tags.ts'
import type { Named, NodeId } from '../../core/machine.ts'
import type { Node, NodeState, NodeStep } from '../../core/stack.ts'
import { rec } from '../../core/value.ts'
import { groupBytes } from '../../formats/group-name.ts'
import { latin1 } from '../../formats/totem/payload.ts'
import type { Json } from '../../trace/values.ts'
import type { ViewRequest } from '../protocol/request.ts'
import { ringName } from '../ring/ring-name.ts'
import { type Answer, refusalOf, submitAll } from './answers.ts'
import type { Listener } from './listeners.ts'
import { causes, reasons, type View, type ViewEvent, type ViewId, viewName } from './view-names.ts'
import { keyOfClient, keyOfGroup } from './view-status.ts'

/** Connects this node's processes in groups with views to `spec/groups/views.mu`. */
export interface Views extends Listener {
  /** Answers a client's request. The events that it causes are sent to the affected client. */
  readonly ask: (client: number, request: ViewRequest) => Json
  /** Called when the client disconnects. */
  readonly gone: (client: number) => void
  /** Observes a step. Its signals arrive through `Listener`. */
  readonly observe: (step: NodeStep) => void
}

interface ViewPorts {
  readonly node: Node
  readonly state: () => NodeState
  /** Sends a signal to the node, whose step is observed before this returns. Returns `false` if no machine handles it. */
  readonly sendSignal: (signal: Named) => boolean
  /** Sends a client one line, given without its newline. */
  readonly sendLine: (client: number, line: string) => void
}

/** The outcome of a request, collected while its step runs. */
interface Outcome {
  answer?: string
  refusal?: string
}

export function createViews({ node, state, sendSignal, sendLine }: ViewPorts): Views {
  const filter = node.stack.machines.findIndex(one => one.name === 'ViewFilter')
  let pending: Outcome | undefined

  function submit(signal: Named): Outcome | undefined {
    const outcome: Outcome = {}
    pending = outcome
    const taken = sendSignal(signal)
    pending = undefined
    return taken ? outcome : undefined
  }

  /** Names the partition with this node as the one that continues. `ViewFilter` decides whether that is allowed. */
  function nameWinner(winner: NodeId, group: string): Json {
    const outcome = submit(rec({ kind: tags.NameWinner, winner, group }))
    if (!outcome) return noViews
    return outcome.refusal === undefined ? { result: 'Ok' } : { error: outcome.refusal }
  }

  function ask(client: number, request: ViewRequest): Json {
    if (request.do === 'view-name') {
      const { group } = request
      return nameWinner(
        request.node,
        group === undefined ? keyOfClient(node, state(), client) : keyOfGroup(node, group),
      )
    }
    if (request.do !== 'view-send') return answer(signalOf(client, request))
    return submitAll(request.bodies, body => answer(rec({ kind: 'ViewSend', client, body, size: body.length })))
  }

  function answer(signal: Named): Answer {
    const outcome = submit(signal)
    if (!outcome) return noViews
    return outcome.answer === undefined ? { error: 'the node has stopped' } : { result: outcome.answer }
  }

  function onAnswer(signal: Named): void {
    if (pending) pending.answer = (signal as unknown as { readonly result: string }).result
  }

  function forward(signal: Named): void {
    const event = eventOf(signal)
    if (event) sendLine((signal as unknown as { readonly client: number }).client, JSON.stringify(event))
  }

  return {
    ask,
    gone: client => void sendSignal(rec({ kind: 'ViewFinalize', client })),
    handlerFor: kind => (kind === 'ViewAnswer' ? onAnswer : events.has(kind) ? forward : undefined),
    observe: step => {
      const refusal = pending && refusalOf(node.stack, step, filter)
      if (pending && refusal !== undefined) pending.refusal = refusal
    },
  }
}

/** The signals that are forwarded to the process. */
const events = new Set(['ViewEvent', 'ViewDeliver', 'ViewDropped', 'ViewLeft'])

/** The first three are the reasons of process groups. */
const departureReasons: Readonly<Record<Departure, string>> = {
  AskedToLeave: 'leave',
  ProcessEnded: 'procdown',
  NodeLost: 'nodedown',
  WasEvicted: 'evicted',
}

const noViews = { error: 'this node has no groups with views' }

function signalOf(client: number, request: Exclude<ViewRequest, { readonly do: 'view-name' | 'view-send' }>): Named {
  switch (request.do) {
    case 'view-join': {
      const { remembers } = request
      const view = remembers && {
        lineage: rec({ ring: rec(remembers.ring), round: remembers.round }),
        generation: remembers.generation,
      }
      return rec({
        kind: 'ViewJoin',
        client,
        group: latin1(groupBytes(request.group) as Buffer),
        view: view ? rec(view) : null,
        opens: request.open === true,
      })
    }
    case 'view-leave':
      return rec({ kind: 'ViewLeave', client })
  }
}

function eventOf(signal: Named): Json | undefined {
  const fields = signal as unknown
  switch (signal.kind) {
    case 'ViewEvent': {
      const { position, event, departures, down } = fields as Published
      const { at } = position
      const stamp = { ring: ringName(at.ring), round: at.round, position: position.position }
      const why = [...departures].map(([node, reason]) => ({ node, reason: departureReasons[reason] }))
      const isTold = down.size > 0 && (event.kind === 'Installs' || event.kind === 'QuorumIs')
      return {
        ...membershipOf(event),
        ...(why.length > 0 && { departures: why }),
        ...(isTold && { down: down.items }),
        stamp,
      }
    }
    case 'ViewDeliver': {
      const { view, body, node } = fields as { readonly view: ViewId; readonly body: string; readonly node: NodeId }
      return { event: 'message', view: viewName(view), node, body: Buffer.from(body, 'latin1').toString('base64') }
    }
    case 'ViewDropped': {
      const { count, doubtful } = fields as { readonly count: number; readonly doubtful: number }
      return { event: 'unsent', count, ...(doubtful > 0 && { doubtful }) }
    }
    case 'ViewLeft':
      return { event: 'left' }
    default:
      return undefined
  }
}

function membershipOf(event: ViewEvent): Readonly<Record<string, Json>> {
  switch (event.kind) {
    case 'Nodes':
      return { event: 'nodes', members: [...event.members] }
    case 'QuorumIs':
      return { event: 'quorum', quorate: event.quorate }
    case 'Installs': {
      const { id, members, joined, left } = event.view
      return { event: 'view', view: viewName(id), members: membersOf(members), joined: [...joined], left: [...left] }
    }
    case 'Blocks':
      // Released clients match the reasons exhaustively.
      if (event.reason === 'Superseded') return { event: 'blocked', reason: 'behind', superseded: true }
      return { event: 'blocked', reason: reasons[event.reason] ?? event.reason }
    case 'Evicts': {
      const { id, members } = event.view
      return {
        event: 'evicted',
        reason: causes[event.cause] ?? event.cause,
        by: viewName(id),
        members: membersOf(members),
      }
    }
  }
}

function membersOf(members: View['members']): Json {
  return [...members].map(([node, incarnation]) => ({ node, incarnation }))
}
