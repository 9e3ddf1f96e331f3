import path from 'node:path'
import { compactVersion } from '../../../src/trace/format.ts'
import type { LineLocation } from '../../../src/trace/read.ts'
import { parseSegmentName } from '../../../src/trace/segments.ts'
import { beginIncarnation, type Incarnation, type Opened } from './incarnation.ts'
import type { Inputs } from './inputs.ts'
import type { Gap } from './judgement.ts'
import type { Release } from './linked-release.ts'
import type { RuntimeChecker } from './runtime/check.ts'

/** Consecutive events of one incarnation of a node. It begins with a start or a snapshot, and may span several files. */
export interface Stretch extends Opened {
  readonly at: LineLocation
  /** The release whose machines it ran. */
  readonly release: Release
  /** The node's previous stretch that has events. It is dropped once another follows this one. */
  previous: Stretch | undefined
  phase: 'pending' | 'running' | 'ended'
  life?: Incarnation
  rules?: RuntimeChecker
  /** The time of its latest event, by its own clock. */
  time: number
  /** These are added to its times to give the system clock's, and the clock that all nodes share. */
  clockStep: number
  offset: number
  /** Whether the node is known to have taken unrecorded steps before it. */
  hasLostPast: boolean
  /** The highest incarnation that the node had before its count of starts last fell back. */
  readonly formerCount: number
}

interface Beginning extends Pick<Stretch, 'at' | 'release' | 'previous'> {
  /** The time of its first event. */
  readonly time: number | undefined
  /** The offset of its clock, if an earlier pass has measured it. */
  readonly offset: number | undefined
}

export function newStretch(opened: Opened, { at, release, previous, time, offset }: Beginning): Stretch {
  const { clockStep = 0, incarnation } = opened.header
  const isSameClock = previous?.header.incarnation === incarnation && opened.snapshot !== undefined
  const inherited = (previous?.offset ?? 0) + (isSameClock ? 0 : clockStep - (previous?.clockStep ?? 0))
  // A machine may boot with its clock set back.
  const least = previous && time !== undefined ? previous.time + previous.offset - time : -Infinity
  const clocks = { time: time ?? 0, clockStep, offset: Math.max(offset ?? inherited, least) }
  const fellFrom =
    previous && !isSameClock && incarnation <= previous.header.incarnation ? previous.header.incarnation : -Infinity
  const formerCount = Math.max(previous?.formerCount ?? -Infinity, fellFrom)
  return { ...opened, ...clocks, at, release, previous, formerCount, phase: 'pending', hasLostPast: false }
}

/** Whether the node's state folder was lost, replaced or restored from a copy before this stretch. */
export function hasLostState({ header, previous }: Stretch): boolean {
  if (previous?.life && header.blank && !header.resumes) return true
  if (!previous?.life || header.incarnation > previous.header.incarnation) return false
  return header.incarnation < previous.header.incarnation || (header.resumes?.index ?? 0) < previous.life.nextIndex()
}

/** Why a process has started without the state that the node had, as a clause. */
export function lossOf(stretch: Stretch): string | undefined {
  const { lost, resumes } = stretch.header
  if (lost !== undefined) return resumes ? undefined : lost.slice(0, 200)
  return hasLostState(stretch) && !hasMoved(stretch)
    ? 'its state folder was lost, replaced or restored from a copy'
    : undefined
}

export const isFloating = ({ header }: Stretch): boolean => header.config.Candidacy?.floating === true

/** Whether it belongs to a floating ticket member that has started on another host, whose state folder counts its own starts. */
export function hasMoved(stretch: Stretch): boolean {
  const { previous, at } = stretch
  return isFloating(stretch) && previous !== undefined && path.dirname(at.file) !== path.dirname(previous.at.file)
}

/** Whether it is the very next start of the node, or its first. */
export function isNextStart({ header, previous, at }: Stretch): boolean {
  // Another store belongs to another state folder, whatever its count of starts.
  if (previous && parseSegmentName(at.file) && path.dirname(at.file) !== path.dirname(previous.at.file)) return false
  return !header.resumes && !header.blank && header.incarnation === (previous ? previous.header.incarnation + 1 : 0)
}

/** A store buffers its events, so it loses some whenever its node does not stop cleanly. A trace file loses them only with the power. */
export function isBuffered({ header }: Stretch): boolean {
  return header.version === compactVersion
}

/** What is missing before a stretch whose first event has just been replayed. */
export function gapBefore(stretch: Stretch): Gap | undefined {
  const { header, previous } = stretch
  const why = header.gap ?? (previous ? causeAfter(previous, stretch) : firstCause(stretch))
  if (why === undefined) return undefined
  return { node: header.node, ...(previous && { from: wallTimeOf(previous) }), until: wallTimeOf(stretch), why }
}

export function wallTimeOf({ time, clockStep }: Stretch): number {
  return time + clockStep
}

function firstCause({ header, hasLostPast }: Stretch): string | undefined {
  if (header.resumes) return 'its trace begins while it runs'
  return hasLostPast ? 'it sent messages before its trace begins' : undefined
}

function causeAfter(previous: Stretch, stretch: Stretch): string | undefined {
  if (stretch.header.resumes || !(isNextStart(stretch) || hasLostState(stretch)))
    return 'a part of its trace is missing'
  if (previous.life?.stopped())
    return stretch.hasLostPast ? 'something is unrecorded between its stop and its start' : undefined
  if (stretch.hasLostPast) return 'it went down, and its last steps are lost'
  return isBuffered(previous) ? 'it went down, and its last steps may be lost' : undefined
}

/** The replay of a stretch. It begins with the first event, when it is known whether unrecorded steps came before. */
export function lifeOf(stretch: Stretch, inputs: Inputs): Incarnation {
  if (stretch.life) return stretch.life
  const { previous, hasLostPast, release } = stretch
  // A new release may migrate the stored state.
  const knowsDisk = isNextStart(stretch) && !hasLostPast && previous?.release === release
  const disk = knowsDisk ? previous.life?.onDisk() : undefined
  // A copy of a state folder that was lost since may happen to continue the new count of starts.
  const mayBeCopy = stretch.header.incarnation <= stretch.formerCount + 1
  stretch.life = beginIncarnation(stretch, disk && mayBeCopy ? { ...disk, mayBeLater: () => true } : disk, inputs)
  return stretch.life
}
