import { spawnSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { dotText } from '../../../src/policy/decide.ts'
import { decided, smallCib } from '../../../src/policy/testing/small-cib.ts'
import { transitionCases } from '../../../src/policy/testing/transition-cases.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import { differences, distinctLines } from './levels.ts'

const suite = 'policy-tables'

/** Compares the actions and orderings of the scheduler's own test cases with those of the installed crm_simulate. */
export async function policyTables(): Promise<SuiteResult> {
  if (spawnSync('crm_simulate', ['--version']).error) return skipped(suite, 'crm_simulate is not installed')
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-policy-'))
  const results = transitionCases
    .filter(one => !one.incomparable)
    .map((one, i) => {
      const [cib, dot] = [path.join(folder, `${i}.xml`), path.join(folder, `${i}.dot`)]
      writeFileSync(cib, smallCib(one).replace('<cib ', '<cib validate-with="none" crm_feature_set="3.16.2" '))
      spawnSync('crm_simulate', ['-RQ', '-x', cib, '-D', dot], { env: { ...process.env, CIB_shadow_dir: folder } })
      const expected = distinctLines(readFileSync(dot, 'utf8'))
      return {
        name: one.name,
        looks: expected.length,
        lines: differences(expected, distinctLines(dotText(decided(one)))),
      }
    })
  rmSync(folder, { recursive: true })
  const failures = results.filter(one => one.lines.length > 0)
  return {
    suite,
    played: results.length,
    matched: results.length - failures.length,
    looks: results.reduce((sum, one) => sum + one.looks, 0),
    failures,
    leftOut: transitionCases.flatMap(({ name, incomparable: reason }) => (reason ? [{ name, reason }] : [])),
  }
}
