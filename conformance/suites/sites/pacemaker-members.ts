import { cpSync } from 'node:fs'
import type { Scenario } from './scenario.ts'
import { memberState, overLease, type Sites } from './sites.ts'

/** Pacemaker would keep the grant if the machine of a fixed member failed, so such a site takes none. */
async function fixedAmongSeveral(sites: Sites): Promise<void> {
  const { a, b, arbitrator, lab } = sites
  for (const host of lab.hosts) await sites.boot(host)
  await sites.startClusters()
  await sites.until('both clusters run', () => lab.active('other').length === 2)
  for (const host of [b, arbitrator, a]) await sites.startMember(host)
  const { ok, output } = await sites.ticket(a, 'grant')
  sites.expect(`the grant is refused: ${output}`, !ok && output.includes('needs a floating member'))
  await sites.succeeds(b, 'grant')
  await sites.runsAt([b])
  await sites.stop(b, 'member')
  await sites.until('shop has stopped', () => lab.active('shop').length === 0)
  await sites.stays(overLease)
}

/** A member prefers the state folder of a Muster node, until `--ticket-command` names Pacemaker's tool. */
async function besideFormerNode(sites: Sites): Promise<void> {
  const { a, b } = sites
  await sites.stop(a, 'member')
  await sites.runsAt([b])
  await sites.stop(b, 'member')
  await sites.stop(b, 'muster')
  cpSync(b.file('/var/lib/muster'), a.file('/var/lib/muster'), { recursive: true })
  await sites.startMember(a)
  await sites.stays(overLease)
  await sites.stop(a, 'member')
  const options = ['--config', '/run/lab/booth.conf', '--state', memberState, '--ticket-command', 'crm_ticket']
  await sites.awaitMember(a, ...sites.cli, 'node', ...options)
  await sites.runsAt([a])
}

/** The steps of the changelog for the member of a Pacemaker site. */
export const pacemakerMembers: Readonly<Record<string, Scenario>> = {
  pacemaker_fixed_among_several: { play: fixedAmongSeveral, stack: 'pacemaker', nodes: 2, bare: true },
  pacemaker_beside_former_node: { play: besideFormerNode, stack: 'pacemaker' },
}
