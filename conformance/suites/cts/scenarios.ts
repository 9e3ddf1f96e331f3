/* Scenarios after the catalogue of Pacemaker's cts-lab, whose names they have. Each begins in whatever state the previous one has left. */

import { rmSync } from 'node:fs'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Host } from '../../lab/hosts/host.ts'
import { element, witness } from '../services/cib.ts'
import { settle } from './audit.ts'
import type { DrivenCluster } from './cluster.ts'

export type Scenario = (c: DrivenCluster, node: Host) => Promise<void>

export const scenarios: Readonly<Record<string, Scenario>> = {
  Flip: (c, node) => (c.running.has(node) ? c.leave(node) : c.join(node)),
  Restart: restart,
  async Stonithd(c, node) {
    await startAll(c)
    c.mayBeFenced.add(node)
    const origin = c.random.pick(c.hosts)
    // A node that fences itself gives no answer.
    await c
      .tool(origin, 'stonith_admin', '--reboot', node.name)
      .catch(error => origin === node || Promise.reject(error))
    await c.lose(node)
    await settle(c)
    await c.join(node)
  },
  async StartOnebyOne(c) {
    await stopAll(c)
    await oneByOne(c, host => c.join(host))
  },
  async SimulStart(c) {
    await stopAll(c)
    await startAll(c)
  },
  async SimulStop(c) {
    await startAll(c)
    await stopAll(c)
  },
  async StopOnebyOne(c) {
    await startAll(c)
    await oneByOne(c, host => c.leave(host))
  },
  async RestartOnebyOne(c) {
    await startAll(c)
    await oneByOne(c, host => restart(c, host))
  },
  async PartialStart(c, node) {
    await stopAll(c)
    await c.join(node)
    await sleep(c.random.between(0, 3000))
    await c.leave(node)
  },
  async Standby(c, node) {
    await startAll(c)
    await c.tool(node, 'crm_attribute', '-N', node.name, '-n', 'standby', '-l', 'forever', '-v', 'on')
    c.inStandby.add(node)
    await settle(c)
    await c.tool(node, 'crm_attribute', '-N', node.name, '-n', 'standby', '-l', 'forever', '-v', 'off')
    c.inStandby.clear()
  },
  MaintenanceMode: failInMaintenance,
  async ResourceRecover(c, node) {
    await startAll(c)
    const { active } = c.lab.samples.at(-1) ?? { active: {} }
    const id = c.random.pick(Object.keys(active).filter(one => !one.includes('.') && c.isActive(one, node)))
    const actions = c.watchActions()
    c.mayFail.add(id)
    if (c.random.chance(0.5)) await c.tool(node, 'crm_resource', '-F', '-r', id, '-N', node.name)
    else for (const file of [`${id}.promoted`, id]) rmSync(node.file(`/run/witness/${file}`), { force: true })
    await c.until(`${id} is started again`, () => actions().some(one => one.endsWith(` ${id} start`)))
    await settle(c)
    await c.tool(node, 'crm_resource', '--cleanup')
    c.mayFail.clear()
  },
  /** The daemon is killed. Half of the time it is started again after five seconds, as by its unit. */
  async ComponentFail(c, node) {
    await startAll(c)
    c.mayBeFenced.add(node)
    await c.signal(node, 'KILL')
    if (c.random.chance(0.5)) {
      await sleep(5000)
      c.running.delete(node)
      // The node may be fenced at this very moment.
      if (node.powered) await c.join(node).catch(error => !node.powered || Promise.reject(error))
    } else await c.lose(node)
    await settle(c)
    await c.join(node)
  },
  async Reattach(c, node) {
    await startAll(c)
    await c.tool(node, 'crm_attribute', '-t', 'rsc_defaults', '-n', 'is-managed', '-v', 'false')
    await settle(c)
    const actions = c.watchActions()
    await c.leave(...c.hosts)
    await startAll(c)
    const isConnected = async (): Promise<boolean> =>
      (await c.statusOf(node)).nodes.every(one => one.attributes?.connected === '1')
    await c.until('the pings are published again', isConnected)
    await c.tool(node, 'crm_attribute', '-t', 'rsc_defaults', '-n', 'is-managed', '-D')
    await settle(c)
    c.expect(`no action during a detached restart, but ${actions()}`, actions().length === 0)
  },
  async SpecialTest1(c, node) {
    await stopAll(c)
    c.eraseCib(node)
    await restart(c, node)
    await settle(c)
    await startAll(c)
  },
  async NearQuorumPoint(c) {
    const wanted = c.hosts.filter(() => c.random.chance(0.5))
    await Promise.all([c.leave(...c.hosts.filter(host => !wanted.includes(host))), c.join(...wanted)])
  },
  /** As in cts-lab, fencing is off for that time. No side has quorum, so that nothing may be active twice even then. */
  async SplitBrain(c, node) {
    await startAll(c)
    await c.tool(node, 'crm_attribute', '-n', 'stonith-enabled', '-v', 'false')
    const order = shuffled(c, c.hosts)
    split(c, [order.slice(0, 2), order.slice(2, 4), order.slice(4)])
    await settle(c)
    heal(c)
    await settle(c)
    await c.tool(node, 'crm_attribute', '-n', 'stonith-enabled', '-v', 'true')
  },
  async SplitFenced(c) {
    await startAll(c)
    const order = shuffled(c, c.hosts)
    const losers = order.splice(0, c.random.between(1, 2))
    for (const host of losers) c.mayBeFenced.add(host)
    split(c, [order, losers])
    for (const host of losers) await c.lose(host)
    heal(c)
    await settle(c)
    await startAll(c)
  },
  async ResyncCIB(c, node) {
    await startAll(c)
    await c.leave(node)
    c.eraseCib(node)
    await c.join(node)
  },
}

