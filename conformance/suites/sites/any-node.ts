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
  // With `loss-policy=fence`, only a clean stop spares the node.
  await type('muster ticket revoke shop', 0, /done/)
  await sites.until('shop has stopped', () => sites.lab.active('shop').length === 0)
  sites.expect('no node is fenced', sites.lab.power.fenced.size === 0)

  // A node without quorum cannot know whether the others have granted it since. It must not store a revocation.
  for (const host of sites.first.filter(one => one !== other)) await sites.stop(host, 'muster')
  await sites.until('the node has settled without quorum', async () =>
    /no quorum\./.test((await other.run(...sites.cli, 'ticket', 'revoke', 'shop')).output),
  )
  await type('muster ticket revoke shop', 1, /has no quorum.*--force revokes it/)
  await type('muster ticket list', 0, /^shop: unknown, because/)
}

export const anyNode: Scenario = { play, nodes: 3, floating: true, lossPolicy: 'fence' }
