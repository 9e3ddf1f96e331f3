import { symlinkSync } from 'node:fs'
import path from 'node:path'
import type { Host } from '../../lab/hosts/host.ts'
import { ownPrograms } from '../agents/shell.ts'
import type { Scenario } from './scenario.ts'
import { floatingAddress, floatingExpire, overLease, type Sites, takeover } from './sites.ts'

async function maintenance(sites: Sites, value: 'on' | 'off', host: Host = sites.a): Promise<void> {
  const command = sites.runsFirstRelease(host) ? ['resources', '--maintenance'] : ['maintenance']
  const change = () => host.run(...sites.cliOf(host), ...command, value, '--state', '/var/lib/muster')
  await sites.until(`maintenance is ${value}`, async () => (await change()).ok)
}

/** The owner is cut off in maintenance mode, and loses its power. Only the operator's word moves the ticket. */
async function maintenanceHolds(sites: Sites): Promise<void> {
  const { a, b } = sites
  await maintenance(sites, 'on')
  await sites.stays(takeover, async () => sites.cut())
  sites.expect('the owner keeps its grant', (await sites.status(a))?.committed === true)
  sites.expect('the other site knows of the hold', Boolean((await sites.status(b))?.heldBy))
  await a.powerOff()
  await sites.succeeds(b, 'confirm')
  await sites.runsAt([b])
}

/** Without a majority, the owner can neither begin maintenance nor lengthen a stop. */
async function changesWithoutMajority(sites: Sites): Promise<void> {
  sites.cut()
  for (const line of ['maintenance on', 'resource meta shop is-managed=false', 'property set transition-delay=1h']) {
    const { ok, output } = await sites.a.run(...sites.cli, ...line.split(' '))
    sites.expect(`${line} is refused: ${output}`, !ok && /no majority of the members/.test(output))
  }
  await sites.runsAt([sites.b])
}

/** The owner's node and member are stopped in maintenance mode. */
async function shutdownInMaintenance(sites: Sites): Promise<void> {
  const { a } = sites
  await maintenance(sites, 'on')
  await sites.stays(overLease, async () => {
    await sites.stop(a, 'muster')
    await sites.stop(a, 'member')
    await sites.stays(takeover)
    await sites.stackOf(a).start(a)
    await sites.startMember(a)
    await sites.until('the cluster has the ticket again', async () => (await sites.status(a))?.committed)
    await maintenance(sites, 'off')
  })
  await a.powerOff()
  await sites.runsAt([sites.b])
}

/** The first site's nodes stop in maintenance mode, without fencing. Its floating member keeps running. */
async function floatingInMaintenance(sites: Sites): Promise<void> {
  await maintenance(sites, 'on')
  await sites.stays(floatingExpire + takeover, async () => {
    for (const host of sites.first) await sites.stop(host, 'muster')
  })
}

/** The steps for two sites under "Upgrading" in the manual, with pauses longer than a lease. */
async function upgradeSteps(sites: Sites): Promise<void> {
  const { a, b, arbitrator } = sites
  await sites.stays(3, async () => {
    await sites.stop(b, 'member')
    await maintenance(sites, 'on')
    await sites.stop(a, 'muster')
    await a.signal('member', 'TERM')
    await sites.until('the member waits or exits', async () => !a.runs('member') || (await sites.status(a))?.releasing)
    if (a.runs('member')) await sites.stop(a, 'member')
    await sites.stop(arbitrator, 'member')
    await sites.stays(takeover)
    for (const host of [a, arbitrator]) sites.upgrade(host)
    await sites.startMember(arbitrator)
    await sites.stackOf(a).start(a)
    await sites.startMember(a)
    await sites.until('the cluster has the ticket again', async () => (await sites.status(a))?.committed)
    await maintenance(sites, 'off')
    await maintenance(sites, 'on', b)
    await sites.stop(b, 'muster')
    sites.upgrade(b)
    await sites.stackOf(b).start(b)
    await maintenance(sites, 'off', b)
    await sites.startMember(b)
  })
  for (const host of [a, b])
    sites.expect(`no resource on ${host.name} was stopped`, !host.log('agent-calls').includes('\tstop\t'))
  await a.powerOff()
  await sites.runsAt([b])
}

async function missedRevoke(sites: Sites): Promise<void> {
  const { a, b } = sites
  await b.signal('member', 'KILL')
  await sites.succeeds(a, 'revoke')
  await sites.startMember(b)
  await sites.until('the other site knows of the revoke', async () => (await sites.status(b))?.revoked)
  await sites.succeeds(a, 'grant')
  await sites.until('the other site follows the owner', async () => (await sites.status(b))?.leader)
  await a.powerOff()
  await sites.runsAt([b])
}

async function rebootWithoutNode(sites: Sites): Promise<void> {
  await sites.a.powerOff()
  await sites.boot(sites.a)
  await sites.startMember(sites.a)
  await sites.runsAt([sites.b])
}

async function clusterShutDown(sites: Sites): Promise<void> {
  await sites.stop(sites.a, 'muster')
  await sites.runsAt([sites.b])
}

/** The member is created as the manual says for pcs: the agent is linked, Muster's tools are installed, and pcs adds the group. */
async function memberByPcs(sites: Sites): Promise<void> {
  const { a, lab } = sites
  const commands = [
    `pcs resource create site-address ocf:heartbeat:IPaddr2 ip=${floatingAddress} --group ticket`,
    'pcs resource create site-member ocf:muster:TicketMember config=/run/lab/booth.conf --group ticket',
  ]
  await sites.setUp(async () => {
    symlinkSync(sites.memberAgent, path.join(lab.folder, 'ocf/muster/TicketMember'))
    await a.shell(ownPrograms)
    await a.shell('"$@"', ...sites.cli, 'tools', 'install')
    for (const line of commands) {
      const { ok, output } = await a.run('bash', '-c', `cd /run; ${line} </dev/null`)
      sites.expect(`${line} succeeds: ${output}`, ok)
    }
  })
}

/** Sites whose member is there while their cluster is not, and the reverse. */
export const outageScenarios: Readonly<Record<string, Scenario>> = {
  maintenance_holds: { play: maintenanceHolds },
  changes_without_majority: { play: changesWithoutMajority, longLease: true },
  shutdown_in_maintenance: { play: shutdownInMaintenance },
  floating_in_maintenance: { play: floatingInMaintenance, floating: true, nodes: 2, fencing: false },
  upgrade_steps: { play: upgradeSteps },
  upgrade_from_dc21f0e0: { play: upgradeSteps, earlier: 'dc21f0e0' },
  missed_revoke: { play: missedRevoke },
  reboot_without_node: { play: rebootWithoutNode },
  cluster_shut_down: { play: clusterShutDown },
  member_by_pcs: { play: memberByPcs, floating: true, memberByHand: true, bare: true },
  pacemaker_reboot_without_node: { play: rebootWithoutNode, stack: 'pacemaker' },
}
