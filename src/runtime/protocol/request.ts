/*
 * Parses and validates the requests of the control protocol. Services declare their verbs in the tables of `*-requests.ts`, with
 * the field types of `fields.ts`. The remaining verbs are parsed here.
 */

import type { NodeId } from '../../core/machine.ts'
import { type Frame, frameKind } from '../../formats/control-frames.ts'
import { groupBytes, longestGroup } from '../../formats/group-name.ts'
import type { RingId } from '../../formats/totem/bytes.ts'
import { longestViewGroup, viewPrefix } from '../../spec-loader/externs/view-messages.ts'
import { firstError, offsetOf } from '../../trace/json-offset.ts'
import type { JsonPath } from '../../trace/values.ts'
import { readRing, readRingOfLineage } from '../ring/ring-name.ts'
import type { CutDirection } from '../ring/sockets.ts'
import { attributeVerbs } from './attribute-requests.ts'
import { cibVerbs } from './cib-requests.ts'
import type { RequestOf, Verbs } from './fields.ts'
import { nodeVerbs, satelliteVerbs } from './node-requests.ts'
import { fenceVerbs, operatorVerbs } from './operator-requests.ts'
import { ticketVerbs } from './ticket-requests.ts'
import { toolVerbs } from './tool-requests.ts'

/** A request to a running node: one JSON object in a line, or one frame. Each request gets one answer. */
export type Request =
  | { readonly do: 'status' }
  | { readonly do: 'cut'; readonly nodes: readonly NodeId[]; readonly direction: CutDirection }
  | { readonly do: 'heal' }
  /** Reads the configuration and the keys again. */
  | { readonly do: 'reload' }
  | { readonly do: 'stop' }
  /** Is answered when the trace store has written all earlier steps, or with `done: false` if the disk is too slow. */
  | { readonly do: 'traces-wait' }
  | GroupRequest
  | ViewRequest
  | RequestOf<typeof declared>
  | ResourceRequest
  | QuorumRequest

/** The verbs that services declare in tables of their own. */
const declared = {
  ...attributeVerbs,
  ...cibVerbs,
  ...ticketVerbs,
  ...fenceVerbs,
  ...operatorVerbs,
  ...toolVerbs,
  ...nodeVerbs,
  ...satelliteVerbs,
}

/** An operator's requests to a cluster that runs resources. */
export type ResourceRequest =
  | { readonly do: 'resources' }
  /** Replaces the cluster's CIB with the text in `cib`. */
  | { readonly do: 'resources-configure'; readonly cib: string }
  /** `node`: its name or its id. */
  | { readonly do: 'resources-standby'; readonly node: string; readonly on: boolean }
  | { readonly do: 'resources-confirm-fenced'; readonly node: string }
  /** `until`: the end of the lease, in milliseconds on this machine's monotonic clock. `standby`: stop gracefully. */
  | {
      readonly do: 'resources-ticket'
      readonly ticket: string
      readonly granted: boolean
      readonly until?: number
      readonly standby?: boolean
    }

/** The requests of a client of a process group. */
export type GroupRequest =
  /** `group`: 1 to 127 bytes of UTF-8. `pid`: the number of the process. */
  | { readonly do: 'join'; readonly group: string; readonly pid: number }
  | { readonly do: 'leave' }
  /** Multicasts the bodies in order, until one is refused. Each body is a Latin-1 string with one character for each byte. */
  | { readonly do: 'send'; readonly bodies: readonly string[] }

/** The requests of a process in a group with views. `view-name` comes from an operator or a fencing agent. */
export type ViewRequest =
  /** `remembers` is the view to which the process's state belongs. Without it, the process has no state. With `open`, the group need not be configured. */
  | { readonly do: 'view-join'; readonly group: string; readonly remembers?: RememberedView; readonly open?: boolean }
  | { readonly do: 'view-leave' }
  | { readonly do: 'view-send'; readonly bodies: readonly string[] }
  /** Names the partition with this node as the one that continues. */
  | { readonly do: 'view-name'; readonly node: NodeId; readonly group?: string }

/** A lineage is named by the ring and the exchange in which it began. */
interface RememberedView {
  readonly ring: RingId
  readonly round: number
  readonly generation: number
}

