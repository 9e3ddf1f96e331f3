import type { Instant } from '../../../../src/trace/instants.ts'
import type { Coverage, Judgement } from '../judgement.ts'
import { timeText } from '../runtime/report.ts'
import type { Follower } from '../selection.ts'
import type { Warning } from '../warnings.ts'
import { Activity, type Span } from './activity.ts'
import { Clocks, instantOf } from './clocks.ts'
import type { Dependent } from './dependents.ts'

export const sitesProperty = 'activeAtOneSite'

interface Followed {
  readonly activity: Activity
  readonly clocks: Clocks
}

const unmeasured =
  'whether the system clocks of the sites agree: no recorded message relates them, so they were trusted'
/** The clocks' readings are rounded to this many milliseconds. */
const roundingMs = 2
const maxNamed = 10

/** Checks the rings, satellites and ticket members of a report as one run: no resource of a ticket is active at two sites. */
export class Sites {
  readonly #recordings = new Map<string, Followed>()
  readonly #hasSeveralRings: boolean

  constructor(hasSeveralRings: boolean) {
    this.#hasSeveralRings = hasSeveralRings
  }

  /** Each pass through a recording replaces the findings of the one before. */
  follow(recording: string): Follower {
    const [activity, clocks] = [new Activity(), new Clocks()]
    this.#recordings.set(recording, { activity, clocks })
    const arrived: Follower['arrived'] = (sender, sentAt, receiver) =>
      clocks.note(instantOf(sender, sentAt), instantOf(receiver, receiver.time))
    return { took: activity.took, arrived: this.#hasSeveralRings ? arrived : undefined }
  }

  /** What is not checked of one recording, because no other has the same resources. */
  notes(recording: string): string[] {
    const alone = this.#dependentsOf(recording).filter(one => !this.#isShared(one, recording))
    const listed = (names: readonly string[]): string => [...new Set(names)].slice(0, maxNamed).join(', ')
    const [resources, tickets] = [listed(alone.map(one => one.resource)), listed(alone.flatMap(one => one.tickets))]
    return tickets ? [`${sitesProperty}: there is no trace of another site with ${resources}, for ${tickets}`] : []
  }

  /** Returns `undefined` unless two rings have a resource of the same ticket. `verdicts` are those of all recordings. */
  verdict(verdicts: readonly Coverage[], since = -Infinity): Judgement | undefined {
    const names = [...this.#recordings.keys()]
    if (!names.some(name => this.#dependentsOf(name).some(one => this.#isShared(one, name)))) return undefined
    const all = [...this.#recordings.values()]
    const clocks = new Clocks()
    for (const one of all) clocks.add(one.clocks)
    const sites = all.map(one => one.activity.spans.filter(span => (span.ended?.wall ?? Infinity) >= since))
    const isCut = all.some(one => one.activity.isCut)
    const { certain, possible, isUnmeasured, unproven } = overlapsIn(sites, clocks)
    const warnings = [...unproven.values()].slice(0, maxNamed)
    const coverage = coverageOf(verdicts, warnings, [
      ...warnings.flatMap(one => one.note ?? []),
      ...(isUnmeasured ? [unmeasured] : []),
      ...(isCut ? [`${sitesProperty} for the oldest starts: use --until`] : []),
    ])
    if (certain) {
      const { earlier, later, ms } = certain
      const why = `${sitesProperty} does not hold after this event: ${overlapText(earlier, later)}, and began there at least ${Math.floor(ms)} ms before it ended on ${earlier.host}`
      return { judgement: 'rejected', rejection: { ...later.place, why }, ...coverage }
    }
    if (!possible) return { judgement: 'accepted', ...coverage }
    const [earlier, later] = possible
    const reason = `${overlapText(earlier, later)} at ${timeText(later.called.wall)} unless it ended on ${earlier.host} before the agent on ${later.host} took effect, which the agents' results and the messages of the recorded ticket members do not show`
    return { judgement: 'undetermined', reasons: [reason], diagnostics: [], ...coverage }
  }

  #dependentsOf(recording: string): readonly Dependent[] {
    const activity = this.#recordings.get(recording)?.activity
    return activity ? [...activity.dependents(), ...activity.spans] : []
  }

  #isShared(dependent: Dependent, recording: string): boolean {
    return [...this.#recordings.keys()].some(
      name => name !== recording && this.#dependentsOf(name).some(other => isSameRole(dependent, other)),
    )
  }
}

function isSameRole(a: Dependent, b: Dependent): boolean {
  return a.resource === b.resource && a.promoted === b.promoted && a.tickets.some(one => b.tickets.includes(one))
}

interface Overlaps {
  /** The messages prove it. `later` began `ms` before `earlier` ended. */
  certain?: { readonly earlier: Span; readonly later: Span; readonly ms: number }
  /** The agents' calls overlap within the measured uncertainty of the clocks, or else by the system clocks. */
  possible?: readonly [Span, Span]
  /** Only the system clocks keep some spans apart. */
  isUnmeasured?: boolean
  /** By their texts, the starts before which nothing shows the end at the other site. */
  readonly unproven: Map<string, Warning>
}

function overlapsIn(sites: readonly (readonly Span[])[], clocks: Clocks): Overlaps {
  const found: Overlaps = { unproven: new Map() }
  const beginnings = new Map(sites.flat().map(span => [span, clocks.after(span.from)]))
  const lead = (a: Span, b: Span): number => (beginnings.get(a)?.(b.until) ?? -Infinity) - roundingMs
  const ends = new Map(sites.flat().map(span => [span, clocks.after(span.believed.until)]))
  const gap = (a: Span, b: Span): number => ends.get(a)?.(b.called) ?? -Infinity
  for (const [earlier, later] of rivalsIn(sites)) {
    const ms = lead(later, earlier)
    for (const one of unprovenEnd(earlier, later, clocks)) found.unproven.set(one.text, one)
    if (ms > 0 && lead(earlier, later) > 0) {
      if (later.from.wall < (found.certain?.later.from.wall ?? Infinity)) found.certain = { earlier, later, ms }
    } else if (gap(earlier, later) < 0 && gap(later, earlier) < 0) {
      const isMeasured = gap(earlier, later) > -Infinity
      if (isMeasured || later.called.wall < earlier.believed.until.wall) found.possible ??= [earlier, later]
      else found.isUnmeasured = true
    }
  }
  return found
}

/** The pairs of spans of one role at different sites, in the order of their beginnings. */
function* rivalsIn(sites: readonly (readonly Span[])[]): Generator<readonly [Span, Span]> {
  for (const [i, spans] of sites.entries())
    for (const b of sites.slice(i + 1).flat())
      for (const a of spans) if (isSameRole(a, b)) yield a.from.wall <= b.from.wall ? [a, b] : [b, a]
}

/** Nothing is named if the node followed the resource up to its end, or if the end was shown before the other start. */
function unprovenEnd({ resource, host, believed, ended }: Span, later: Span, clocks: Clocks): Warning[] {
  const isBefore = (end: Instant): boolean => end.wall <= later.called.wall && clocks.after(later.called)(end) <= 0
  if (ended && (believed.until.time === ended.time || isBefore(ended))) return []
  const text = `no trace shows a stop or a fencing of ${resource} on ${host} before it began on ${later.host}`
  const note = `whether ${resource} had ended on ${host} before it began on ${later.host}: no trace shows a stop or a fencing`
  return [{ kind: 'unknownRole', resource, text, note }]
}

function overlapText(earlier: Span, later: Span): string {
  return `${later.resource} was ${later.promoted ? 'promoted' : 'active'} at two sites: on ${earlier.host}, and on ${later.host}`
}

function coverageOf(verdicts: readonly Coverage[], warnings: readonly Warning[], notes: readonly string[]): Coverage {
  const sum = (of: (one: Coverage) => number): number => verdicts.reduce((total, one) => total + of(one), 0)
  const rings = verdicts.filter(one => one.addresses === undefined)
  return {
    events: sum(one => one.events),
    nodes: rings.flatMap(one => one.nodes),
    lives: sum(one => one.lives),
    crashes: sum(one => one.crashes),
    unverified: 0,
    properties: [sitesProperty],
    notes,
    ...(warnings.length > 0 && { warnings }),
  }
}
