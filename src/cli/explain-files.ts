import { shellWord } from '../core/shell.ts'
import { type Diagnosis, diagnose } from '../diagnose/diagnosis.ts'
import type { FileFacts } from '../diagnose/facts/store.ts'
import { hasUnnamedFact } from '../diagnose/facts/unnamed.ts'
import { reportDiagnosis, reportRoutine } from '../diagnose/report/text.ts'
import { constraintTroubles } from '../diagnose/status/constraints.ts'
import { isMessage } from '../diagnose/status/messages.ts'
import { withoutOtherSites } from '../diagnose/status/other-sites.ts'
import { type Placements, stoppedIn, withPlacements } from '../diagnose/status/placements.ts'
import { placementText, sortedTroubles, troublesIn } from '../diagnose/status/status.ts'
import type { StatusText } from '../diagnose/status/trouble.ts'
import type { Teller } from '../diagnose/tellers.ts'
import {
  isMonitorXml,
  looksLikeCibOrText,
  looksLikeResourceList,
  looksLikeStatusPart,
} from '../formats/cib/recognise.ts'
import { isFolder } from '../formats/input/archive.ts'
import { hasLogLines, hasStatus, isLog, looksLikeMembership, noLog, notTrace } from '../formats/input/detect.ts'
import { decompressedHeadOf, statsOf, withFiles } from '../formats/input/files.ts'
import { isMusterReport } from '../formats/input/muster-report.ts'
import { withoutMarkdown } from '../formats/input/plain-line.ts'
import { wholeOutputOf } from '../formats/input/status-file.ts'
import { collectedIn } from '../formats/input/support.ts'
import { outputIn } from '../formats/input/text.ts'
import { type InputSources, withReplays } from './conform/replays.ts'
import { conformSupport } from './conform/support.ts'
import type { TraceAnswer } from './explain-traces.ts'
import { newestCib } from './shared/newest-cib.ts'
import { logFileOf, readLogSources } from './shared/read-logs.ts'
import { refuse } from './shared/refuse.ts'

export interface ExplainOptions {
  readonly verbose?: boolean
  readonly json?: boolean
}

