import type { NodeId } from '../../core/machine.ts'
import type { LogLine } from '../../formats/corosync-log.ts'
import { idsIn, type MessageKind, messageOf } from '../../formats/corosync-messages.ts'

/** The event that a corosync message reports, for the diagnosis of an incident. */
export type Happening =
  | { readonly kind: 'started'; readonly version: string }
  /** `why` is the preceding message, if corosync exited with an error status. */
  | { readonly kind: 'stopped'; readonly status: string | undefined; readonly why?: string }
  | { readonly kind: 'link'; readonly node: NodeId; readonly link: number; readonly up: boolean }
  | { readonly kind: 'unlinked'; readonly node: NodeId }
  | { readonly kind: 'interface'; readonly up: boolean }
  /** The token has not been received for `ms` milliseconds. `lost` is the token timeout. */
  | { readonly kind: 'late'; readonly ms: number }
  | { readonly kind: 'lost'; readonly timeout: number | undefined }
  /** The corosync process was not scheduled for `ms` milliseconds. */
  | { readonly kind: 'stalled'; readonly ms: number }
  | { readonly kind: 'repeated'; readonly packets: readonly string[] }
  | { readonly kind: 'deaf' }
  | {
      readonly kind: 'formed'
      readonly ring: string | undefined
      readonly joined: readonly NodeId[]
      readonly left: readonly NodeId[]
    }
  /** The nodes that left uncleanly, without a leave message. */
  | { readonly kind: 'failed'; readonly nodes: readonly NodeId[] }
  /** With `begins`, service synchronisation is about to start. A line may list only some of the `count` members. */
  | { readonly kind: 'members'; readonly count: number; readonly nodes: readonly NodeId[]; readonly begins: boolean }
  | { readonly kind: 'came'; readonly nodes: readonly NodeId[] }
  | { readonly kind: 'gone'; readonly nodes: readonly NodeId[] }
  | { readonly kind: 'quorum'; readonly has: boolean }
  | { readonly kind: 'ready' }
  | { readonly kind: 'shut down'; readonly node: NodeId | undefined }
  /** `limit` is the longest wait, in milliseconds. */
  | { readonly kind: 'waits'; readonly what: string; readonly limit?: number }
  /** Packets were received from another cluster, or with another key. */
  | { readonly kind: 'strange' }
  | { readonly kind: 'too big' }
  /** A redundant ring of corosync 2 was marked as faulty. */
  | { readonly kind: 'machine'; readonly text: string }
  /** An error that needs no other line to be understood. `text` completes "Corosync on NODE …". */
  | { readonly kind: 'error'; readonly text: string; readonly cure: string }

const error = (text: string, cure: string): Happening => ({ kind: 'error', text, cure })
const formed = ([ring, joined, left]: Values): Happening => ({
  kind: 'formed',
  ring,
  joined: idsIn(joined),
  left: idsIn(left),
})
type Values = readonly (string | undefined)[]

const happenings: Partial<Record<MessageKind, (values: Values) => Happening>> = {
  start: ([version = '']) => ({ kind: 'started', version }),
  exit: ([status]) => ({ kind: 'stopped', status }),
  signalled: () => ({ kind: 'shut down', node: undefined }),
  shutDown: ([node]) => ({ kind: 'shut down', node: Number(node) }),
  notScheduled: ([ms]) => ({ kind: 'stalled', ms: Number(ms) }),
  paused: ([ms]) => ({ kind: 'stalled', ms: Number(ms) }),
  synced: () => ({ kind: 'ready' }),
  linkUp: ([node, link]) => ({ kind: 'link', node: Number(node), link: Number(link), up: true }),
  linkDown: ([node, link]) => ({ kind: 'link', node: Number(node), link: Number(link), up: false }),
  noLinks: ([node]) => ({ kind: 'unlinked', node: Number(node) }),
  mtuMismatch: () => ({ kind: 'too big' }),
  interfaceDown: () => ({ kind: 'interface', up: false }),
  interfaceUp: () => ({ kind: 'interface', up: true }),
  ringFaulty: ([link]) => ({ kind: 'machine', text: `ring ${link} is marked as faulty` }),
  tokenLate: ([ms]) => ({ kind: 'late', ms: Number(ms) }),
  tokenLost: ([timeout]) => ({ kind: 'lost', timeout: timeout === undefined ? undefined : Number(timeout) }),
  retransmit: ([list = '']) => ({ kind: 'repeated', packets: list.split(' ').slice(0, 50) }),
  receiveFailed: () => ({ kind: 'deaf' }),
  formed,
  formedBare: formed,
  leaveMissed: ([nodes]) => ({ kind: 'failed', nodes: idsIn(nodes) }),
  wrongDigest: () => ({ kind: 'strange' }),
  undecryptable: () => ({ kind: 'strange' }),
  syncMembers: ([count, nodes]) => ({ kind: 'members', nodes: idsIn(nodes), count: Number(count), begins: true }),
  members: ([count, nodes]) => ({ kind: 'members', nodes: idsIn(nodes), count: Number(count), begins: false }),
  syncJoined: ([, nodes]) => ({ kind: 'came', nodes: idsIn(nodes) }),
  syncLeft: ([, nodes]) => ({ kind: 'gone', nodes: idsIn(nodes) }),
  primary: () => ({ kind: 'quorum', has: true }),
  nonPrimary: () => ({ kind: 'quorum', has: false }),
  waitsForAll: () => ({ kind: 'waits', what: 'all nodes before it becomes quorate (wait_for_all)' }),
  waitsForDevice: ([name, limit]) => ({ kind: 'waits', what: `the quorum device (${name})`, limit: Number(limit) }),
  configVersion: ([theirs, own]) =>
    error(
      `exited because its corosync.conf has config_version ${own}, and another node has ${theirs}`,
      'Copy the newest corosync.conf to all nodes.',
    ),
  mtuUnknown: () =>
    error(
      'could not determine the MTU of a path',
      'Compare the MTU of the interfaces and switches, and the versions of knet.',
    ),
  rejected: ([from = '']) =>
    error(`rejected packets from ${from.replace(/:\d+$/, '')}`, 'Compare that address with the nodelist of each node.'),
  otherTransport: ([from, sender]) =>
    error(
      `ignored packets from ${from}, probably sent by ${sender}`,
      'Compare the version, transport and crypto settings of the nodes.',
    ),
  loopback: () =>
    error('was bound to the loopback address', 'Check that its interface is up, and what ring0_addr resolves to.'),
  cannotForm: () => error('could not form a ring', 'Check the firewall (UDP 5405 by default) and the interface.'),
}

export function happeningOf(line: LogLine): Happening | undefined {
  const message = messageOf(line)
  return message?.values && happenings[message.kind]?.(message.values)
}
