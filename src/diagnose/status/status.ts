import { some } from '../../advise/cib/finding.ts'
import type { Verdict } from '../../explore/results/report.ts'
import { withoutEscapes } from '../../formats/ansi.ts'
import { isMonitorXml, isXml } from '../../formats/cib/recognise.ts'
import { statementsOf } from '../../formats/cib/text/lines.ts'
import { monitorText } from '../../formats/cib/text/monitor-xml.ts'
import { withMusterTranslated } from '../../formats/cib/text/muster-status.ts'
import { withNodeOutputsTranslated } from '../../formats/muster-outputs.ts'
import { wrapped } from '../../report/check-text.ts'
import { quorumDoubts } from './across-tools.ts'
import { corosyncTroubles, loopbackTroubles } from './corosync.ts'
import { drbdTroubles } from './drbd.ts'
import { hanaTroubles } from './hana.ts'
import { musterTroubles, withMusterCommands } from './muster.ts'
import { pacemakerTroubles } from './pacemaker.ts'
import { hasAllVotes, quorumTroubles } from './quorum.ts'
import { sbdTroubles } from './sbd.ts'
import { withServiceErrors } from './service-errors.ts'
import { planTroubles, withoutSimulated } from './simulation.ts'
import { splitIn } from './split.ts'
import { presentViews } from './succession.ts'
import { boothTroubles, ticketTroubles } from './tickets.ts'
import { manualRunTroubles, toolTroubles } from './tools.ts'
import { disorderTroubles, withLaterCommands } from './transcript.ts'
import type { Line, StatusText, Trouble } from './trouble.ts'
import { ofKind } from './trouble.ts'
import { unitTroubles } from './units.ts'
import { unwrapped } from './unwrapped.ts'
import { isAiling, isDevice, isStopped, uncleanAmong, viewsOf } from './view.ts'

const most = { ofLine: 2_000, printed: 30, placed: 4 }
/** Matches where a forum or its user has dropped a line break. */
const lostBreak =
  /(?<=\)|configured)(?=Online: \[)|(?<=\])(?=Full list of resources:)|(?<=Full list of resources:)(?= \S)|(?<=\w)(?=Daemon Status:|Votequorum information|Membership information)|(?<=\S) {2,40}(?=(?:Quorate|Expected votes|Total votes|Quorum|Flags): )/
