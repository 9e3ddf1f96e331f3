import { randomBytes } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { section } from '../../../src/formats/print-conf.ts'
import type { Host } from '../../lab/hosts/host.ts'
import { type Conf, confOf } from './conf.ts'
import type { Ring } from './ring.ts'
import type { Open, Scenario } from './scenario.ts'

/** op1 runs Muster and op2 corosync. */
const hosts = ['muster', 'corosync', 'nothing'] as const

export const reloads: readonly Scenario[] = [
  { name: 'cfg_nodes', run: open => nodes(open, {}) },
  { name: 'cfg_links', nightly: true, run: open => links(open, {}, false) },
  { name: 'cfg_nodes_plain', nightly: true, run: open => nodes(open, { plain: true }) },
  { name: 'cfg_nodes_udpu', nightly: true, run: open => nodes(open, { transport: 'udpu' }) },
  { name: 'cfg_nodes_running', nightly: true, run: runningNode },
  { name: 'cfg_links_replaced', nightly: true, run: open => links(open, {}, true) },
  { name: 'cfg_links_plain', nightly: true, run: open => links(open, { plain: true }, true) },
]

/** A third node is added, joins, is killed and is removed. It serves no libraries. */
async function nodes(open: Open, conf: Conf): Promise<void> {
  const ring = await open({ hosts, conf: { ...conf, nodes: [1, 2] } })
  const [muster, corosync, third] = [ring.host(1), ring.host(2), ring.host(3)]
  const expects = async (votes: number): Promise<void> => {
    for (const host of ring.others)
      await ring.prints(host, 'corosync-quorumtool -s', RegExp(`Expected votes: +${votes}`))
  }
  await reload(ring, muster, { ...conf, nodes: [1, 2, 3] })
  await expects(3)
  await third.daemon('muster', 'muster', 'node', '--id', '3')
  await ring.formed(ring.hosts)
  await ring.prints(muster, 'corosync-quorumtool -l', /3 +1 op3/)

  await ring.sh(corosync, 'corosync-cfgtool -k 3')
  await ring.until('op3 is killed', () => !third.runs('muster'))
  ring.expect(
    'op3 logs who killed it',
    third.log('muster.log').includes('killed by node 2: "Killed by corosync-cfgtool"'),
  )
  await ring.formed(ring.others)
  await reload(ring, corosync, { ...conf, nodes: [1, 2] })
  await expects(2)
  await ring.prints(muster, 'corosync-cfgtool -a 3', /Could not get node address/)

  await ring.sh(muster, 'corosync-cfgtool -k 2')
  await ring.until('corosync is killed', () => !corosync.runs('corosync'))
  ring.expect('it logs why', corosync.log('corosync.log').includes('Killed by node 1 : Killed by corosync-cfgtool'))
}

/** A node that is removed while it runs is cut off, and returns when it is listed again. */
async function runningNode(open: Open): Promise<void> {
  const ring = await open({ hosts: ['muster', 'corosync', 'muster'] })
  await reload(ring, ring.first, { nodes: [1, 2] })
  await ring.formed(ring.others)
  await ring.formed([ring.last])
  ring.expect('op3 refuses the file', ring.last.log('muster.log').includes('no longer in the nodelist'))
  await reload(ring, ring.first, { nodes: [1, 2, 3] })
  await ring.formed()
}

/** The ring stays through a new link, a new key, a refused change, a cut, and perhaps the removal of link 0. */
async function links(open: Open, conf: Conf, replaced: boolean): Promise<void> {
  const ring = await open({ hosts: hosts.slice(0, 2), conf: withLinks(conf, 1) })
  const [muster, corosync] = [ring.host(1), ring.host(2)]
  const two = withLinks(conf, 2)
  const show = async (...expected: readonly string[]): Promise<void> => {
    for (const host of ring.hosts) {
      const script = `corosync-cfgtool -sb | sed -n 's/^LINK ID \\(.\\).*/\\1:/p; s/.*status.*= n*\\(.\\).*/\\1/p' | xargs`
      await ring.prints(host, script, RegExp(`^${expected.join(' ')}\\s*$`))
    }
  }
  const ringId = async (): Promise<string> => ring.sh(corosync, 'corosync-quorumtool -s | grep "Ring ID"')
  const before = await ringId()
  const stayed = async (): Promise<void> => {
    // A reload is answered when the token has been around.
    await ring.prints(corosync, 'corosync-cfgtool -R', /Done/)
    ring.expect('the ring has stayed', (await ringId()) === before)
  }

  await reload(ring, muster, two)
  await show('0: 3', '1: 3')

  ring.configure(two.replace(/(ring1_addr: .*)2\n/, (_, start) => `${start}9\n`))
  for (const host of ring.hosts) await ring.prints(host, 'corosync-cfgtool -R', /CS_ERR_INVALID_PARAM.*exit 7/s)
  ring.expect('op1 logs the cause', /rejected: .*address of node 2 on link 1/.test(muster.log('muster.log')))
  ring.configure(two)

  if (!conf.plain) {
    const key = randomBytes(256)
    for (const host of ring.hosts) writeFileSync(host.disk('corosync/authkey'), key)
    await reload(ring, muster, two)
    await ring.until('the old key is retired', () => muster.log('muster.log').includes('only the new key'))
    await stayed()
  }

  ring.cutLink(muster, 0)
  await show('0: 1', '1: 3')
  await stayed()
  if (!replaced) return

  ring.heal()
  await show('0: 3', '1: 3')
  await reload(ring, corosync, two.replace(quickPings, '').replace(/ *ring0_addr.*\n/g, ''))
  await show('1: 3')
  await stayed()
  await ring.stop(muster)
  await ring.start(muster)
  await ring.formed()
  await reload(ring, muster, two)
  await show('0: 3', '1: 3')
  await ring.sh(muster, 'corosync-cfgtool -H')
  await ring.until('corosync logs the shutdown', () =>
    /Node 1 was shut down by sysadmin/.test(corosync.log('corosync.log')),
  )
}

/** libknet gives a new link ten times its timeout, which must still be less than the token's. */
const quickPings = section('interface', { linknumber: 0, knet_ping_interval: 200, knet_ping_timeout: 600 })

function withLinks(conf: Conf, links: 1 | 2): string {
  return confOf({ ...conf, nodes: [1, 2], links, totem: { token: 12_000 } }).replace('totem {\n', `$&${quickPings}`)
}

/** As pcs does it: the file goes to all nodes, and one of them reloads. */
async function reload(ring: Ring, host: Host, conf: Conf | string): Promise<void> {
  ring.configure(conf)
  const output = await ring.sh(host, 'corosync-cfgtool -R')
  ring.expect(`${host.name} reloads, not:\n${output}`, /Done\s*$/.test(output))
}