/** Requests to votequorum from an operator or the daemon of a quorum device (votequorum_overview(3)). */
export type QuorumRequest =
  | { readonly do: 'quorum' }
  /** Like `quorum`, but the answer is sent again whenever it changes. */
  | { readonly do: 'watch' }
  | { readonly do: 'set-expected'; readonly votes: number }
  /** `node` defaults to the node that receives the request. */
  | { readonly do: 'set-votes'; readonly votes: number; readonly node?: NodeId }
  | { readonly do: 'cancel-wait-for-all' }
  /** `name`: 1 to 254 printable characters of ASCII. */
  | { readonly do: 'device-register'; readonly name: string }
  | { readonly do: 'device-unregister'; readonly name: string }
  /** `ring` is the ring id that the device has seen. */
  | { readonly do: 'device-poll'; readonly name: string; readonly castsVote: boolean; readonly ring: RingId }
  | { readonly do: 'device-master-wins'; readonly name: string; readonly allowed: boolean }

/** Switches both directions to frames (src/formats/control-frames.ts). The connection handles it, not a service. */
export interface FramesRequest {
  readonly do: 'frames'
}

/** The error for an invalid request. `offset` counts characters from 0 or, in a frame of messages, the bytes after the length. */
export interface BadRequest {
  readonly error: string
  readonly code?: 'unsupported'
  readonly offset: number
}

/** Generations and ring sequence numbers grow in small steps. Only a forged one exceeds this limit, which keeps arithmetic exact. */
const maxSequence = 2 ** 40
/** The most votes that corosync-quorumtool accepts. */
const maxVotes = 0x7fff_ffff

const maxBodies = 1000
const base64 = /^[A-Za-z0-9+/]*={0,2}$/

/** The fields that each verb allows. */
const allowedFields: Readonly<Record<string, readonly string[]>> = {
  status: ['do'],
  cut: ['do', 'nodes', 'direction'],
  heal: ['do'],
  reload: ['do'],
  stop: ['do'],
  frames: ['do'],
  join: ['do', 'group', 'pid'],
  leave: ['do'],
  send: ['do', 'bodies'],
  'view-join': ['do', 'group', 'remembers', 'open'],
  'view-leave': ['do'],
  'view-send': ['do', 'bodies'],
  'view-name': ['do', 'node', 'group'],
  quorum: ['do'],
  watch: ['do'],
  'set-expected': ['do', 'votes'],
  'set-votes': ['do', 'votes', 'node'],
  'cancel-wait-for-all': ['do'],
  'device-register': ['do', 'name'],
  'device-unregister': ['do', 'name'],
  'device-poll': ['do', 'name', 'castsVote', 'ring'],
  'device-master-wins': ['do', 'name', 'allowed'],
  ...Object.fromEntries(Object.entries(declared).map(([verb, fields]) => [verb, ['do', ...Object.keys(fields)]])),
  resources: ['do'],
  'resources-configure': ['do', 'cib'],
  'resources-standby': ['do', 'node', 'on'],
  'resources-ticket': ['do', 'ticket', 'granted', 'until', 'standby'],
  'resources-confirm-fenced': ['do', 'node'],
  'traces-wait': ['do'],
}

/** Parses one line. It never throws. */
export function readRequest(line: string): Request | FramesRequest | BadRequest {
  let json: unknown
  try {
    json = JSON.parse(line)
  } catch {
    return { error: 'invalid JSON', offset: firstError(line) }
  }
  const bad: Bad = (error, ...path) => ({ error, offset: offsetOf(line, path) })
  const unsupported: Bad = (error, ...path) => ({ ...bad(error, ...path), code: 'unsupported' })
  if (typeof json !== 'object' || json === null || Array.isArray(json)) return bad('a request must be an object')
  const request = json as Record<string, unknown>
  const verb = request.do
  if (typeof verb !== 'string' || !Object.hasOwn(allowedFields, verb))
    return unsupported(`"do" must be one of ${Object.keys(allowedFields).join(', ')}`, 'do')
  const extra = Object.keys(request).find(name => !allowedFields[verb]?.includes(name))
  if (extra !== undefined) return unsupported(`${verb} takes no ${JSON.stringify(extra).slice(0, 40)}`, extra)
  switch (verb) {
    case 'cut':
      return readCut(request, bad)
    case 'join':
      return readJoin(request, bad)
    case 'send':
    case 'view-send':
      return readSend(verb, request, bad)
    case 'view-join':
      return readViewJoin(request, bad)
    case 'view-name':
      return readViewName(request, bad)
    case 'resources-configure':
    case 'resources-standby':
    case 'resources-confirm-fenced':
    case 'resources-ticket':
      return readResources(verb, request, bad)
    case 'set-expected':
      return readExpected(request, bad)
    case 'set-votes':
      return readVotes(request, bad)
    case 'device-register':
    case 'device-unregister':
    case 'device-poll':
    case 'device-master-wins':
      return readDevice(verb, request, bad)
    default:
      for (const [name, field] of Object.entries((declared as Verbs)[verb] ?? {}))
        if (!field.accepts(request[name])) return bad(`"${name}" must be ${field.expected}`, name)
      return request as Request
  }
}

