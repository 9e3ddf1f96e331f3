// Written by `npm run gen` from spec/survival/fencer.mu. Do not edit.

import { concat, emptySet, first, has, indices, meets, size } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedSet, setOf } from '../../src/core/value.ts'
import { type Spot, type Work_, stopped } from '../policy/state.ts'
import { lineOf } from '../survival/lacks.ts'
import { type Situation, members } from '../survival/situation.ts'

/** Whether a node can be fenced, by which devices, and who is first when two nodes fence each other. */

const file = 'spec/survival/fencer.mu'
const { itemAt, min, sum } = partialOps(file)

/**
 * A device as it acts on one node. `hosts` may use it; one that is not `real` reports success and does nothing. It waits for
 * `delay` ms, and with `random` for some time more. (spec/survival/fencer.mu:9)
 */
export type Device = Rec & {
  readonly name: string
  readonly hosts: SortedSet<number>
  readonly real: boolean
  readonly delay: number
  readonly random: boolean
}

/**
 * For each node its levels, in the order in which they are tried; all devices of a level have to succeed. Without a topology
 * each device is a level. With `watchdog` a node that nobody hears resets itself; with `priorities` the busier node is spared longer.
 * (spec/survival/fencer.mu:13)
 */
export type Fencer = Rec & {
  readonly levels: List<List<List<Device>>>
  readonly watchdog: boolean
  readonly priorities: boolean
}

export const DeviceShape: RecordShape = {
  kind: 'record',
  name: 'Device',
  tag: false,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'hosts', shape: { kind: 'set', of: { kind: 'int' } } },
    { name: 'real', shape: { kind: 'bool' } },
    { name: 'delay', shape: { kind: 'int' } },
    { name: 'random', shape: { kind: 'bool' } },
  ],
}

export const FencerShape: RecordShape = {
  kind: 'record',
  name: 'Fencer',
  tag: false,
  fields: [
    { name: 'levels', shape: { kind: 'list', of: { kind: 'list', of: { kind: 'list', of: DeviceShape } } } },
    { name: 'watchdog', shape: { kind: 'bool' } },
    { name: 'priorities', shape: { kind: 'bool' } },
  ],
}

/**
 * A device need not be started to be used, but no node uses one that is disabled, or that its locations keep away.
 * (spec/survival/fencer.mu:16)
 */
export function usersOf(work: Work_, name2: string): SortedSet<number> {
  const r = first(
    new List<number>(indices(work.resources).items.filter(i => itemAt(work.resources, i, '17:59').name === name2)),
  ) ??
    0
  if (itemAt(work.resources, r, '18:6').target === stopped) {
    return emptySet<number>()
  }
  const spots = new List<Spot>(work.locations.items.filter(l => has(lineOf(work, r), l.resource)))
  return setOf<number>(
    indices(work.hosts).items.filter(
      h => (work.options.symmetric || spots.items.some(l2 => itemAt(l2.scores, h, '23:57') !== null)) &&
        sum(spots.items.map(l3 => itemAt(l3.scores, h, '24:16') ?? 0), '24:11') >= 0
    ),
  )
}

/** The first level that succeeds. (spec/survival/fencer.mu:29) */
export function levelFor(fencer: Fencer, at2: Situation, target: number): List<Device> | null {
  const up = members(at2.cib)
  return first(
    new List<List<Device>>(
      itemAt(fencer.levels, target, '32:25').items.filter(
        level => level.items.every(d => !has(at2.silent, d.name) && meets(d.hosts, up))
      ),
    ),
  )
}

/** Whether the cluster is told that the node was fenced. (spec/survival/fencer.mu:37) */
export function confirms(fencer: Fencer, at2: Situation, target: number): boolean {
  return fencer.watchdog || levelFor(fencer, at2, target) !== null
}

/** Whether that is true. (spec/survival/fencer.mu:40) */
export function kills(fencer: Fencer, at2: Situation, target: number): boolean {
  const level = levelFor(fencer, at2, target)
  if (level !== null) return level.items.some(d => d.real)
  return fencer.watchdog
}

/**
 * Whether two nodes that fence each other, each in its own situation, may both succeed.
 * (spec/survival/fencer.mu:46)
 */
export function races(fencer: Fencer, one: Situation, other: Situation): boolean {
  if (size(members(one.cib)) !== 1 || size(members(other.cib)) !== 1 || fencer.priorities) {
    return false
  }
  const there = levelFor(fencer, one, min(members(other.cib), '50:37')) ?? List.of<Device>()
  const back = levelFor(fencer, other, min(members(one.cib), '51:38')) ?? List.of<Device>()
  return there.items.some(d => d.real) &&
    back.items.some(d2 => d2.real) &&
    !concat(there, back).items.some(d3 => d3.random) &&
    sum(there.items.map(d4 => d4.delay), '56:11') === sum(back.items.map(d5 => d5.delay), '56:44')
}
