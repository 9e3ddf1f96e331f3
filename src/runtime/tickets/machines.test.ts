import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { outbids } from '../../../gen/ticket/bids.ts'
import type { Named } from '../../core/machine.ts'
import { rec, setOf } from '../../core/value.ts'
import { type BoothConf, readBoothConf } from '../../formats/booth/booth-conf.ts'
import { generatedMachines } from '../../spec-loader/load.ts'
import { createHost } from '../host/host.ts'
import { memberMachines, ticketNode } from './configure.ts'
import { surveyOf } from './pacemaker-status.ts'
import { printSettings, readSettings } from './settings.ts'
import { viewOf } from './view.ts'

const machines = await generatedMachines(memberMachines)
const run = { seed: 1, numRuns: 200 }

/** The member at this position in a booth.conf, with timers that never fire. */
function member(place: number, keys = '') {
  const text = `site = 10.0.0.1\nsite = 10.0.0.2\narbitrator = 10.0.0.3\nticket = shop\nacquire-after = 60\n${keys}\n`
  const conf = readBoothConf(text, 'booth.conf').conf as BoothConf
  const ids = conf.members.map(one => one.id as number)
  const mode = { keeps: 'Registry', reports: false, watches: false, floating: false } as const
  const made = ticketNode(
    name => machines.get(name) as never,
    conf,
    conf.tickets[0] as never,
    ids[place] as number,
    mode,
  )
  if ('refused' in made) throw new Error(made.refused.join())
  const sent: string[] = []
  const idle = () => undefined
  const send = (_: number, { kind }: Named) => void sent.push(kind)
  const ports = {
    now: () => 0,
    send,
    after: () => idle,
    choose: Math.min,
    save: idle,
    observe: idle,
    record: undefined,
  }
  const host = createHost(made.node, ports, { incarnation: 0, changes: false, onHalt: idle })
  host.start()
  return {
    host,
    sent,
    ids,
    first: ids[0] as number,
    sendSignal: (signal: object) => host.sendSignal(rec(signal) as Named),
  }
}

test.each([
  { kind: 'VoteFor', leader: null, term: 3, offer: null },
  { kind: 'Revoke', term: 3, drained: true },
])('a late heartbeat and $kind of an earlier term do not end the promise of a later one', late => {
  const { host, first } = member(2)
  for (const term of [4, 3]) host.deliver(first, rec({ kind: 'Heartbeat', term, validFor: 600_000, round: 1 }))
  host.deliver(first, rec(late))
  expect(viewOf(host).owners).toEqual([first])
})

test.each([
  ['manual state eq ready', undefined, false],
  ['manual state eq ready', 'ready', true],
  ['manual state ne behind', undefined, true],
  ['manual state ne behind', 'behind', false],
  ['auto state eq ready', undefined, true],
])('with attr-prereq = %s and the attribute %s, a grant goes to an election: %s', (rule, value, stands) => {
  const { sendSignal, sent } = member(0, `attr-prereq = ${rule}`)
  sendSignal({ kind: 'SetAttribute', name: 'state', value: value ?? null })
  sendSignal({ kind: 'GrantTicket', immediate: true })
  expect(sent.includes('RequestVote')).toBe(stands)
})

/** The first site after an election that only the arbitrator has answered. */
function elected(blank: boolean) {
  const site = member(0)
  const { host, sendSignal, ids, first } = site
  sendSignal({ kind: 'GrantTicket', immediate: !blank })
  host.deliver(ids[2], rec({ kind: 'VoteFor', leader: first, term: 0, offer: null }))
  host.fire('Ticket', rec({ kind: 'again' }))
  host.deliver(
    ids[2],
    rec({ kind: 'Ack', request: 'OfHeartbeat', leader: first, term: 0, round: 1, blank, offer: null }),
  )
  return site
}

test('an owner continues in a later term when a member has stored its term as revoked', () => {
  const { host, ids, sent } = elected(false)
  sent.length = 0
  host.deliver(ids[1], rec({ kind: 'Rejected', result: 'TermOutdated', leader: null, term: 4, validFor: 0 }))
  expect([viewOf(host).term, viewOf(host).granted, sent]).toEqual([5, true, ['Heartbeat', 'Heartbeat']])
})

test('a grant that waits names the site that has not answered', () => {
  const { host, ids } = elected(true)
  expect([viewOf(host).granted, viewOf(host).unanswered]).toEqual([false, [ids[1]]])
})

test('of two sites with bids above 0 exactly one outbids the other: by value, nodes, then position', async () => {
  const offer = fc.tuple(fc.integer({ min: 1, max: 3 }), fc.integer({ min: 1, max: 3 }))
  const of = ([value, nodes]: [number, number]) => rec({ value, failback: false, nodes })
  await fc.assert(
    fc.property(offer, offer, (a, b) => {
      expect(outbids(of(a), of(b), true)).toBe(a[0] * 10 + a[1] >= b[0] * 10 + b[1])
      expect(outbids(of(b), of(a), false)).toBe(!outbids(of(a), of(b), true))
    }),
    run,
  )
})

test('the settings of a floating member are read as they were written', async () => {
  await fc.assert(
    fc.property(fc.nat(), fc.boolean(), fc.string(), fc.string(), (value, failback, name, text) => {
      const { host, sendSignal } = member(0)
      sendSignal({ kind: 'SetBid', bid: rec({ value, failback }) })
      sendSignal({ kind: 'SetAttribute', name, value: text })
      expect(readSettings(printSettings(viewOf(host)))).toMatchObject({
        bid: { value, failback },
        attributes: [[name, text]],
      })
    }),
    { ...run, numRuns: 30 },
  )
})

test('any other value of a field is refused by name', async () => {
  const field = fc.constantFrom('bid', 'attributes', 'revoked', 'revoking', 'inUse', 'lastOwned', 'granted')
  const wrong = fc.oneof(fc.string(), fc.constantFrom(null, -1, 0.5, false, [1], { value: -1, failback: true }))
  await fc.assert(
    fc.property(field, wrong, (name, value) => {
      expect(() => readSettings(JSON.stringify({ [name]: value }))).toThrow(`its field ${name}`)
    }),
    run,
  )
})

test("Pacemaker's CIB gives the partition, and what is left of each grant", () => {
  const xml = `<cib have-quorum="1"><configuration>
    <crm_config><cluster_property_set id="o"><nvpair id="s" name="stonith-enabled" value="false"/></cluster_property_set>
      <cluster_property_set id="muster-tickets"><nvpair id="t" name="ticket-a" value="{}"/></cluster_property_set></crm_config>
    <nodes><node id="1"/><node id="2"/><node id="3"/></nodes></configuration>
    <status><node_state id="1" in_ccm="true"/><node_state id="2" in_ccm="1700000000"/><node_state id="3" in_ccm="false"/>
      <tickets><ticket_state id="a" granted="true" expires="12"/><ticket_state id="b" granted="true"/>
        <ticket_state id="c" granted="false" expires="12"/></tickets></status></cib>`
  expect(surveyOf(xml, 10_000, false)).toEqual({
    partition: rec({
      members: setOf([1, 2]),
      configured: setOf([1, 2, 3]),
      quorate: true,
      fencing: false,
      needsQuorum: true,
      maintenance: false,
    }),
    grants: { a: 2000, b: 0 },
    properties: { 'ticket-a': '{}' },
  })
})
