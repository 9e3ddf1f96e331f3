import { setTimeout as pause } from 'node:timers/promises'
import { until } from '../../../src/launch/until.ts'
import { Ring } from '../../lab/ring.ts'
import { type Attempt, on } from '../live/finding.ts'

/** The attempts per run. The race occurred in 3 of 130 attempts with a token timeout of 300 ms, and in none of 93 with longer ones. */
const tries = Number(process.env.MUSTER_TRIES ?? 10)

/**
 * Of three nodes, node 1 is isolated first, and then node 2 just as its last_man_standing window expires. Between the new view and its
 * first messages, node 2 is still quorate, lowers its expected votes, and so keeps quorum alone while nodes 1 and 3 have it too. That
 * interval is under 4 ms and ring formation varies by more, so each attempt times the partition by a moving average of earlier ones.
 */
export async function windowInNewView(token: number): Promise<Attempt> {
  const nodes = [1, 2, 3]
  // The window is longer than ring formation, since the second ring has to form just as it expires.
  const window = 1000 + 3 * token
  const quorum = ['last_man_standing: 1', `last_man_standing_window: ${window}`]
  const ring = await Ring.open(nodes, [], { token, quorum, debug: true })
  return on(ring, nodes, async () => {
    await ring.settled()
    const off: number[] = []
    let took = 2.2 * token
    let both = 0
    for (let i = 0; i < tries; i++) {
      const before = formed(ring, 2)?.at
      ring.split([1], [2, 3])
      const first = await next(ring, 2, before)
      const end = first + window
      await pause(Math.max(0, end - took - now()))
      const cut = now()
      ring.split([1, 3], [2])
      await pause(2.2 * token + 600)
      const last = formed(ring, 2)
      if (last?.members === 1) {
        took += 0.3 * (last.at - cut - took)
        off.push(last.at - end)
      }
      const seen = await ring.parted()
      if (seen.size === nodes.length && nodes.every(node => seen.get(node)?.quorate)) both++
      ring.heal()
      await ring.settled()
    }
    const said = `${both} of ${tries} times, the view ${Math.min(...off)} to ${Math.max(...off)} ms after the window's end`
    return { shown: both > 0, said }
  })
}

/** Returns the time and size of the last ring in a node's log. */
function formed(ring: Ring, node: number): { readonly at: number; readonly members: number } | undefined {
  const logged = [
    ...ring
      .of(node)
      .log()
      .matchAll(/ (\d+):(\d+):(\d+)\.(\d+) .*Sync members\[(\d+)\]/g),
  ].at(-1)
  if (!logged) return undefined
  const [hours = 0, minutes = 0, seconds = 0, ms = 0, members = 0] = logged.slice(1).map(Number)
  return { at: ((hours * 60 + minutes) * 60 + seconds) * 1000 + ms, members }
}

/** Waits for the node's next ring, and returns when it formed. */
async function next(ring: Ring, node: number, before: number | undefined): Promise<number> {
  const last = await until(
    () => formed(ring, node),
    25_000,
    10,
    one => one !== undefined && one.at !== before,
  )
  if (!last || last.at === before) throw new Error(`node ${node} forms no ring`)
  return last.at
}

/** Returns the current time as log timestamps give it, in milliseconds since midnight. */
function now(): number {
  const date = new Date()
  return ((date.getHours() * 60 + date.getMinutes()) * 60 + date.getSeconds()) * 1000 + date.getMilliseconds()
}
