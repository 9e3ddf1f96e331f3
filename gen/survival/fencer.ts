// Written by `npm run gen` from spec/survival/fencer.mu. Do not edit.

import { concat, first, has, meets, size } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedSet } from '../../src/core/value.ts'
import { type Situation, members } from '../survival/situation.ts'

/** Whether a node can be fenced, by which devices, and who is first when two nodes fence each other. */

const file = 'spec/survival/fencer.mu'
const { itemAt, min, sum } = partialOps(file)

/**
 * A device as it acts on one node. `hosts` may use it; one that is not `real` reports success and does nothing. It waits for
 * `delay` ms, and with `random` for some time more. (spec/survival/fencer.mu:7)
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
 * (spec/survival/fencer.mu:11)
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

/** The first level that succeeds. (spec/survival/fencer.mu:14) */
export function levelFor(fencer: Fencer, at2: Situation, target: number): List<Device> | null {
  const up = members(at2.cib)
  return first(
    new List<List<Device>>(
      itemAt(fencer.levels, target, '17:25').items.filter(
        level => level.items.every(d => !has(at2.silent, d.name) && meets(d.hosts, up))
      ),
    ),
  )
}

/** Whether the cluster is told that the node was fenced. (spec/survival/fencer.mu:22) */
export function confirms(fencer: Fencer, at2: Situation, target: number): boolean {
  return fencer.watchdog || levelFor(fencer, at2, target) !== null
}

/** Whether that is true. (spec/survival/fencer.mu:25) */
export function kills(fencer: Fencer, at2: Situation, target: number): boolean {
  const level = levelFor(fencer, at2, target)
  if (level !== null) return level.items.some(d => d.real)
  return fencer.watchdog
}

/**
 * Whether two nodes that fence each other, each in its own situation, may both succeed.
 * (spec/survival/fencer.mu:31)
 */
export function races(fencer: Fencer, one: Situation, other: Situation): boolean {
  if (size(members(one.cib)) !== 1 || size(members(other.cib)) !== 1 || fencer.priorities) {
    return false
  }
  const there = levelFor(fencer, one, min(members(other.cib), '35:37')) ?? List.of<Device>()
  const back = levelFor(fencer, other, min(members(one.cib), '36:38')) ?? List.of<Device>()
  return there.items.some(d => d.real) &&
    back.items.some(d2 => d2.real) &&
    !concat(there, back).items.some(d3 => d3.random) &&
    sum(there.items.map(d4 => d4.delay), '41:11') === sum(back.items.map(d5 => d5.delay), '41:44')
}
