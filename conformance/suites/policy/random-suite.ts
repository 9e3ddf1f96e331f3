import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { random } from '../../../src/core/random.ts'
import { chosenRelease, obstacleToRelease } from '../../lab/hosts/release.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import { acceptedDifferences } from './random-accepted.ts'
import { RandomCluster } from './random-cib.ts'
import { type Comparison, compare, crmSimulate, shrink } from './random-compare.ts'
import { Draws } from './random-draws.ts'
import { type Scene, takeSteps } from './random-steps.ts'

const suite = 'policy-random'

/** A cluster boots, and is changed four times. */
const cibsPerSeed = 5

/** Shrinking takes about a hundred runs of crm_simulate, so further differences are kept as they were drawn. */
const mostShrunk = Number(process.env.MUSTER_SHRINK ?? 10)

/** Compares the scheduler with crm_simulate on random CIBs. Both must schedule the same actions on the same nodes. */
export async function policyRandom(): Promise<SuiteResult> {
  const obstacle = obstacleToRelease(chosenRelease)
  if (obstacle) return skipped(suite, obstacle)
  const version = /\d+\.\d+\.\d+/.exec(crmSimulate(['--version']).stdout ?? '')?.[0]
  if (version === undefined) return skipped(suite, 'crm_simulate is not installed')
  const first = Number(process.env.MUSTER_SEED ?? 1)
  const seeds = Array.from({ length: Number(process.env.MUSTER_ROUNDS ?? 60) }, (_, i) => first + i)
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-policy-'))
  const failures: SuiteResult['failures'][number][] = []
  const accepted = new Map<string, number>()
  const leftOut: SuiteResult['leftOut'][number][] = []
  let looks = 0
  for (const seed of seeds)
    for (const [step, found] of play(seed, Number.parseInt(version, 10) >= 3, folder).entries()) {
      if (!found) {
        leftOut.push({ name: `MUSTER_SEED=${seed}, step ${step}`, reason: 'crm_simulate crashed' })
        continue
      }
      looks += found.theirs.size
      if (found.lines.length === 0) continue
      const rule = ruleFor(found, folder)
      if (rule !== undefined) {
        accepted.set(rule, (accepted.get(rule) ?? 0) + 1)
        continue
      }
      const { input, lines } =
        failures.length < mostShrunk ? shrink(found, one => isUnexplained(one, folder), folder) : found
      const file = path.join(folder, `${seed}-${step}.xml`)
      writeFileSync(file, input)
      failures.push({ name: `MUSTER_SEED=${seed}: ${file}`, lines })
    }
  if (failures.length === 0) rmSync(folder, { recursive: true })
  const played = seeds.length * cibsPerSeed - leftOut.length
  return {
    suite,
    played,
    matched: played - failures.length,
    failures,
    leftOut,
    looks,
    told: [
      `beside crm_simulate ${version}, seeds ${first} to ${seeds.at(-1)}`,
      ...[...accepted].map(([rule, count]) => `accepted ${count}: ${rule}`),
    ],
  }
}

function ruleFor(found: Comparison, folder: string): string | undefined {
  return acceptedDifferences.find(one => one.recognises(found, folder))?.name
}

function isUnexplained(found: Comparison, folder: string): boolean {
  return found.lines.length > 0 && ruleFor(found, folder) === undefined
}

/** Runs the steps of one seed. Each CIB has the status that crm_simulate produced from the previous one. */
export function play(seed: number, recent: boolean, folder: string): readonly (Comparison | undefined)[] {
  const draws = new Draws(random(seed), recent)
  const cluster = new RandomCluster(draws.random, recent)
  let status = '<status/>'
  return Array.from({ length: cibsPerSeed }, (_, step) => {
    const scene: Scene = { cluster, status, events: [] }
    if (step > 0) takeSteps(scene, draws)
    else scene.events.push('--ticket-grant=site', ...cluster.nodes.map(node => `--node-up=${node}`))
    const found = compare(cluster.cib(scene.status, !draws.random.chance(0.07)), scene.events, folder)
    if (found === 'refused') throw new Error(`crm_simulate refuses ${folder}/drawn.xml, with ${scene.events.join(' ')}`)
    if (found === 'crashed') return undefined
    status = /<status>.*<\/status>/s.exec(found.output ?? found.input)?.[0] ?? status
    // crm_simulate records that it cancelled a monitor; a cluster deletes the monitor's record.
    status = status.replace(/<lrm_rsc_op [^>]*operation="cancel"[^>]*>/g, '')
    return found
  })
}
