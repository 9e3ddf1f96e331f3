import { rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { buildImage, Guests, obstacleToGuests } from '../../lab/guests/lab.ts'
import { selectedOf } from '../selection.ts'
import { cannotRun } from '../services/lab-suite.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import { packageScenarios } from './debian-package.ts'
import { drbdScenarios } from './drbd.ts'
import { firstCluster } from './first-cluster.ts'
import { gfs2 } from './gfs2.ts'
import { loadScenarios } from './load.ts'
import { postgresqlScenarios } from './postgresql.ts'
import { recording } from './recording.ts'
import { rpmPackage } from './rpm-package.ts'
import { satellite } from './satellite.ts'
import { sbdScenarios } from './sbd.ts'
import { sbdRuleScenarios } from './sbd-rules.ts'
import type { Scenario } from './scenario.ts'
import { systemdScenarios } from './systemd.ts'
import { takeover } from './takeover.ts'
import { unitOrderScenarios } from './unit-order.ts'

const suite = 'guests'
const scenarios: readonly Scenario[] = [
  ...systemdScenarios,
  ...unitOrderScenarios,
  ...loadScenarios,
  ...packageScenarios,
  rpmPackage,
  firstCluster,
  ...postgresqlScenarios,
  recording,
  satellite,
  ...drbdScenarios,
  gfs2,
  ...sbdScenarios,
  ...sbdRuleScenarios,
  takeover,
]

/**
 * The packages on machines with their own kernel and systemd. `MUSTER_SCENARIOS` selects scenarios. `MUSTER_IMAGE=keep` uses
 * the image of the last run, and `MUSTER_KEEP` keeps the logs of scenarios that pass.
 */
export async function guests(): Promise<SuiteResult> {
  const obstacle = obstacleToGuests()
  if (obstacle !== undefined) return skipped(suite, obstacle)
  const chosen = selectedOf(scenarios)
  const image = process.env.MUSTER_IMAGE === 'keep' ? undefined : await buildImage()
  if (image?.ok === false) return cannotRun(suite, `the image was not built: ${image.output.slice(-2000)}`)

  const outcomes: Outcome[] = []
  for (const one of chosen) outcomes.push(await play(one))
  const failures = outcomes.flatMap(({ name, failure }) => (failure ? [{ name, lines: failure.split('\n') }] : []))
  return {
    suite,
    matched: outcomes.length - failures.length,
    played: outcomes.length,
    looks: outcomes.reduce((sum, one) => sum + one.checks, 0),
    failures,
    leftOut: [],
    told: outcomes.map(one => one.summary),
  }
}

interface Outcome {
  readonly name: string
  readonly checks: number
  readonly summary: string
  readonly failure?: string
}

async function play({ name, guests, run }: Scenario): Promise<Outcome> {
  const lab = new Guests(name, guests)
  const began = performance.now()
  function outcome(text: string, failure?: string): Outcome {
    const summary = `${name} (${Math.round((performance.now() - began) / 1000)} s): ${text}`
    if (process.env.MUSTER_VERBOSE) console.error(summary, failure ?? '')
    return { name, checks: lab.checks, summary, ...(failure !== undefined && { failure }) }
  }
  let keep = process.env.MUSTER_KEEP !== undefined
  try {
    await lab.up()
    return outcome((await run(lab)) ?? 'ok')
  } catch (error) {
    keep = true
    return outcome(`FAILED; logs are in ${lab.folder}`, (error as Error).message)
  } finally {
    if (keep) await saveJournals(lab).catch(() => undefined)
    lab.down()
    if (!keep) rmSync(lab.folder, { recursive: true })
  }
}

async function saveJournals(lab: Guests): Promise<void> {
  for (const id of lab.ids) {
    const journal = await lab.act('on', id, 'journalctl -o short-iso-precise').catch(String)
    writeFileSync(path.join(lab.folder, `g${id}.log`), journal)
  }
}
