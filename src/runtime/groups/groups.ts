/*
 * Adapters between clients of the control socket and the machines: process groups here, groups with views in `views.ts`, and
 * votequorum in `quorum.ts`. Each turns requests into signals, and signals into answers and events. The specs make all decisions.
 */

import type { Named, NodeId } from '../../core/machine.ts'
import { maker, type Rec, rec } from '../../core/value.ts'
import type { DeliveryParts } from '../../formats/control-frames.ts'
import { groupBytes, groupText } from '../../formats/group-name.ts'
import { latin1 } from '../../formats/totem/payload.ts'
import type { Json } from '../../trace/values.ts'
import type { GroupRequest } from '../protocol/request.ts'
import { ringName } from '../ring/ring-name.ts'
import { type Answer, submitAll } from './answers.ts'
import type { Listener } from './listeners.ts'

/** Connects this node's clients of process groups to `spec/groups/cpg.mu`. */
export interface Groups extends Listener {
  /** Answers a client's request. The events that it causes are sent to the affected clients. */
  readonly ask: (client: number, request: GroupRequest) => Json
  /** Called when the client disconnects. */
  readonly gone: (client: number) => void
}

interface GroupPorts {
  /** Sends a signal to the node, whose step is observed before this returns. Returns `false` if no machine handles it. */
  readonly sendSignal: (signal: Named) => boolean
  /** Sends a client one line, given without its newline. */
  readonly sendLine: (client: number, line: string) => void
  /** Sends a group message to clients. `line` is called only for clients that use JSON lines. */
  readonly deliver: (clients: Iterable<number>, delivery: DeliveryParts, line: () => string) => void
}

/** The reasons of cpg_join(3) why a process joined or left. */
const reasons: Readonly<Record<string, string>> = {
  ByJoin: 'join',
  ByLeave: 'leave',
  NodeDown: 'nodedown',
  NodeUp: 'nodeup',
  ProcDown: 'procdown',
}

interface ForClients {
  readonly clients: Iterable<number>
}
interface Deliver extends ForClients, DeliveryParts {}
interface Address {
  readonly node: NodeId
  readonly pid: number
}
interface Change extends Address {
  readonly reason: string
}
interface Confchg extends ForClients {
  readonly group: string
  readonly members: Iterable<Address>
  readonly left: Iterable<Change>
  readonly joined: Iterable<Change>
}
interface TotemConfchg extends ForClients {
  readonly ring: { readonly rep: NodeId; readonly seq: number }
  readonly members: Iterable<NodeId>
}

/** The constructor is prepared once, because every multicast needs it. */
const mcast = maker<Rec & Named & Readonly<Record<string, string | number>>>('kind', 'client', 'body', 'size')

export function createGroups({ sendSignal, sendLine, deliver }: GroupPorts): Groups {
  let answer: string | undefined
  /** Caches the JSON name of the group of the last delivery. */
  let lastGroup = { group: '', json: '""' }

  function ask(client: number, request: GroupRequest): Json {
    if (request.do !== 'send') return submit(signalOf(client, request))
    return submitAll(request.bodies, body => submit(mcast({ kind: 'CpgMcast', client, body, size: body.length })))
  }

  function submit(signal: Named): Answer {
    answer = undefined
    if (!sendSignal(signal)) return { error: 'this node has no process groups' }
    return answer === undefined ? { error: 'the node has stopped' } : { result: answer }
  }

  function onAnswer(signal: Named): void {
    answer = (signal as unknown as { readonly result: string }).result
  }

  function onDeliver(signal: Named): void {
    const delivery = signal as unknown as Deliver
    let line: string | undefined
    deliver(delivery.clients, delivery, () => {
      line ??= deliverLine(delivery)
      return line
    })
  }

  const broadcast = (eventOf: (signal: Named) => Json) => (signal: Named) => {
    const line = JSON.stringify(eventOf(signal))
    for (const client of (signal as unknown as ForClients).clients) sendLine(client, line)
  }

  /** Builds the same text as `JSON.stringify`, but faster: numbers and base64 need no escaping, and the group seldom changes. */
  function deliverLine({ group, node, pid, parts }: DeliveryParts): string {
    if (group !== lastGroup.group) lastGroup = { group, json: JSON.stringify(nameOf(group)) }
    const body = Buffer.from([...parts].join(''), 'latin1').toString('base64')
    return `{"event":"deliver","group":${lastGroup.json},"node":${node},"pid":${pid},"body":"${body}"}`
  }

  const handlers: Readonly<Record<string, (signal: Named) => void>> = {
    CpgAnswer: onAnswer,
    CpgDeliver: onDeliver,
    CpgConfchg: broadcast(configurationOf),
    CpgTotemConfchg: broadcast(ringOf),
  }
  return {
    ask,
    gone: client => void sendSignal(rec({ kind: 'CpgFinalize', client })),
    handlerFor: kind => handlers[kind],
  }
}

function signalOf(client: number, request: Exclude<GroupRequest, { readonly do: 'send' }>): Named {
  switch (request.do) {
    case 'join':
      return rec({ kind: 'CpgJoin', client, group: latin1(groupBytes(request.group) as Buffer), pid: request.pid })
    case 'leave':
      return rec({ kind: 'CpgLeave', client })
  }
}

function configurationOf(signal: Named): Json {
  const { group, members, left, joined } = signal as unknown as Confchg
  return {
    event: 'configuration',
    group: nameOf(group),
    members: [...members].map(({ node, pid }) => ({ node, pid })),
    left: [...left].map(changeOf),
    joined: [...joined].map(changeOf),
  }
}

function ringOf(signal: Named): Json {
  const { ring, members } = signal as unknown as TotemConfchg
  return { event: 'ring', ring: ringName(ring), members: [...members] }
}

function changeOf({ node, pid, reason }: Change): Json {
  return { node, pid, reason: reasons[reason] ?? reason }
}

function nameOf(group: string): string {
  return groupText(Buffer.from(group, 'latin1'))
}
