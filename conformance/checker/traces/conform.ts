import type { Judgement } from './judgement.ts'
import type { Lessons } from './lessons.ts'
import type { Release } from './linked-release.ts'
import { Pass } from './pass.ts'
import { chainsOf } from './segments.ts'
import type { Selection } from './selection.ts'

export type { Release, Selection }

/** A store is replayed from this long before a window, so that the timers, leases and calls in flight are known. */
export const leadInMs: number = 10 * 60_000
/** Clocks are compared up to this long after the event that put them in doubt. */
const alignmentMs = 2 * 60_000
const maxAlignments = 4

/**
 * Validates the traces of one run, as far as they go. A pass takes linear time. For Muster's daemons, its memory does not depend on the
 * length of the run. A verdict that may be due to the nodes' clocks is confirmed by another pass, after their offsets have been measured.
 */
export function conform(files: readonly string[], release: Release, selection: Selection = {}): Judgement {
  const { since, until } = selection
  const chains = chainsOf(files, { since: since && since - leadInMs, until })
  const lessons: Lessons = { broken: [], stacks: new Map(), offsets: new Map(), alignedUntil: -Infinity }
  for (let alignments = 0; ;) {
    const end = new Pass(release, lessons, selection, alignments === 0 ? 'first' : 'aligned').run(chains)
    if (end === 'again') continue
    if ('judgement' in end) return end
    lessons.alignedUntil = ++alignments < maxAlignments ? end.doubtAt + alignmentMs : Infinity
    // No event lies in the window of this pass, so it rejects none.
    const aligning = new Pass(release, lessons, { since: Infinity }, 'aligning')
    aligning.run(chains)
    lessons.offsets = aligning.offsets()
  }
}
