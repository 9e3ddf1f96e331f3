import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { recheckFiles, recheckStores } from '../../lab/recheck.ts'
import type { SuiteResult } from '../suite.ts'
import { commands } from './commands.ts'
import { type FleetConf, satelliteIds } from './conf.ts'
import { startCrowd } from './crowd.ts'
import { allParentsRestart, parentIsKilled } from './failures.ts'
import { type Fixture, group, settled, waitFor } from './fixture.ts'
import { createFleet } from './fleet.ts'
import { listen } from './listener.ts'
import { comesAndGoes } from './reload.ts'

const conf: FleetConf = {
  ring: [1, 2, 3, 4],
  satellites: satelliteIds(48),
  capacities: { 1: 30, 2: 30, 3: 30, 4: 0 },
  token: Number(process.env.MUSTER_TOKEN ?? 3_000),
}

const scenarios: Readonly<Record<string, (fixture: Fixture) => Promise<void>>> = {
  'move, drain and rebalance': commands,
  'a satellite comes and goes by reload': comesAndGoes,
  'a parent is killed': parentIsKilled,
  'all parents restart': allParentsRestart,
}

/** Ring nodes as processes, and their satellites in this one, on loopback. At the end all traces are checked. */
export async function satellitesLive(): Promise<SuiteResult> {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-satellites-'))
  const [told, log] = [[] as string[], [] as string[]]
  const problems = new Map<string, string[]>()
  let [name, looks, played] = ['the start', 0, 0]
  const expect = (holds: boolean, what: string) => {
    looks++
    if (!holds) problems.set(name, [...(problems.get(name) ?? []), what])
  }
  const fleet = createFleet({
    ...conf,
    folder,
    traces: true,
    more: ['--metrics', '0'],
    log: (_, line) => log.push(line),
  })
  const groups = Object.fromEntries(conf.satellites.map(id => [id, group]))
  const crowd = await startCrowd({ config: fleet.config, folder, ids: conf.satellites, groups, traces: true })
  try {
    await Promise.all(fleet.nodes.map(node => node.start()))
    await settled({ fleet, crowd, conf })
    const observer = await listen(fleet.socketOf(4), group)
    await waitFor('all see all members', async () =>
      [observer.members, ...Object.values(await crowd.members())].every(count => count === conf.satellites.length + 1),
    )
    for (const [next, scenario] of Object.entries(scenarios)) {
      name = next
      played++
      await scenario({ conf, fleet, crowd, observer, expect, note: line => told.push(`${name}: ${line}`) })
    }
  } catch (error) {
    expect(false, (error as Error).message)
  } finally {
    await crowd.stop()
    await Promise.all(fleet.nodes.map(node => node.stop()))
  }
  name = 'the traces'
  const traces = readdirSync(folder).flatMap(file => (file.endsWith('.jsonl') ? [path.join(folder, file)] : []))
  // The satellites in this process have trace files only.
  const rechecked = [...(await recheckFiles(traces)), ...(await recheckStores([folder]))]
  expect(rechecked.length === 0, rechecked.join('\n'))
  if (problems.size === 0) rmSync(folder, { recursive: true })
  else {
    writeFileSync(path.join(folder, 'nodes.log'), log.join('\n'))
    told.push(`traces and logs are in ${folder}`)
  }
  const failures = [...problems].map(([name, lines]) => ({ name, lines: lines.slice(0, 20) }))
  const all = Math.max(played, 1) + 1
  return { suite: 'satellites', matched: all - failures.length, played: all, looks, failures, leftOut: [], told }
}
