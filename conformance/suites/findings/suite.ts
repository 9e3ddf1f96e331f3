import { setTimeout as pause } from 'node:timers/promises'
import { readCapture } from '../../../src/formats/pcap.ts'
import { decodePacket } from '../../../src/formats/totem/decode-packet.ts'
import { addressOf } from '../../lab/bridge.ts'
import { missingForRing } from '../../lab/namespaces.ts'
import { tokenMatch } from '../../lab/packet-match.ts'
import { Ring } from '../../lab/ring.ts'
import { capture, sentBy, watch } from '../../lab/tap.ts'
import { type Attempt, type Finding, on } from '../live/finding.ts'
import { interruptRecovery } from '../live/interrupted-recovery.ts'
import { selectedOf } from '../selection.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import { downscaleFindings } from './downscale.ts'
import {
  cancelWaitResetsVotes,
  deviceForAbsent,
  deviceForAway,
  deviceForgotten,
  deviceLost,
  deviceUnreachedTwice,
  expectedVotesIgnored,
  oddWithDevice,
  splits,
  twoLastMenStanding,
  unreachedDevice,
  windowsEnd,
} from './quorum.ts'
import { windowInNewView } from './window.ts'

/** MUSTER_ROUNDS repeats each finding, and MUSTER_TOKENS lists token timeouts in milliseconds. */
const rounds = Number(process.env.MUSTER_ROUNDS ?? 1)
const tokens = (process.env.MUSTER_TOKENS ?? '300').split(',').map(Number)

/** The name prefixes of the findings that run by default, one of each kind. They depend on corosync, not on Muster's code. */
const defaultFindings = [
  'a message let go of',
  'auto_tie_breaker, four nodes, two splits',
  'last_man_standing, four nodes, two splits',
  'expected_votes_tracking',
  'wait_for_all and allow_downscale, six nodes',
  'a quorum device with one vote',
]

const split = (...partitions: readonly (readonly number[])[]) => partitions
const listed = ['auto_tie_breaker: 1', 'auto_tie_breaker_node: 1 3']
const standing = ['last_man_standing: 1', 'last_man_standing_window: 300']

