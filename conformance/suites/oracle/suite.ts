import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import { obstacleToRelease } from '../../lab/hosts/release.ts'
import { cannotRun, inLabs, obstacleTo } from '../services/lab-suite.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import { acceptedAs } from './accepted.ts'
import { describe } from './describe.ts'
import { type DeviceResult, playDevices } from './devices/play.ts'
import { drawScenario } from './draw.ts'
import { type Difference, Pair } from './pair.ts'
import type { Scenario } from './scenario.ts'
import { shrink } from './shrink.ts'

interface Settings {
  readonly seed: number
  readonly steps: number
  /** The seeds of the only scenarios to play. */
  readonly only: readonly number[] | undefined
  /** The seeds of the scenarios with fence devices. */
  readonly devices: readonly number[]
  readonly labs: number
  readonly replays: number
  readonly shrinkSeconds: number
  readonly checkout: string
}

interface Finding {
  readonly difference: Difference
  /** How many steps had been played when its kind first appeared. */
  readonly firstAt: number
  /** The seeds of all scenarios that showed this kind. */
  readonly seeds: number[]
  readonly isAccepted: boolean
}

/** The progress of a run, which all its pairs of clusters share. */
interface Tally {
  steps: number
  scenarios: number
  readonly findings: Map<string, Finding>
  /** Differences that a replay did not show again. */
  readonly unrepeated: string[]
}

const lateSteps = 300
const quietMs = 250
const replayQuietMs = 600

/** Plays random CIBs and steps on Muster and on Pacemaker 3, and compares the outcome of every step. */
export async function oracle(): Promise<SuiteResult> {
  const obstacle = obstacleTo() ?? obstacleToRelease(13)
  if (obstacle !== undefined) return (process.env.CI ? cannotRun : skipped)('oracle', obstacle)
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-oracle-'))
  const tally: Tally = { steps: 0, scenarios: 0, findings: new Map(), unrepeated: [] }
  const errors: string[] = []
  let settings: Settings
  try {
    settings = settingsOf(process.env)
  } catch (error) {
    rmSync(folder, { recursive: true })
    return cannotRun('oracle', (error as Error).message)
  }
  const pairs = Array.from(
    { length: settings.labs },
    (_, at) => new Pair(path.join(folder, `pair${at + 1}`), settings.checkout),
  )
  const devices = playDevices(settings.devices, folder, settings.checkout)
  await inLabs(pairs, pairs.length, async pair => {
    await work(pair, settings, tally).catch((error: Error) => errors.push(error.message))
    await pair.close()
    errors.push(...pair.rejections)
  })
  const result = resultOf(tally, settings, errors, await devices)
  if (result.failures.length > 0 || tally.unrepeated.length > 0 || process.env.MUSTER_KEEP)
    return {
      ...result,
      told: [...(result.told ?? []), `the CIBs of each difference, journals, agent calls and logs are in ${folder}`],
    }
  rmSync(folder, { recursive: true })
  return result
}

function settingsOf(env: NodeJS.ProcessEnv): Settings {
  function count(name: string, text: string): number {
    if (!/^\d{1,12}$/.test(text)) throw new Error(`${name} must be a whole number, not "${text}"`)
    return Number(text)
  }
  const setting = (name: string, usual: number): number => count(name, env[name] ?? String(usual))
  const named = env.MUSTER_SCENARIOS?.split(',')
  const seedsOf = (devices: boolean): number[] | undefined =>
    named
      ?.filter(one => one.startsWith('d') === devices)
      .map(one => count('each of MUSTER_SCENARIOS', one.replace(/^d/, '')))
  const [only, seed] = [seedsOf(false), setting('MUSTER_SEED', 1)]
  const length = Math.min(setting('MUSTER_DEVICES', env.MUSTER_NIGHTLY ? 200 : 6), 10_000)
  return {
    seed,
    devices: seedsOf(true) ?? Array.from({ length }, (_, at) => seed * 10_000 + at),
    steps: setting('MUSTER_STEPS', env.MUSTER_NIGHTLY || only ? 1500 : 30),
    only,
    labs: Math.max(1, Math.min(setting('MUSTER_LABS', 2), only?.length ?? Infinity)),
    replays: setting('MUSTER_REPLAYS', 2),
    shrinkSeconds: setting('MUSTER_SHRINK', 120),
    checkout: env.MUSTER_CHECKOUT ?? packageRoot(),
  }
}

