import { leadInMs } from '../../conformance/checker/traces/conform.ts'
import type { Judgement } from '../../conformance/checker/traces/judgement.ts'
import type { ReplayedEvent } from '../../conformance/checker/traces/selection.ts'
import { Clocks, instantOf } from '../../conformance/checker/traces/sites/clocks.ts'
import { lossOf } from '../../conformance/checker/traces/stretch.ts'
import type { Entry, Recorded } from '../history/entries.ts'
import { History } from '../history/history.ts'
import { type Account, accountOf } from '../history/incidents.ts'
import { exactly } from '../history/moments.ts'
import { Observer } from '../history/observer.ts'
import type { Step } from '../history/step.ts'
import { clocksAgree, type Reading, Timebase } from '../history/timebase.ts'
import type { Event } from '../trace/format.ts'
import type { Instant } from '../trace/instants.ts'
import type { Window } from '../trace/segments.ts'
import type { Recording, Stored } from './conform/recordings.ts'
import { type Verdict, verdictsOf } from './conform/stored.ts'
import { checkTraceFiles } from './conform/traces.ts'

export interface HistoryOptions extends Window {
  readonly spec?: string | undefined
}

/** Also gets the steps of a recording. A replay may take several passes, of which the last one counts. */
export interface Follower {
  readonly add: (step: Step) => void
}

export interface Replayed<F> {
  readonly account: Account
  readonly verdicts: readonly Verdict[]
  /** By recording, one for each part of its replay, which resumes after a rejected step. */
  readonly followers: ReadonlyMap<string, readonly F[]>
}

interface Part<F> {
  readonly observer: Observer
  readonly follower: F | undefined
  readonly clocks: Clocks
  /** By node, in the order of its trace. */
  readonly readings: Map<number, Reading[]>
}

interface Replay<F> extends Omit<Replayed<F>, 'account'> {
  readonly history: History
  /** It is present if the system clocks cannot serve as one. */
  readonly timebase: Timebase | undefined
}

/** A halt is a rejection too, and the failover after it is what an operator wants to see. */
const maxResumptions = 3

type Given = Pick<Stored, 'recordings'> & { readonly named?: Stored['named'] | undefined }

/**
 * Checks the recordings as `muster conform` does, and derives one history in the same replay. If that shows that the clocks differ, it is
 * repeated on a common time base. An incident may have begun before `since`, so the history of a window comes from a further replay, which
 * begins earlier. Returns a text on misuse.
 */
export async function replayHistory<F extends Follower>(
  given: Given,
  options: HistoryOptions,
  follow?: () => F,
): Promise<Replayed<F> | string> {
  const { since } = options
  const early = since === undefined ? options : { ...options, since: since - leadInMs }
  const first = await replay(given, early, undefined, since === undefined ? follow : undefined)
  if (typeof first === 'string') return first
  const { timebase } = first
  // Only this replay follows the time base in its order, so that the verdicts are those of `muster conform`.
  const wider = timebase
    ? await replay(given, { ...early, isOrdered: true }, timebase, since === undefined ? follow : undefined)
    : first
  const window = since === undefined ? wider : await replay(given, options, timebase, follow)
  if (typeof window === 'string') return window
  const { history, followers } = window
  const { verdicts } = since === undefined ? first : window
  // Rejections before the window may have ended that replay.
  const isWhole = typeof wider !== 'string' && wider.history.until >= history.until
  return { account: accountOf(isWhole ? wider.history : history, since), verdicts, followers }
}

