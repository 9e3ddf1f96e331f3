import type { NodeId } from '../../core/machine.ts'
import { millisecondsOf, timeIn } from '../../formats/log-times.ts'
import type { LoggedLine } from '../lines.ts'
import type { Told } from '../told.ts'
import { type Happening, happeningOf } from './happenings.ts'

/** An event that was logged once or repeatedly within an episode. */
export interface Sign {
  /** If the repetitions differ in `ms`, this is the one with the largest value. */
  what: Happening
  count: number
  /** For retransmit lists: the packet that was requested most often, and how often. */
  same?: { readonly packet: string; readonly times: number }
  readonly first: Told
  last: Told
}

/** One membership change in the log of one node, from the first symptom to the resulting ring. */
export interface Episode {
  readonly signs: Sign[]
  /** Absent if the episode ends before a ring is formed. */
  ring?: { readonly name?: string; readonly told: Told }
  joined: readonly NodeId[]
  left: readonly NodeId[]
  /** The nodes of `left` that left uncleanly, or `undefined` if the log does not show it. */
  failed?: readonly NodeId[]
  members?: readonly NodeId[]
  /** The final member list was logged. It follows the quorum state, so any change of quorum has been logged too. */
  settled?: true
  /** With `apart`, quorum changed without a new ring, as when the expected votes are lowered or a device votes. */
  quorum?: { readonly has: boolean; readonly told: Told; readonly apart?: true }
  ready?: Told
  /** The last recognised line of the episode. */
  end?: Told
}

const mostSigns = 200
const mostEpisodes = 2_000
const mostPackets = 1_000

/** Groups the lines of one node into episodes. Only the latest episodes are retained. */
export function episodes(): {
  readonly hear: (line: LoggedLine, file: string) => void
  readonly all: () => { readonly episodes: readonly Episode[]; readonly dropped: number }
} {
  const done: Episode[] = []
  let dropped = 0
  let now = fresh()
  let asked = new Map<string, number>()
  /** The episode whose ring has formed, but whose services are still being synchronised. */
  let unsettled: Episode | undefined
  /** The previous corosync message. */
  let said: string | undefined
  /** The part of a member list that has been read so far. */
  let named: readonly NodeId[] = []

  function next(): void {
    if (now.ring || now.signs.length > 0 || now.members) done.push(now)
    if (done.length > 2 * mostEpisodes) {
      dropped += mostEpisodes
      done.splice(0, mostEpisodes)
    }
    now = fresh()
    asked = new Map()
  }

  /** Counts retransmit requests per packet, to distinguish one packet that never arrives from many that are late. */
  function again(sign: Sign, packets: readonly string[]): void {
    for (const packet of packets) {
      const times = (asked.get(packet) ?? 0) + 1
      if (asked.size < mostPackets || times > 1) asked.set(packet, times)
      if (times > (sign.same?.times ?? 0)) sign.same = { packet, times }
    }
  }

  function note(what: Happening, told: Told): void {
    if (now.ring) next()
    const known = now.signs.find(one => sameSign(one.what, what))
    const sign = known ?? { what, count: 0, first: told, last: told }
    if (!known && now.signs.length < mostSigns) now.signs.push(sign)
    // corosync has two messages for one scheduling pause.
    if (what.kind !== 'stalled' || sign.count === 0 || told.time !== sign.last.time) sign.count++
    sign.last = told
    if ('ms' in what && 'ms' in sign.what && what.ms > sign.what.ms) sign.what = what
    if (what.kind === 'repeated') again(sign, what.packets)
  }

  /** Whether the node has done nothing but wait for quorum since its last ring was synchronised. */
  function onlyWaits({ signs, members }: Episode): boolean {
    return done.at(-1)?.ready !== undefined && !members && signs.every(({ what }) => what.kind === 'waits')
  }

  /** Records an event. A message about a ring belongs to the last ring, even if symptoms of the next change precede it. */
  function take(what: Happening, told: Told): void {
    const of = now.ring ? now : (unsettled ?? now)
    if (what.kind !== 'members') named = []
    switch (what.kind) {
      case 'members': {
        if (!what.begins && !of.ring && of.quorum?.apart) break
        if (what.begins) {
          if (now.ring) next()
          unsettled = undefined
        }
        const mine = what.begins ? now : of
        // A long list continues in the next line. A truncated list does not give the membership.
        named = union(named, what.nodes)
        const whole = [what.nodes, named].find(list => list.length === what.count)
        if (whole) mine.members = union([], whole)
        if (whole || named.length > what.count) named = []
        if (!what.begins && mine.ring) mine.settled = true
        break
      }
      case 'came':
        now.joined = union(now.joined, what.nodes)
        break
      case 'gone':
        now.left = union(now.left, what.nodes)
        break
      case 'formed':
        if (now.ring) next()
        now.ring = { ...(what.ring !== undefined && { name: what.ring }), told }
        now.joined = union(now.joined, what.joined)
        now.left = union(now.left, what.left)
        unsettled = now
        break
      case 'failed':
        of.failed = what.nodes
        break
      case 'quorum':
        if (of.ready || (!of.ring && (of.quorum?.apart || onlyWaits(of)))) {
          note(what, told)
          now.quorum = { has: what.has, told, apart: true }
        } else of.quorum = { has: what.has, told }
        break
      case 'ready':
        // corosync logs failed nodes only if some left uncleanly, so by now the default is none.
        of.ready = told
        of.failed ??= []
        unsettled = undefined
        break
      default:
        note(what, told)
    }
  }

  return {
    hear: (line, file) => {
      const found = line.found && happeningOf(line.found)
      const what = found?.kind === 'stopped' && found.status !== undefined && said ? { ...found, why: said } : found
      if (line.found) said = reasonIn(line.found.said)
      if (!what) return
      const head = line.text.slice(0, 120)
      const time = timeIn(/[\u0080-\u00ff]/.test(head) ? Buffer.from(head, 'latin1').toString('utf8') : head)
      const at = time === undefined ? undefined : millisecondsOf(time)
      const told = { file, line: line.number, ...(time !== undefined && { time }), ...(at !== undefined && { at }) }
      take(what, told)
      now.end = told
    },
    all: () => {
      next()
      return { episodes: done, dropped }
    },
  }
}

/** Extracts the reason from an error message. */
function reasonIn(said: string): string {
  return (/failed to load for reason '(.*)'/.exec(said)?.[1] ?? said.replace(/^parse error in config: /, '')).trim()
}

function fresh(): Episode {
  return { signs: [], joined: [], left: [] }
}

function union(some: readonly NodeId[], more: readonly NodeId[]): readonly NodeId[] {
  return more.length === 0 ? some : [...new Set([...some, ...more])].sort((a, b) => a - b)
}

/** Tests whether two events are repetitions. Their delays, durations and packet numbers may differ. */
function sameSign(one: Happening, other: Happening): boolean {
  if (one.kind !== other.kind) return false
  const counted = ['late', 'lost', 'stalled', 'repeated']
  return counted.includes(one.kind) || JSON.stringify(one) === JSON.stringify(other)
}
