// Written by `npm run gen` from spec/cluster/watchdog-setup.mu. Do not edit.

import { size } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import type { Rec, SortedSet } from '../../src/core/value.ts'

/** The lease of `cluster/watchdog`, and the quorum options and devices with which its guarantee holds. */

const file = 'spec/cluster/watchdog-setup.mu'
const { int } = partialOps(file)

/** The settings of corosync.conf that affect quorum. `votes` holds the distinct values of `quorum_votes`. */
export type QuorumOptions = Rec & {
  readonly twoNode: boolean
  readonly autoTieBreaker: boolean
  readonly lastManStanding: boolean
  readonly allowDownscale: boolean
  readonly hasDevice: boolean
  readonly votes: SortedSet<number>
}

/** A device as its driver describes it. `seconds` is its timeout, if that is a whole number. */
export type DeviceTraits = Rec & {
  readonly running: boolean
  readonly nowayout: boolean
  readonly magicClose: boolean
  readonly seconds: number | null
}

export type DeviceDefect = 'AlreadyRunning' | 'Unstoppable' | 'NoMagicClose' | 'TimeoutTooShort'

export const QuorumOptionsShape: RecordShape = {
  kind: 'record',
  name: 'QuorumOptions',
  tag: false,
  fields: [
    { name: 'twoNode', shape: { kind: 'bool' } },
    { name: 'autoTieBreaker', shape: { kind: 'bool' } },
    { name: 'lastManStanding', shape: { kind: 'bool' } },
    { name: 'allowDownscale', shape: { kind: 'bool' } },
    { name: 'hasDevice', shape: { kind: 'bool' } },
    { name: 'votes', shape: { kind: 'set', of: { kind: 'int' } } },
  ],
}

export const DeviceTraitsShape: RecordShape = {
  kind: 'record',
  name: 'DeviceTraits',
  tag: false,
  fields: [
    { name: 'running', shape: { kind: 'bool' } },
    { name: 'nowayout', shape: { kind: 'bool' } },
    { name: 'magicClose', shape: { kind: 'bool' } },
    { name: 'seconds', shape: { kind: 'option', of: { kind: 'int' } } },
  ],
}

export const DeviceDefectShape: EnumShape = {
  kind: 'enum',
  name: 'DeviceDefect',
  cases: [
    { name: 'AlreadyRunning', fields: [] },
    { name: 'Unstoppable', fields: [] },
    { name: 'NoMagicClose', fields: [] },
    { name: 'TimeoutTooShort', fields: [] },
  ],
}

/** The minimum timeout, given that the device is fed once a second. */
export const minTimeoutSeconds: number = 3

/** The lease covers the loss of a node, with two seconds for the heartbeats before and after. */
export function leaseFor(token: number, consensus: number): number {
  return int(int(token + consensus, '4:63') + 2000, '4:63')
}

/**
 * Names a configured option that can give quorum to half of the nodes or fewer. Their watchdogs would then reset them.
 */
export function minorityOptionOf(options: QuorumOptions): string | null {
  return options.twoNode
    ? 'two_node'
    : options.autoTieBreaker
        ? 'auto_tie_breaker'
        : options.lastManStanding
            ? 'last_man_standing'
            : options.allowDownscale
                ? 'allow_downscale'
                : options.hasDevice ? 'a quorum device' : size(options.votes) > 1 ? 'unequal quorum_votes' : null
}

/** The reason why a device is unfit for fencing. */
export function defectOf(device: DeviceTraits): DeviceDefect | null {
  return device.running
    ? 'AlreadyRunning'
    : device.nowayout
        ? 'Unstoppable'
        : !device.magicClose ? 'NoMagicClose' : (device.seconds ?? 0) < minTimeoutSeconds ? 'TimeoutTooShort' : null
}
