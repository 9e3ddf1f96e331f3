import { watchQuorum } from '../../../src/client/index.ts'
import { addressOf } from '../../lab/bridge.ts'
import { confOf } from './conf.ts'
import { compiled, hexOf } from './cpg-probe.ts'
import { installProbe, probe } from './quorum-tools.ts'
import type { Ring } from './ring.ts'
import type { Scenario } from './scenario.ts'

const file = '/run/lab/satellites'
const state = '/var/lib/satellite'

/** op3 is satellite 101 of a ring of two, which loses quorum with either node. */
export const satellite: Scenario = {
  name: 'quorum_satellite',
  async run(open) {
    const flags = ['--corosync-ipc', '--satellites', file]
    const ring = await open({ hosts: ['nothing', 'nothing', 'nothing'], conf: { nodes: [1, 2] }, flags })
    const host = ring.last
    const shows = (pattern: RegExp) => ring.prints(host, 'corosync-quorumtool -s', pattern)
    installProbe(ring)
    ring.lab.write('satellites', `key /etc/corosync/authkey\nsatellite 101 ${addressOf(3)}:5420 1\n`)
    const options = ['--config', file, '--state', state, '--corosync-ipc']
    await host.daemon('satellite', 'muster', 'satellite', '--id', '101', ...options)
    await shows(/Quorum provider: +muster_satellite\n.*Quorate: +No\n.*exit 2/s)
    await ring.prints(host, 'corosync-cmapctl -g runtime.satellite', /\(u8\) = 1/)
    await host.daemon('events', probe, 'track')
    const seen: string[] = []
    const watch = await watchQuorum({
      socket: host.file(`${state}/control`),
      onChange: ({ quorate, members }) => seen.push(`${quorate} ${members.join()}`),
    })
    const reports = (last: string) => ring.until(`the client library reports ${last}`, () => seen.at(-1) === last)

    await ring.start(...ring.others)
    await reports('true 1,2')
    const output = await shows(/Nodes: +2\n.*Quorate: +Yes/s)
    ring.expect(`corosync-quorumtool has no complaint:\n${output}`, !/Unable|exit/.test(output))
    await ring.prints(host, `muster quorum --state ${state}`, /Quorate: +Yes\n.* 1\n +2$/ms)
    await ring.prints(host, 'corosync-quorumtool -l', /^ +1 .*\n +2/m)
    await exchange(ring)

    await ring.stop(ring.host(2))
    await reports('false 1,2')
    await shows(/Quorate: +No\n.*exit 2/s)
    if (process.env.MUSTER_NIGHTLY) {
      await ring.start(ring.host(2))
      await reports('true 1,2')
      ring.isolate(host)
      await reports('false 1,2')
      ring.heal()
      await reports('true 1,2')
    }
    await ring.prints(host, 'grep ^model1 /var/log/events.log', /nodes .* joined 1 2 left\n.*quorate 1 .*quorate 0 /s)
    await watch.close()
  },
}

/** The same satellite in corosync.conf, which op2 reads with real corosync: it is a member of the ring, and no parent. */
export const listedSatellite: Scenario = {
  name: 'listed_satellite',
  async run(open) {
    const ring = confOf({ nodes: [1, 2] }).replace(/nodeid: 2\n/, '$&satellite_capacity: 0\n')
    const section = `satellites {\nsatellite {\nnodeid: 101\nname: compute1\naddr: ${addressOf(3)}\n}\n}\n`
    const cluster = await open({ hosts: ['muster', 'corosync', 'nothing'], conf: ring + section })
    const host = cluster.last
    await cluster.prints(cluster.host(2), 'corosync -t; echo tested $?', /tested 0/)
    const options = ['--config', '/etc/corosync/corosync.conf', '--state', state, '--corosync-ipc']
    await host.daemon('satellite', 'muster', 'satellite', ...options)
    await cluster.prints(host, 'corosync-quorumtool -s', /Nodes: +2\n.*Quorate: +Yes/s)
    const keys = /nodelist.node.1.name \(str\) = op2.*runtime.satellite \(u8\) = 1.*satellite.0.nodeid \(u32\) = 101/s
    await cluster.prints(host, 'corosync-cmapctl', keys)
    await cluster.prints(host, 'corosync-cfgtool -R', /Done/)
    await cluster.prints(host, 'corosync-cfgtool -k 1', /CS_ERR_NOT_SUPPORTED/)
    await cluster.sh(host, 'corosync-cfgtool -H')
    await cluster.until('the satellite exits', () => !host.runs('satellite'))
    await cluster.until('its parent logs that', () =>
      cluster.first.log('muster.log').includes('satellite 101 has left'),
    )
  },
}

/** libcpg between the satellite and a node, with a message that is sent in fragments. */
async function exchange(ring: Ring): Promise<void> {
  compiled('cpg-probe', 'cpg', ring.lab.folder)
  const large = process.env.MUSTER_NIGHTLY ? 12_000_000 : 1_500_000
  const script = `timeout 90 /run/lab/cpg-probe ${hexOf('g\0')} members:2 send:20:100 send:1:${large} receive:42`
  const outputs = await Promise.all([ring.host(2), ring.last].map(host => ring.sh(host, script)))
  ring.expect(`both receive all messages:\n${outputs.join('\n')}`, !outputs.join().includes('exit'))
}
