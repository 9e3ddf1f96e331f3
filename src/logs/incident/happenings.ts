import type { NodeId } from '../../core/machine.ts'
import type { LogLine } from '../../formats/corosync-log.ts'
import { idsIn } from '../who.ts'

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

type Reading = readonly [subsystem: string, pattern: RegExp, says: (groups: readonly string[]) => Happening]

const readings: readonly Reading[] = [
  ['MAIN', /^Corosync Cluster Engine \(?'?([\d.]+\w*)?.*start/, ([version = '']) => ({ kind: 'started', version })],
  ['MAIN', /^Corosync Cluster Engine exiting(?: with status (\d+))?/, ([status]) => ({ kind: 'stopped', status })],
  ['MAIN', /^Node was shut down by/, () => ({ kind: 'shut down', node: undefined })],
  ['CFG', /^Node (\d+) was shut down by/, ([node]) => ({ kind: 'shut down', node: Number(node) })],
  ['MAIN', /was not scheduled (?:\(@\d+\) )?for ([\d.]+) ms/, ([ms]) => ({ kind: 'stalled', ms: Number(ms) })],
  ['TOTEM', /^Process pause detected for (\d+) ms/, ([ms]) => ({ kind: 'stalled', ms: Number(ms) })],
  ['MAIN', /^Completed service synchronization/, () => ({ kind: 'ready' })],
  [
    'KNET',
    /^(?:rx|link): host: (\d+) link: (\d+) is (up|down)/,
    ([node, link, way]) => linked(node, link, way === 'up'),
  ],
  ['KNET', /^host: host: (\d+) has no active links/, ([node]) => ({ kind: 'unlinked', node: Number(node) })],
  ['KNET', /^pmtud: possible MTU misconfiguration/, () => ({ kind: 'too big' })],
  ['TOTEM', /^The network interface is down/, () => ({ kind: 'interface', up: false })],
  ['TOTEM', /^The network interface \[.*\] is now up/, () => ({ kind: 'interface', up: true })],
  [
    'TOTEM',
    /^Marking ringid (\d+) interface \S+ FAULTY/,
    ([link]) => ({ kind: 'machine', text: `ring ${link} is marked as faulty` }),
  ],
  ['TOTEM', /^Token has not been received in (\d+) ms/, ([ms]) => ({ kind: 'late', ms: Number(ms) })],
  [
    'TOTEM',
    /^A processor failed, forming new configuration(?:: token timed out \((\d+)ms\))?/,
    ([timeout]) => ({ kind: 'lost', timeout: timeout === undefined ? undefined : Number(timeout) }),
  ],
  [
    'TOTEM',
    /^Retransmit List: ([\da-f ]*)/,
    ([list = '']) => ({ kind: 'repeated', packets: list.trim().split(' ').slice(0, 50) }),
  ],
  ['TOTEM', /^FAILED TO RECEIVE/, () => ({ kind: 'deaf' })],
  [
    'TOTEM',
    /^A (?:processor joined or left the membership and a )?new membership (?:\(([\w.:]+)\) )?was formed\.(?: Members(?: joined:((?: \d+)+))?(?: left:((?: \d+)+))?)?/,
    ([ring, joined, left]) => ({ kind: 'formed', ring, joined: idsIn(joined), left: idsIn(left) }),
  ],
  [
    'TOTEM',
    /^Failed to receive the leave message\. failed:((?: \d+)+)/,
    ([nodes]) => ({ kind: 'failed', nodes: idsIn(nodes) }),
  ],
  ['TOTEM', /(?:[Dd]igest does not match|invalid digest|[Ii]nvalid packet data)/, () => ({ kind: 'strange' })],
  ['KNET', /(?:[Cc]rypto|decrypt|[Dd]igest).*(?:fail|invalid|not match)/, () => ({ kind: 'strange' })],
  [
    'QUORUM',
    /^(Sync m|M)embers\[(\d+)\]:((?: \d+)+)/,
    ([how, count, nodes]) => ({ kind: 'members', nodes: idsIn(nodes), count: Number(count), begins: how !== 'M' }),
  ],
  ['QUORUM', /^Sync joined\[\d+\]:((?: \d+)+)/, ([nodes]) => ({ kind: 'came', nodes: idsIn(nodes) })],
  ['QUORUM', /^Sync left\[\d+\]:((?: \d+)+)/, ([nodes]) => ({ kind: 'gone', nodes: idsIn(nodes) })],
  [
    'QUORUM',
    /^This node is within the (non-)?primary component/,
    ([non]) => ({ kind: 'quorum', has: non === undefined }),
  ],
  [
    'VOTEQ',
    /^Waiting for all cluster members/,
    () => ({ kind: 'waits', what: 'all nodes before it becomes quorate (wait_for_all)' }),
  ],
  [
    'VOTEQ',
    /^waiting for quorum device (\S+) poll(?: \(but maximum for (\d+) ms)?/,
    ([name, limit]) => ({ kind: 'waits', what: `the quorum device (${name})`, ...(limit && { limit: Number(limit) }) }),
  ],
]

function linked(node = '', link = '', up: boolean): Happening {
  return { kind: 'link', node: Number(node), link: Number(link), up }
}

const bySubsystem = new Map<string, Reading[]>()
for (const one of readings) bySubsystem.set(one[0], [...(bySubsystem.get(one[0]) ?? []), one])

export function happeningOf({ subsystem, said }: LogLine): Happening | undefined {
  for (const [, pattern, says] of bySubsystem.get(subsystem) ?? []) {
    const found = pattern.exec(said)
    if (found) return says(found.slice(1))
  }
  return undefined
}
