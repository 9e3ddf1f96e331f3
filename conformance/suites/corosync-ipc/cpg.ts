import { readFileSync } from 'node:fs'
import { connectGroup } from '../../../src/client/index.ts'
import { ask } from '../../../src/runtime/control/control.ts'
import type { Status } from '../../../src/runtime/control/event-log.ts'
import type { Host } from '../../lab/hosts/host.ts'
import { Twins } from './compare.ts'
import { compiled, hexOf } from './cpg-probe.ts'
import type { Ring } from './ring.ts'
import type { Open, Scenario } from './scenario.ts'

const control = '/var/lib/muster/control'
/** As long as a name can be, not UTF-8, and with Pacemaker's NUL. */
const awkward = `${'\xff\0 n'.repeat(31)}end\0`

/** Starts a member in the background; its output is `NAME.log`. */
function member(host: Host, name: string, group: string, steps: string): Promise<void> {
  return host.daemon(name, '/run/lab/cpg-probe', hexOf(group), ...steps.split(' '))
}

async function logs(ring: Ring, host: Host, name: string, pattern: RegExp): Promise<void> {
  const found = await ring.within(120, () => pattern.test(host.log(`${name}.log`)))
  ring.expect(`${name} on ${host.name} prints ${pattern}, not:\n${host.log(`${name}.log`).slice(-400)}`, found)
}

/** corosync-cpgtool, and the events that a member gets as others join, send, leave, die and are cut off. */
async function tools(open: Open): Promise<void> {
  const twins = await Twins.open(open, 2)
  await twins.both(async ring => {
    compiled('cpg-probe', 'cpg', ring.lab.folder)
    const [one, two] = [ring.host(1), ring.host(2)]
    const joins = [
      [one, 'crmd\0'],
      [two, 'crmd\0'],
      [two, awkward],
      [one, 'crmd\0'],
      [one, 'other'],
    ] as const
    for (const [i, [host, group]] of joins.entries()) {
      await member(host, `m${i}`, group, 'verbose wait:600')
      await logs(ring, host, `m${i}`, /^members/)
    }
    await ring.prints(one, 'corosync-cpgtool -n | wc -l', /^3/)
  })
  const withoutPids = (text: string): string => text.replace(/^\t\t *\d+/gm, 'PID').replace(/,\d+,(\d+)$/gm, ',PID,$1')
  for (const flags of ['', '-e', '-n', '-d ,']) await twins.same(1, `corosync-cpgtool ${flags} | cat -v`, withoutPids)
  const visit = `/run/lab/cpg-probe ${hexOf('crmd\0')} verbose members:4 list send:2:64 receive:2 leave members:3`
  await twins.same(2, visit)
  await twins.both(async ring => {
    const [one, two] = [ring.host(1), ring.host(2)]
    await logs(ring, one, 'm0', /left 2\(2\)/)
    await one.signal('m3', 'KILL')
    await logs(ring, one, 'm0', /left 1\(5\)/)
    ring.isolate(two)
    await logs(ring, one, 'm0', /left 2\(3\).*\nring of 1\n/)
    await ring.formed([two])
    ring.heal()
    await logs(ring, one, 'm0', /joined 2\(4\)\nring of 1 2\n/)
  })
  // How many rings it takes to get there varies.
  await twins.same(1, 'uniq /var/log/m0.log')
}

