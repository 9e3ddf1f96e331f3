// Written by `npm run gen` from spec/totem/saves.mu. Do not edit.

import type { RecordShape } from '../../src/core/shape.ts'
import type { Rec } from '../../src/core/value.ts'

/**
 * A ring node saves its durable state in the background, so a crash may lose the latest changes. A machine whose effect depends on a
 * save waits for it with these signals. All machines are saved together, and in order.
 *
 * Each such machine has a `deployed` setting for this. Without it the machine assumes, as the model checker does, that a step is
 * saved before its effects.
 */

/** Asks the runtime for a `SaveEnded` once the present durable state of the machine `owner` is on disk. */
export type AwaitSave = Rec & { readonly kind: 'AwaitSave'; readonly owner: string; readonly number: number }

/**
 * The answers for one owner come in order. `stored` is false if the disk is full, failing or hung. A request must then not be
 * acknowledged. All else continues, and a restart from that disk is like one from an old backup.
 */
export type SaveEnded = Rec & {
  readonly kind: 'SaveEnded'
  readonly owner: string
  readonly number: number
  readonly stored: boolean
}

export const AwaitSaveShape: RecordShape = {
  kind: 'record',
  name: 'AwaitSave',
  tag: true,
  fields: [{ name: 'owner', shape: { kind: 'text' } }, { name: 'number', shape: { kind: 'int' } }],
}

export const SaveEndedShape: RecordShape = {
  kind: 'record',
  name: 'SaveEnded',
  tag: true,
  fields: [
    { name: 'owner', shape: { kind: 'text' } },
    { name: 'number', shape: { kind: 'int' } },
    { name: 'stored', shape: { kind: 'bool' } },
  ],
}
