import type { Span, Track } from '../tracks/tracks.ts'
import { coloured, make, placed } from './dom.ts'

/** A track, or the heading of a section, at its vertical position. */
export interface Row {
  readonly top: number
  readonly height: number
  readonly section: string
  readonly track?: Track
  /** Only a track with members has this. */
  readonly isOpen?: boolean | undefined
}

export interface Choice {
  readonly words: readonly string[]
  readonly opened: ReadonlySet<Track>
  /** A track has only the lanes that it needs in this time. */
  readonly visible: Span
  /** Resources are listed only if they change in that time. */
  readonly isBrief: boolean
}

export const laneHeight = 22
export const padding = 4
const headingHeight = 20

/** Lays out the tracks that the filters leave. A member that matches the filter brings its group along. */
export function rowsOf(tracks: readonly Track[], { words, opened, visible, isBrief }: Choice): Row[] {
  const families: Track[][] = []
  for (const track of tracks) if (!(track.isMember && families.at(-1)?.push(track))) families.push([track])
  const matches = ({ name }: Track): boolean => words.some(word => name.toLowerCase().includes(word))
  const rows: Row[] = []
  let top = 0
  function add(row: Omit<Row, 'top'>): void {
    rows.push({ ...row, top })
    top += row.height
  }
  for (const [head, ...members] of families as [Track, ...Track[]][]) {
    const { section } = head
    const isHidden =
      words.length > 0
        ? ![head, ...members].some(matches)
        : isBrief && /^(?:Resources|Fence)/.test(section) && !changesIn(head, visible)
    if (isHidden) continue
    if (rows.at(-1)?.section !== section) add({ section, height: headingHeight })
    const isOpen = opened.has(head)
    for (const track of [head, ...members.filter(one => isOpen || matches(one))]) {
      const shown = track.bars.filter(one => one.until >= visible.from && one.from <= visible.until)
      const lanes = shown.reduce((count, one) => Math.max(count, one.lane + 1), 1)
      add({
        section,
        track,
        height: lanes * laneHeight + 2 * padding,
        isOpen: track === head && members.length > 0 ? isOpen : undefined,
      })
    }
  }
  return rows
}

function changesIn({ bars, marks }: Track, { from, until }: Span): boolean {
  const isInside = (at: number): boolean => from <= at && at <= until
  return (
    marks.some(one => isInside(one.at)) ||
    bars.some(one => (one.look === 'outage' ? one.from <= until && from <= one.until : isInside(one.from)))
  )
}

/** The cell of a row in the column of names. */
export function nameOf({ top, height, section, track, isOpen }: Row, toggle: (track: Track) => void): HTMLElement {
  if (!track) return placed(make('div', 'section', section), { top, height })
  const swatch = track.colour === undefined ? [] : [coloured(make('i', 'up'), track.colour)]
  const fold = isOpen === undefined ? [] : [isOpen ? '▾ ' : '▸ ']
  const name = make(isOpen === undefined ? 'b' : 'button', '', ...swatch, ...fold, track.name)
  if (isOpen !== undefined) {
    name.setAttribute('aria-expanded', String(isOpen))
    name.addEventListener('click', () => toggle(track))
  }
  const cell = make('div', track.isMember ? 'name member' : 'name', name, make('small', '', track.note))
  cell.title = `${track.name} ${track.note}`
  return placed(cell, { top, height })
}
