import type { Judgement } from '../../conformance/checker/traces/judgement.ts'
import { chainsOf } from '../../conformance/checker/traces/segments.ts'
import { Excerpt, type ExcerptOptions } from '../report/excerpt.ts'
import type { Story } from '../report/story.ts'
import { type Mark, storyOfExcerpt } from '../report/story-of-excerpt.ts'
import { utcText } from '../trace/rechecks.ts'
import { checkTraceFiles } from './conform/traces.ts'

export interface ReplayOptions extends ExcerptOptions {
  readonly spec?: string
}

/** Replays traces for a drawing, since a store has only the inputs of its steps. Returns a text if there is nothing to draw. */
export async function replayedStory(
  title: string,
  files: readonly string[],
  options: ReplayOptions,
): Promise<Story | string> {
  const { since, until, spec } = options
  let excerpt = new Excerpt(options)
  const visitor = (): Excerpt['add'] => {
    excerpt = new Excerpt(options)
    return (event, header) => excerpt.add(event, header)
  }
  // The steps before the window give the state at its beginning. If one of them is rejected, that state stays unknown.
  let judgement = await checkTraceFiles(chainsOf(files, options).flat(), { until, spec, visitor })
  if (excerpt.total === 0 && since !== undefined)
    judgement = await checkTraceFiles(files, { since, until, spec, visitor })
  if (typeof judgement === 'string') return judgement.replace(/^muster: /, '').trim()
  if (excerpt.total === 0) return endOf(judgement)[0] ?? 'the traces have no event of that time'
  const { cutAt } = excerpt
  const notes =
    cutAt === undefined ? endOf(judgement) : [`the drawing is full: continue with --since ${utcText(cutAt)}`]
  for (const note of notes) process.stderr.write(`muster: ${note}\n`)
  const omitted = excerpt.total - excerpt.steps().length
  const marks = marksOf(judgement).filter(({ time }) => time >= (since ?? 0) && time <= (cutAt ?? Infinity))
  const text = [...(omitted > 0 ? [`${omitted} repeated steps are left out`] : []), ...notes].join('; ')
  return { ...storyOfExcerpt(title, excerpt, marks), text }
}

function endOf(judgement: Judgement): string[] {
  if (judgement.judgement === 'accepted') return []
  if (judgement.judgement === 'undetermined') return [`the replay is undetermined: ${judgement.reasons.join('; ')}`]
  return [`the replay ends with a rejection at ${utcText(judgement.rejection.time)}, which muster conform explains`]
}

function marksOf(judgement: Judgement): Mark[] {
  const gaps = (judgement.gaps ?? []).flatMap(({ node, from, why }) =>
    from === undefined ? [] : [{ node, time: from, text: `gap: ${why}` }],
  )
  if (judgement.judgement !== 'rejected') return gaps
  const { node, time } = judgement.rejection
  return [...gaps, { node, time, text: 'the trace is rejected here' }]
}
