import { setTimeout as sleep } from 'node:timers/promises'
import { random } from '../../../src/core/random.ts'
import type { Host } from '../../lab/hosts/host.ts'
import type { Scenario } from './scenario.ts'
import { floatingAddress, floatingExpire, memberState, overLease, type Sites, takeover } from './sites.ts'

/** A bid of 0 outlasts a stop that is longer than a lease; then fail-back by command and by itself. */
async function bids(sites: Sites): Promise<void> {
  const { a, b, arbitrator } = sites
  await sites.succeeds(b, 'bid', '50')
  sites.inject('shop-stop', `sleep ${overLease}`)
  await sites.succeeds(a, 'bid', '0')
  await sites.runsAt([b])
  sites.inject('shop-stop', '')
  sites.expect('a release needs a bidder', /no other site/.test((await sites.ticket(b, 'release')).output))
  await sites.succeeds(a, 'bid', '100')
  await sites.stays(overLease / 2)
  await sites.succeeds(arbitrator, 'release')
  await sites.runsAt(sites.first)
  await sites.succeeds(b, 'bid', '200', '--failback')
  await sites.runsAt([b])
  await sites.succeeds(a, 'revoke')
  sites.expect('nothing runs after the revoke', sites.lab.active('shop').length === 0)
  await sites.stays(overLease / 2)
  sites.expect('no node is fenced', sites.lab.power.requests.length === 0)
}

/** The member is killed, is moved by command, and loses its node. The service, on the last node, is never touched. */
async function memberMoves(sites: Sites): Promise<void> {
  await sites.succeeds(sites.member, 'bid', '70')
  await sites.succeeds(sites.member, 'attribute', 'state', 'in sync')
  await sites.succeeds(sites.b, 'bid', '60')
  const renewed = (): Promise<void> =>
    sites.until(
      'the member renews the lease',
      async () =>
        (await sites.status(sites.member))?.state === 'Leader' && (await sites.status(sites.member))?.committed,
    )
  const movedFrom = (host: Host): Promise<void> =>
    sites.until(`the member has left ${host.name}`, () => sites.member !== host && sites.status(sites.member))
  await sites.stays(floatingExpire + 2, async () => {
    const [first, second] = sites.first as [Host, Host]
    await first.shell(`kill -9 $(cat ${memberState}/pid)`)
    await renewed()
    await sites.stackOf(first).standby(first, first.name, true)
    await movedFrom(first)
    await renewed()
    await sites.stackOf(first).standby(first, first.name, false)
    await second.powerOff()
    await movedFrom(second)
    await renewed()
  })
  const { bid } = (await sites.status(sites.member)) ?? {}
  sites.expect('the bid has moved along', bid?.value === 70)
  const { output } = await sites.ticket(sites.member, 'attribute', 'state')
  sites.expect('so has the attribute', output.trim() === 'in sync')
  await sites.succeeds(sites.member, 'bid', '0')
  await sites.runsAt([sites.b])
}

/** Two nodes without fencing: both halves are quorate and start a member. The half with the lowest id keeps the ticket. */
async function siteSplits(sites: Sites): Promise<void> {
  const [first, second] = sites.first as [Host, Host]
  // Both halves will have the site's address: the other members keep their path to the first.
  const { output: mac } = await first.run('sh', '-c', "ip -br link show eth0 | awk '{ print $3 }'")
  for (const host of [sites.b, sites.arbitrator])
    await host.shell(`ip neigh replace ${floatingAddress} lladdr ${mac.trim()} dev eth0`)
  sites.lab.bridge.drop(first.id, second.id)
  sites.lab.bridge.drop(second.id, first.id)
  await sites.until('the other half has a member that does not act', async () =>
    /without fencing/.test((await sites.status(second))?.obstacle ?? ''),
  )
  await sites.until('shop runs in the first half alone', () => sites.lab.active('shop').join() === first.name)
  sites.expect('the other half is refused', !(await sites.ticket(second, 'grant', '--immediate')).ok)
  await sites.stays(floatingExpire + 2)
}

/** The member restarts while the stop after a bid of 0 has failed. */
async function restartsWhileReleasing(sites: Sites): Promise<void> {
  const { a, b } = sites
  sites.inject('shop-stop', 'exit 1')
  await sites.succeeds(b, 'bid', '50')
  sites.expect('--dry-run is refused', !(await sites.ticket(a, 'revoke', '--dry-run')).ok)
  await sites.stays(takeover + 3, async () => {
    await sites.succeeds(a, 'bid', '0')
    await a.signal('member', 'KILL')
    await sites.startMember(a)
  })
  sites.inject('shop-stop', '')
  await sites.cleanUp()
  await sites.runsAt([b])
}

