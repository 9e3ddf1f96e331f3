import { setTimeout as sleep } from 'node:timers/promises'
import type { Host } from '../../lab/hosts/host.ts'
import { anyNode } from './any-node.ts'
import { outageScenarios } from './outages.ts'
import { pacemakerMembers } from './pacemaker-members.ts'
import { documented } from './page.ts'
import { registryScenarios } from './registry.ts'
import { rollingUpgrades } from './rolling-upgrade.ts'
import type { Scenario } from './scenario.ts'
import { memberState, overLease, type Sites, takeover } from './sites.ts'

const slow = `sleep ${overLease}`

async function shutdown(sites: Sites): Promise<void> {
  sites.inject('shop-stop', slow)
  await sites.a.signal('member', 'TERM')
  await sites.runsAt([sites.b])
  await sites.until('the member has exited', () => !sites.a.runs('member'))
}

async function revoke(sites: Sites): Promise<void> {
  sites.inject('shop-stop', slow)
  for (const [from, to, site] of [
    [sites.a, sites.b, [sites.b]],
    [sites.b, sites.a, sites.first],
  ] as const) {
    sites.expect('the revoke succeeds', (await sites.ticket(from, 'revoke')).ok)
    await sites.ticket(to, 'grant', '--immediate')
    await sites.runsAt(site)
  }
  sites.expect('no node is fenced', sites.lab.power.requests.length === 0)
}

async function kill(sites: Sites): Promise<void> {
  await sites.a.signal('member', 'KILL')
  await sites.runsAt([sites.b])
}

async function pause(sites: Sites): Promise<void> {
  await sites.a.signal('member', 'STOP')
  await sites.runsAt([sites.b])
  await sites.a.signal('member', 'CONT')
  await sleep(5000)
}

async function reboot(sites: Sites): Promise<void> {
  await sites.a.powerOff()
  await sites.runsAt([sites.b])
  await sites.boot(sites.a)
  await sites.stackOf(sites.a).start(sites.a)
  await sites.until('the first cluster runs again', () => sites.lab.active('other').length === 2)
  await sleep(3000)
}

/** Asks for a revoke that cannot complete, and for a grant at the other site. */
async function blockedRevoke(sites: Sites, repair: () => Promise<unknown>): Promise<void> {
  const revoked = sites.ticket(sites.a, 'revoke')
  sites.expect('the revoke waits', (await Promise.race([revoked, sleep(overLease * 1000)])) === undefined)
  sites.expect('the other site is refused', !(await sites.ticket(sites.b, 'grant', '--immediate')).ok)
  await repair()
  sites.expect('the revoke succeeds', (await revoked).ok)
  await sites.ticket(sites.b, 'grant')
  await sites.runsAt([sites.b])
}

async function nodeDies(sites: Sites): Promise<void> {
  // Fencing would take the member with it.
  sites.lab.power.unreachableFrom = sites.first
  await sites.a.signal('muster', 'KILL')
  await blockedRevoke(sites, () => sites.stackOf(sites.a).start(sites.a))
}

async function stopFails(sites: Sites): Promise<void> {
  sites.inject('shop-stop', 'exit 1')
  await blockedRevoke(sites, () => {
    sites.inject('shop-stop', '')
    return sites.cleanUp()
  })
}

async function nodeRestarts(sites: Sites): Promise<void> {
  await sites.a.signal('muster', 'TERM')
  await sites.until('the node has exited', () => !sites.a.runs('muster') && sites.lab.active('shop').length === 0)
  await sites.stackOf(sites.a).start(sites.a)
  await sites.runsAt(sites.first)
}

async function siteShutsDown(sites: Sites): Promise<void> {
  await Promise.all(['muster', 'member'].map(daemon => sites.a.signal(daemon, 'TERM')))
  await sites.runsAt([sites.b])
  await sites.until('the member has exited', () => !sites.a.runs('member'))
}

async function cutWhileBusy(sites: Sites): Promise<void> {
  sites.inject('other-start', `echo yes >/var/log/starting; sleep ${takeover + 10}`)
  await sites.a.shell('rm /run/witness/other')
  await sites.until('an unrelated resource starts', () => sites.a.log('starting'))
  sites.cut()
  await sites.runsAt([sites.b])
}

async function cutAndFenced(sites: Sites): Promise<void> {
  sites.inject('shop-stop', slow)
  sites.cut()
  await sites.runsAt([sites.b])
  sites.expect('one node is fenced', sites.lab.power.fenced.size === 1)
}

async function wipe(sites: Sites, host: Host): Promise<void> {
  await host.signal('member', 'KILL')
  await host.shell(`rm -r ${memberState}`)
  await sites.startMember(host)
}

async function ownerWiped(sites: Sites): Promise<void> {
  sites.cut()
  await wipe(sites, sites.a)
  await sites.runsAt([sites.b])
}

async function othersWiped(sites: Sites): Promise<void> {
  sites.inject('shop-stop', 'sleep 3')
  sites.cut([sites.b])
  await sleep(takeover * 1000)
  sites.cut()
  await wipe(sites, sites.arbitrator)
  await wipe(sites, sites.b)
  await sites.ticket(sites.b, 'grant')
  await sleep(takeover * 1000)
  sites.expect('members without state wait for the silent site', sites.lab.active('shop').length === 0)
  await sites.ticket(sites.b, 'grant', '--immediate')
  await sites.runsAt([sites.b])
}

const slowly = { timeout: '30s' } as const
const fenced = { nodes: 3, lossPolicy: 'fence', ...slowly } as const

export const scenarios: Readonly<Record<string, Scenario>> = {
  documented,
  any_node: anyNode,
  ...registryScenarios,
  ...outageScenarios,
  ...pacemakerMembers,
  ...rollingUpgrades,
  shutdown: { play: shutdown, ...slowly },
  revoke: { play: revoke, ...slowly },
  revoke_unfenced: { play: revoke, ...fenced },
  kill: { play: kill, nodes: 3 },
  pause: { play: pause },
  reboot: { play: reboot },
  node_dies: { play: nodeDies },
  node_of_three_dies: { play: nodeDies, nodes: 3 },
  node_restarts: { play: nodeRestarts, longLease: true },
  site_shuts_down: { play: siteShutsDown },
  stop_fails: { play: stopFails },
  cut_while_busy: { play: cutWhileBusy },
  cut_and_fenced: { play: cutAndFenced, ...fenced },
  owner_wiped: { play: ownerWiped },
  others_wiped: { play: othersWiped },
  pacemaker_shutdown: { play: shutdown, stack: 'pacemaker', ...slowly },
  pacemaker_revoke_unfenced: { play: revoke, stack: 'pacemaker', floating: true, ...fenced },
  pacemaker_kill: { play: kill, stack: 'pacemaker' },
  pacemaker_pause: { play: pause, stack: 'pacemaker' },
  pacemaker_reboot: { play: reboot, stack: 'pacemaker' },
  pacemaker_stop_fails: { play: stopFails, stack: 'pacemaker' },
  pacemaker_cut_and_fenced: { play: cutAndFenced, stack: 'pacemaker', floating: true, ...fenced },
  pacemaker_owner_wiped: { play: ownerWiped, stack: 'pacemaker' },
}
