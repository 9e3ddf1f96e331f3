import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { incidentOf } from '../../../src/logs/incident/incident.ts'
import { reportIncident } from '../../../src/logs/incident/report.ts'
import { packageRoot } from '../../../src/specs/load.ts'
import type { SuiteResult } from '../suite.ts'
import { logSourcesIn } from './log-sources.ts'

/** A question from a public report. Its patterns are model-labelled, and are the minimum that a correct answer must satisfy. */
interface Case {
  readonly id: string
  readonly kind: string
  readonly args: readonly string[]
  readonly must: readonly string[]
  readonly mustNot?: readonly string[]
}

/** By corpus, the cases that must be answered. Any others are named, and not run. */
const answeredIn: Readonly<Record<string, string>> = {
  incidents:
    'a1 a3 b1 b3 c1 c2 c4 c6 d1 d3 e1 e2 f1 f3 g1 g3 g5 g6 h1 h3 h5 i1 i2 i4 j1 k1 k2 k3 l1 m1 m3 n1 n3 n4 n6 o1 o2 o4',
  'incidents-2': 'a1 a2 b1 b2 c1 c2 c4 d1 e1 f1 h1 h2 j2 k1 k2 l1 l2 m1 m2',
}

/** Checks Muster's output for each case in the folder against that case's patterns. */
export async function reportedCases(
  folder: string,
): Promise<Pick<SuiteResult, 'played' | 'looks' | 'failures' | 'leftOut'>> {
  const index = path.join(folder, 'cases.json')
  if (!existsSync(index))
    return { played: 0, looks: 0, failures: [], leftOut: [{ name: 'public reports', reason: `${index} is not there` }] }
  const cases = JSON.parse(readFileSync(index, 'utf8')) as readonly Case[]
  const answered = new Set(answeredIn[path.basename(folder)]?.split(' '))
  const required = cases.filter(({ id }) => answered.has(id))
  const failures: { name: string; lines: string[] }[] = []
  let looks = 0
  for (const { id, args, must, mustNot = [] } of required) {
    const output = (await outputOf(args, folder)).replace(/\s+/g, ' ')
    const matches = (pattern: string) => new RegExp(pattern, 'i').test(output)
    const lines = [
      ...must.filter(one => !matches(one)).map(one => `expected /${one}/`),
      ...mustNot.filter(matches).map(one => `unexpected /${one}/`),
    ]
    looks += must.length + mustNot.length
    if (lines.length > 0) failures.push({ name: id, lines: [...lines, `told: ${output.slice(0, 400)}`] })
  }
  const open = cases.filter(({ id }) => !answered.has(id))
  const leftOut = open.map(({ id, kind }) => ({ name: id, reason: `not yet answered (${kind})` }))
  return { played: required.length, looks, failures, leftOut }
}

/** A single log is explained in this process, which spares loading the specs each time. */
async function outputOf(args: readonly string[], folder: string): Promise<string> {
  const [verb, file = '', ...more] = args
  // The second corpus also has patterns for the verdict.
  if (verb === 'conform' && file.endsWith('.log') && more.length === 0 && path.basename(folder) === 'incidents')
    return reportIncident(await incidentOf(await logSourcesIn([path.join(folder, file)])))
  const main = path.join(packageRoot(), 'dist/src/cli/main.js')
  const run = spawnSync(process.execPath, [main, ...args], { cwd: folder, encoding: 'utf8', timeout: 120_000 })
  return `${run.stdout} ${run.stderr}`
}
