import { readFileSync } from 'node:fs'
import path from 'node:path'
import { diagnose } from '../../../src/diagnose/diagnosis.ts'
import { reportDiagnosis } from '../../../src/diagnose/report/text.ts'
import { muster } from '../../../src/testing/muster.ts'
import type { SuiteResult } from '../suite.ts'
import { logSourcesIn } from './log-sources.ts'

/** A composed incident. Its patterns are model-labelled, and are the minimum that a correct answer must satisfy. */
interface Case {
  readonly id: string
  readonly kind: string
  readonly args: readonly string[]
  readonly must: readonly string[]
  readonly mustNot?: readonly string[]
}

/** Checks Muster's output for each case in the folder against that case's patterns. */
export async function reportedCases(folder: string): Promise<Pick<SuiteResult, 'played' | 'looks' | 'failures'>> {
  const index = path.join(folder, 'cases.json')
  const cases = JSON.parse(readFileSync(index, 'utf8')) as readonly Case[]
  const failures: { name: string; lines: string[] }[] = []
  let looks = 0
  for (const { id, args, must, mustNot = [] } of cases) {
    const output = (await outputOf(args, folder)).replace(/\s+/g, ' ')
    const matches = (pattern: string) => new RegExp(pattern, 'i').test(output)
    const lines = [
      ...must.filter(one => !matches(one)).map(one => `expected /${one}/`),
      ...mustNot.filter(matches).map(one => `unexpected /${one}/`),
    ]
    looks += must.length + mustNot.length
    if (lines.length > 0) failures.push({ name: id, lines: [...lines, `told: ${output.slice(0, 400)}`] })
  }
  return { played: cases.length, looks, failures }
}

/** A case runs in this process, since starting Muster takes longer than most answers. */
async function outputOf(args: readonly string[], folder: string): Promise<string> {
  const [verb, file = '', ...more] = args
  // The second corpus also has patterns for the verdict.
  if (verb === 'conform' && file.endsWith('.log') && more.length === 0 && path.basename(folder) === 'incidents')
    return reportDiagnosis(diagnose(await logSourcesIn([path.join(folder, file)])), true)
  const before = process.cwd()
  process.chdir(folder)
  try {
    const { stdout, stderr } = await muster(...args)
    return `${stdout} ${stderr}`
  } finally {
    process.chdir(before)
  }
}
