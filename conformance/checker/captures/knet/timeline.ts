import { MODELS } from '../../../../src/formats/knet/compression.ts'
import type { Datagram } from '../../../../src/formats/pcap.ts'
import type { RingDatagram } from '../decode.ts'
import type { DecryptedFrame } from './decrypt.ts'
import { maxOutages, type Outage, outageFinder } from './outages.ts'
import { type Leave, maxRings, type RingSeen, ringFinder } from './rings.ts'
import type { Survey } from './survey.ts'

/** The timeline of a knet capture. Times are microseconds since `begin`, which is in microseconds since 1970. */
export interface KnetTimeline {
  readonly begin: number
  readonly frames: number
  readonly links: readonly number[]
  /** Each combination of cipher, hash and key, with the time of its first use. */
  readonly crypto: readonly { readonly name: string; readonly after: number }[]
  readonly compression: readonly string[]
  readonly rings: readonly RingSeen[]
  readonly leaves: readonly Leave[]
  readonly failures: readonly LinkFailure[]
  /** There were more rings or outages than are kept. */
  readonly truncated: boolean
}

/** Outages of one link that begin and end at about the same time, and what the ring did meanwhile. */
export interface LinkFailure extends Pick<Outage, 'link' | 'from' | 'until' | 'ended'> {
  readonly outages: readonly Outage[]
  /** The ring whose token went round from before the failure to its end. */
  readonly kept?: string | undefined
  /** The first rings whose members began to gather during it. */
  readonly formed: readonly string[]
}

/** In microseconds: nodes ping at different moments, and an idle token rests. */
const slack = 2e6
const maxFormed = 8

export function timelineRecorder(survey: Survey) {
  const { begin } = survey
  const [outages, rings] = [outageFinder(survey), ringFinder()]
  const links = new Set<number>()
  const models = new Set<number>()
  const cryptos = new Map<string, number>()
  let frames = 0

  function take({ frame, crypto }: DecryptedFrame, datagram: Datagram): void {
    frames++
    if (!cryptos.has(crypto)) cryptos.set(crypto, datagram.time - begin)
    if (frame.kind === 'data') models.add(frame.compression)
    else links.add(frame.link)
    outages.take(frame, datagram, datagram.time - begin)
  }

  function message({ payload, sender, time }: RingDatagram): void {
    if (sender !== undefined) rings.take(payload, sender, time - begin)
  }

  function end(): KnetTimeline {
    const [lost, totem] = [outages.end(), rings.end()]
    return {
      begin,
      frames,
      links: [...links].sort((a, b) => a - b),
      crypto: [...cryptos].map(([name, after]) => ({ name, after })),
      compression: MODELS.filter((name, i) => name !== 'none' && models.has(i)),
      ...totem,
      failures: grouped(lost).map(group => failureOf(group, totem.rings)),
      truncated: lost.length >= maxOutages || totem.rings.length >= maxRings,
    }
  }
  return { frame: take, message, end }
}

type Group = [Outage, ...Outage[]]

function grouped(outages: readonly Outage[]): Group[] {
  const groups: Group[] = []
  for (const one of outages) {
    const group = groups.findLast(([first]) => together(first, one))
    if (group) group.push(one)
    else groups.push([one])
  }
  return groups
}

function together(first: Outage, later: Outage): boolean {
  const alike = first.link === later.link && first.ended === later.ended && later.from <= first.until
  return alike && later.from - first.from <= slack && Math.abs(later.until - first.until) <= slack
}

function failureOf(outages: Group, rings: readonly RingSeen[]): LinkFailure {
  const [{ link, from, ended }] = outages
  const until = Math.max(...outages.map(one => one.until))
  const during = rings.filter(
    ({ gathered, from: formed }) => gathered !== undefined && gathered <= until && formed >= from,
  )
  const lasted = ended ? until : Math.max(from, until - slack)
  const kept = during.length > 0 ? undefined : rings.find(one => one.from <= from + slack && one.until >= lasted)
  return {
    link,
    from,
    until,
    ended,
    outages,
    kept: kept?.ring,
    formed: during.slice(0, maxFormed).map(one => one.ring),
  }
}
