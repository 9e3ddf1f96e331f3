// Written by `npm run gen` from spec/totem/recording.mu. Do not edit.

import type { RecordShape } from '../../src/core/shape.ts'
import type { Rec } from '../../src/core/value.ts'

/**
 * What `muster conform` tells monitors about incomplete traces.
 *
 * Where a trace continues from a snapshot, `Unrecorded` is followed by a signal `ResumedM` for each machine `M`, if a monitor handles it.
 * The fields of that signal get the values of the machine's fields of the same names.
 */

/**
 * The node may have taken, or may yet take, steps that no trace has. A monitor must forget what those could change. One that does
 * not handle this signal is not checked beyond a gap.
 */
export type Unrecorded = Rec & { readonly kind: 'Unrecorded' }

/** The node's trace shows that its daemon has exited without a crash. */
export type StoppedCleanly = Rec & { readonly kind: 'StoppedCleanly' }

export const UnrecordedShape: RecordShape = { kind: 'record', name: 'Unrecorded', tag: true, fields: [] }

export const StoppedCleanlyShape: RecordShape = { kind: 'record', name: 'StoppedCleanly', tag: true, fields: [] }
