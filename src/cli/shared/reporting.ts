import { lstatSync, rmSync, statSync, truncateSync } from 'node:fs'
import {
  drawings,
  numbered,
  parseReportRequest,
  type ReportRequest,
  summaries,
  writeReports,
} from '../../explore-runner/reports.ts'

/** Parses the values of `--report`. Returns a message if one has an unknown format. */
export function reportRequests(given: readonly string[] = []): ReportRequest[] | string {
  const unknown = given.find(one => parseReportRequest(one) === undefined)
  if (unknown === undefined) return given.flatMap(one => parseReportRequest(one) ?? [])
  return `unknown report format ${unknown}; available: ${[...summaries, ...drawings].join(', ')}`
}

/**
 * Runs a command so that its report files never tell of an earlier run. Those are removed first. If the command ends without writing a
 * JUnit or SARIF file, as after an error in its input, the file gets one case, which has the command's result.
 */
export async function withFreshReports(
  command: string,
  given: readonly string[],
  run: () => Promise<number>,
): Promise<number> {
  const requests = given.flatMap(one => parseReportRequest(one) ?? [])
  for (const one of requests) removeEarlier(one)
  const code = await run()
  const unwritten = requests.filter(
    ({ format, file }) => (format === 'junit' || format === 'sarif') && file !== undefined && isEmpty(file),
  )
  const title = code === 0 ? `${command} has passed` : `${command} has exited with ${code}; its output has the reason`
  const cases = [{ suite: command, name: command, status: code === 0 ? 'ok' : 'FAILED', title }] as const
  writeReports(unwritten, { results: [], cases, json: {} })
  return code
}

function removeEarlier({ format, file }: ReportRequest): void {
  if (file === undefined) return
  const count = drawings.some(one => one === format) ? Infinity : 1
  for (let i = 0; i < count; i++) {
    const name = numbered(file, i)
    // A device or a pipe holds no earlier report.
    if (!statSync(name, { throwIfNoEntry: false })?.isFile()) return
    if (lstatSync(name).isSymbolicLink()) truncateSync(name)
    else rmSync(name)
  }
}

function isEmpty(file: string): boolean {
  const stats = statSync(file, { throwIfNoEntry: false })
  return stats === undefined || (stats.isFile() && stats.size === 0)
}