/** libcpg on both kinds of node, and a client of the control socket. */
async function mixed(open: Open): Promise<void> {
  const ring = await open({
    hosts: ['muster', 'corosync', 'muster'],
    conf: { totem: { token: 10_000 } },
  })
  compiled('cpg-probe', 'cpg', ring.lab.folder)
  const sizes: number[] = []
  const client = await connectGroup({
    socket: ring.host(3).file(control),
    onEvent: event => void (event.event === 'deliver' && sizes.push(event.body.length)),
  })
  await client.join(awkward.replaceAll('\xff', '\udcff'))
  const steps = 'members:3 send:500:64 send:1:1047552 send:1:1047553 send:1:9000000 send:500:1400 receive:2006'
  for (const id of [1, 2]) await member(ring.host(id), 'large', awkward, `${steps} wait:600`)
  for (const id of [1, 2]) await logs(ring, ring.host(id), 'large', /received 2006/)
  await ring.until('the client of the control socket has all messages', () => sizes.length === 2006)
  ring.expect('it has both of 9 MB', sizes.filter(size => size === 9_000_000).length === 2)
  await client.close()
  const tooLarge = await ring.sh(ring.host(1), `/run/lab/cpg-probe ${hexOf('g')} send:1:16777217`)
  ring.expect(`a message over 16 MiB gets CS_ERR_TOO_BIG, not ${tooLarge}`, tooLarge.includes('error 26'))
  const beside = 'muster node --config /run/lab/alone.conf --state /run/alone --corosync-ipc'
  ring.lab.write('alone.conf', alone)
  await ring.prints(ring.host(2), beside, /another process serves "cmap".*stop corosync[\s\S]*exit 1/, 0)
}

const alone =
  'totem {\n version: 2\n cluster_name: alone\n transport: udpu\n interface {\n mcastport: 6000\n }\n}\n'.concat(
    'nodelist {\n node {\n nodeid: 1\n ring0_addr: 127.0.0.1\n }\n}\n',
  )

/** Clients that do not read, die, stop halfway or send nonsense. The ring must not notice. */
async function faultyClients(open: Open): Promise<string> {
  const ring = await open({ hosts: ['muster', 'muster'], conf: { totem: { token: 6000 } } })
  const [one, two] = [ring.host(1), ring.host(2)]
  compiled('cpg-probe', 'cpg', ring.lab.folder)
  compiled('qb-probe', 'qb', ring.lab.folder)
  const status = async () => (await ask(one.file(control), { do: 'status' })) as unknown as Status & IpcStatus
  const before = await status()
  await one.daemon('halfway', '/run/lab/qb-probe', 'halfway', 'cpg')
  await logs(ring, one, 'halfway', /stopped/)
  for (const service of ['cmap', 'cfg', 'cpg', 'quorum', 'votequorum']) {
    const all = ['truncated', 'oversized', 'greedy'].map(fault => `/run/lab/qb-probe ${fault} ${service}`)
    await ring.prints(one, all.join('; '), /^done\ndisconnected\nrefused: Message too long/, 0)
  }
  await member(one, 'deaf', 'g', 'verbose members:1 sleep:600')
  await logs(ring, one, 'deaf', /members/)
  await member(one, 'doomed', 'other', 'flood:600:1024')
  await member(two, 'sender', 'g', 'members:2 send:700:65536 members:1 receive:700')
  await logs(ring, one, 'muster', /disconnected cpg client with pid \d+: it has not read/)
  await one.signal('doomed', 'KILL')
  await logs(ring, two, 'sender', /received 700/)
  await ring.prints(two, 'corosync-cpgtool -n | wc -l', /^0/)
  await ring.until('no client is connected', async () => (await status()).ipc.connections === 0)
  ring.expect('the ring is the same', (await status()).ring === before.ring)
  await ring.prints(one, 'ls /dev/shm | wc -l', /^0/, 0)
  const pid = readFileSync(one.file('/run/muster.pid'), 'utf8').trim()
  const peak = Number(/VmHWM:\s*(\d+)/.exec(await ring.sh(one, `cat /proc/${pid}/status`))?.[1]) / 1024
  ring.expect(`the node stays under 400 MiB, not ${peak}`, peak < 400)
  return `at most ${Math.round(peak)} MiB`
}

interface IpcStatus {
  readonly ipc: { readonly connections: number }
}

export const cpg: readonly Scenario[] = [
  { name: 'cpg_tools', run: tools },
  { name: 'cpg_mixed', run: mixed },
  { name: 'cpg_faulty_clients', run: faultyClients },
]
