import { setTimeout as pause } from 'node:timers/promises'
import type { QuorumView } from '../../lab/members.ts'
import { Ring } from '../../lab/ring.ts'
import { type Attempt, type Finding, on, votesOf } from '../live/finding.ts'

/** One step of a scenario. `leave` is a clean shutdown, and `whole` heals the network. */
type Step =
  | { readonly boot: readonly number[] }
  | { readonly leave: number }
  | { readonly kill: number }
  /** The partitions list all nodes, including those that are down. */
  | { readonly split: readonly (readonly number[])[] }
  | 'whole'

/** Detects an inconsistency in the quorum status of the nodes. */
type Anomaly = (all: readonly QuorumView[]) => boolean

const inOneView = (a: QuorumView, b: QuorumView) => a.members.join() === b.members.join()
const pairs = (all: readonly QuorumView[]) => all.flatMap((a, i) => all.slice(i + 1).map(b => [a, b] as const))

/** Holds if members of one view disagree on whether it is quorate, or if two different views are quorate. */
const quorateConflict: Anomaly = all =>
  pairs(all).some(([a, b]) => (inOneView(a, b) ? a.quorate !== b.quorate : a.quorate && b.quorate))

/** Holds if members of one view require different numbers of votes for quorum. */
const quorumsDiffer: Anomaly = all => pairs(all).some(([a, b]) => inOneView(a, b) && a.quorum !== b.quorum)

/** Runs the steps on `size` nodes with allow_downscale, waiting for stable rings after each, and then checks for the anomaly. */
async function runSteps(
  token: number,
  { size, options = [] }: { readonly size: number; readonly options?: readonly string[] },
  steps: readonly Step[],
  hasAnomaly: Anomaly,
): Promise<Attempt> {
  const nodes = Array.from({ length: size }, (_, i) => i + 1)
  const ring = await Ring.open(nodes, [], { token, quorum: ['allow_downscale: 1', ...options] })
  return on(ring, [], async () => {
    for (const step of steps) {
      await applyStep(ring, step)
      await ring.parted()
      await pause(600)
    }
    const seen = await ring.parted()
    const quorums = [...seen].sort(([a], [b]) => a - b).map(([, one]) => one.quorum)
    const up = [...ring.members.values()].filter(one => one.up()).length
    return {
      shown: seen.size === up && hasAnomaly([...seen.values()]),
      said: `${votesOf(seen)}, by a quorum of ${quorums.join(' ')}`,
    }
  })
}

async function applyStep(ring: Ring, step: Step): Promise<void> {
  if (step === 'whole') return ring.heal()
  if ('boot' in step) for (const node of step.boot) ring.of(node).start()
  else if ('split' in step) ring.split(...step.split)
  else {
    const gone = ring.of('leave' in step ? step.leave : step.kill)
    gone.signal('leave' in step ? 'SIGTERM' : 'SIGKILL')
    await gone.gone()
  }
}

/** One of four nodes shuts down, and is removed from the nodelist. Resolves with the votes after each step. */
async function removeNode(token: number, real: readonly number[], muster: readonly number[]): Promise<string> {
  const quorum = ['allow_downscale: 1', 'expected_votes: 3']
  const ring = await Ring.open(real, muster, { token, quorum })
  const look = async (): Promise<string> => {
    await ring.parted()
    await pause(1000)
    return votesOf(await ring.parted())
  }
  return on(ring, [1, 2, 3, 4], async () => {
    const seen = [await look()]
    await applyStep(ring, { leave: 4 })
    seen.push(await look())
    ring.configure({ quorum, listed: [1, 2, 3] })
    await ring.of(1).reload()
    seen.push(await look())
    await applyStep(ring, { kill: 3 })
    return [...seen, await look()].join('; ')
  })
}

const one = (node: number): Step => ({ boot: [node] })
const split = (...partitions: readonly (readonly number[])[]): Step => ({ split: partitions })
const leavesAndComesBack = (node: number): readonly Step[] => [{ leave: node }, one(node)]
const inTurn = (...nodes: readonly number[]): readonly Step[] => nodes.map(one)

