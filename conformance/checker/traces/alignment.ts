import type { Stretch } from './stretch.ts'

export const placeOf = ({ file, line }: Stretch['at']): string => `${file}:${line}`

/**
 * Collects the offsets of clocks in a pass. A clock that is ahead puts all running ones forward, so a stretch that has ended by then
 * keeps its distance to one that continued.
 */
export class Alignment {
  readonly #ended: { readonly place: string; readonly anchor?: string; readonly distance: number }[] = []

  ends(stretch: Stretch, latest: Iterable<Stretch>): void {
    // A clock that has not been put right yet is far from this one.
    const apart = ({ time, offset }: Stretch): number => Math.abs(time + offset - stretch.time - stretch.offset)
    const [anchor] = [...latest].filter(one => one.phase === 'running').sort((a, b) => apart(a) - apart(b))
    const distance = stretch.offset - (anchor?.offset ?? 0)
    this.#ended.push({ place: placeOf(stretch.at), distance, ...(anchor && { anchor: placeOf(anchor.at) }) })
  }

  /** By the place of each stretch's header. */
  offsets(latest: Iterable<Stretch>): Map<string, number> {
    const offsets = new Map(
      [...latest].filter(one => one.phase === 'running').map(one => [placeOf(one.at), one.offset]),
    )
    for (const { place, anchor = '', distance } of this.#ended.toReversed())
      offsets.set(place, (offsets.get(anchor) ?? 0) + distance)
    return offsets
  }
}
