import { setTimeout as pause } from 'node:timers/promises'
import { type QuorumView, RealMember } from '../../lab/members.ts'
import { Ring } from '../../lab/ring.ts'
import { type Attempt, on, votesOf } from '../live/finding.ts'

/** Three of five nodes boot. With the configured six expected votes they would have no majority, but that setting is ignored. */
export async function expectedVotesIgnored(token: number): Promise<Attempt> {
  const ring = await Ring.open([1, 2, 3, 4, 5], [], {
    token,
    quorum: ['expected_votes_tracking: 1', 'expected_votes: 6'],
  })
  return on(ring, [1, 2, 3], async () => {
    await ring.settled()
    const seen = await ring.of(1).see()
    return {
      shown: seen?.quorate === true && seen.expected === 5,
      said: `${seen?.quorate ? 'quorate' : 'not quorate'} with ${seen?.total} of ${seen?.expected} votes`,
    }
  })
}

const deviceWithOneVote = ['device {', '  model: net', '  votes: 1', '}']

/** Two of three nodes boot, and node 2 has a device that votes. */
async function withDevice<T>(token: number, quorum: readonly string[], play: (ring: Ring) => Promise<T>): Promise<T> {
  const ring = await Ring.open([1, 2, 3], [], { token, quorum: [...quorum, ...deviceWithOneVote] })
  return on(ring, [1, 2], async () => {
    ring.split([1, 2], [3])
    await pause(500)
    await ring.parted()
    const second = ring.of(2)
    if (second instanceof RealMember) second.device('Qdevice', 'always')
    await pause(1000 + 2 * token)
    return play(ring)
  })
}

/** Node 2 is isolated with its device, and node 3 boots and joins node 1. */
export function oddWithDevice(token: number): Promise<Attempt> {
  return withDevice(token, [], async ring => {
    ring.split([1, 3], [2])
    ring.of(3).start()
    await ring.parted()
    await pause(600)
    const seen = await ring.parted()
    return { shown: [1, 2, 3].every(node => seen.get(node)?.quorate), said: votesOf(seen) }
  })
}

/** Node 1 does not reach the device. */
export function unreachedDevice(token: number): Promise<Attempt> {
  return withDevice(token, ['expected_votes: 4'], async ring => {
    const seen = await ring.parted()
    const shown = seen.get(1)?.quorate === false && seen.get(2)?.quorate === true
    return { shown: shown && seen.get(1)?.members.join() === '1,2', said: votesOf(seen) }
  })
}

/** Runs four nodes with wait_for_all and a one-vote device. `early` boot first; `vote` makes the device vote on the given nodes. */
async function withWaitForAll(
  token: number,
  early: readonly number[],
  play: (
    ring: Ring,
    vote: (...nodes: readonly number[]) => Promise<ReadonlyMap<number, QuorumView>>,
  ) => Promise<boolean>,
): Promise<Attempt> {
  const ring = await Ring.open([1, 2, 3, 4], [], { token, quorum: ['wait_for_all: 1', ...deviceWithOneVote] })
  return on(ring, early, async () => {
    let seen: ReadonlyMap<number, QuorumView> = new Map()
    const shown = await play(ring, async (...nodes) => {
      for (const node of nodes) {
        const one = ring.of(node)
        if (one instanceof RealMember) one.device('Qdevice', 'always')
      }
      await pause(1500 + 2 * token)
      seen = await ring.parted()
      return seen
    })
    return { shown, said: votesOf(seen) }
  })
}

/** Node 2 never boots, but the device's vote ends wait_for_all on the other three. */
export function deviceForAbsent(token: number): Promise<Attempt> {
  return withWaitForAll(token, [1, 3, 4], async (ring, vote) => {
    ring.split([1, 3, 4], [2])
    await pause(500)
    const before = await ring.parted()
    const after = await vote(1, 3, 4)
    const quorateFlags = (seen: ReadonlyMap<number, QuorumView>) =>
      [1, 3, 4].map(node => seen.get(node)?.quorate === true)
    return !quorateFlags(before).includes(true) && !quorateFlags(after).includes(false)
  })
}

/** After all nodes have met, node 2 is isolated, and node 1 restarts and joins nodes 3 and 4. Only node 1 becomes quorate. */
export function deviceForAway(token: number): Promise<Attempt> {
  return withWaitForAll(token, [1, 2, 3, 4], async (ring, vote) => {
    await ring.settled()
    ring.of(1).signal('SIGKILL')
    await ring.of(1).gone()
    ring.split([1, 3, 4], [2])
    await ring.parted()
    ring.of(1).start()
    await ring.parted()
    const seen = await vote(1, 3, 4)
    const isQuorate = (node: number) => seen.get(node)?.quorate === true
    return isQuorate(1) && ![2, 3, 4].some(isQuorate) && seen.get(1)?.members.join() === '1,3,4'
  })
}