/** Findings with allow_downscale: a node that saw another leave cleanly expects fewer votes than a node that did not. */
export const downscaleFindings: readonly Finding[] = [
  {
    name: 'allow_downscale, one of four nodes leaves and is removed: four votes are expected again, as in Muster',
    always: true,
    play: async token => {
      const [real, muster] = [await removeNode(token, [1, 2, 3, 4], []), await removeNode(token, [], [1, 2, 3, 4])]
      return { shown: real === muster && real.endsWith('2- 2 of 4'), said: `corosync: ${real}. Muster: ${muster}` }
    },
  },
  {
    name: 'allow_downscale, three of four nodes, one leaves and comes back: one view counts by two quorums',
    always: false,
    play: token => runSteps(token, { size: 4 }, [{ boot: [1, 2, 3] }, ...leavesAndComesBack(3)], quorumsDiffer),
  },
  {
    name: 'allow_downscale, four nodes, one leaves and comes back, halves: both act, or one view disagrees',
    always: false,
    play: token =>
      runSteps(
        token,
        { size: 4 },
        [{ boot: [1, 2] }, { leave: 1 }, one(3), one(1), split([1, 2, 3], [4]), one(4), split([1, 3], [2, 4])],
        quorateConflict,
      ),
  },
  {
    name: 'allow_downscale, four nodes of which one leaves, one is cut off for a while: one view counts by two quorums',
    always: false,
    play: token =>
      runSteps(
        token,
        { size: 4 },
        [{ boot: [1, 2, 3, 4] }, { leave: 4 }, split([1, 4], [2, 3]), 'whole'],
        quorumsDiffer,
      ),
  },
  {
    name: 'allow_downscale, six nodes of which one leaves, one is cut off for a while: one view counts by two quorums',
    always: true,
    play: token =>
      runSteps(
        token,
        { size: 6 },
        [{ boot: [1, 2, 3, 4, 5, 6] }, { leave: 1 }, split([1, 2], [3, 4, 5, 6]), 'whole'],
        quorumsDiffer,
      ),
  },
  {
    name: 'allow_downscale, four nodes, one of two leaves, a third boots, it comes back and the third dies: one view disagrees',
    always: false,
    play: token =>
      runSteps(token, { size: 4 }, [{ boot: [1, 2] }, { leave: 1 }, one(3), one(1), { kill: 3 }], quorateConflict),
  },
  {
    // The ids are chosen so that the messages of each ring are delivered from the lowest id upwards.
    name: 'allow_downscale, seven nodes, one of three leaves and comes back, five boot, three and four: both act, or one view disagrees',
    always: false,
    play: token =>
      runSteps(
        token,
        { size: 7 },
        [
          { boot: [1, 3, 4] },
          ...leavesAndComesBack(4),
          ...inTurn(5, 2),
          split([1, 2, 3], [4, 5, 6, 7]),
          ...inTurn(6, 7),
        ],
        quorateConflict,
      ),
  },
  {
    name: 'wait_for_all and allow_downscale, six nodes, one of two leaves and comes back, two more boot: one of four acts',
    always: true,
    play: token =>
      runSteps(
        token,
        { size: 6, options: ['wait_for_all: 1'] },
        [{ boot: [1, 2] }, ...leavesAndComesBack(1), ...inTurn(3, 4)],
        quorateConflict,
      ),
  },
  {
    name: 'wait_for_all and allow_downscale, five nodes, one of two leaves and comes back, a third boots, two and three: both act, or one view disagrees',
    always: false,
    play: token =>
      runSteps(
        token,
        { size: 5, options: ['wait_for_all: 1'] },
        [{ boot: [2, 3] }, ...leavesAndComesBack(2), one(1), split([1, 2], [3, 4, 5]), ...inTurn(4, 5)],
        quorateConflict,
      ),
  },
  {
    name: 'two_node, wait_for_all and allow_downscale, six nodes, one of two leaves and comes back, one more boots: it acts alone',
    always: false,
    play: token =>
      runSteps(
        token,
        { size: 6, options: ['two_node: 1', 'wait_for_all: 1'] },
        [{ boot: [2, 3] }, ...leavesAndComesBack(3), one(1)],
        quorateConflict,
      ),
  },
]
