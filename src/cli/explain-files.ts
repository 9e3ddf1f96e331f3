import { isArchive, isFolder } from '../formats/input/archive.ts'
import { hasLogLines, hasStatus, notTrace, recordingKind } from '../formats/input/detect.ts'
import { statsOf, withFiles } from '../formats/input/files.ts'
import { isSavedInput } from '../formats/input/series.ts'
import { reportIncident } from '../logs/incident/report.ts'
import { incidentIn } from './conform/logs.ts'
import { conformSupport } from './conform/support.ts'
import { logFileOf } from './shared/read-logs.ts'
import { refuse } from './shared/refuse.ts'
import { statusReport } from './shared/status-report.ts'

/** Reports what the logs and archives show, then the status outputs. Exit codes: 0 with a report, 2 without, 4 for misuse. */
export function explainFiles(given: readonly string[]): Promise<number> {
  return withFiles(given, async (files, nameOf) => {
    const missing = files.find(one => !statsOf(logFileOf(one).file))
    if (missing !== undefined) return refuse(`${missing} is neither a file nor a diagnostic code`)
    const plain = files.filter(one => !isFolder(one) && !isArchive(one) && !isSavedInput(one))
    const statuses = plain.filter(one => hasStatus(one))
    const isLog = (one: string) =>
      statuses.includes(one) ? hasLogLines(one) : recordingKind(logFileOf(one).file) === 'log'
    const logs = files.filter(one => !plain.includes(one) || isLog(one))
    for (const one of plain.filter(file => !logs.includes(file) && !statuses.includes(file)))
      process.stderr.write(
        `muster: ${nameOf(one)} was not read: it is ${notTrace(one) ?? 'a trace: use muster conform'}\n`,
      )
    let past = ''
    const explainLogs = () =>
      conformSupport(logs, async (found, sources) => {
        const incident = await incidentIn(found.map(logFileOf), nameOf, sources)
        if (!incident) return refuse('a log is empty, or its node is unclear: muster conform names the file')
        past = reportIncident(incident)
        return 0
      })
    const code = logs.length > 0 ? await explainLogs() : 0
    const now = statusReport(statuses, nameOf)
    process.stdout.write(
      past + now || (code === 0 ? 'No answer: no event or fault was recognised in these files.\n' : ''),
    )
    return code === 0 && past + now === '' ? 2 : code
  })
}
