import { stripVTControlCharacters } from 'node:util'
import { noEvents } from '../../conformance/checker/traces/judgement.ts'
import { report } from '../../conformance/checker/traces/report.ts'
import { counted, listed } from '../core/lists.ts'
import { type Diagnosis, diagnose } from '../diagnose/diagnosis.ts'
import { lanesOf } from '../diagnose/report/lanes.ts'
import { draw, viewerParts } from '../explore-runner/reports.ts'
import type { Machine } from '../history/entries.ts'
import type { History } from '../history/history.ts'
import { type Account, silentSince } from '../history/incidents.ts'
import { within } from '../history/periods.ts'
import { lacksText } from '../history/words.ts'
import { count } from '../report/check-text.ts'
import { Excerpt, type ExcerptOptions } from '../report/excerpt.ts'
import { lanesHtml } from '../report/lanes.ts'
import type { Story, StoryStep } from '../report/story.ts'
import { type Mark, storyOfExcerpt } from '../report/story-of-excerpt.ts'
import { tracksOf } from '../report/tracks/of-history.ts'
import { utcText } from '../trace/rechecks.ts'
import type { Recording } from './conform/recordings.ts'
import type { Verdict } from './conform/stored.ts'
import { type HistoryOptions, type Replayed, replayHistory, withoutEvidence } from './replay-history.ts'
import { warningsOf } from './trace-warnings.ts'

export interface Drawing {
  readonly format: 'html' | 'shiviz' | 'mermaid'
  readonly file?: string
}

export interface ReplayOptions extends ExcerptOptions, HistoryOptions, Pick<Additions, 'recorded'> {
  readonly recording?: string
  /** Replaces the paths of unpacked files in a text by their names in the archive. */
  readonly named?: (text: string) => string
}

/** What a page shows beside the replay. */
interface Additions {
  /** The diagnosis of the traces together with logs. */
  readonly incident?: Diagnosis | undefined
  readonly unread?: readonly string[]
  /** The steps of full traces. They stand in for a replay that is rejected or too long. */
  readonly recorded?: Story | undefined
}

/** `first` is the recording for the formats that show only one. */
type Replay = Replayed<Excerpt> & { readonly first: string }

const warn = (text: string): void => void process.stderr.write(`muster: ${text}\n`)

/** Replays traces for drawings, since a store has only the inputs of its steps. Returns a text if there is nothing to draw. */
export async function replayFor(
  all: readonly Recording[],
  drawn: readonly Drawing[],
  options: ReplayOptions,
): Promise<Replay | string> {
  const names = all.map(one => one.name)
  const first = all.find(one => one.name === (options.recording ?? names[0]))
  if (!first) return `there is no recording ${options.recording}; found ${names.join(', ')}`
  const isWhole = options.recording === undefined && drawn.some(one => one.format === 'html')
  if (names.length > 1 && options.recording === undefined && drawn.some(one => one.format !== 'html'))
    warn(`${first.name} is drawn; --recording selects ${names.slice(1).join(', ')}`)
  const recordings = isWhole ? withoutEvidence(all) : [first]
  const replayed = await replayHistory({ recordings, named: options.named }, options, () => new Excerpt(options))
  if (typeof replayed === 'string') return replayed.replace(/^muster: /, '').trim()
  const notes = replayed.verdicts.flatMap(one => notesOf(one, replayed.followers.get(one.recording)))
  if (replayed.followers.size === 0) return notes[0] ?? noEvents
  if (!options.recorded) for (const note of notes) warn(note)
  return { ...replayed, first: first.name }
}

export function drawReplay(title: string, replay: Replay, drawn: readonly Drawing[], additions: Additions): string[] {
  return drawn.map(({ format }) =>
    format === 'html'
      ? pageOf(title, replay, additions)
      : draw(format, additions.recorded ?? storyOf(title, replay.first, replay)),
  )
}