/** The kind of a file is told from this many bytes at its start. A file that was named is also searched for a later status. */
const inspectedBytes = 2 ** 20
const mostAroundXml = 5
const mostPlacements = 8
const statusLine =
  /^[>\s*]{0,20}(?:Current DC: |Online: \[|QNetd address:|[\w.-]{1,80}\t(?:granted|revoked) |Timeout \(msgwait\)|(?:\S )?(?:corosync|pacemaker|sbd|pve-)\S{0,20} {1,80}loaded failed |Votequorum|runtime\.\S{0,40}members\.|(?:Clone|Master\/Slave) Set: |Loaded: loaded \(\S{0,80}\/(?:corosync|[Pp]acemaker|sbd|pve-(?:cluster|ha)|watchdog-mux))/m
const configurationLine =
  /^[>\s]{0,20}(?:(?:totem|nodelist)\s{0,9}\{|<cib[\s>]|primitive \S|property |Cluster Properties|(?:Location|Ordering|Colocation) Constraints:|(?:location|colocation|order) \S+ .{0,200}(?:: |\\\r?$)|<rsc_location )/m

/** Explains logs, status outputs, configurations and archives together. Exit codes: 0 with a report, 2 without, 4 for misuse. */
export function explainFiles(given: readonly string[], options: ExplainOptions): Promise<number> {
  return withFiles(given, async (files, nameOf) => {
    const missing = files.find(one => !statsOf(logFileOf(one).file))
    if (missing !== undefined) return refuse(`${missing} is neither a file nor a diagnostic code`)
    const traces = await tracesIn(
      files.filter(one => isFolder(one) || isMusterReport(one)),
      nameOf,
    )
    return withFindings(files, nameOf, traces, found => explain(found, options, traces))
  })
}

/** What the logs, status outputs and configurations among the arguments show together. */
export interface Findings {
  readonly incident: Diagnosis
  /** The problems that the status outputs and configurations have. */
  readonly now: ReturnType<typeof sortedTroubles>
  /** The arguments that are logs, and their names. */
  readonly logs: ReadonlyMap<string, string>
  readonly statuses: readonly StatusText[]
  readonly configurations: readonly StatusText[]
  /** Messages about the parts of archives and logs that were not read. */
  readonly omitted: readonly string[]
  readonly isAllRead: boolean
  readonly isPartial: boolean
}

type Traces = Pick<TraceAnswer, 'account' | 'verdicts'>

/** Reads files, folders and archives for `explain` and `show`. Returns the exit code of `use`, or that of a refusal. */
export async function withFindings(
  files: readonly string[],
  nameOf: (file: string) => string,
  traces: Traces | undefined,
  use: (findings: Findings) => number | Promise<number>,
): Promise<number> {
  // An archive that was read in part still has an answer, so its gaps do not change the exit code.
  let code: number | undefined
  const readAll = async (found: readonly string[], sources: InputSources, gaps: readonly string[]): Promise<number> => {
    const findings = await findingsOf(found, files, sources, nameOf, [...gaps], traces)
    code = typeof findings === 'string' ? refuse(findings) : await use(findings)
    return code
  }
  const collected = files.filter(isFolder).flatMap(collectedIn)
  const kinds = ['log', 'status', 'possible-status', 'corosync', 'cib'] as const
  const refused = await conformSupport([...files, ...collected], readAll, kinds, traces ? 'check' : 'refuse')
  return code ?? refused
}

/** The checker is loaded only if there are traces. */
async function tracesIn(
  reports: readonly string[],
  nameOf: (file: string) => string,
): Promise<TraceAnswer | undefined> {
  if (reports.length === 0) return undefined
  return (await import('./conform/recordings.ts')).withRecordings(reports, nameOf, async stored => {
    for (const line of stored.omissions) process.stderr.write(`muster: ${line}\n`)
    return stored.recordings.length > 0 ? (await import('./explain-traces.ts')).explainTraces(stored) : undefined
  })
}

async function findingsOf(
  files: readonly string[],
  named: readonly string[],
  sources: InputSources,
  nameOf: (file: string) => string,
  omitted: string[],
  traces: Traces | undefined,
): Promise<Findings | string> {
  const logs: string[] = []
  const outputs: StatusText[] = []
  const configurations: StatusText[] = []
  const cibs: string[] = []
  let isAllRead = true
  let isPartial = traces?.verdicts.some(one => one.judgement !== 'accepted') ?? false
  // A post may have all three kinds in one file.
  for (const argument of files) {
    const { file } = logFileOf(argument)
    const isNamed = named.includes(argument)
    const { text, isEmpty, isOfLog, isOfStatus, isOfConfiguration, isCib, unread } = contentsOf(argument, isNamed)
    const kinds = [
      isOfLog && logs.push(argument),
      isOfStatus && outputs.push({ file: nameOf(file), text }),
      isOfConfiguration && configurations.push({ file: nameOf(file), text }),
    ]
    if (isCib) cibs.push(file)
    isAllRead &&= kinds.some(Boolean) && !unread
    isPartial ||= unread !== undefined || (!kinds.some(Boolean) && isNamed && !isEmpty)
    if (unread) process.stderr.write(`muster: ${nameOf(file)} ${unread}\n`)
    // An archive has files that are empty or of no use here.
    else if (!kinds.some(Boolean) && isNamed)
      process.stderr.write(`muster: ${nameOf(file)} was not read: it ${unreadBecause(file)}\n`)
  }
  const idle: FileFacts[] = []
  const tellers = await readLogSources(logs.map(logFileOf), undefined, nameOf, omitted, 'separately', idle)
  if (typeof tellers === 'string') return tellers
  const statuses = traces?.account ? withoutOtherSites(outputs, traces.account) : outputs
  const troubles = troublesIn(statuses)
  const placements = await placementsOf([...stoppedIn(troubles), ...unplaceableIn(tellers)], cibs, nameOf)
  const incident = await withReplays(
    diagnose(tellers, { statuses, configurations, placements }, idle, traces?.account),
    tellers,
    sources,
  )
  const now = sortedTroubles([...withPlacements(troubles, placements), ...constraintTroubles(configurations)])
  const logNames = new Map(logs.map(one => [one, nameOf(logFileOf(one).file)]))
  return { incident, now, logs: logNames, statuses, configurations, omitted, isAllRead, isPartial }
}

function explain(findings: Findings, options: ExplainOptions, traces: TraceAnswer | undefined): number {
  const { incident, now, logs, statuses, configurations, isAllRead, isPartial } = findings
  const [configuration] = logs.size + statuses.length === 0 && !traces ? configurations : []
  const names = [...statuses.map(({ file }) => file), ...logs.values()]
  const found =
    configuration && now.length === 0
      ? ''
      : reportDiagnosis(incident, options.verbose === true, { files: names, isPartial, warnings: traces?.warnings }) +
        placementText(statuses)
  const isRoutine = found === '' && isAllRead && logs.keys().some(one => hasLogLines(logFileOf(one).file))
  const report = isRoutine ? reportRoutine() : found
  const text = configuration
    ? report + configurationHint(configuration.file)
    : report.trimEnd() || 'No answer: no event or fault was recognised in these files.'
  const whole = traces ? `${report.trimEnd() || 'No event or fault was recognised.'}\n\n${traces.text}` : text
  const json = { version: 1, incident, now, traces: traces?.verdicts }
  process.stdout.write(`${options.json ? JSON.stringify(json, null, 2) : whole}\n`)
  return report === '' && !traces ? 2 : 0
}

interface Contents {
  /** The whole text, if it has a status or a configuration. */
  readonly text: string
  readonly isEmpty: boolean
  readonly isOfLog: boolean
  readonly isOfStatus: boolean
  readonly isOfConfiguration: boolean
  /** It is the XML of a CIB with a status. */
  readonly isCib: boolean
  /** Why a status or a configuration in it was not read. It completes "FILE …". */
  readonly unread: string | undefined
}

function contentsOf(argument: string, isNamed: boolean): Contents {
  const { file, node } = logFileOf(argument)
  const head = decompressedHeadOf(file, inspectedBytes)
  const start = readable(outputIn(head))
  // Any text may have a line that begins with a time, so only a file that was named is taken for the log of a service.
  const isOfService = () => isNamed && !isConfiguration(start) && hasUnnamedFact(start)
  const isOfLog = head.length > 0 && (node !== undefined || isLog(head) || isOfService())
  const beginsWithState = () => isStatus(start) || hasStatus(file) || isConfiguration(start)
  const whole = head.length === inspectedBytes && (isNamed || beginsWithState()) ? wholeOutputOf(file) : undefined
  // Most long logs have neither a status nor a configuration, which two patterns show quickly.
  const isOnlyLog = (all: string) =>
    isOfLog && !beginsWithState() && !statusLine.test(all) && !configurationLine.test(all)
  const text = whole && !isOnlyLog(withoutEmptyLines(whole.text)) ? readable(whole.text) : start
  const isOutput = () => !isOfLog && isNamed && !isConfiguration(text) && hasMessage(text)
  const isOfStatus = text !== '' && (isStatus(text) || hasStatus(file) || isOutput())
  const areCommands = () => isNamed && !isOfLog && !isOfStatus && looksLikeCibOrText(text)
  return {
    text,
    isEmpty: head.length === 0,
    isOfLog,
    isOfStatus,
    isOfConfiguration: isConfiguration(text) || areCommands(),
    isCib: /^\s*(?:<\?xml.*\s*)?<cib\s/.test(start) && (text || start).includes('<node_state '),
    unread: whole?.unread && (!isOfLog || beginsWithState()) ? whole.unread : undefined,
  }
}

/** Returns the resources for which the scheduler has logged that it found no node, the latest first. */
function unplaceableIn(tellers: readonly Teller[]): string[] {
  const facts = tellers.flatMap(({ logs }) => logs.flatMap(log => log.facts.facts))
  return facts.flatMap(({ kind, resource }) => (kind === 'unplaceable' && resource) || []).reverse()
}

/** Finds out from the newest CIB why resources are stopped. The scheduler is loaded only if it is needed. */
async function placementsOf(
  stopped: readonly string[],
  cibs: readonly string[],
  nameOf: (file: string) => string,
): Promise<Placements> {
  const newest = newestCib(cibs)
  if (!newest || stopped.length === 0) return new Map()
  return (await import('./explain-placements.ts')).placementsIn(
    newest,
    nameOf(newest),
    [...new Set(stopped)].slice(0, mostPlacements),
  )
}

function readable(output: string): string {
  return withoutMarkup(monitorXmlIn(output))
}

function isStatus(text: string): boolean {
  const tests = [isMonitorXml, looksLikeResourceList, looksLikeStatusPart, looksLikeMembership]
  const lines = withoutEmptyLines(text)
  return statusLine.test(lines) || tests.some(test => test(lines))
}

function isConfiguration(text: string): boolean {
  return configurationLine.test(withoutEmptyLines(text))
}

/** A filtered log consists mostly of empty lines, and a pattern for the start of a line would be tried at each of them. */
function withoutEmptyLines(text: string): string {
  return text.replace(/\n{2,}/g, '\n')
}

/** Undoes the escapes of Markdown, and the comment signs or host names that notes and parallel shells put before a status. */
function withoutMarkup(output: string): string {
  const text = /^[\t ]{0,20}\\\* /m.test(output) ? withoutMarkdown(output) : output
  if (isStatus(text) || isConfiguration(text)) return text
  const uncommented = text.replace(/^(?:#|[\w.-]{1,80}:(?= +(?:\* |[A-Z]))) /gm, '')
  return isStatus(uncommented) ? uncommented : text
}

/** Empties the lines around crm_mon's XML, such as the shell's prompt, if they are few. Other texts are returned unchanged. */
function monitorXmlIn(text: string): string {
  const lines = text.split('\n')
  const first = lines.slice(0, mostAroundXml).findIndex(line => /^\s*<(?:crm_mon|pacemaker-result)\b/.test(line))
  const last = lines.findLastIndex(line => /<\/(?:crm_mon|pacemaker-result)>\s*$/.test(line))
  if (first < 0 || last < lines.length - mostAroundXml) return text
  const xml = '\n'.repeat(first) + lines.slice(first, last + 1).join('\n')
  return isMonitorXml(xml) ? xml : text
}

function unreadBecause(file: string): string {
  const kind = notTrace(file) ?? 'a trace: use muster conform'
  return kind === noLog
    ? 'has no log line, status or error that Muster recognises. Give log lines as they were written, with time and program'
    : `is ${kind}`
}

function hasMessage(text: string): boolean {
  return text.split('\n').some(line => isMessage(line.slice(0, 2_000).trim()))
}

function configurationHint(file: string): string {
  return `${file === '-' ? 'Standard input' : file} is a configuration, and records no events. For its mistakes, run \`muster check ${file === '-' ? 'FILE' : shellWord(file)}\`. To explain an incident, add the logs or the output of \`pcs status --full\`.`
}
