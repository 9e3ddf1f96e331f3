import type { Entry, Key } from '../../history/entries.ts'
import { type History, isOfTicket } from '../../history/history.ts'
import type { Bar, StepLink } from './tracks.ts'

export type LooseBar = Omit<Bar, 'lane'>

const mostLanes = 40

/** Gives each bar the first lane that is free, from `first` on. Bars of one colour stay in one lane where they can. */
export function inLanes(bars: readonly LooseBar[], first = 0): Bar[] {
  const ends: number[] = []
  const laneOfColour = new Map<number | undefined, number>()
  return bars
    .toSorted((a, b) => a.from - b.from)
    .map(bar => {
      const own = laneOfColour.get(bar.colour) ?? 0
      // Clocks differ slightly, so a start may seem to precede the stop on another node.
      const isFree = (end = Number.NEGATIVE_INFINITY): boolean => end <= bar.from + 20
      const free = isFree(ends[own]) ? own : ends.findIndex(isFree)
      const lane = Math.min(free < 0 ? ends.length : free, mostLanes - 1)
      ends[lane] = bar.until
      laneOfColour.set(bar.colour, lane)
      return { ...bar, lane: first + lane }
    })
}

/** The number of lanes that the bars take. */
export function lanesIn(bars: readonly Bar[]): number {
  return bars.reduce((count, one) => Math.max(count, one.lane + 1), 1)
}

export function linkTo(
  history: History,
  { by, at, index }: Pick<Entry, 'by' | 'at'> & { readonly index?: number },
): StepLink {
  const { recording, id } = history.machine(by)
  return { recording, node: id, at, index }
}

/** The position of a machine among the nodes, which selects its colour. A ticket member has that of its site's first node. */
export function colourOf(history: History, key: Key): number {
  const machine = history.machine(key)
  const own = history.machines.indexOf(machine)
  const first = history.machines.findIndex(one => one.recording === history.ringOf(key))
  return isOfTicket(machine) && first >= 0 ? first : own
}