async function work(pair: Pair, settings: Settings, tally: Tally): Promise<void> {
  const proceed = (): boolean => tally.steps < settings.steps && ++tally.steps > 0
  while (tally.steps < settings.steps && tally.scenarios < (settings.only?.length ?? Infinity)) {
    const index = tally.scenarios++
    const seed = settings.only?.[index] ?? settings.seed * 10_000 + index
    const found = await pair.play(drawScenario(seed), { quietMs, proceed })
    if (process.env.MUSTER_VERBOSE)
      console.error(`scenario ${seed}, ${tally.steps} steps: ${found.map(one => one.kind).join('; ') || 'alike'}`)
    for (const difference of found) await record(difference, pair, settings, tally)
  }
}

/** A new kind counts only if every replay shows it again, since Pacemaker's own behaviour can depend on timing. */
async function record(found: Difference, pair: Pair, settings: Settings, tally: Tally): Promise<void> {
  const { seed } = found.scenario
  const firstAt = tally.steps
  const reason = acceptedAs(found)
  const kind = reason ?? found.kind
  const replay = async (scenario: Scenario, proceed = () => true): Promise<Difference | undefined> =>
    (await pair.play(scenario, { quietMs: replayQuietMs, proceed })).find(one => one.kind === kind && !acceptedAs(one))
  let difference = found
  if (!reason && !tally.findings.has(kind)) {
    for (let round = 0; round < settings.replays; round++)
      if (!(await replay(found.scenario))) return void tally.unrepeated.push(`${kind} (scenario ${seed})`)
    const end = performance.now() + settings.shrinkSeconds * 1000
    const hasTime = (): boolean => performance.now() < end
    difference = await shrink(found, scenario => replay(scenario, hasTime), hasTime)
  }
  if (process.env.MUSTER_VERBOSE && !reason)
    console.error(
      describe(difference)
        .map(line => `  ${line}`)
        .join('\n'),
    )
  const finding = tally.findings.get(kind) ?? { difference, firstAt, seeds: [], isAccepted: reason !== undefined }
  finding.seeds.push(seed)
  tally.findings.set(kind, finding)
}

function resultOf(
  { steps, scenarios, findings, unrepeated }: Tally,
  settings: Settings,
  errors: readonly string[],
  devices: DeviceResult,
): SuiteResult {
  const all = [...findings]
  const open = all.filter(([, one]) => !one.isAccepted)
  const late = all.filter(([, one]) => one.firstAt > steps - lateSteps)
  return {
    suite: 'oracle',
    played: scenarios + settings.devices.length,
    matched:
      scenarios +
      Math.max(0, settings.devices.length - devices.failures.length) -
      errors.length -
      new Set(open.flatMap(([, one]) => one.seeds)).size,
    looks: steps,
    leftOut: [],
    told: [
      `seed ${settings.seed}, ${steps} steps: ${all.length} kinds of difference, ${all.length - open.length} of them accepted; ${late.length} first appeared in the last ${lateSteps} steps`,
      ...all.map(
        ([kind, one]) =>
          `${one.isAccepted ? 'accepted' : 'differs'}: ${kind} (first at step ${one.firstAt}; scenarios ${one.seeds.join(', ')})`,
      ),
      ...devices.told,
      ...unrepeated.map(one => `not repeated by a replay: ${one}`),
    ],
    failures: [
      ...devices.failures,
      ...errors.map(error => ({ name: 'a lab failed', lines: error.split('\n') })),
      ...open.map(([kind, { difference }]) => ({
        name: `${kind} (MUSTER_SCENARIOS=${difference.scenario.seed} plays it again)`,
        lines: describe(difference),
      })),
    ],
  }
}
