import type { NodeId } from '../../core/machine.ts'
import type { LogLine } from '../../formats/corosync-log.ts'
import { idsIn } from '../who.ts'

/** What a line tells somebody who wants to know what happened to a cluster. */
export type Happening =
  | { readonly kind: 'started'; readonly version: string }
  /** `why`: what it said just before, if it did not end well. */
  | { readonly kind: 'stopped'; readonly status: string | undefined; readonly why?: string }
  | { readonly kind: 'link'; readonly node: NodeId; readonly link: number; readonly up: boolean }
  | { readonly kind: 'unlinked'; readonly node: NodeId }
  | { readonly kind: 'interface'; readonly up: boolean }
  /** The token has not come for so long; then it is lost. */
  | { readonly kind: 'late'; readonly ms: number }
  | { readonly kind: 'lost'; readonly timeout: number | undefined }
  /** The machine did not let corosync run for so long. */
  | { readonly kind: 'stalled'; readonly ms: number }
  | { readonly kind: 'repeated'; readonly packets: readonly string[] }
  | { readonly kind: 'deaf' }
  | {
      readonly kind: 'formed'
      readonly ring: string | undefined
      readonly joined: readonly NodeId[]
      readonly left: readonly NodeId[]
    }
  /** Who left without a word. */
  | { readonly kind: 'failed'; readonly nodes: readonly NodeId[] }
  /** `begins`: services are about to be synchronised with them. Of `count` members a line may name only some. */
  | { readonly kind: 'members'; readonly count: number; readonly nodes: readonly NodeId[]; readonly begins: boolean }
  | { readonly kind: 'came'; readonly nodes: readonly NodeId[] }
  | { readonly kind: 'gone'; readonly nodes: readonly NodeId[] }
  | { readonly kind: 'quorum'; readonly has: boolean }
  | { readonly kind: 'ready' }
  | { readonly kind: 'shut down'; readonly node: NodeId | undefined }
  | { readonly kind: 'waits'; readonly what: string }
  /** Packets that are not of this cluster, or not with its key. */
  | { readonly kind: 'strange' }
  | { readonly kind: 'too big' }
  /** Of Pacemaker: whom it means to fence, and what became of it. */
  | { readonly kind: 'fencing'; readonly node: string; readonly stage: 'wanted' | 'begun' | 'done' | 'failed' }
  /** The machine itself: its network card, its memory, a new boot. */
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
    /^waiting for quorum device (\S+) poll/,
    ([name]) => ({ kind: 'waits', what: `the quorum device (${name})` }),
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

/** What other programs say, looked for where a line has one of these words. */
const interesting = /fenc|terminated|stonith|Link is|Out of memory|soft lockup|-- (?:Re)?[Bb]oot/
const others: readonly (readonly [RegExp, (groups: readonly string[]) => Happening])[] = [
  [/(?:Cluster node|Node) (\S+) will be fenced/, ([node = '']) => fencing(node, 'wanted')],
  [
    /Requesting (?:peer )?fencing \(\w+\) (?:of|targeting) (?:node )?([\w.-]+)/,
    ([node = '']) => fencing(node, 'begun'),
  ],
  [/Delaying '\w+' action targeting ([\w.-]+)/, ([node = '']) => fencing(node, 'begun')],
  [/Peer (\S+) was terminated .*: ?OK/, ([node = '']) => fencing(node, 'done')],
  [/Operation '?\w+'? (?:targeting|of) ([\w.-]+) .*: ?(?:OK|complete)/, ([node = '']) => fencing(node, 'done')],
  [/Operation '?\w+'? (?:targeting|of) ([\w.-]+) .*: ?\w/, ([node = '']) => fencing(node, 'failed')],
  [/Peer (\S+) was not terminated/, ([node = '']) => fencing(node, 'failed')],
  [/kernel: .*?(\S+)(?: NIC)?:? Link is [Dd]own/, ([card]) => machine(`its network card ${card} lost its link`)],
  [/kernel: .*Out of memory/, () => machine('it ran out of memory')],
  [/kernel: .*soft lockup/, () => machine('a CPU was stuck (soft lockup)')],
  [/^-- (?:Reboot|Boot \w+) --/, () => machine('it rebooted')],
]
function fencing(node: string, stage: 'wanted' | 'begun' | 'done' | 'failed'): Happening {
  return { kind: 'fencing', node: node.replace(/[:,]$/, ''), stage }
}
function machine(text: string): Happening {
  return { kind: 'machine', text }
}

/** Of a line that is none of corosync's. */
export function elsewhere(text: string): Happening | undefined {
  if (!interesting.test(text)) return undefined
  for (const [pattern, says] of others) {
    const found = pattern.exec(text)
    if (found) return says(found.slice(1))
  }
  return undefined
}
