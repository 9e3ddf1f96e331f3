import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { inLabs } from '../../services/lab-suite.ts'
import type { SuiteResult } from '../../suite.ts'
import { musterDriver, pacemakerDriver } from '../driver.ts'
import { acceptedAs } from './accepted.ts'
import { DeviceCluster } from './cluster.ts'
import { differenceOf, nameOf, type Outcome } from './compare.ts'
import { agentOf, type DeviceScenario, drawDevices } from './draw.ts'

type Failure = SuiteResult['failures'][number]

export interface DeviceResult {
  readonly failures: readonly Failure[]
  readonly told: readonly string[]
}

/** Plays the fence devices of these seeds on both stacks, and compares what their agents get. */
export async function playDevices(seeds: readonly number[], folder: string, checkout: string): Promise<DeviceResult> {
  if (seeds.length === 0) return { failures: [], told: [] }
  const scenarios = seeds.map(drawDevices)
  const clusters = [musterDriver(checkout), pacemakerDriver(13)].map(
    driver => new DeviceCluster(path.join(folder, `devices-${driver.stack.name}`), driver, scenarios),
  )
  const outcomes = new Map(clusters.map(one => [one, [] as (readonly Outcome[])[]]))
  const failures: Failure[] = []
  await inLabs(clusters, clusters.length, async cluster => {
    try {
      await cluster.start()
      for (const scenario of scenarios) outcomes.get(cluster)?.push(await cluster.play(scenario))
    } catch (error) {
      failures.push({ name: 'a lab with fence devices failed', lines: [(error as Error).message] })
    }
    const lines = await cluster.close()
    if (lines.length > 0) failures.push({ name: 'the traces with fence devices', lines })
  })
  const [ours = [], theirs = []] = outcomes.values()
  writeFileSync(path.join(folder, 'devices.json'), JSON.stringify({ scenarios, ours, theirs }))
  const compared = compareAll(scenarios, ours, theirs)
  return { ...compared, failures: [...failures, ...compared.failures] }
}

type Played = readonly (readonly Outcome[])[]

function compareAll(scenarios: readonly DeviceScenario[], ours: Played, theirs: Played): DeviceResult {
  const failures: Failure[] = []
  let alike = 0
  const accepted = new Map<string, number>()
  for (const [at, scenario] of scenarios.entries())
    for (const [step, request] of scenario.requests.entries()) {
      const [our, their] = [ours[at]?.[step], theirs[at]?.[step]]
      if (!our || !their) break
      const difference = differenceOf(scenario, request, our, their)
      const reason = difference === 'the calls differ' && acceptedAs(scenario, request, our, their)
      if (difference === undefined) alike++
      else if (reason) accepted.set(reason, (accepted.get(reason) ?? 0) + 1)
      else
        failures.push({
          name: `${request.option} ${request.target}: ${difference} (MUSTER_SCENARIOS=d${scenario.seed} plays it again)`,
          lines: [...describe(scenario), `Muster: ${callsText(our)}`, `Pacemaker: ${callsText(their)}`],
        })
    }
  return {
    failures,
    told: [
      `${scenarios.length} scenarios with fence devices: ${alike} requests are alike`,
      ...[...accepted].map(([reason, count]) => `accepted: ${reason} (${count} requests)`),
    ],
  }
}

function describe({ devices, levels }: DeviceScenario): readonly string[] {
  const lines = devices.map(one => {
    const pairs = Object.entries(one.parameters).filter(([name]) => !/^label$|_retries$/.test(name))
    const bans = one.disabled ? ['disabled'] : one.bannedFrom.map(node => `not on ${node}`)
    return `${one.id}: ${[agentOf(one), ...pairs.map(pair => pair.join('=')), ...bans].join(', ')}`
  })
  return [...lines, `levels: ${levels.join('; ') || 'none'}`]
}

function callsText({ calls }: Outcome): string {
  return calls.map(one => `${nameOf(one)} on ${one.host}${one.succeeded ? '' : ' fails'}`).join(', ')
}
