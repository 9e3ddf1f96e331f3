/* Adds a second ticket, and further kinds of orders and of `loss-policy`, to a drawn cluster. */

import type { Random } from '../../../core/random.ts'
import type { TicketConf } from '../../../formats/booth/tickets.ts'
import { type Tag, tag } from '../../../formats/cib/print-xml.ts'
import { appending, pairs, withEditedCib } from '../cib.ts'
import { mainTicket, type Setup, type SiteSetup } from '../setup.ts'

const secondTicket = 'apps'
const orderKinds = ['Mandatory', 'Mandatory', 'Optional', 'Optional', 'Serialize']

/** Gives some orders a kind or one direction, and some tickets of a promoted role `loss-policy=demote`. */
export function withKinds(r: Random, setup: Setup): Setup {
  const [hasKinds, demotes] = [r.chance(0.2), r.chance(0.5)]
  function edit({ name, attributes, children }: Tag): Tag {
    const kind =
      hasKinds &&
      name === 'rsc_order' &&
      r.pick([{ kind: r.pick(orderKinds) }, { kind: r.pick(orderKinds) }, { symmetrical: 'false' }])
    const isDemoted = demotes && attributes['rsc-role'] === 'Promoted' && attributes['loss-policy'] === 'stop'
    return tag(name, { ...attributes, ...kind, ...(isDemoted && { 'loss-policy': 'demote' }) }, children)
  }
  return { ...setup, sites: setup.sites.map(site => withEditedCib(site, edit)) }
}

/**
 * Orders a group after the first dependent of some tickets. The group may have a ticket of its own. Members that are told a stop time
 * of 0 cannot wait for it.
 */
export function withFollowers(r: Random, setup: Setup): Setup {
  const { booth } = setup
  if (!booth?.measures || booth.replicated || !r.chance(0.65)) return setup
  const few = r.between(1, 2)
  const hasTicket = !booth.manual && !booth.changes && r.chance(0.85)
  // Resources with different tickets may run at different sites, so their order is most often optional.
  const [kind, drawnTimeout] = [
    r.pick([...orderKinds, ...(hasTicket ? ['Optional', 'Optional'] : [])]),
    r.pick(hasTicket ? [5, 60, 120] : [5, 20]),
  ]
  // A stop time allows for one action in progress, so only a long group shows whether it allows for the others.
  const [size, timeout] = hasTicket && r.fork(1).chance(0.6) ? [6, 40] : [few, drawnTimeout]
  const members = Array.from({ length: size }, (_, i) => `app${i + 1}`)
  const first =
    booth.dependents.get(mainTicket) === 'Promoted'
      ? { first: 'shop-clone', 'first-action': 'promote' }
      : { first: 'shop' }
  const constraints = [
    tag('rsc_order', { id: 'apps-after-shop', ...first, then: 'apps', 'then-action': 'start', kind }),
    ...(hasTicket
      ? [tag('rsc_ticket', { id: 'needs-apps', rsc: 'apps', ticket: secondTicket, 'loss-policy': 'stop' })]
      : []),
  ]
  const group = tag(
    'group',
    { id: 'apps' },
    members.map(id => follower(id, timeout)),
  )
  const sites = setup.sites.map(
    (site): SiteSetup => withEditedCib(site, appending({ resources: [group], constraints })),
  )
  const summary = `${setup.summary}; apps after shop (${kind})${hasTicket ? ' with a second ticket' : ''}`
  if (!hasTicket) return { ...setup, sites, summary, booth: { ...booth, ordered: true } }
  const main = booth.conf.tickets[0] as TicketConf
  const second = { ...main, name: secondTicket, handler: [] }
  const more = {
    conf: { ...booth.conf, tickets: [main, second] },
    dependents: new Map([...booth.dependents, ...members.map(id => [id, 'Started'] as const)]),
    otherTickets: new Map(members.map(id => [id, secondTicket])),
  }
  return { ...setup, sites, summary, booth: { ...booth, ...more, ordered: true } }
}

function follower(id: string, timeout: number): Tag {
  return tag('primitive', { id, class: 'ocf', provider: 'simulated', type: 'Service' }, [
    pairs('instance_attributes', `${id}-own`, { service: id }),
    tag('operations', {}, [
      tag('op', { id: `${id}-0`, name: 'monitor', interval: 10 }),
      tag('op', { id: `${id}-stop`, name: 'stop', interval: 0, timeout }),
    ]),
  ])
}