/** The page of a replay: its verdict, its timeline, the diagnosis, and the sequence diagram of each recording. */
export function pageOf(
  title: string,
  replayed: Replayed<Excerpt>,
  { recorded, unread = [], incident = diagnose([], {}, [], replayed.account) }: Additions = {},
): string {
  const { account, verdicts, followers } = replayed
  const diagrams = [...followers].map(([recording, [excerpt]]) => {
    const isReplayed = verdicts.every(one => one.judgement === 'accepted') && excerpt?.cutAt === undefined
    const story = recorded && !isReplayed ? recorded : storyOf(`Recording ${recording}`, recording, replayed, 'named')
    const [from = 0, until = 0] = [story.steps[0]?.time, story.steps.at(-1)?.time]
    return { recording, from, until, page: draw('html', withRejections(story, account.history, recording)) }
  })
  const worst =
    verdicts.find(one => one.judgement === 'rejected') ?? verdicts.find(one => one.judgement === 'undetermined')
  const verdict = {
    judgement: worst?.judgement ?? 'accepted',
    text: verdictText(account, verdicts, worst),
    details: worst?.judgement === 'rejected' ? rejectionText(worst) : undefined,
    warnings: warningsOf(account, verdicts),
  }
  const chart = { verdict, diagrams, tracks: tracksOf(account) }
  const { from } = chart.tracks
  const cut =
    from > account.from
      ? [`The timeline is full, and begins at ${utcText(from)}: --until selects an earlier time.`]
      : []
  return lanesHtml({ ...lanesOf(title, incident, [...unread, ...cut]), chart }, viewerParts('lanes'))
}

/** The lines of `muster conform` about the rejected step. A value may be a CIB in clear. */
function rejectionText(verdict: Verdict): string {
  const [lines = ''] = stripVTControlCharacters(report(verdict)).split('\n  accepted before it')
  return lines.replace(/<[a-z?].*/g, '…').trimEnd()
}

/** Marks the steps that the checker has rejected. Each start of a node numbers its events from 0, so the nearest one is meant. */
function withRejections(story: Story, history: History, recording: string): Story {
  const marked = [...history.all('rejection'), ...history.all('halt')].flatMap(({ by, index, at, why }) => {
    const machine = history.machine(by)
    const isIt = (one: StoryStep): boolean =>
      machine.recording === recording && one.event === index && story.nodes[one.at ?? -1] === machine.id
    const distance = ({ time = at }: StoryStep): number => Math.abs(time - at)
    const [step] = story.steps.filter(isIt).sort((a, b) => distance(a) - distance(b))
    if (!step) return []
    // No arrow stands for a message whose send no trace has.
    const { takes, ...rest } = step
    return [[step, { ...rest, ...(takes && takes.sent >= 0 && { takes }), rejection: why }] as const]
  })
  const replaced = new Map(marked)
  return { ...story, steps: story.steps.map(one => replaced.get(one) ?? one) }
}

function verdictText(account: Account, verdicts: readonly Verdict[], worst: Verdict | undefined): string {
  const lacks = lacksText(account.lacks)
  return `${judgementText(account, verdicts, worst)}${lacks && ` But ${lacks}.`}`
}

function judgementText({ history, from }: Account, verdicts: readonly Verdict[], worst: Verdict | undefined): string {
  if (worst?.judgement === 'undetermined')
    return `The recording ${worst.recording} has no verdict: ${worst.reasons.join('; ')}.`
  if (worst?.judgement === 'rejected')
    return `The recording ${worst.recording} departs from the specs at ${utcText(worst.rejection.time)}.`
  const isChecked = ({ recording, id }: Machine): boolean =>
    verdicts.some(one => one.recording === recording && one.nodes.includes(id))
  const traced = [...new Set(history.machines.filter(isChecked).map(one => history.nameOf(one.key)))]
  const events = verdicts.reduce(
    (sum, one) => sum + (history.machines.some(it => it.recording === one.recording) ? one.events : 0),
    0,
  )
  const properties = new Set(verdicts.flatMap(one => one.properties)).size
  const gaps = history.all('gap').filter(one => one.until >= from).length
  const missing = gaps > 0 ? `; the traces have ${counted(gaps, 'gap')}` : ''
  return `All ${count(events)} recorded steps of ${listed(traced, 7)} follow the specs, and ${counted(properties, 'property', 'properties')} held${missing}.`
}