async function replay<F extends Follower>(
  { recordings, named = text => text }: Given,
  { since, until, spec, isOrdered }: HistoryOptions & { readonly isOrdered?: boolean },
  timebase: Timebase | undefined,
  follow?: () => F,
): Promise<Replay<F> | string> {
  // The replication of a CIB between sites has neither nodes nor resources.
  const observed = withoutEvidence(recordings).filter(one => !/(?:^|\.)replication\.[^.]+$/.test(one.name))
  const nameOfFile = new Map(observed.flatMap(({ name, files }) => files.map(file => [file, name] as const)))
  const current = new Map<string, Part<F>>()
  function visitor(): (event: Event) => void {
    let part: Part<F> | undefined
    return given => {
      const event = given as ReplayedEvent
      if (!part) {
        const name = nameOfFile.get(event.stretch.at.file)
        if (name === undefined) return
        part = { observer: new Observer(name), follower: follow?.(), clocks: new Clocks(), readings: new Map() }
        current.set(name, part)
      }
      if (!timebase) readClock(part, event)
      const step = stepOf(event, timebase)
      part.observer.observe(step)
      part.follower?.add(step)
    }
  }
  const stored: Stored = { recordings, named, others: [], omissions: [], unread: [], hasReport: false }
  const timeOf = timebase && isOrdered ? (instant: Instant): number => timebase.momentOf(instant).from : undefined
  const verdicts = await verdictsOf(stored, { since, until, spec, visitor, timeOf })
  if (typeof verdicts === 'string') return verdicts
  const parts: Recorded[] = []
  const followers = new Map<string, F[]>()
  const [clocks, readings] = [new Clocks(), [] as Reading[]]
  for (const { name, files } of observed) {
    let judgement: Judgement | string | undefined = verdicts.find(one => one.recording === name)
    let isRejected = false
    for (let resumed = 0; typeof judgement === 'object'; resumed++) {
      const part = current.get(name)
      const { observer = new Observer(name), follower } = part ?? {}
      current.delete(name)
      if (part) clocks.add(part.clocks)
      readings.push(...[...(part?.readings.values() ?? [])].flat())
      // A verdict on several recordings rejects a step of one of them.
      const joint = verdicts.filter(one => resumed === 0 && !recordings.some(it => it.name === one.recording))
      const entries = [
        ...entriesOf(judgement, observer, timebase),
        ...joint.flatMap(one =>
          one.judgement === 'rejected' && files.map(named).includes(one.rejection.file)
            ? entriesOf(one, observer, timebase)
            : [],
        ),
      ]
      const recorded = observer.recorded()
      // Further rejections follow from the first, at which `muster conform` ends.
      const news = entries.filter(one => one.kind !== 'rejection' || !isRejected)
      isRejected ||= entries.some(one => one.kind === 'rejection')
      parts.push({ ...recorded, entries: [...recorded.entries, ...news] })
      if (follower) followers.set(name, [...(followers.get(name) ?? []), follower])
      if (judgement.judgement !== 'rejected' || resumed === maxResumptions) break
      judgement = await checkTraceFiles(files, {
        since: judgement.rejection.time + 0.001,
        until,
        spec,
        visitor,
        timeOf,
      })
    }
  }
  const links = clocks.links()
  const needed = timebase ?? (clocksAgree(readings, links) ? undefined : new Timebase(readings, links))
  return { history: new History(parts, timebase?.errors()), verdicts, followers, timebase: needed }
}

function readClock({ observer, clocks, readings }: Part<unknown>, { node, time, stretch, sent }: ReplayedEvent): void {
  const now = instantOf(stretch, time - stretch.clockStep)
  if (sent) clocks.note(sent, now)
  const [own = [], lead] = [readings.get(node), Math.round(now.wall - now.time)]
  const last = own.at(-1)
  if (last?.clock === now.clock && last.lead === lead) last.until = now.time
  else
    readings.set(node, [
      ...own,
      { machine: observer.keyOf(node), clock: now.clock, lead, from: now.time, until: now.time },
    ])
}

/** The evidence of an earlier rejection repeats a part of a store. */
export function withoutEvidence(recordings: readonly Recording[]): readonly Recording[] {
  const current = recordings.filter(one => !one.name.startsWith('rejected.'))
  return current.length > 0 ? current : recordings
}

function stepOf(event: ReplayedEvent, timebase: Timebase | undefined): Step {
  const { index, seen, stretch, replayed } = event
  const { outside, before, step } = replayed
  const { from, until } = timebase?.momentOf(instantOf(stretch, event.time - stretch.clockStep)) ?? exactly(event.time)
  const isStop = !step && event.input.kind === 'stop'
  const stateLost = index === 0 ? lossOf(stretch) : undefined
  const taken = { input: outside?.input, before, result: step }
  return { node: stretch.node, stretch, index, time: from, slack: until - from, seen, isStop, stateLost, ...taken }
}

/** The entries that only the verdict has. */
function entriesOf(judgement: Judgement, { keyOf }: Observer, timebase: Timebase | undefined): Entry[] {
  const timeOf = (node: number, wall: number): number => timebase?.timeOf(keyOf(node), wall) ?? wall
  const placed = (node: number, wall: number, index = 0) => ({ by: keyOf(node), index, at: timeOf(node, wall) })
  const gaps = (judgement.gaps ?? []).flatMap(({ node, from, until, why }): Entry[] =>
    from === undefined || until === undefined
      ? []
      : [{ kind: 'gap', ...placed(node, from), until: timeOf(node, until), why }],
  )
  const primaries = (judgement.warnings ?? []).flatMap((one): Entry[] =>
    one.kind === 'secondPrimary'
      ? [
          {
            kind: 'second-primary',
            ...placed(one.node, one.time, one.index),
            resource: one.resource,
            others: one.others.map(keyOf),
          },
        ]
      : [],
  )
  if (judgement.judgement !== 'rejected') return [...gaps, ...primaries]
  const { node, index, time, why } = judgement.rejection
  const error = /^the node halted with "(.*?)"?(?:, at the input |$)/.exec(why)?.[1]
  const kind = error === undefined ? 'rejection' : 'halt'
  return [...gaps, ...primaries, { kind, ...placed(node, time, index), why: error ?? why }]
}