/**
 * Three nodes register a device that never votes. After all have met, its vote is expected. Then node 3 is killed, and node 1 restarts
 * without the device and joins node 2.
 */
export async function deviceForgotten(token: number): Promise<Attempt> {
  const nodes = [1, 2, 3]
  const ring = await Ring.open(nodes, [], { token, quorum: deviceWithOneVote })
  const register = (node: number) => {
    const one = ring.of(node)
    if (one instanceof RealMember) one.device('Qdevice', 'never')
  }
  return on(ring, nodes, async () => {
    await ring.settled()
    for (const node of nodes) register(node)
    await pause(1000 + token)
    for (const node of [3, 1]) {
      ring.of(node).signal('SIGKILL')
      await ring.of(node).gone()
      await ring.parted()
    }
    ring.of(1).start()
    await ring.parted()
    await pause(1000)
    const seen = await ring.parted()
    register(1)
    await pause(1000 + token)
    const after = await ring.parted()
    const [first, second] = [seen.get(1), seen.get(2)]
    const together = first?.members.join() === '1,2'
    return {
      shown: together && first.quorate && second?.quorate === false,
      said: `${votesOf(seen)}; when 1 has its device, too, ${votesOf(after)}`,
    }
  })
}

/** One of two nodes with wait_for_all boots with a voting device. The device is lost, and the other node boots. */
export async function deviceLost(token: number): Promise<Attempt> {
  const timeouts = ['  timeout: 1000', '  sync_timeout: 2000']
  const ring = await Ring.open([1, 2], [], {
    token,
    quorum: ['wait_for_all: 1', ...deviceWithOneVote.toSpliced(2, 0, ...timeouts)],
  })
  return on(ring, [1], async () => {
    await ring.parted()
    const first = ring.of(1)
    const device = first instanceof RealMember ? first.device('Qdevice', 'always') : undefined
    await pause(1000 + token)
    const alone = await ring.parted()
    device?.signal('SIGTERM')
    await pause(2500)
    const without = await ring.parted()
    ring.of(2).start()
    await ring.parted()
    await pause(3000 + token)
    const seen = await ring.parted()
    const before = alone.get(1)?.quorate === true && without.get(1)?.quorate === false
    const together = [1, 2].every(node => seen.get(node)?.members.join() === '1,2')
    const said = `alone ${votesOf(alone)}, without the device ${votesOf(without)}, then ${votesOf(seen)}`
    return { shown: before && together && seen.get(1)?.quorate !== seen.get(2)?.quorate, said }
  })
}

/** Three of four nodes with wait_for_all boot in turn, each with a device. Node 1 loses the device's vote early, node 2 at the end. */
export async function deviceUnreachedTwice(token: number): Promise<Attempt> {
  const ring = await Ring.open([1, 2, 3, 4], [], { token, quorum: ['wait_for_all: 1', ...deviceWithOneVote] })
  return on(ring, [1], async () => {
    const voting = (node: number, votes: 'always' | 'never') => {
      const one = ring.of(node)
      return one instanceof RealMember ? one.device('Qdevice', votes) : undefined
    }
    const settled = async () => {
      await pause(1500 + 2 * token)
      return ring.parted()
    }
    const loses = async (node: number, device: ReturnType<typeof voting>) => {
      device?.signal('SIGTERM')
      await pause(300)
      voting(node, 'never')
      return settled()
    }
    await ring.parted()
    const first = voting(1, 'always')
    await settled()
    await loses(1, first)
    ring.of(2).start()
    await ring.parted()
    const second = voting(2, 'always')
    await settled()
    ring.of(3).start()
    await ring.parted()
    voting(3, 'always')
    const before = await settled()
    const seen = await loses(2, second)
    const shown = seen.get(1)?.quorate === false && seen.get(2)?.quorate === true
    return {
      shown: shown && seen.get(2)?.members.join() === '1,2,3',
      said: `${votesOf(before)}; then ${votesOf(seen)}`,
    }
  })
}

const window = 2000

