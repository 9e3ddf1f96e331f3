import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { random } from '../../../src/core/random.ts'
import { decide } from '../../../src/policy/decide.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import { actionsDecided, actionsIn, differences, rootOf } from './levels.ts'
import { RandomCluster } from './random-cib.ts'

const suite = 'policy-random'

/** A cluster boots, and is changed twice. */
const steps = 3

interface StepResult {
  readonly name: string
  readonly looks: number
  readonly lines: readonly string[]
  /** crm_simulate's own graph cannot be executed, so it is no valid reference. */
  readonly invalid: boolean
}

/** Compares the scheduler with the installed crm_simulate on random CIBs. Both must schedule the same actions on the same nodes. */
export async function policyRandom(): Promise<SuiteResult> {
  const version = /\d+\.\d+\.\d+/.exec(spawnSync('crm_simulate', ['--version'], { encoding: 'utf8' }).stdout ?? '')?.[0]
  if (version === undefined) {
    if (process.env.CI) throw new Error(`${suite} needs crm_simulate`)
    return skipped(suite, 'crm_simulate is not installed')
  }
  const first = Number(process.env.MUSTER_SEED ?? 1)
  const seeds = Array.from({ length: Number(process.env.MUSTER_ROUNDS ?? 100) }, (_, i) => first + i)
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-policy-'))
  const all = seeds.flatMap(seed => [...play(seed, Number.parseInt(version, 10) >= 3, folder)])
  const played = all.filter(one => !one.invalid)
  const leftOut = all
    .filter(one => one.invalid)
    .map(({ name }) => ({ name, reason: "crm_simulate's graph waits for an action that it does not have" }))
  const failures = played.filter(one => one.lines.length > 0)
  // The files are kept for inspection if anything differs.
  if (failures.length + leftOut.length === 0) rmSync(folder, { recursive: true })
  return {
    suite,
    played: played.length,
    matched: played.length - failures.length,
    failures,
    leftOut,
    looks: played.reduce((sum, one) => sum + one.looks, 0),
    told: [`beside crm_simulate ${version}, seeds ${first} to ${seeds.at(-1)}`],
  }
}

/** Runs the steps of one seed. Each CIB has the status that crm_simulate produced from the previous one. */
function* play(seed: number, recent: boolean, folder: string): Generator<StepResult> {
  const cluster = new RandomCluster(random(seed), recent)
  let status = '<status/>'
  for (let step = 0; step < steps; step++) {
    const file = (kind: string) => path.join(folder, `${seed}-${step}.${kind}.xml`)
    const read = (kind: string) => readFileSync(file(kind), 'utf8')
    writeFileSync(file('drawn'), cluster.cib(cluster.withFailures(status)))
    const events =
      step > 0 ? cluster.drawEvent() : ['--ticket-grant=site', ...cluster.nodes.map(node => `--node-up=${node}`)]
    const saved = ['input', 'graph', 'output'].map(kind => `--save-${kind}=${file(kind)}`)
    const { stderr } = spawnSync('crm_simulate', ['-SQ', '-x', file('drawn'), ...events, ...saved], {
      env: { ...process.env, CIB_shadow_dir: folder },
    })
    if (!existsSync(file('graph'))) throw new Error(`crm_simulate made no graph of ${file('drawn')}: ${stderr}`)
    const wanted = actionsIn(read('graph'))
    const lines = differences(wanted, actionsDecided(decide(rootOf(read('input')), Math.floor(Date.now() / 1000))))
    yield {
      name: `MUSTER_SEED=${seed}: ${file('input')}`,
      looks: wanted.length,
      lines,
      invalid: lines.length > 0 && hasDanglingTrigger(read('graph')),
    }
    status = /<status>.*<\/status>/s.exec(read(existsSync(file('output')) ? 'output' : 'input'))?.[0] ?? status
    // crm_simulate records that it cancelled a monitor; a cluster deletes the monitor's record.
    status = status.replace(/<lrm_rsc_op [^>]*operation="cancel"[^>]*>/g, '')
  }
}

function hasDanglingTrigger(graph: string): boolean {
  const ids = (holder: string) =>
    [...graph.matchAll(new RegExp(`<${holder}>\\s*<\\w+ id="(\\d+)"`, 'g'))].map(found => found[1])
  const present = new Set(ids('action_set'))
  return ids('trigger').some(id => !present.has(id))
}
