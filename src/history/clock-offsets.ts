/*
 * Finds the offsets between monotonic clocks. The first message between two groups of clocks joins them. After that a clock is only ever
 * put forward, by as much as a message would otherwise arrive before it was sent. So all follow the fastest one, and a clock that has
 * stood still shortens nothing.
 */
import type { ClockLink, Sample } from '../trace/instants.ts'
import type { Period } from './entries.ts'
import { firstWhere } from './periods.ts'

/** Converts the readings of one clock to the time of its `group`. */
export interface Scale {
  group: Scale[]
  /** The offset before the first jump. */
  offset: number
  readonly jumps: Jump[]
}

/** The clock has lost time in this period. Afterwards it is `total` milliseconds behind. */
interface Jump extends Period {
  readonly total: number
}

interface Message extends Sample {
  readonly from: Scale
  /** By how much the fastest of the next messages took less time. */
  readonly delay: number
  isSent: boolean
}

interface Point {
  readonly time: number
  readonly message: Message
  readonly isSend: boolean
}

/** A process that was busy reads its waiting messages within this time. */
const backlogMs = 1000
const jitterMs = 50

export function alignedClocks(names: ReadonlySet<string>, links: readonly ClockLink[]): Map<string, Scale> {
  const lanes = new Map([...names].map(name => [name, newLane()]))
  for (const { from, to, samples } of links) {
    const [sender, receiver] = [lanes.get(from), lanes.get(to)]
    if (!sender || !receiver) continue
    for (const [i, sample] of samples.entries()) {
      const near = samples.slice(i, i + 64).filter(one => one.received <= sample.received + backlogMs)
      const delay = latencyOf(sample) - Math.min(...near.map(latencyOf))
      const message: Message = { ...sample, from: sender.scale, delay, isSent: false }
      sender.points.push({ time: sample.sent, message, isSend: true })
      receiver.points.push({ time: sample.received, message, isSend: false })
    }
  }
  for (const { points } of lanes.values()) points.sort((a, b) => a.time - b.time || +a.isSend - +b.isSend)
  for (let open = [...lanes.values()]; open.length > 0; open = open.filter(one => one.next < one.points.length))
    // Only a receipt that was matched with the wrong send can block all clocks. It is skipped.
    if (!open.map(advance).includes(true)) (open[0] as Lane).next++
  return new Map([...lanes].map(([name, { scale }]) => [name, scale]))
}

/** Two clocks that are not being slewed differ in rate by less than this. */
const drift = 0.021

/** The time of a reading in its group. It is a period if the clock has lost more time around it than drift explains. */
export function scaled({ offset, jumps }: Scale, time: number): Period {
  const next = firstWhere(jumps, one => one.until > time)
  const [lost, jump] = [jumps[next - 1]?.total ?? 0, jumps[next]]
  const from = time + offset + lost
  if (!jump || time <= jump.from) return { from, until: from }
  const [ms, length] = [jump.total - lost, jump.until - jump.from]
  if (ms > drift * length + jitterMs) return { from, until: from + ms }
  const drifted = from + (ms * (time - jump.from)) / length
  return { from: drifted, until: drifted }
}

/** The sends and receipts of one clock. */
interface Lane {
  readonly scale: Scale
  readonly points: Point[]
  next: number
  lastReceipt: number
}

function newLane(): Lane {
  const scale: Scale = { group: [], offset: 0, jumps: [] }
  scale.group.push(scale)
  return { scale, points: [], next: 0, lastReceipt: -Infinity }
}

/** Takes the points up to a receipt whose send has no time yet. Returns whether there were any. */
function advance(lane: Lane): boolean {
  const first = lane.next
  for (let point = lane.points[first]; point?.isSend || point?.message.isSent; point = lane.points[++lane.next]) {
    if (point.isSend) point.message.isSent = true
    else receive(lane, point.message)
  }
  return lane.next > first
}

function receive(lane: Lane, { from, sent, received, delay }: Message): void {
  const { scale } = lane
  const early = scaled(from, sent).from - scaled(scale, received).from
  if (from.group !== scale.group) join(from.group, scale.group, early + delay)
  else if (early > 0) {
    const since = Number.isFinite(lane.lastReceipt) ? lane.lastReceipt : (lane.points[0]?.time ?? received)
    scale.jumps.push({ from: since, until: received, total: (scale.jumps.at(-1)?.total ?? 0) + early })
  }
  lane.lastReceipt = received
}

/** Moves the smaller group, so that the times of `late` gain `ms` on those of `other`. */
function join(other: Scale[], late: Scale[], ms: number): void {
  const [kept, moved, shift] = other.length >= late.length ? [other, late, ms] : [late, other, -ms]
  for (const one of moved) {
    one.offset += shift
    one.group = kept
    kept.push(one)
  }
}

const latencyOf = ({ sent, received }: Sample): number => received - sent