/** Parses one frame. It never throws. */
export function readFrame(frame: Frame): Request | FramesRequest | BadRequest {
  const { kind, bytes, from, to } = frame
  switch (kind) {
    case frameKind.text:
      return readRequest(bytes.toString('utf8', from, to))
    case frameKind.send:
      return readBodies('send', frame)
    case frameKind.viewSend:
      return readBodies('view-send', frame)
    default:
      return { error: 'the kind of a frame must be 0, 1 or 2', offset: 0 }
  }
}

function readBodies(verb: 'send' | 'view-send', { bytes, from, to }: Frame): Request | BadRequest {
  const bodies: string[] = []
  const bad = (error: string, at: number) => ({ error, offset: 1 + at - from })
  for (let at = from; at < to;) {
    if (bodies.length === maxBodies) return bad(`a frame must have 1 to ${maxBodies} messages`, at)
    if (to - at < 4) return bad('the length of a message must have four bytes', at)
    const end = at + 4 + bytes.readUInt32LE(at)
    if (end > to) return bad('a message is longer than its frame', at)
    bodies.push(bytes.toString('latin1', at + 4, end))
    at = end
  }
  return bodies.length > 0 ? { do: verb, bodies } : bad(`a frame must have 1 to ${maxBodies} messages`, from)
}

type Bad = (error: string, ...path: JsonPath) => BadRequest

function readCut({ nodes, direction = 'both' }: Record<string, unknown>, bad: Bad): Request | BadRequest {
  if (!Array.isArray(nodes)) return bad('"nodes" must be a list of node ids', 'nodes')
  const invalid = nodes.findIndex(node => !isNumber32(node))
  if (invalid >= 0) return bad('a node id must be an integer from 1 to 4294967295', 'nodes', invalid)
  if (direction !== 'both' && direction !== 'in' && direction !== 'out')
    return bad('"direction" must be both, in or out', 'direction')
  return { do: 'cut', nodes: nodes as NodeId[], direction }
}

function readJoin({ group, pid }: Record<string, unknown>, bad: Bad): Request | BadRequest {
  const wrong = groupNameError(group, longestGroup)
  if (wrong !== undefined) return bad(wrong, 'group')
  if ((group as string).startsWith(viewPrefix)) return bad(`"group" may not begin with ${viewPrefix}`, 'group')
  if (!isNumber32(pid)) return bad('"pid" must be an integer from 1 to 4294967295', 'pid')
  return { do: 'join', group: group as string, pid }
}

/** Returns an error message if the group name is invalid. */
export function groupNameError(group: unknown, longest: number): string | undefined {
  const bytes = typeof group === 'string' && group.length <= longest ? groupBytes(group) : Buffer.alloc(0)
  if (!bytes) return '"group" contains an invalid character'
  return bytes.length === 0 || bytes.length > longest ? `"group" must be a name of 1 to ${longest} bytes` : undefined
}

function readSend(verb: 'send' | 'view-send', { bodies }: Record<string, unknown>, bad: Bad): Request | BadRequest {
  if (!Array.isArray(bodies) || bodies.length < 1 || bodies.length > maxBodies)
    return bad(`"bodies" must be a list of 1 to ${maxBodies} messages`, 'bodies')
  const invalid = bodies.findIndex(body => typeof body !== 'string' || body.length % 4 !== 0 || !base64.test(body))
  if (invalid >= 0) return bad('a message must be base64 with padding', 'bodies', invalid)
  return { do: verb, bodies: bodies.map(body => Buffer.from(body as string, 'base64').toString('latin1')) }
}