/** A new resource fails in maintenance mode. The cluster recovers it only after that has ended. */
async function failInMaintenance(c: DrivenCluster, node: Host): Promise<void> {
  const id = `guest${c.serial}`
  const location = element('rsc_location', { id: `${id}-place`, rsc: id, node: node.name, score: 'INFINITY' })
  await startAll(c)
  await c.tool(node, 'cibadmin', '-C', '-o', 'resources', '-X', witness(id))
  await c.tool(node, 'cibadmin', '-C', '-o', 'constraints', '-X', location)
  c.guests.set(id, node)
  await settle(c)
  await c.tool(node, 'crm_attribute', '-n', 'maintenance-mode', '-v', 'true')
  const actions = c.watchActions()
  c.mayFail.add(id)
  await c.tool(node, 'crm_resource', '-F', '-r', id, '-N', node.name)
  await settle(c, 'anywhere')
  await c.stays('no action runs in maintenance mode', () => actions().length === 0, 2)
  await c.tool(node, 'crm_attribute', '-n', 'maintenance-mode', '-D')
  await c.until(
    `only ${id} is restarted`,
    () => actions().join() === `${node.name} ${id} stop,${node.name} ${id} start`,
  )
  await settle(c)
  await c.tool(node, 'cibadmin', '-D', '-o', 'constraints', '-X', `<rsc_location id="${id}-place"/>`)
  await c.tool(node, 'cibadmin', '-D', '-o', 'resources', '-X', `<primitive id="${id}"/>`)
  c.guests.clear()
  await c.until(`${id} has stopped`, () => !c.isActive(id))
}

async function restart(c: DrivenCluster, node: Host): Promise<void> {
  await c.join(node)
  await settle(c)
  await c.leave(node)
  await settle(c)
  await c.join(node)
}

export async function startAll(c: DrivenCluster): Promise<void> {
  if (c.running.size === c.nodes) return
  await c.join(...c.hosts)
  await settle(c)
}

async function stopAll(c: DrivenCluster): Promise<void> {
  await c.leave(...c.hosts)
  await settle(c)
}

async function oneByOne(c: DrivenCluster, step: (host: Host) => Promise<void>): Promise<void> {
  for (const host of shuffled(c, c.hosts)) {
    await step(host)
    await settle(c)
  }
}

function split(c: DrivenCluster, sides: readonly (readonly Host[])[]): void {
  c.sides = sides.map(side => c.hosts.filter(host => side.includes(host)))
  c.lab.log(`split into ${c.sides.map(side => side.map(host => host.name).join('+')).join(', ')}`)
  c.lab.bridge.split(sides.map(side => side.map(host => host.id)))
}

function heal(c: DrivenCluster): void {
  c.sides = undefined
  c.heal()
}

export function shuffled<T>({ random }: DrivenCluster, items: readonly T[]): T[] {
  const left = [...items]
  return items.flatMap(() => left.splice(random.between(0, left.length - 1), 1))
}
