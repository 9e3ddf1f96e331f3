import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { loadCorosyncConf } from '../../../src/advise/corosync/file.ts'
import { until } from '../../../src/launch/until.ts'
import { configureNode } from '../../../src/runtime/control/configure.ts'
import { realClock } from '../../../src/runtime/host/clock.ts'
import type { AgentSystem } from '../../../src/runtime/resources/agents/program.ts'
import type { ResourcesStatus } from '../../../src/runtime/resources/status/status.ts'
import { withKey } from '../../../src/runtime/satellites/listing.ts'
import { type SatelliteLive, satelliteConfig, startSatellite } from '../../../src/runtime/satellites/satellite-live.ts'
import { satellitesIn } from '../../../src/runtime/satellites/satellites-file.ts'
import { parentMachine, remoteStack } from '../../../src/spec-loader/stacks.ts'
import { satelliteIds } from '../../suites/satellites/conf.ts'
import { createFleet, type Fleet } from '../../suites/satellites/fleet.ts'
import { type Line, parents } from './rig.ts'

type Calls = Record<string, number>
const timeoutMs = 300_000

/** Runs a clone on an eighth of the satellites through a rolling restart. They run in this process, with a stub agent. */
export async function resources(line: Line, all: number): Promise<void> {
  const ids = satelliteIds(Math.round(all / 8))
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-bench-'))
  const cib = path.join(folder, 'cib.xml')
  writeFileSync(cib, cibOf(ids))
  const calls: Calls = { start: 0, stop: 0 }
  let fencings = 0
  const fleet = createFleet({
    folder,
    ring: parents,
    satellites: ids,
    more: ['--cib', cib],
    log: (_, text) => void (/ of \S+ by power/.test(text) && fencings++),
  })
  const satellites = await startSatellites(fleet, folder, ids, calls)
  const seconds = (since: number) => `${((performance.now() - since) / 1000).toFixed(1)} s`
  try {
    const began = performance.now()
    await Promise.all(fleet.nodes.map(node => node.start()))
    await settled(fleet, ids.length)
    line(`a clone on ${ids.length} satellites: started`, `${seconds(began)} after the parents`)
    const [rolling, rings] = [performance.now(), fleet.rings.size]
    for (const node of fleet.nodes) {
      await node.ask({ do: 'stop' })
      if (!(await until(() => !node.up(), timeoutMs))) throw new Error(`node ${node.id} does not stop`)
      await node.start()
      await settled(fleet, ids.length)
    }
    line('a rolling restart of all parents', `${seconds(rolling)}, ${fleet.rings.size - rings} rings`)
    line('on the satellites in all', `${calls.start} starts, ${calls.stop} stops; ${fencings} fencings`)
    if (calls.start !== ids.length || calls.stop !== 0 || fencings > 0) throw new Error('the clone was touched')
  } finally {
    await Promise.all(fleet.nodes.map(node => node.kill()))
    // A second stop does not wait for a parent.
    for (const one of [...satellites, ...satellites]) one.stop()
    await Promise.all(satellites.map(one => one.ended))
    rmSync(folder, { recursive: true })
  }
}

async function settled({ nodes }: Fleet, count: number): Promise<void> {
  for (const end = performance.now() + timeoutMs; performance.now() < end;) {
    await new Promise(resolve => setTimeout(resolve, 1000))
    const status = (await nodes[0]?.ask({ do: 'resources' }).catch(() => undefined)) as ResourcesStatus | undefined
    const active = status?.resources.find(one => one.name === 'nova')?.on.length
    if (status?.settled && active === count && status.nodes.every(one => one.is === 'online')) return
  }
  throw new Error('the cluster does not settle')
}

async function startSatellites(
  { config }: Fleet,
  folder: string,
  ids: readonly number[],
  calls: Calls,
): Promise<SatelliteLive[]> {
  const { conf } = await loadCorosyncConf(config, 'Muster')
  if (!conf) throw new Error(`${config} has errors`)
  const [listing, stack, parent] = [withKey(satellitesIn(conf)), await remoteStack(), await parentMachine(true)]
  const started: SatelliteLive[] = []
  for (const id of ids) {
    const made = configureNode(stack, id, satelliteConfig)
    if ('refused' in made) throw new Error(made.refused.join('; '))
    const own = { folder: path.join(folder, String(id)), seed: id, agents: countingAgent(calls) }
    started.push(await startSatellite({ node: made.node, parent, listing, log: () => undefined, ...own }))
  }
  return started
}

function countingAgent(calls: Calls): AgentSystem {
  let active = false
  return {
    clock: realClock,
    random: Math.random,
    cores: 1,
    writePidFile: () => undefined,
    openInFlight: () => ({ orphans: [], record: () => ({ spawned: () => () => undefined, abandon: () => undefined }) }),
    find: ([root = ''], ...names) => ({ root, file: [root, ...names].join('/') }),
    spawn: async ({ args: [task = ''] }) => {
      calls[task] = (calls[task] ?? 0) + 1
      if (task === 'start' || task === 'stop') active = task === 'start'
      return { kind: 'exited', code: task === 'monitor' && !active ? 7 : 0, output: '', errors: '' }
    },
  }
}

function cibOf(ids: readonly number[]): string {
  return `<cib><configuration>
<nodes>${ids.map(id => `<node id="${id}" uname="sat${id}" type="remote"/>`).join('\n')}</nodes>
<resources>
  <primitive id="power" class="stonith" type="fence_muster"/>
  <clone id="nova-clone"><primitive id="nova" class="ocf" provider="heartbeat" type="Dummy">
    <operations><op id="nova-monitor" name="monitor" interval="10s"/></operations>
  </primitive></clone>
</resources>
<constraints><rsc_location id="compute" rsc="nova-clone" resource-discovery="exclusive">
  <rule id="remote" score="0"><expression id="kind" attribute="#kind" operation="eq" value="remote"/></rule>
</rsc_location></constraints>
</configuration></cib>`
}
