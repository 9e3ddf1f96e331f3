import { existsSync, lstatSync, realpathSync, rmSync, statSync, truncateSync } from 'node:fs'
import path from 'node:path'
import {
  drawings,
  numbered,
  parseReportRequest,
  type ReportRequest,
  summaries,
  writeReports,
} from '../../explore-runner/reports.ts'
import { refuse } from './refuse.ts'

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
  inputs: readonly string[],
  run: () => Promise<number>,
): Promise<number> {
  const requests = given.flatMap(one => parseReportRequest(one) ?? [])
  const misuse = misuseOf(
    requests.flatMap(one => one.file ?? []),
    inputs,
  )
  if (misuse !== undefined) return refuse(misuse)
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

/** Why the reports cannot go to these files. */
function misuseOf(files: readonly string[], inputs: readonly string[]): string | undefined {
  const placeOf = (file: string): string => (existsSync(file) ? realpathSync(file) : path.resolve(file))
  const read = inputs.map(placeOf)
  for (const [i, file] of files.entries()) {
    const stats = statSync(file, { throwIfNoEntry: false })
    if (stats?.isDirectory()) return `--report needs a file, but ${file} is a folder`
    // A device or a pipe takes any number of reports.
    if (stats && !stats.isFile()) continue
    if (file.endsWith('.mu') || read.includes(placeOf(file))) return `--report would overwrite the input ${file}`
    if (files.slice(0, i).map(placeOf).includes(placeOf(file))) return `two reports would be written to ${file}`
  }
  return undefined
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
