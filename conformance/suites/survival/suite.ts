import { spawnSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import type { SuiteOptions, SuiteResult } from '../suite.ts'
import { checkAdmission } from './admission.ts'
import { checkAnswer } from './answers.ts'
import { mistakes } from './mistakes.ts'
import { comparePlacements } from './placements.ts'
import { reductions, reductionsOnClone } from './reductions.ts'
import { compareValidity } from './verified.ts'

const suite = 'survival'

/**
 * Tests `muster check CIB.xml` on published third-party configurations: its findings, its placements against crm_simulate's, and its
 * errors against crm_verify's. It also checks which of them a node accepts, and compares the reduced search with the full one,
 * on a number of random clusters that MUSTER_ROUNDS sets.
 */
export async function survival({ corpus }: SuiteOptions): Promise<SuiteResult> {
  const folder = path.join(corpus, 'cibs-as-published')
  const simulates = spawnSync('crm_simulate', ['--version']).status === 0
  const rounds = Number(process.env.MUSTER_ROUNDS ?? 6)
  const all = [...(await reductions(rounds, 1)), ...(await reductions(Math.ceil(rounds / 10), 2))]
  all.push(...(await reductionsOnClone(rounds, 1)), ...(await reductionsOnClone(Math.ceil(rounds / 10), 2)))
  if (!simulates) all.push({ name: 'places', looks: 0, lines: [], leftOut: 'crm_simulate is not installed' })
  const published = existsSync(folder) ? readdirSync(folder) : []
  for (const name of published.filter(one => one.endsWith('.xml')).sort()) {
    const text = readFileSync(path.join(folder, name), 'utf8')
    all.push(
      await checkAnswer(name, text),
      checkAdmission(name, text),
      ...(simulates ? [comparePlacements(name, text), await compareValidity(name, text)] : []),
    )
  }
  if (simulates)
    for (const [name, text] of [...mistakes, ...schedulerTests(folder)]) all.push(await compareValidity(name, text))
  const played = all.filter(one => one.leftOut === undefined)
  return {
    suite,
    played: played.length,
    matched: played.filter(one => one.lines.length === 0).length,
    looks: played.reduce((sum, one) => sum + one.looks, 0),
    failures: played.filter(one => one.lines.length > 0).map(({ name, lines }) => ({ name, lines })),
    leftOut: all.flatMap(({ name, leftOut }) => (leftOut === undefined ? [] : [{ name, reason: leftOut }])),
  }
}

/** The CIBs of Pacemaker's scheduler tests, with MUSTER_NIGHTLY. */
function schedulerTests(published: string): (readonly [name: string, text: string])[] {
  const folder = path.join(published, '..', 'pacemaker-scheduler', 'xml')
  const names = process.env.MUSTER_NIGHTLY && existsSync(folder) ? readdirSync(folder).sort() : []
  return names.map(name => [name, readFileSync(path.join(folder, name), 'utf8')])
}
