import type { Host } from '../../lab/hosts/host.ts'
import type { Scenario } from './scenario.ts'
import type { Sites } from './sites.ts'

/** The commands work without `--state` on a node that has no member, and nothing there changes the member's ticket by hand. */
async function play(sites: Sites): Promise<void> {
  const other = sites.first.find(one => one !== sites.member) as Host
  const crmTicket = '/var/lib/muster/tools/crm_ticket'
  async function type(line: string, code: number, printed: RegExp): Promise<void> {
    const [program = '', ...words] = line.split(' ')
    const exit = await other.run(...(program === 'muster' ? sites.cli : [program]), ...words)
    sites.expect(
      `${line} exits with ${code} and prints ${printed}: ${exit.output}`,
      (exit.code ?? 0) === code && printed.test(exit.output),
    )
  }
  await type('muster ticket list', 0, /^shop: 10\.\S+, term \d+.*; the lease ends in \d+ s/)
  await type('muster ticket attribute shop replica current', 0, /done/)
  await type('muster ticket attribute shop replica', 0, /^current/)
  await type('muster ticket unmanage shop', 1, /still runs/)
  await type('muster ticket revoke shop --force', 1, /a ticket member manages shop/)
  await type('muster ticket revoke shop', 0, /done/)
  await sites.until('shop has stopped', () => sites.lab.active('shop').length === 0)
  await type(`${crmTicket} -t shop --grant --force`, 1, /a ticket member manages shop/)
  await type('muster ticket grant shop', 0, /done/)
  await sites.runsAt(sites.first)

  await type('muster ticket revoke shop', 0, /done/)
  await type('muster resource disable member --wait', 0, /done/)
  await sites.until('the member counts as gone', async () =>
    /does not answer/.test((await other.run(...sites.cli, 'ticket', 'list')).output),
  )
  await type('muster ticket grant shop --force', 1, /a ticket member manages shop/)
  await sites.until(
    'the ticket is unmanaged',
    async () => (await other.run(...sites.cli, 'ticket', 'unmanage', 'shop')).ok,
  )
  await type('muster ticket grant shop', 1, /cannot tell whether another one has shop/)
  await type('muster ticket grant shop --force', 0, /done/)
  await sites.runsAt(sites.first)
  await type('muster ticket list', 0, /^shop: granted to this site; by hand/)

  // Without quorum, a revocation would be stored, and apply `loss-policy` when the others return.
  const rest = sites.first.filter(one => one !== other)
  for (const host of rest) await sites.stop(host, 'muster')
  await sites.until('the list is uncertain', async () =>
    /^shop: unknown, because/.test((await other.run(...sites.cli, 'ticket', 'list')).output),
  )
  await type('muster ticket revoke shop', 1, /shop was not revoked/)
  for (const host of rest) await sites.stackOf(host).start(host)
  await sites.until('the ticket is still granted', async () =>
    /^shop: granted to this site; by hand/.test((await other.run(...sites.cli, 'ticket', 'list')).output),
  )
  await sites.runsAt(sites.first)

  // With `loss-policy=fence`, only a clean stop spares the node.
  await type('muster ticket revoke shop', 0, /done/)
  await sites.until('shop has stopped', () => sites.lab.active('shop').length === 0)
  sites.expect('no node is fenced', sites.lab.power.fenced.size === 0)
}

export const anyNode: Scenario = { play, nodes: 3, floating: true, lossPolicy: 'fence' }
