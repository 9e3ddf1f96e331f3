// Written by `npm run gen` from spec/corosync/config-version.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import type { Rec } from '../../src/core/value.ts'

/**
 * The part of `Cfg` that keeps a node with an outdated corosync.conf out of the ring, as corosync's cmap service does.
 *
 * The members multicast their `totem.config_version` in the first turn of each synchronisation. A node that has not shared a ring since
 * its start, and that receives a higher version than its own, leaves and exits. A node that has shared one stays, because a reload
 * does not reach all members at once. A node without a version stays too, and releases up to 0.7.0 send none.
 *
 * Unlike corosync, the outdated node also stops the synchronisation before votequorum's turn. Its votes thus count on no member, and it
 * counts none of theirs. `OutdatedFile` (corosync/models/config-version) checks that.
 */

/** A node is `Unchecked` until it has compared its version with those of other members. */
export type VersionCheck = 'Unchecked' | 'Admitted' | 'Refused'

/** From the host: a reload has read this version. */
export type ConfigVersionRead = Rec & { readonly kind: 'ConfigVersionRead'; readonly version: number }

/** To the host: exit at once, because a member has a newer file. */
export type ConfigOutdated = Rec & {
  readonly kind: 'ConfigOutdated'
  readonly own: number
  readonly newer: number
  readonly at: NodeId
}

export const VersionCheckShape: EnumShape = {
  kind: 'enum',
  name: 'VersionCheck',
  cases: [{ name: 'Unchecked', fields: [] }, { name: 'Admitted', fields: [] }, { name: 'Refused', fields: [] }],
}

export const ConfigVersionReadShape: RecordShape = {
  kind: 'record',
  name: 'ConfigVersionRead',
  tag: true,
  fields: [{ name: 'version', shape: { kind: 'int' } }],
}

export const ConfigOutdatedShape: RecordShape = {
  kind: 'record',
  name: 'ConfigOutdated',
  tag: true,
  fields: [
    { name: 'own', shape: { kind: 'int' } },
    { name: 'newer', shape: { kind: 'int' } },
    { name: 'at', shape: { kind: 'node' } },
  ],
}

export const cmapService: number = 0

/** The service whose turn lies between those of cmap and votequorum. */
export const cpgService: number = 2