function readViewJoin({ group, remembers, open = false }: Record<string, unknown>, bad: Bad): Request | BadRequest {
  const wrong = groupNameError(group, longestViewGroup)
  if (wrong !== undefined) return bad(wrong, 'group')
  if (typeof open !== 'boolean') return bad('"open" must be true or false', 'open')
  const join = { do: 'view-join', group: group as string, ...(open && { open }) } as const
  if (remembers === undefined) return join
  if (typeof remembers !== 'object' || remembers === null || Array.isArray(remembers))
    return bad('"remembers" must be a view: its lineage and its generation', 'remembers')
  const extra = Object.keys(remembers).find(name => name !== 'lineage' && name !== 'generation')
  if (extra !== undefined) return bad(`a view has no ${JSON.stringify(extra).slice(0, 40)}`, 'remembers', extra)
  const { lineage, generation } = remembers as Record<string, unknown>
  const [name, round] = typeof lineage === 'string' ? lineage.split('/', 2) : []
  const ring = readRingOfLineage(name ?? '')
  if (!ring || !/^\d{1,9}$/.test(round ?? '') || lineage !== `${name}/${round}` || ring.seq > maxSequence)
    return bad('"lineage" must be a ring and an exchange in it, as in 1.2c/0', 'remembers', 'lineage')
  if (!Number.isInteger(generation) || (generation as number) < 1 || (generation as number) > maxSequence)
    return bad(`"generation" must be an integer from 1 to ${maxSequence}`, 'remembers', 'generation')
  return { ...join, remembers: { ring, round: Number(round), generation: generation as number } }
}

function readViewName({ node, group }: Record<string, unknown>, bad: Bad): Request | BadRequest {
  if (!isNumber32(node)) return bad('a node id must be an integer from 1 to 4294967295', 'node')
  if (group === undefined) return { do: 'view-name', node }
  const wrong = groupNameError(group, longestViewGroup)
  return wrong === undefined ? { do: 'view-name', node, group: group as string } : bad(wrong, 'group')
}

/** `on`, `granted` and `standby` are booleans, `until` is a time, and all other fields are non-empty strings. */
function readResources(verb: string, request: Record<string, unknown>, bad: Bad): Request | BadRequest {
  const { until = 0, standby = false } = request
  if (typeof until !== 'number' || Math.abs(until) > 2 ** 52)
    return bad('"until" must be a time in milliseconds', 'until')
  if (typeof standby !== 'boolean') return bad('"standby" must be true or false', 'standby')
  for (const name of (allowedFields[verb] ?? []).filter(one => !['do', 'until', 'standby'].includes(one))) {
    const isFlag = name === 'on' || name === 'granted'
    if (isFlag && typeof request[name] !== 'boolean') return bad(`"${name}" must be true or false`, name)
    if (!isFlag && (typeof request[name] !== 'string' || request[name] === ''))
      return bad(`"${name}" must be a string`, name)
  }
  return request as unknown as Request
}

function readExpected({ votes }: Record<string, unknown>, bad: Bad): Request | BadRequest {
  if (!isVotes(votes) || votes === 0) return bad(`"votes" must be an integer from 1 to ${maxVotes}`, 'votes')
  return { do: 'set-expected', votes }
}

function readVotes({ votes, node }: Record<string, unknown>, bad: Bad): Request | BadRequest {
  if (!isVotes(votes)) return bad(`"votes" must be an integer from 0 to ${maxVotes}`, 'votes')
  if (node === undefined) return { do: 'set-votes', votes }
  if (!isNumber32(node)) return bad('a node id must be an integer from 1 to 4294967295', 'node')
  return { do: 'set-votes', votes, node }
}

function readDevice(
  verb: 'device-register' | 'device-unregister' | 'device-poll' | 'device-master-wins',
  { name, castsVote, ring, allowed }: Record<string, unknown>,
  bad: Bad,
): Request | BadRequest {
  // The field in votequorum's message has 255 bytes, including the NUL.
  if (typeof name !== 'string' || !/^[\x20-\x7e]{1,254}$/.test(name))
    return bad('"name" must be 1 to 254 printable ASCII characters', 'name')
  if (verb === 'device-poll') {
    if (typeof castsVote !== 'boolean') return bad('"castsVote" must be true or false', 'castsVote')
    const read = typeof ring === 'string' ? readRing(ring) : undefined
    return read ? { do: verb, name, castsVote, ring: read } : bad('"ring" must be a ring id such as 1.2c', 'ring')
  }
  if (verb !== 'device-master-wins') return { do: verb, name }
  return typeof allowed === 'boolean' ? { do: verb, name, allowed } : bad('"allowed" must be true or false', 'allowed')
}

function isVotes(value: unknown): value is number {
  return Number.isInteger(value) && (value as number) >= 0 && (value as number) <= maxVotes
}

function isNumber32(value: unknown): value is number {
  return Number.isInteger(value) && (value as number) >= 1 && (value as number) <= 0xffff_ffff
}
