import type { Named, NodeId } from '../../core/machine.ts'
import type { Node, NodeStep } from '../../core/stack.ts'
import { rec } from '../../core/value.ts'
import type { Json } from '../../trace/values.ts'
import type { Clock } from '../host/clock.ts'
import type { QuorumRequest } from '../protocol/request.ts'
import { refusalOf } from './answers.ts'
import type { Listener } from './listeners.ts'
import type { QuorumStatus, ShownRing } from './quorum-info.ts'

/** Connects this node's clients of votequorum, which are operators and the daemon of a quorum device, to `spec/votequorum/votequorum.mu`. */
export interface Quorum extends Listener {
  readonly ask: (client: number, request: QuorumRequest) => Json | Promise<Json>
  /** Sends a signal, and returns the answer that the machine gives in the same step. */
  readonly command: (signal: Named) => QuorumAnswer
  /** Registers a quorum device. Returns a promise if the registration must first be delivered by the ring. */
  readonly register: (name: string) => QuorumAnswer | Promise<QuorumAnswer>
  /** Called when the client disconnects. */
  readonly gone: (client: number) => void
  /** Observes a step. Its signals arrive through `Listener`. */
  readonly observe: (step: NodeStep) => void
}

/** `result`: a name of cs_error_t, without its prefix. `reason`: why the machine refused, in the words of the spec. */
export type QuorumAnswer =
  | { readonly result: string; readonly reason?: string }
  /** No machine answered. */
  | { readonly error: string }

interface QuorumPorts {
  readonly node: Node
  readonly clock: Clock
  /** Sends a signal to the node, whose step is observed before this returns. Returns `false` if no machine handles it. */
  readonly sendSignal: (signal: Named) => boolean
  /** Sends a client one line, given without its newline. */
  readonly sendLine: (client: number, line: string) => void
  /** Returns the current status, or `undefined` if the node counts no votes. */
  readonly status: (shown: ShownRing) => QuorumStatus | undefined
  /** If set, requests to change a node's votes are refused with this reason. */
  readonly fixedVotes?: string | undefined
}

interface Answered {
  readonly request: string
  readonly answer: string
}

const noVotequorum = { error: 'this node does not run votequorum' }

export function createQuorum({ node, clock, sendSignal, sendLine, status: statusOf, fixedVotes }: QuorumPorts): Quorum {
  const { self, stack } = node
  const machine = stack.machines.findIndex(one => one.name === 'Votequorum')
  /** Collects the answer while a request's step runs. */
  let pending: { answer?: Answered; reason?: string } | undefined
  let stepped = false
  /** Resolves the pending device registration when the ring delivers it. At most one is pending. */
  let registering: ((answer: QuorumAnswer) => void) | undefined
  const watching = new Map<number, string>()
  let seen: unknown
  let due = false
  /** A device on the control socket is shown the newest ring, because it must poll on that ring before quorum is decided. */
  let ownDevice = false
  const status = () => statusOf(ownDevice ? 'newest' : 'decided')

  /** Returns the machine's answer to a signal, or `undefined` if it gives none in that step. */
  function submit(signal: Named): QuorumAnswer | undefined {
    const outcome: { answer?: Answered; reason?: string } = {}
    pending = outcome
    stepped = false
    const taken = sendSignal(signal)
    pending = undefined
    if (!taken) return noVotequorum
    if (!stepped) return { error: 'the node has stopped' }
    if (!outcome.answer) return undefined
    const refused = outcome.answer.answer !== 'Ok' && outcome.reason !== undefined
    return { result: outcome.answer.answer, ...(refused && { reason: outcome.reason }) }
  }

  function register(name: string): QuorumAnswer | Promise<QuorumAnswer> {
    const answer = submit(rec({ kind: 'RegisterDevice', name }))
    if (answer) return answer
    return new Promise(resolve => {
      registering = resolve
    })
  }

  function watch(client: number): Json {
    const now = status()
    if (!now) return noVotequorum
    watching.set(client, JSON.stringify(now))
    return now as unknown as Json
  }

  /** Sends watchers the status if it has changed. The changes of many steps are coalesced. */
  function notifyWatchers(): void {
    due = false
    if (watching.size === 0) return
    const now = JSON.stringify(status())
    for (const [client, before] of watching) {
      if (now === before) continue
      watching.set(client, now)
      sendLine(client, now)
    }
  }

  function ask(client: number, request: QuorumRequest): QuorumAnswer | Json | Promise<QuorumAnswer> {
    switch (request.do) {
      case 'quorum':
        return (status() as unknown as Json) ?? noVotequorum
      case 'watch':
        return watch(client)
      case 'device-register':
        ownDevice = true
        return register(request.name)
      default: {
        const answer = command(signalOf(self, request))
        if (request.do === 'device-unregister' && 'result' in answer && answer.result === 'Ok') ownDevice = false
        return answer
      }
    }
  }

  /** A signal without an answer has succeeded. */
  function command(signal: Named): QuorumAnswer {
    if (fixedVotes !== undefined && signal.kind === 'SetNodeVotes')
      return { result: 'NotSupported', reason: fixedVotes }
    return submit(signal) ?? { result: 'Ok' }
  }

  function onAnswered(signal: Named): void {
    const answer = signal as unknown as Answered
    if (pending) pending.answer = answer
    else if (answer.request === 'Register') {
      registering?.({ result: answer.answer })
      registering = undefined
    }
  }

  return {
    ask: (client, request) => ask(client, request) as Json | Promise<Json>,
    command,
    register,
    handlerFor: kind => (kind === 'Answered' ? onAnswered : undefined),
    gone: client => void watching.delete(client),
    observe: step => {
      stepped = true
      const reason = pending && refusalOf(stack, step, machine)
      if (pending && reason !== undefined) pending.reason = reason
      const state = step.state[machine]
      if (due || watching.size === 0 || state === seen) return
      seen = state
      due = true
      clock.soon(notifyWatchers)
    },
  }
}

function signalOf(
  self: NodeId,
  request: Exclude<QuorumRequest, { readonly do: 'quorum' | 'watch' | 'device-register' }>,
): Named {
  switch (request.do) {
    case 'set-expected':
      return rec({ kind: 'SetExpectedVotes', expected: request.votes })
    case 'set-votes':
      return rec({ kind: 'SetNodeVotes', node: request.node ?? self, votes: request.votes })
    case 'cancel-wait-for-all':
      return rec({ kind: 'CancelWaitForAll' })
    case 'device-unregister':
      return rec({ kind: 'UnregisterDevice', name: request.name })
    case 'device-poll':
      return rec({ kind: 'PollDevice', name: request.name, castsVote: request.castsVote, ring: rec(request.ring) })
    case 'device-master-wins':
      return rec({ kind: 'SetMasterWins', name: request.name, allowed: request.allowed })
  }
}