/** `named` nodes have the names that the operator knows, and not their ids. */
function storyOf(title: string, recording: string, replayed: Replayed<Excerpt>, nodes?: 'named'): Story {
  const { history } = replayed.account
  const excerpts = replayed.followers.get(recording) ?? []
  const machines = new Map(history.machines.filter(one => one.recording === recording).map(one => [one.id, one]))
  const verdict = replayed.verdicts.find(one => one.recording === recording)
  const steps = excerpts.flatMap((one, i) => one.steps(i === 0 && verdict?.judgement === 'rejected'))
  const marks = [...machines.values()].flatMap(({ key }) => marksOf(history, key))
  const isLost = (to: number, at: number): boolean => {
    const key = machines.get(to)?.key ?? ''
    if (history.isTraced(key, at)) return history.isTraced(key, at + 1000)
    const last = marks.findLast(one => one.node === to && one.time <= at)
    return silentSince(history, key, at) !== undefined && (last?.isDown ?? true)
  }
  const nameOf = nodes && ((id: number): string => machines.get(id)?.name ?? `node ${id}`)
  const omitted = excerpts.reduce((sum, one) => sum + one.total, 0) - steps.length
  const kinds = excerpts.some(one => one.isTail) ? 'repeated or early' : 'repeated'
  const notes = [
    ...(omitted > 0 ? [`${count(omitted)} ${kinds} steps are left out`] : []),
    ...(verdict ? notesOf(verdict, excerpts) : []),
  ]
  const cutAt = excerpts.at(-1)?.cutAt ?? Number.POSITIVE_INFINITY
  return {
    ...storyOfExcerpt(steps, { title, marks: marks.filter(one => one.time <= cutAt), isLost, nameOf }),
    text: notes.join('; '),
  }
}

/** A node is down after the end of its trace if its ring loses it, or if it starts again. */
function marksOf(history: History, key: string): Mark[] {
  const node = history.machine(key).id
  const rejections = [...history.all('halt', key), ...history.all('rejection', key)]
  const ends = history.all('traced', key).flatMap(({ until, isStopped }, i, all): Mark[] => {
    const next = all[i + 1]
    if (isStopped || (next && !next.isStart && next.at - until < 1000)) return []
    const isDown =
      next?.isStart === true || within(history.all('lost', key), until, next?.at ?? history.until).length > 0
    return [
      {
        node,
        time: until,
        isDown,
        text: isDown ? 'its trace ends without a stop, and it falls silent' : 'gap: its trace ends',
      },
    ]
  })
  const rejected = rejections.map(({ kind, at, index, why }) => ({
    node,
    event: index,
    time: at,
    isDown: kind === 'halt',
    text: why.slice(0, 400),
  }))
  return [...ends.filter(end => !rejections.some(one => Math.abs(one.at - end.time) < 2000)), ...rejected].sort(
    (a, b) => a.time - b.time,
  )
}

function notesOf(verdict: Verdict, excerpts: readonly Excerpt[] = []): string[] {
  const cutAt = excerpts.find(one => one.cutAt !== undefined)?.cutAt
  return [
    ...(cutAt === undefined ? [] : [`the sequence diagram is full: continue with --since ${utcText(cutAt)}`]),
    ...(verdict.judgement === 'undetermined' ? [`the replay is undetermined: ${verdict.reasons.join('; ')}`] : []),
    ...(verdict.judgement === 'rejected'
      ? [`the replay has a rejection at ${utcText(verdict.rejection.time)}, which muster conform explains`]
      : []),
  ]
}
