import type { Host } from '../../../lab/hosts/host.ts'
import { element, web } from '../cib.ts'
import type { Scenario } from '../scenario.ts'

/** An administrator handles a ticket with `crm_ticket`, without any member. */
export const ticketByHand: Scenario = {
  name: 'ticket_by_hand',
  nodes: [3],
  async run(c) {
    const { first, last, hosts } = c
    async function ticket(host: Host, words: string, code = 0): Promise<string> {
      const exit = await host.run(`${c.stack.tools}/crm_ticket`, '--ticket', 'shop', ...words.split(' '))
      c.expect(`crm_ticket ${words} exits with ${code}: ${exit.output}`, (exit.code ?? 0) === code)
      return exit.output.trim()
    }
    const stopped = (): Promise<void> => c.until('the service stops', () => !c.isActive('http'))
    const constraint = element('rsc_ticket', {
      id: 'site-needs-shop',
      rsc: 'site',
      ticket: 'shop',
      'loss-policy': 'stop',
    })
    await c.install({ ...web(c.nodes), constraints: [constraint] })
    await c.start(...hosts)
    await c.idle()
    await ticket(first, '--grant', 4)
    c.expect('it is revoked', /^shop\trevoked/.test(await ticket(last, '--info')))
    await ticket(first, '--grant --force')
    await c.served(last)
    await ticket(last, '--revoke', 4)

    await c.stop(first)
    await c.start(first)
    await c.idle()
    c.expect('the grant outlasts the restart of its node', (await ticket(first, '--get-attr granted')) === 'true')
    await ticket(first, '--standby')
    await stopped()
    c.expect('it is on standby', /^shop\tgranted \[standby\]/.test(await ticket(last, '--info')))
    await ticket(last, '--activate')
    await c.served()
    await ticket(last, '--revoke --force')
    await stopped()

    await ticket(last, '--grant --force')
    await c.served()
    await c.powerOff(...hosts)
    await c.start(...hosts)
    await c.idle()
    c.expect('a restart of the whole cluster ends the grant', /^shop\trevoked/.test(await ticket(first, '--info')))
    await c.stays('the service stays stopped', () => !c.isActive('http'), 3)
    return { fenced: [] }
  },
}