/** The owner of a manual ticket loses its state folder. */
async function manualWiped(sites: Sites): Promise<void> {
  const { a, b } = sites
  await a.signal('member', 'KILL')
  await a.shell(`rm -r ${memberState}`)
  await sites.startMember(a)
  await sites.until(
    'it finds its grant',
    async () => (await sites.status(a))?.granted && (await sites.status(b))?.leader,
  )
  sites.expect('the other site is refused', !(await sites.ticket(b, 'grant')).ok)
  await sites.succeeds(b, 'revoke')
  await sites.succeeds(b, 'grant')
  await sites.runsAt([b])

  sites.note("both members lose their state, while the owner's node does not answer")
  await b.signal('muster', 'STOP')
  for (const host of [a, b]) await host.signal('member', 'KILL')
  for (const host of [a, b]) await host.shell(`rm -r ${memberState}`)
  for (const host of [a, b]) await sites.startMember(host)
  const { ok, output } = await sites.ticket(a, 'grant')
  sites.expect(`the other site is refused: ${output}`, !ok && output.includes('may have it'))
  await b.signal('muster', 'CONT')
  await sites.until('the owner finds its grant', async () => (await sites.status(b))?.granted)
  await sites.runsAt([b])

  sites.note('two operators grant the ticket at once')
  await sites.succeeds(b, 'revoke')
  const grants = await Promise.all([a, b].map(site => sites.ticket(site, 'grant')))
  const winners = [a, b].filter((_, i) => grants[i]?.ok)
  sites.expect(`at most one succeeds: ${grants.map(one => one.output).join(' ')}`, winners.length < 2)
  if (winners.length === 0) await sites.succeeds(a, 'grant')
  const [owner, other] = winners[0] === b ? [b, a] : [a, b]
  await sites.runsAt([owner])

  sites.note("the owner's member restarts with its state, and the ticket then moves")
  await owner.signal('member', 'KILL')
  await sites.startMember(owner)
  await sites.succeeds(owner, 'revoke')
  await sites.succeeds(other, 'grant')
  await sites.runsAt([other])
}

type Fault = (sites: Sites, host: Host) => Promise<() => Promise<unknown>>
const linkFault =
  (links: (host: Host, other: Host) => readonly (readonly [Host, Host])[]): Fault =>
  async (sites, host) => {
    for (const other of sites.lab.hosts.filter(one => one !== host))
      for (const [from, to] of links(host, other)) sites.lab.bridge.drop(from.id, to.id)
    return async () => sites.lab.bridge.heal()
  }
const signalFault =
  (signal: 'KILL' | 'TERM', wipe: boolean): Fault =>
  async (sites, host) => {
    await host.signal('member', signal)
    return async () => {
      await sites.until('the member has exited', () => !host.runs('member'))
      if (wipe) await host.shell(`rm -r ${memberState}`)
      await sites.startMember(host)
    }
  }

const faults: Readonly<Record<string, Fault>> = {
  isolated: linkFault((host, other) => [
    [host, other],
    [other, host],
  ]),
  deaf: linkFault((host, other) => [[other, host]]),
  mute: linkFault((host, other) => [[host, other]]),
  killed: signalFault('KILL', false),
  wiped: signalFault('KILL', true),
  'shut down': signalFault('TERM', false),
  paused: async (_, host) => {
    await host.signal('member', 'STOP')
    return () => host.signal('member', 'CONT')
  },
  'powered off': async (sites, host) => {
    await host.powerOff()
    return async () => {
      await sites.boot(host)
      if (host !== sites.arbitrator) await sites.stackOf(host).start(host)
      await sites.startMember(host)
    }
  },
}

/** Three faults, most of them at the owner, some in the middle of a fail-back. Stops take 2 s. */
function randomFaults(seed: number): Scenario['play'] {
  return async sites => {
    const r = random(seed)
    const both = [sites.a, sites.b]
    for (const { name } of both) sites.lab.write(`faults/shop-stop-${name}`, 'sleep 2')
    for (let round = 1; round <= 3; round++) {
      const owner = both.find(one => sites.lab.active('shop').includes(one.name)) ?? sites.a
      const other = both.find(one => one !== owner) as Host
      if (r.chance(0.5)) {
        await sites.succeeds(other, 'bid', String(round), '--failback')
        await sleep(r.between(1000, 5000))
      }
      const [name, host] = [r.pick(Object.keys(faults)), r.pick([owner, owner, owner, other, sites.arbitrator])]
      sites.lab.log(`fault: ${host.name} is ${name}`)
      const repair = await (faults[name] as Fault)(sites, host)
      await sleep(r.pick([r.between(0, takeover), takeover + 4, takeover + 4]) * 1000)
      await repair()
      await sites.runsAt(both)
    }
    const visits = sites.lab.samples.flatMap(({ active }) => active.shop ?? [])
    sites.note(`shop changed sites ${visits.filter((one, i) => i > 0 && one !== visits[i - 1]).length} times`)
  }
}

const floating = { nodes: 3, floating: true, lossPolicy: 'fence' } as const
const firstSeed = 1 + 20 * (Number(process.env.MUSTER_SEED ?? 1) - 1)

export const registryScenarios: Readonly<Record<string, Scenario>> = {
  bids: { play: bids, timeout: '30s' },
  restarts_while_releasing: { play: restartsWhileReleasing },
  manual_wiped: { play: manualWiped, manual: true },
  member_moves: { play: memberMoves, ...floating },
  site_splits: {
    play: siteSplits,
    nodes: 2,
    floating: true,
    fencing: false,
    expected: {
      firstSite: { verdict: 'rejected', cause: /once does not hold/, because: 'the site splits without fencing' },
      tickets: { verdict: 'undetermined', cause: /appears twice/, because: 'both halves run the same member' },
    },
  },
  pacemaker_bids: { play: bids, stack: 'pacemaker', timeout: '30s' },
  pacemaker_member_moves: { play: memberMoves, stack: 'pacemaker', ...floating },
  ...Object.fromEntries(
    Array.from({ length: 20 }, (_, i) => [`random_${firstSeed + i}`, { play: randomFaults(firstSeed + i) }]),
  ),
}