const all: readonly Finding[] = [
  {
    name: 'a message let go of when the token comes twice: one of two companions never gets it',
    always: true,
    play: token => earlyRelease(token, true, { 2: true, 3: false }),
  },
  {
    name: 'the same token once: both get it',
    always: true,
    play: token => earlyRelease(token, false, { 2: true, 3: true }),
  },
  {
    name: 'four nodes whose links flap: joins that are answered for ever, and no ring',
    // The partitions must occur within one timeout of each other, which a busy machine may prevent.
    always: false,
    play: joinStorm,
  },
  { name: 'a token lost at the end of a recovery: the next recovery stalls', always: false, play: stalledRecovery },
  {
    name: 'auto_tie_breaker, boot of the fourth into a half: one view disagrees',
    always: true,
    play: token => splits(token, ['auto_tie_breaker: 1'], 4, [split([1, 4], [2, 3])], [4]),
  },
  {
    name: 'auto_tie_breaker, four nodes, two splits: two parts act',
    always: true,
    play: token => splits(token, ['auto_tie_breaker: 1'], 4, [split([1], [2, 3, 4]), split([1, 4], [2, 3])]),
  },
  {
    name: 'auto_tie_breaker with a list, boot of the fourth into a half: both halves act',
    always: true,
    play: token => splits(token, listed, 4, [split([1, 2], [3, 4])], [4]),
  },
  {
    name: 'wait_for_all and auto_tie_breaker with a list, four nodes, two splits: both halves act',
    always: false,
    play: token => splits(token, ['wait_for_all: 1', ...listed], 4, [split([1, 3, 4], [2]), split([1, 4], [2, 3])]),
  },
  {
    name: 'last_man_standing, four nodes, two splits: both halves act',
    always: true,
    play: token => splits(token, standing, 4, [split([1, 3, 4], [2]), split([1, 2], [3, 4])]),
  },
  {
    name: 'wait_for_all and last_man_standing, four nodes, two splits: both halves act',
    always: false,
    play: token => splits(token, ['wait_for_all: 1', ...standing], 4, [split([1, 3, 4], [2]), split([1, 2], [3, 4])]),
  },
  {
    name: 'last_man_standing, four nodes of which one dies: the others count anew at different times',
    always: false,
    play: windowsEnd,
  },
  {
    name: 'last_man_standing, three nodes, a window that ends as a new view comes: both parts act',
    always: false,
    play: windowInNewView,
  },
  {
    name: 'wait_for_all, auto_tie_breaker and last_man_standing, one of three nodes dies, a split, it comes back: both parts act',
    always: true,
    play: twoLastMenStanding,
  },
  {
    name: 'expected_votes_tracking: the six votes to expect of five nodes are not heard, and three act',
    always: true,
    play: expectedVotesIgnored,
  },
  {
    name: 'an end to wait_for_all, one of three nodes alone that acts with one vote expected: three are again, and it stops',
    always: true,
    play: cancelWaitResetsVotes,
  },
  ...downscaleFindings,
  {
    name: 'wait_for_all with auto_tie_breaker, three nodes, two splits: both parts act, or one view disagrees',
    always: false,
    play: token =>
      splits(token, ['wait_for_all: 1', 'auto_tie_breaker: 1'], 3, [split([1, 3], [2]), split([1], [2, 3])]),
  },
  {
    name: 'wait_for_all with auto_tie_breaker, five nodes, two splits: both parts act, or one view disagrees',
    always: false,
    play: token =>
      splits(token, ['wait_for_all: 1', 'auto_tie_breaker: 1'], 5, [
        split([1, 2, 3, 4], [5]),
        split([1, 2], [3, 4, 5]),
      ]),
  },
  {
    name: 'wait_for_all, three nodes, two splits: one view disagrees',
    always: false,
    play: token => splits(token, ['wait_for_all: 1'], 3, [split([1, 3], [2]), split([1, 2], [3])]),
  },
  {
    name: 'a quorum device with one vote, three nodes of which one comes late: two act without it, one with it',
    always: true,
    play: oddWithDevice,
  },
  {
    name: 'a quorum device that one of two nodes does not reach: the view disagrees',
    always: true,
    play: unreachedDevice,
  },
  {
    name: 'wait_for_all with a quorum device, four nodes of which one was never there: with the device three act',
    always: true,
    play: deviceForAbsent,
  },
  {
    name: 'the same device and four nodes, all have met, one comes back while another is away: it acts, and its view does not',
    always: true,
    play: deviceForAway,
  },
  {
    name: 'wait_for_all with a quorum device, one of two nodes acts with it, the device is lost, the other boots: the view disagrees',
    always: false,
    play: deviceLost,
  },
  {
    name: 'wait_for_all with a quorum device, four nodes of which three boot, two of them no longer reach it: one of these acts, one does not',
    always: false,
    play: deviceUnreachedTwice,
  },
  {
    name: 'a quorum device without a vote, three nodes that all have met, one comes back while another is away: it acts, and its view does not',
    always: true,
    play: deviceForgotten,
  },
]

/** Reproduces the findings of Muster's model checker on rings that consist only of real corosync. */
export async function findings(): Promise<SuiteResult> {
  const missing = missingForRing('tcpdump')
  if (missing !== undefined) return skipped('findings', missing)
  const failures: { name: string; lines: string[] }[] = []
  const told: string[] = []
  const wanted = selectedOf(all, ({ name }) => defaultFindings.some(prefix => name.startsWith(prefix)))
  for (const { name, always, play } of wanted)
    for (const token of tokens) {
      const results: Attempt[] = []
      for (let round = 0; round < rounds; round++) results.push(await play(token))
      const shown = results.filter(one => one.shown).length
      told.push(`${name}: token ${token} ms, ${shown} of ${rounds}; ${results.map(one => one.said).join('; ')}`)
      if (always && shown < rounds) failures.push({ name, lines: [told.at(-1) as string] })
    }
  const played = wanted.length * tokens.length
  return {
    suite: 'findings',
    played,
    matched: played - failures.length,
    looks: played * rounds,
    failures,
    leftOut: [],
    told,
  }
}

