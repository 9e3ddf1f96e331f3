import type { MemberAnswered, MemberCalled } from '../../../../gen/cluster/ticket-members.ts'
import type { Named, NodeId } from '../../../core/machine.ts'
import { rec, setOf } from '../../../core/value.ts'
import { decrypted, encryptedLike } from '../../../trace/encrypted.ts'
import type { Json } from '../../../trace/values.ts'
import type { Listener } from '../../groups/listeners.ts'
import { awaitWithTimeout } from '../../host/clock.ts'
import type { ResourceContext } from '../context.ts'

export type MemberRequest = { readonly do: string; readonly ticket?: string }

/** Carries operators' requests over the ring to the node that hosts a ticket member, and there to that member. */
export interface MemberCalls extends Listener {
  /** A member on this machine manages the ticket, and listens at `control`. */
  readonly introduce: (ticket: string, control: string) => void
  /** Never rejects. */
  readonly call: (host: NodeId, request: MemberRequest) => Promise<Json>
}

/** A member answers within a minute, and `muster ticket` waits for 65 s. */
const [memberMs, ringMs] = [62_000, 64_000]
const listMs = 5_000

export function memberCalls(self: NodeId, { cluster, sendSignal, system }: ResourceContext): MemberCalls {
  const sockets = new Map<string, string>()
  const waiting = new Map<number, (answer: Json) => void>()
  // A call of an earlier daemon is not answered on this one's ring.
  let count = 0
  // Traces record the ring's messages, and a replication's differences may show parameters.
  const sealed = (json: Json): string => encryptedLike(cluster().source, JSON.stringify(json))

  async function askLocally(request: MemberRequest): Promise<Json> {
    try {
      if (request.do === 'ticket-list') {
        const lists = [...new Set(sockets.values())].map(control =>
          system.ask(control, request, listMs).catch(() => []),
        )
        return (await Promise.all(lists)).flat() as Json
      }
      const control = sockets.get(request.ticket ?? '')
      if (control === undefined || !request.do.startsWith('ticket-')) return { error: 'no member here has that ticket' }
      return (await system.ask(control, request, memberMs)) as Json
    } catch (error) {
      return { error: (error as Error).message }
    }
  }

  async function call(host: NodeId, request: MemberRequest): Promise<Json> {
    if (host === self) return askLocally(request)
    const id = ++count
    const answer = new Promise<Json>(resolve => waiting.set(id, resolve))
    sendSignal(rec({ kind: 'CallMember', id, host, request: sealed(request) }))
    const result = await awaitWithTimeout(system.clock, request.do === 'ticket-list' ? 2 * listMs : ringMs, answer)
    waiting.delete(id)
    return result ?? unanswered('no answer came')
  }

  const signalHandlers: Readonly<Record<string, (signal: Named) => void>> = {
    MemberCalled: signal => {
      const { id, caller, request } = signal as MemberCalled
      void askLocally(opened(request) as MemberRequest).then(answer =>
        sendSignal(rec({ kind: 'AnswerCall', id, caller, answer: sealed(answer) })),
      )
    },
    MemberAnswered: signal => waiting.get((signal as MemberAnswered).id)?.(opened((signal as MemberAnswered).answer)),
    Regular: () => {
      for (const resolve of waiting.values()) resolve(unanswered('the membership has changed'))
    },
  }

  return {
    call,
    introduce: (ticket, control) => {
      sockets.set(ticket, control)
      sendSignal(rec({ kind: 'MemberIntroduced', tickets: setOf([ticket]) }))
    },
    handlerFor: kind => signalHandlers[kind],
  }
}

function unanswered(why: string): Json {
  return {
    error: `the member is on another node, and ${why}. The request may still take effect: see muster ticket list`,
    code: 'unconfirmed',
  }
}

function opened(text: string): Json {
  try {
    return JSON.parse(decrypted(text)) ?? { error: 'the message is empty' }
  } catch {
    return { error: 'the message of the other node cannot be read' }
  }
}
