import { symlinkSync } from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Host } from '../../../lab/hosts/host.ts'
import { Lab } from '../../../lab/hosts/lab.ts'
import { closeAndRecheck } from '../../../lab/hosts/recheck.ts'
import { type Driver, follow } from '../driver.ts'
import { hostNames } from '../scenario.ts'
import { type Outcome, readCall } from './compare.ts'
import { agentOf, cibWith, type DeviceScenario } from './draw.ts'

const limitMs = 120_000
const restoreMs = 2_000

/** Three members of a cluster of four nodes, which play all scenarios in turn. */
export class DeviceCluster {
  readonly #lab: Lab
  readonly #driver: Driver
  readonly #hosts: readonly Host[]
  readonly #newCalls: () => readonly string[]

  constructor(folder: string, driver: Driver, scenarios: readonly DeviceScenario[]) {
    this.#lab = new Lab(folder, hostNames.length + 1, { observed: false, release: driver.release })
    this.#driver = driver
    this.#hosts = this.#lab.hosts.slice(0, hostNames.length)
    this.#newCalls = follow(path.join(folder, 'fence-calls'))
    for (const agent of new Set(scenarios.flatMap(one => one.devices.map(agentOf))))
      if (agent !== 'fence_mock') symlinkSync('fence_mock', path.join(folder, 'sbin', agent))
  }

  async start(): Promise<void> {
    const { stack } = this.#driver
    this.#lab.write('cib.xml', cibWith({ devices: [], levels: [] }))
    for (const host of this.#hosts) {
      await host.boot()
      await stack.install(host)
    }
    await Promise.all(this.#hosts.map(host => stack.start(host)))
    await this.#until('start', async host => (await stack.status(host))?.members.length === hostNames.length)
  }

  /** Returns the failures of the recheck of Muster's traces. */
  close(): Promise<string[]> {
    return closeAndRecheck(this.#lab)
  }

  async play(scenario: DeviceScenario): Promise<readonly Outcome[]> {
    const { tool, stack } = this.#driver
    const origin = this.#hosts[0] as Host
    // No level of the last scenario must be left when the next one gets its index.
    await this.#load({ ...scenario, devices: [], levels: [] })
    await this.#load(scenario)
    const outcomes: Outcome[] = []
    for (const { option, target } of scenario.requests) {
      // Pacemaker turns from a failing `list` to `status` only for the next request, which this query makes the one below.
      if (
        stack.kind === 'pacemaker' &&
        outcomes.length === 0 &&
        scenario.devices.some(one => one.parameters.fails === 'list')
      )
        await Promise.all(this.#hosts.map(host => tool(host, ['stonith_admin', '--list', target])))
      const { ok } = await tool(origin, ['stonith_admin', option, target, '--timeout', '60'])
      // Under Muster, another member may switch a supply on after the result.
      if (option === '--reboot' && scenario.devices.some(one => one.bannedFrom.length > 0)) await sleep(restoreMs)
      outcomes.push({
        ok,
        calls: this.#newCalls()
          .map(readCall)
          .filter(one => scenario.devices.some(({ id }) => id === one.device)),
      })
    }
    return outcomes
  }

  async #load(scenario: DeviceScenario): Promise<void> {
    const { tool, stack } = this.#driver
    const [configuration = ''] = /<configuration>.*<\/configuration>/s.exec(cibWith(scenario)) ?? []
    const { ok, output } = await tool(this.#hosts[0] as Host, [
      'cibadmin',
      '-R',
      '-o',
      'configuration',
      '-X',
      configuration,
    ])
    if (!ok) throw new Error(`${stack.name} refuses scenario ${scenario.seed}: ${output}`)
    await this.#until(`register the devices of scenario ${scenario.seed}`, async host => {
      const usable = scenario.devices.filter(one => !one.disabled && !one.bannedFrom.includes(host.name))
      const registered = usable.length > 0 ? (await tool(host, ['stonith_admin', '--list-registered'])).output : ''
      return usable.every(one => registered.includes(one.id))
    })
  }

  async #until(what: string, holds: (host: Host) => Promise<boolean>): Promise<void> {
    const end = performance.now() + limitMs
    for (const host of this.#hosts)
      while (!(await holds(host))) {
        if (performance.now() > end)
          throw new Error(`${this.#driver.stack.name} does not ${what} in ${this.#lab.folder}`)
        await sleep(500)
      }
  }
}