/** Kills one of four nodes, and measures how far apart the last_man_standing windows of the others expire. */
export async function windowsEnd(token: number): Promise<Attempt> {
  const nodes = [1, 2, 3, 4]
  const quorum = ['last_man_standing: 1', `last_man_standing_window: ${window}`]
  const ring = await Ring.open(nodes, [], { token, quorum, debug: true })
  return on(ring, nodes, async () => {
    await ring.settled()
    ring.of(1).signal('SIGKILL')
    await ring.of(1).gone()
    await ring.parted()
    await pause(window + 1000)
    const seen = await ring.parted()
    const counted = [2, 3, 4].map(node => lastCount(ring.of(node).log(), 3))
    const apart = Math.max(...counted) - Math.min(...counted)
    const agreed = [2, 3, 4].every(node => seen.get(node)?.expected === 3 && seen.get(node)?.quorum === 2)
    return { shown: agreed && apart > 0, said: `${agreed ? 'all' : 'not all'} count three, within ${apart} ms` }
  })
}

/** Returns when the log last reports this vote total, in milliseconds since midnight, or NaN if it never does. */
function lastCount(log: string, votes: number): number {
  const logged = [...log.matchAll(/ (\d+):(\d+):(\d+)\.(\d+) .*\[VOTEQ *\] total_votes=(\d+),/g)]
  const last = logged.findLast(([, , , , , total]) => Number(total) === votes)
  const [hours = NaN, minutes = NaN, seconds = NaN, ms = NaN] = (last ?? []).slice(1, 5).map(Number)
  return ((hours * 60 + minutes) * 60 + seconds) * 1000 + ms
}

/**
 * Three nodes use wait_for_all, last_man_standing and auto_tie_breaker. Node 3 dies, the window expires, nodes 1 and 2 are partitioned,
 * the window expires again, and node 3 restarts and joins node 2. Both partitions are then quorate.
 */
export async function twoLastMenStanding(token: number): Promise<Attempt> {
  const nodes = [1, 2, 3]
  const standing = ['last_man_standing: 1', `last_man_standing_window: ${window}`]
  const ring = await Ring.open(nodes, [], { token, quorum: ['wait_for_all: 1', 'auto_tie_breaker: 1', ...standing] })
  return on(ring, nodes, async () => {
    await ring.settled()
    ring.of(3).signal('SIGKILL')
    await ring.of(3).gone()
    await ring.parted()
    await pause(window + 500)
    ring.split([1], [2, 3])
    await ring.parted()
    await pause(window + 500)
    ring.of(3).start()
    await ring.parted()
    await pause(600)
    const seen = await ring.parted()
    const shown = seen.size === 3 && seen.get(1)?.quorate === true && seen.get(2)?.quorate === true
    return { shown, said: votesOf(seen) }
  })
}

/** Boots all nodes but the `late` ones, and applies the partitions in order. The late nodes boot with the first partition. */
export async function splits(
  token: number,
  quorum: readonly string[],
  size: number,
  steps: readonly (readonly (readonly number[])[])[],
  late: readonly number[] = [],
): Promise<Attempt> {
  const nodes = Array.from({ length: size }, (_, i) => i + 1)
  const early = nodes.filter(node => !late.includes(node))
  const ring = await Ring.open(nodes, [], { token, quorum })
  return on(ring, early, async () => {
    ring.split(early, late)
    await pause(500)
    await ring.parted()
    for (const [i, groups] of steps.entries()) {
      ring.split(...groups)
      if (i === 0) for (const node of late) ring.of(node).start()
      await ring.parted()
      await pause(600)
    }
    const seen = await ring.parted()
    const groups = steps.at(-1) ?? []
    const said = groups
      .map(group => group.map(node => `${node}${seen.get(node)?.quorate ? '+' : '-'}`).join(' '))
      .join(' | ')
    const quorateGroups = groups.filter(group => group.some(node => seen.get(node)?.quorate)).length
    const apart = groups.some(group => new Set(group.map(node => seen.get(node)?.quorate)).size > 1)
    return { shown: seen.size === size && (quorateGroups > 1 || apart), said }
  })
}

/** A lone node of three with wait_for_all becomes quorate with one expected vote. Cancelling wait_for_all then undoes that. */
export async function cancelWaitResetsVotes(token: number): Promise<Attempt> {
  const ring = await Ring.open([1, 2, 3], [], { token, quorum: ['wait_for_all: 1'] })
  return on(ring, [1], async () => {
    await ring.settled()
    const alone = ring.of(1)
    await alone.expect(1)
    await pause(300)
    const before = await alone.see()
    await alone.release()
    await pause(300)
    const after = await alone.see()
    return {
      shown: before?.quorate === true && before.expected === 1 && after?.expected === 3 && !after.quorate,
      said: `expected ${before?.expected}, ${quorumState(before)}, then ${after?.expected}, ${quorumState(after)}`,
    }
  })
}

function quorumState(seen: QuorumView | undefined): string {
  return seen?.quorate ? 'quorate' : 'not quorate'
}
