/* Relates the account of a simulated run to its truth: their times, and their machines. */
import path from 'node:path'
import { replayHistory } from '../../../src/cli/replay-history.ts'
import type { Key, Period } from '../../../src/history/entries.ts'
import type { Account } from '../../../src/history/incidents.ts'
import { firstWhere, union, without } from '../../../src/history/periods.ts'
import type { Step } from '../../../src/history/step.ts'
import type { ReplayedEvent } from '../../checker/traces/selection.ts'
import type { Recording, Verdict } from '../../checker/traces/sites/recordings.ts'
import { type Change, clockKey, type Truth } from './truth.ts'

export interface Comparison {
  readonly account: Account
  readonly verdicts: readonly Verdict[]
  readonly truth: Truth
  readonly anchors: readonly (Anchor & { readonly key: Key })[]
  /** The true time of a moment of the history, by the steps of a machine if it has some then. */
  readonly trueTime: (time: number, key: Key) => number
  /** The simulated machines on which a node or member has run. */
  readonly machinesOf: (key: Key) => readonly string[]
}

/** A length is printed as one figure if its bounds differ by less. */
export const toleranceMs = 1000

export const machineOf = (file: string): string => file.split(path.sep).at(-4) as string

export interface Anchor {
  readonly time: number
  readonly truth: number
}

/** Notes the true time of each step, and the machines on which each node has run. */
class Anchors {
  readonly times: (Anchor & { readonly id: number })[] = []
  readonly machines = new Map<number, Set<string>>()
  readonly #truth: Truth

  constructor(truth: Truth) {
    this.#truth = truth
  }

  add({ node, time, slack, stretch: given }: Step): void {
    const stretch = given as ReplayedEvent['stretch']
    const machine = machineOf(stretch.at.file)
    const truth = slack ? undefined : this.#truth.times.get(clockKey(machine, stretch.time))
    if (truth !== undefined) this.times.push({ id: node.self, time, truth })
    this.machines.set(node.self, (this.machines.get(node.self) ?? new Set<string>()).add(machine))
  }
}

export async function comparisonOf(recordings: readonly Recording[], truth: Truth): Promise<Comparison> {
  const replayed = await replayHistory({ recordings }, {}, () => new Anchors(truth))
  if (typeof replayed === 'string') throw new Error(replayed)
  const { account, followers, verdicts } = replayed
  const anchors = [...followers].flatMap(([recording, all]) =>
    all.flatMap(one => one.times).map(({ id, ...anchor }) => ({ ...anchor, key: `${recording}/${id}` })),
  )
  return {
    account,
    verdicts,
    truth,
    anchors,
    trueTime: trueTimeBy(anchors),
    machinesOf: key => {
      const { recording, id, name } = account.history.machine(key)
      const found = (followers.get(recording) ?? []).flatMap(one => [...(one.machines.get(id) ?? [])])
      return found.length > 0 ? [...new Set(found)] : [name]
    },
  }
}

/** An idle machine takes a step at least this often. */
const idleMs = 2000

export function trueTimeBy(anchors: Comparison['anchors']): Comparison['trueTime'] {
  const sorted = anchors.toSorted((a, b) => a.time - b.time)
  const [ofMachine, ofRecording] = [
    Map.groupBy(sorted, one => one.key),
    Map.groupBy(sorted, one => recordingOf(one.key)),
  ]
  return (time, key) => {
    const nearest = [ofMachine.get(key) ?? [], ofRecording.get(recordingOf(key)) ?? [], sorted].flatMap(all => {
      const next = firstWhere(all, one => one.time >= time)
      return (
        all
          .slice(Math.max(0, next - 1), next + 1)
          .sort((a, b) => Math.abs(a.time - time) - Math.abs(b.time - time))[0] ?? []
      )
    })
    const anchor = nearest.find(one => Math.abs(one.time - time) <= idleMs) ?? nearest.at(-1)
    return anchor ? anchor.truth + time - anchor.time : time
  }
}

const recordingOf = (key: Key): string => key.slice(0, key.lastIndexOf('/'))

/** When the state of one of these machines has passed a test. */
export function periodsOf<S>(
  changes: readonly Change<S>[],
  machines: readonly string[],
  holds: (state: S) => unknown,
): Period[] {
  return union(
    machines.flatMap(machine =>
      changes
        .filter(one => one.machine === machine)
        .flatMap(({ at, state }, i, own) => (holds(state) ? { from: at, until: own[i + 1]?.at ?? Infinity } : [])),
    ),
  )
}

export const minus = (periods: readonly Period[], others: readonly Period[]): Period[] =>
  periods.flatMap(one => without(one, union(others)))
export const overlaps = (a: Period, b: Period): boolean => a.from < b.until && b.from < a.until
export const total = (periods: readonly Period[]): number => periods.reduce((ms, one) => ms + one.until - one.from, 0)
export const seconds = (ms: number): string => `${(ms / 1000).toFixed(1)} s`
export const periodsText = (periods: readonly Period[]): string =>
  periods.map(one => `from ${seconds(one.from)} until ${seconds(one.until)}`).join(' and ')
