import { listed } from '../../report/check-text.ts'
import { plain } from '../../report/escape.ts'
import type { Replay, ReplayedAnswer } from '../replay/replay.ts'
import { replayText } from '../replay/text.ts'
import type { Statement, Told } from '../told.ts'
import type { Incident } from './incident.ts'
import { clockOf } from './words.ts'

/** Only this many of the latest events are shown. */
const mostShown = 40
/** The number of answers that are shown with their chain, and of further ones without it. */
const mostExplained = 3
const mostNamed = 10
const width = 118
const noAnswer =
  "These logs show no failed operation, fencing or decision to move. If there was one, see the other nodes' logs of that time"

/** Formats an incident, which is printed before the check result. `survives` describes the failures that the cluster tolerates. */
export function reportIncident(
  { tellers, events, answers, timeline, causes, advice, dropped }: Incident,
  survives: readonly string[] = [],
): string {
  const ofPacemaker = timeline.some(({ program }) => /^(?:pacemaker|crmd)/.test(program))
  // A loss of quorum is answered by the diagnosis of the membership.
  const diagnosed = causes.length > 0 && timeline.some(({ kind }) => kind === 'quorum-lost')
  const unanswered = answers.length === 0 && (ofPacemaker || timeline.some(({ program }) => program === 'muster'))
  const where = ofPacemaker ? ': with Pacemaker, above all pacemaker.log of the DC.' : '.'
  const note = unanswered && !diagnosed ? ['No answer:', ...wrapped(noAnswer + where, 2), ''] : []
  if (events.length === 0) return note.map(line => `${line}\n`).join('')
  const shown = events.slice(-mostShown)
  const earlier = events.length - shown.length
  const files = new Set([...events.flatMap(one => one.told), ...causes.flatMap(one => one.told)].map(one => one.file))
  const long = Math.max(...shown.map(({ time }) => clockOf(time ?? '').length))
  const hosts = new Set(tellers.map(({ host }) => host))
  const who = tellers.map(({ node, maybe, known, host }) => {
    if (!known && maybe.length === 0) return host ?? 'the log'
    const id = maybe.length < 2 ? `node ${node}` : maybe.length < 4 ? `node ${maybe.join(' or ')}` : 'one of them'
    return host === undefined || hosts.size < tellers.length ? id : `${host} (${id})`
  })
  const writers = [...new Set(timeline.map(({ host }) => host))].filter(host => !hosts.has(host))
  const others = writers.length > 0 && who.length > 0 ? `, and the other logs of ${listed(writers.sort())}` : ''
  const lines = [...note, ...answerLines(answers)]
  const happened = [
    `What happened, according to ${listed(who.length > 0 ? who : writers.sort())}${others}:`,
    ...(dropped > 0
      ? [`  … ${dropped} of the oldest events were not kept, nor explained: give a shorter span of the logs for those`]
      : []),
    ...(earlier > 0 ? [`  … ${earlier} earlier events are omitted; --json has them`] : []),
    ...shown.flatMap(({ time = '', text }) => wrapped(`${clockOf(time).padEnd(long)}  ${text}`, long + 4)),
  ]
  const say = (title: string, all: readonly Statement[]) => {
    if (all.length === 0) return
    lines.push(title)
    for (const { text, told } of all) lines.push(...wrapped(`${text} (${places(told, files.size > 1)})`, 4))
  }
  say(answers.length > 0 ? 'Diagnosis of the membership:' : 'Diagnosis:', causes)
  if (unanswered && diagnosed) lines.push('Not in these logs:', ...wrapped(noAnswer + where, 2))
  lines.push(...happened)
  if (survives.length > 0) lines.push('With this configuration the cluster', ...survives.map(one => `  ${one}`))
  say('What to check:', advice)
  return `${plain(lines.join('\n'))}\n\n`
}

/** The answers alone. */
export function reportAnswers(answers: readonly ReplayedAnswer[]): string {
  return answers.length === 0 ? '' : `${plain(answerLines(answers).join('\n'))}\n`
}

function answerLines(answers: readonly ReplayedAnswer[]): string[] {
  const lines = answers.slice(0, mostExplained).flatMap(({ time, text, chain, unknown, replay }, i) => [
    `${i === 0 ? 'Answer' : 'Also'}${time === undefined ? '' : ` (${clockOf(time)})`}:`,
    ...wrapped(text, 2),
    ...chain.flatMap(({ role, text: link, told, inferred }) => {
      const when = role === 'outage' ? '' : (/\d\d:\d\d:\d\d/.exec(told[0]?.time ?? '')?.[0] ?? '')
      return wrapped(
        `  ${role.padEnd(8)}  ${when.padEnd(8)}  ${link} (${inferred ? 'inferred; ' : ''}${places(told, true)})`,
        24,
      )
    }),
    ...(replay ? replayLines(replay) : []),
    ...(unknown.length > 0 ? ['  Not in these logs:', ...unknown.flatMap(one => wrapped(`  ${one}`, 6))] : []),
    '',
  ])
  const rest = answers.slice(mostExplained)
  if (rest.length === 0) return lines
  const named = rest.slice(0, mostNamed).flatMap(({ time = '', text }) => wrapped(`${clockOf(time)}  ${text}`, 4))
  return [
    ...lines,
    `${rest.length} more, whose chains --json has:`,
    ...named,
    ...(rest.length > mostNamed ? ['  …'] : []),
    '',
  ]
}

function replayLines(replay: Replay): string[] {
  const { heading, rows = [] } = replayText(replay) ?? {}
  if (heading === undefined) return []
  return [...wrapped(heading, 2), ...rows.flatMap(([label, text]) => wrapped(`  ${label.padEnd(9)} ${text}`, 14))]
}

function wrapped(text: string, indent: number): string[] {
  const lines: string[] = []
  let line = ' '
  for (const word of text.split(' ')) {
    if (line.length + 1 + word.length > width && line.trim() !== '') {
      lines.push(line)
      line = ' '.repeat(indent - 1)
    }
    line += ` ${word}`
  }
  return [...lines, line]
}

/** Cites a few of the lines that support a statement. */
function places(told: readonly Told[], several: boolean): string {
  const all = [...new Set(told.map(({ file, line }) => (several ? `${file}:${line}` : `${line}`)))]
  const some = all.slice(0, 4)
  return `${several ? '' : all.length === 1 ? 'line ' : 'lines '}${some.join(', ')}${all.length > 4 ? ', …' : ''}`
}
