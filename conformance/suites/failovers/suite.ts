import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { diagnose } from '../../../src/diagnose/diagnosis.ts'
import { reportDiagnosis } from '../../../src/diagnose/report/text.ts'
import { mainProgram } from '../../../src/runtime/resources/agents/shipped.ts'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import { command } from '../../lab/command.ts'
import { muster } from '../../lab/hosts/muster.ts'
import { pacemaker } from '../../lab/hosts/pacemaker.ts'
import { logSourcesIn } from '../posted/log-sources.ts'
import { faults } from '../recording/faults.ts'
import { selected } from '../selection.ts'
import { cannotRun, obstacleTo } from '../services/lab-suite.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import { type Checked, check, type Explain } from './check.ts'
import { pack, recordings } from './pack.ts'
import { record } from './record.ts'

type Result = Checked & { readonly name: string }

/** Diagnoses failovers from recorded logs of Pacemaker and of Muster. The injected fault is the right answer. */
export async function failovers(): Promise<SuiteResult> {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-failovers-'))
  try {
    execFileSync('tar', ['-xJf', recordings(), '-C', folder])
    const results: Result[] = []
    for (const stack of ['pacemaker', 'muster'] as const)
      for (const fault of Object.keys(faults))
        results.push({
          name: `${fault} on ${stack}`,
          ...(await check(fault, stack, path.join(folder, stack, fault), explain)),
        })
    return resultOf('failovers', results)
  } finally {
    rmSync(folder, { recursive: true })
  }
}

/** The same from new runs. `MUSTER_RERECORD=1` replaces the recordings with them, and needs all. */
export async function failoversLive(): Promise<SuiteResult> {
  const suite = 'failovers-live'
  const { CI, MUSTER_NIGHTLY, MUSTER_RERECORD, MUSTER_STACKS, MUSTER_KEEP } = process.env
  const obstacle = obstacleTo({ python3: '/usr/bin/python3', bsdutils: '/usr/bin/logger' })
  if (obstacle !== undefined) return (CI ? cannotRun : skipped)(suite, obstacle)
  const all = Boolean(MUSTER_NIGHTLY || MUSTER_RERECORD)
  const chosen = selected(Object.keys(faults), all ? undefined : ['hanging-stop'])
  const names = (MUSTER_STACKS ?? (all ? 'pacemaker,muster' : 'muster')).split(',')
  const stacks = [pacemaker, muster('muster', packageRoot())].filter(({ name }) => names.includes(name))
  const folder = mkdtempSync(path.join(tmpdir(), `muster-${suite}-`))
  const results: Result[] = []
  for (const stack of stacks)
    for (const fault of chosen) {
      const run = path.join(folder, stack.kind, fault)
      const checked = await record(fault, stack, run).then(
        () => check(fault, stack.kind, run, explain),
        (error: Error) => ({ lines: [error.message], looks: 0 }),
      )
      results.push({ name: `${fault} on ${stack.name}`, ...checked })
    }
  const result = resultOf(suite, results)
  if (MUSTER_RERECORD && result.matched === 2 * Object.keys(faults).length) pack(folder)
  if (result.failures.length > 0 || MUSTER_KEEP) return { ...result, told: [`the logs are in ${folder}`] }
  rmSync(folder, { recursive: true })
  return result
}

/** Plain logs are explained in this process, which spares loading the specs each time. */
const explain: Explain = async files => {
  if (files.some(file => path.basename(file).includes('.tar')))
    return (await command([process.execPath, mainProgram, 'conform', ...files])).output
  return reportDiagnosis(diagnose(await logSourcesIn(files)), true)
}

function resultOf(suite: string, results: readonly Result[]): SuiteResult {
  const failures = results.filter(one => one.lines.length > 0).map(({ name, lines }) => ({ name, lines }))
  const looks = results.reduce((sum, one) => sum + one.looks, 0)
  return { suite, matched: results.length - failures.length, played: results.length, looks, failures, leftOut: [] }
}