/** Matches the name of a node that its poster has replaced, as by `<VM1>`. */
const placeholder =
  /(?<=(?:: \[(?: \S{1,80}){0,8}|Started|FAILED|Master|Slave|romoted|DC:|_\d{1,9} on|^(?:\* )?Node:?) )[<@]([\w.-]+)[>@](?=[ :]|$)/g
const order: readonly Trouble['severity'][] = ['error', 'open', 'note']

type IndentedLine = Line & { readonly indent: number }

/** Several readers need the lines of one output. */
const readLines = new WeakMap<StatusText, readonly IndentedLine[]>()

/** Diagnoses the status outputs of one cluster, and returns the problems, the most severe first. Never throws. */
export function troublesIn(texts: readonly StatusText[]): readonly Trouble[] {
  return sortedTroubles(withMusterCommands(withLaterCommands(shownIn(texts), texts, shownIn), texts))
}

function shownIn(texts: readonly StatusText[]): readonly Trouble[] {
  const lines = statusLinesOf(texts)
  const views = viewsOf(lines)
  const isComplete = hasAllVotes(lines)
  const { ofMonitor, ofVotes } = quorumDoubts(lines, views, isComplete)
  const all = [
    ...manualRunTroubles(lines),
    ...loopbackTroubles(lines),
    ...withServiceErrors(pacemakerTroubles(views, isComplete), views, texts).map(ofMonitor),
    ...planTroubles(presentViews(views).flatMap(view => view.lines)),
    ...ticketTroubles(lines, views),
    ...quorumTroubles(lines).map(ofVotes),
    ...corosyncTroubles(lines),
    ...toolTroubles(lines, texts, isComplete),
    ...musterTroubles(lines),
    ...hanaTroubles(lines),
    ...sbdTroubles(lines),
    ...boothTroubles(lines),
    ...drbdTroubles(texts),
    ...unitTroubles(texts).map(one => ofKind('unit', one)),
    ...disorderTroubles(lines),
  ]
  return sortedTroubles(all)
}

/** Finds a split between outputs of crm_mon that are otherwise checked one by one. */
export function splitAmong(texts: readonly StatusText[]): readonly Trouble[] {
  return splitIn(viewsOf(statusLinesOf(texts)).slice(-64))
}

/** Removes repetitions, and puts the most severe problems first. */
export function sortedTroubles(all: readonly Trouble[]): readonly Trouble[] {
  return [...new Map(all.map(one => [one.meaning, one])).values()].sort(
    (a, b) => order.indexOf(a.severity) - order.indexOf(b.severity),
  )
}

/**
 * Returns the lines of status outputs without colours, bullets, remarks behind an arrow or a comment sign, the blanks that a
 * translator has inserted, and the breaks of a mail program.
 */
export function statusLinesOf(texts: readonly StatusText[]): readonly IndentedLine[] {
  return texts.flatMap(one => {
    const lines = readLines.get(one) ?? linesIn(one.file, withoutEscapes(one.text))
    readLines.set(one, lines)
    return lines
  })
}

function linesIn(file: string, output: string): readonly IndentedLine[] {
  const text = isMonitorXml(output) ? monitorText(output) : isXml(output) ? '' : unwrapped(output)
  const lines = withoutSimulated(withMusterTranslated(statementsOf(text))).flatMap(
    ({ line, indent, text: statement }) =>
      statement
        .slice(0, most.ofLine)
        .split(lostBreak)
        .map(part => ({ file, line, indent, text: normalised(part) })),
  )
  return withNodeOutputsTranslated(lines)
}

function normalised(line: string): string {
  return line
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .replace(
      / (?:<(?:-{2,}|={2,}|<+)|#{2,}) .*|(?<=(?:Started|Stopped|Master|Slave|romoted)(?: \S+)?|\]) (?:#|\/\/) .*/,
      '',
    )
    .replace(/ ←.*/, '')
    .replace(placeholder, '$1')
    .replace(/\((\w+) ?(::?) (\w+) ?: ?([\w.@-]+)\)/, '($1$2$3:$4)')
    .replace(/\b(call|(?<=, )status|exitreason|last-rc-change|queued|exec) = /g, '$1=')
    .replace(/^(?:[*+•-] |\*(?=\w))/, '')
    .replace(/^\*\*?(?=[^\s*])|(?<=[^\s*])\*\*$/g, '')
    .trim()
}

/** Says where the resources run, by the latest status of each DC. Fence devices are left out. */
export function placementText(texts: readonly StatusText[]): string {
  const present = presentViews(viewsOf(statusLinesOf(texts)))
  const views = present.filter(({ instances }) => instances.length > 0)
  // Each DC speaks for its own partition.
  const byTime = views.toSorted((a, b) => (a.updated ?? 0) - (b.updated ?? 0))
  const latest = [...new Map(byTime.map(one => [one.coordinator?.name, one])).values()]
  // A status shows what last ran on an unclean node as started.
  const unclean = new Set(present.flatMap(({ nodes }) => uncleanAmong(nodes)))
  const lines = latest.slice(-most.placed).flatMap(({ instances, lines: [first] }) => {
    const all = instances
      .filter(one => !isAiling(one) && !isStopped(one) && !isDevice(one))
      .filter(({ words }) => /Started|Master|Slave|romoted/.test(words) && !/UNCLEAN/.test(words))
      .flatMap(({ resource, nodes, words }) => {
        const hosts = nodes.filter(node => !unclean.has(node))
        return hosts.length > 0
          ? `${resource} ${/Master|Promoted/.test(words) ? 'promoted ' : ''}on ${some(hosts)}`
          : []
      })
    const places = [...new Set(all)]
    const rest = places.length > most.printed ? `; and ${places.length - most.printed} more` : ''
    return places.length > 0
      ? wrapped(`Running, by ${first?.file}: ${places.slice(0, most.printed).join('; ')}${rest}.`, 2)
      : []
  })
  return lines.map(line => `${line}\n`).join('')
}

export function verdictOf(troubles: readonly Trouble[]): Verdict {
  if (troubles.some(one => one.severity === 'error')) return 'violated'
  return troubles.some(one => one.severity === 'open') ? 'incomplete' : 'holds'
}

/** Renders the problems within 100 columns. The text is empty if there are none. */
export function statusText(troubles: readonly Trouble[]): string {
  if (troubles.length === 0) return ''
  const several = new Set(troubles.map(one => one.file)).size > 1
  const heading =
    { violated: 'Wrong now', incomplete: 'Possibly wrong now' }[verdictOf(troubles) as string] ?? 'To be known'
  const lines = troubleLines(
    troubles.map(({ severity, file, line, meaning, next }) => [
      `${severity} (${several ? `${file}:` : 'line '}${line}): ${meaning}`,
      next,
    ]),
  )
  return `${heading}${several ? '' : `, by ${troubles[0]?.file}`}:\n${lines.join('\n')}\n`
}

/** Lists problems, each with its next step. That is not wrapped, so that a command can be copied. */
export function troubleLines(all: readonly (readonly [text: string, next: string | undefined])[]): string[] {
  const lines = all
    .slice(0, most.printed)
    .flatMap(([text, next]) => [...wrapped(`  ${text}`, 4), ...(next ? [`    Next: ${next}`] : [])])
  return all.length > most.printed ? [...lines, `  and ${all.length - most.printed} more: see --json`] : lines
}
