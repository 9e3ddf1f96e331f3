import { checkLogs, type LogJudgement, logMonitorOf } from '../../../conformance/checker/logs/check.ts'
import { reportLogs } from '../../../conformance/checker/logs/report.ts'
import type { NodeLogs } from '../../../conformance/checker/logs/source.ts'
import { exitCodes } from '../../../conformance/checker/traces/judgement.ts'
import { loadCorosyncConf, renderDiagnostics } from '../../advise/corosync/file.ts'
import { survivalOf } from '../../advise/corosync/survival.ts'
import { survivalText } from '../../advise/corosync/survival-text.ts'
import { type Diagnosis, diagnose } from '../../diagnose/diagnosis.ts'
import { withoutOverlap } from '../../diagnose/overlap.ts'
import { reportDiagnosis } from '../../diagnose/report/text.ts'
import { ringTellers, type Teller } from '../../diagnose/tellers.ts'
import type { TProgram } from '../../lang/typed.ts'
import { type LogFile, readLogSources } from '../shared/read-logs.ts'
import { type InputSources, withReplays } from './replays.ts'

interface LogOptions {
  readonly json: boolean
  /** The corosync.conf of the cluster. */
  readonly config: string | undefined
  readonly nameOf: (file: string) => string
  readonly sources: InputSources
}

/** Checks the logs of all nodes of one cluster together. */
export async function conformLogs(
  files: readonly LogFile[],
  program: TProgram,
  { json, config, nameOf, sources }: LogOptions,
): Promise<number> {
  const monitor = await logMonitorOf(program)
  if (!monitor) return misuse('these specs have no monitor LogLaws, which is needed to check logs')
  const read = config === undefined ? undefined : await loadCorosyncConf(config)
  if (read && !read.conf) {
    process.stderr.write(renderDiagnostics(read.diagnostics, config ?? '', read.text))
    return 4
  }
  const logSources = await readLogSources(files, read?.conf, nameOf)
  if (typeof logSources === 'string') return misuse(logSources)
  const rings = ringTellers(logSources)
  const logs = rings.map(nodeLogs)
  const judgement = withOpenNodes(await checkLogs(logs, monitor, read?.conf), rings)
  const incident = await withReplays(diagnose(logSources), logSources, sources)
  const survival = read?.conf && incident.events.some(({ left }) => left) ? await survivalOf(read.conf) : undefined
  const survives = survival
    ? ['With this configuration the cluster', ...survivalText(survival).map(one => `  ${one}`)]
    : []
  process.stdout.write(
    json
      ? `${JSON.stringify({ version: 1, ...judgement, incident }, null, 2)}\n`
      : reportDiagnosis(incident, true, { more: survives }) + verdictText(judgement, rings.length, incident),
  )
  return exitCodes[judgement.judgement]
}

/** Reconstructs the incident without a verdict. Returns undefined if the logs cannot be read or attributed to nodes. */
export async function incidentIn(
  files: readonly LogFile[],
  nameOf: LogOptions['nameOf'],
  sources: InputSources,
): Promise<Diagnosis | undefined> {
  const logSources = await readLogSources(files, undefined, nameOf)
  return typeof logSources === 'string' ? undefined : await withReplays(diagnose(logSources), logSources, sources)
}

/** Where the logs have an answer but nothing to check, the verdict says that it concerns only the protocol. */
function verdictText(judgement: LogJudgement, rings: number, { timeline, answers }: Diagnosis): string {
  const unchecked = "undetermined: corosync's protocol was not checked, since these logs have no"
  if (rings === 0 && timeline.length > 0) return `${unchecked} lines of corosync\n`
  const isEmpty = judgement.judgement === 'undetermined' && judgement.reasons[0]?.startsWith('it contains no')
  return isEmpty && answers.length > 0 ? `${unchecked} lines about a ring\n` : reportLogs(judgement)
}

function misuse(text: string): number {
  process.stderr.write(`muster: ${text}\n`)
  return 4
}

function nodeLogs({ node, logs }: Teller): NodeLogs {
  return { node, texts: withoutOverlap(logs), tellsStarts: logs.some(({ tellsStarts }) => tellsStarts) }
}

function withOpenNodes(judgement: LogJudgement, logSources: readonly Teller[]): LogJudgement {
  const open = logSources.filter(({ known }) => !known)
  const notes = open.map(({ logs, node, maybe }) => {
    const [{ text, host } = { text: { file: '' }, host: undefined }] = logs
    return `properties that depend on the log being from node ${node}: ${host ?? text.file} may be ${maybe.length === 0 || maybe.length > 6 ? 'another one' : maybe.join(' or ')}`
  })
  const earlier = logSources.flatMap(({ logs }) => logs.filter(({ since }) => since !== undefined))
  const skipped = earlier.map(
    ({ text, since }) =>
      `corosync's lines before ${text.file}:${since}, where it starts with another node id or without its stored state`,
  )
  return { ...judgement, notes: [...judgement.notes, ...notes, ...skipped] }
}