/**
 * Node 3 misses a message from node 1 that node 2 has. The token that counts it is dropped after node 2, and node 1 retransmits that
 * token to node 2 if `twice` is set. Then node 1 is isolated. Virtual synchrony requires that node 3 recovers the message from node 2,
 * since both come from the same ring.
 */
async function earlyRelease(
  token: number,
  twice: boolean,
  expected: { readonly 2: boolean; readonly 3: boolean },
): Promise<Attempt> {
  const ring = await Ring.open([1, 2, 3], [], { token })
  return on(ring, [1, 2, 3], async () => {
    await ring.settled()
    const clients = [
      await ring.of(1).person('found'),
      await ring.of(2).person('found'),
      await ring.of(3).person('found'),
    ]
    await pause(1500)
    const next = tokenSeq(ring) + 1
    ring.bridge.lose(1, 3, 'udp sport != 5405')
    ring.bridge.lose(2, 3, tokenMatch({ seq: next }))
    if (!twice) ring.bridge.loseRepeated(1, 2, tokenMatch({ seq: next }))
    clients[0]?.send(Buffer.from('said once'))
    await pause(token * 0.7)
    ring.split([1], [2, 3])
    ring.loss(0)
    const seen = await ring.parted()
    await pause(500)
    const [, second, third] = clients.map(one => one.told.some(line => line.endsWith(' says said once')))
    return {
      shown: second === expected[2] && third === expected[3] && seen.size === 3,
      said: `2 ${second ? 'has' : 'has not'}, 3 ${third ? 'has' : 'has not'}`,
    }
  })
}

/**
 * Four nodes start isolated. For less than the consensus timeout, all links work except 1-3 and 2-4. Then all links fail until each node
 * has declared failed the peer that it never reached, and then the network heals. The finding is reproduced if no ring has formed after
 * ten times the timeouts.
 */
async function joinStorm(token: number): Promise<Attempt> {
  const nodes = [1, 2, 3, 4]
  const ring = await Ring.open(nodes, [], { token })
  const consensus = 1.2 * token
  return on(ring, nodes, async () => {
    await ring.settled()
    ring.split(...nodes.map(node => [node]))
    await ring.parted()
    // Node 1 learns of all four nodes, and soon after that two peers know them too. Then it declares the third peer failed.
    const known = await watch(ring.bridge, 1, `${joins} and udp[25] = 4`, 5)
    const declaredFailed = await watch(ring.bridge, 1, `${joins} and udp[29] = 1`, 8)
    ring.bridge.part([
      [1, 3],
      [2, 4],
    ])
    await known.seen
    await pause(consensus * 0.3)
    ring.split(...nodes.map(node => [node]))
    await declaredFailed.seen
    ring.heal()
    await pause(10 * (token + consensus))
    const before = sentBy(ring.bridge, 1)
    await pause(1000)
    const seen = await Promise.all(nodes.map(node => ring.of(node).see()))
    const whole = seen.every(one => one?.members.length === nodes.length)
    return {
      shown: !whole,
      said: `${whole ? 'a ring' : 'no ring'} after ${(10 * (token + consensus)) / 1000} s, node 1 sends ${sentBy(ring.bridge, 1) - before} packets a second`,
    }
  })
}
/** A tcpdump filter for join messages. */
const joins = 'udp and dst port 5405 and udp[11] = 3'

async function stalledRecovery(token: number): Promise<Attempt> {
  const nodes = [1, 2, 3, 4, 5]
  const ring = await Ring.open(nodes, [], { token })
  return on(ring, nodes, async () => {
    await ring.settled()
    const found = await interruptRecovery(ring)
    return { shown: found.some(line => line.includes('Retransmit List')), said: found[0] ?? 'a ring formed' }
  })
}

/** The sequence number that the token of an idle ring carries. */
function tokenSeq(ring: Ring): number {
  const from = `udp and src host ${addressOf(1)} and src port 5405 and udp[11] = 0`
  for (const datagram of readCapture(capture(ring.bridge, 1, from, 1))) {
    const read = 'payload' in datagram ? decodePacket(datagram.payload) : undefined
    if (read && 'packet' in read && read.packet.kind === 'OrfToken') return read.packet.seq
  }
  throw new Error('no token came by')
}
