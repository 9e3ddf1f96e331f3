import { mkdirSync, readFileSync } from 'node:fs'
import { addressOf } from '../../lab/bridge.ts'
import type { Host } from '../../lab/hosts/host.ts'
import { power, witness } from '../services/cib.ts'
import type { Cluster } from '../services/cluster.ts'
import type { Scenario } from '../services/scenario.ts'
import { prints, undisturbed } from './expectations.ts'

const conf = '/etc/corosync/corosync.conf'

/** Checks src/docs/install.md and nodes.md: the hosts start empty, and get only what `muster setup` writes and prints. */
export const setups: readonly Scenario[] = [
  {
    name: 'setup',
    nodes: [3],
    service: 'db',
    async run(c) {
      const [first, second, third] = c.hosts as [Host, Host, Host]
      await emptyHosts(c)
      await setUp(c, first, `--name shop ${nodeOf(first)} ${nodeOf(second)}`, 'muster fence reboot')
      await c.idle([first, second])
      await c.active('db', first, second)
      await first.shell(`sed -i '1i # Maintained by the shop team.' ${conf}`)
      let unchanged = undisturbed(c)

      await setUp(c, first, `add ${nodeOf(third)}`)
      await c.idle()
      await everywhere(c, c.hosts, /Expected votes: +3[\s\S]*Quorum: +2 *\nFlags: +Quorate *$/m)
      await prints(c, third, `head -1 ${conf}`, /shop team/)
      unchanged()

      const leaving = c.isActive('db', first) ? first : second
      const rest = c.hosts.filter(host => host !== leaving)
      await setUp(c, third, `remove ${leaving.name}`)
      await c.active('db', ...rest)
      await c.idle(rest)
      unchanged = undisturbed(c)
      await everywhere(c, rest, /Expected votes: +2[\s\S]*Flags: +2Node Quorate/)
      await prints(c, third, `muster cib export | grep -c 'uname="${leaving.name}"'`, /^0$/)
      unchanged()

      const [lost, survivor] = c.isActive('db', third) ? [third, rest[0] as Host] : [rest[0] as Host, third]
      await c.powerOff(lost)
      await c.fenced(lost)
      await c.active('db', survivor)
      return { fenced: [lost] }
    },
  },
  {
    name: 'setup_single',
    nodes: [2],
    service: 'db',
    async run(c) {
      await emptyHosts(c)
      await setUp(c, c.first, nodeOf(c.first))
      await c.active('db', c.first)
      const unchanged = undisturbed(c)
      await setUp(c, c.first, `add ${nodeOf(c.last)}`)
      await c.idle()
      await everywhere(c, c.hosts, /Expected votes: +2[\s\S]*Flags: +2Node Quorate/)
      await setUp(c, c.first, `remove ${c.last.name}`)
      await c.idle([c.first])
      await everywhere(c, [c.first], /Expected votes: +1[\s\S]*Flags: +Quorate/)
      unchanged()
      return { fenced: [] }
    },
  },
  {
    name: 'setup_elsewhere',
    nodes: [3],
    service: 'db',
    async run(c) {
      await emptyHosts(c)
      await setUp(c, c.first, `--root /run/staged ${c.hosts.map(nodeOf).join(' ')}`)
      await c.fenced(c.last)
      await c.active('db', ...c.others)
      // corosync reads the key that is now installed.
      for (const size of [1, 2, 4, 5]) {
        const nodes = Array.from({ length: size }, (_, i) => `op${i + 1}=${addressOf(i + 1)},10.78.0.${i + 1}`)
        await c.first.shell(`muster setup --root /run/of-${size} ${nodes.join(' ')}`)
        await acceptedByPeers(c, c.first, `/run/of-${size}`)
      }
      return { fenced: [c.last] }
    },
  },
]

export function nodeOf({ id, name }: Host): string {
  return `${name}=${addressOf(id)}`
}

/** Each host gets the package, and an /etc/corosync of its own. */
export async function emptyHosts(c: Cluster): Promise<void> {
  for (const host of c.hosts) mkdirSync(host.disk('corosync'))
  await c.install({ resources: [] })
  for (const host of c.hosts) await host.shell('rm /etc/muster/cib.xml; mkdir /var/lib/corosync')
  c.lab.write('resources.xml', `<resources>${power(c.nodes, { pcmk_delay_max: '5s' })}${witness('db')}</resources>`)
}

/** Runs `muster setup`, and then the commands that it prints, up to one that starts with `until`. */
export async function setUp(c: Cluster, host: Host, args: string, until?: string): Promise<void> {
  const { ok, output } = await host.run('sh', '-c', `muster setup ${args}`)
  c.lab.log(`${host.name}# muster setup ${args}\n${output}`)
  c.expect(`muster setup succeeds: ${output}`, ok)
  const steps = output.slice(output.indexOf('Next, on this machine:'))
  for (const [command] of steps.matchAll(/(?<=^ {5})\S.*/gm)) {
    if (until !== undefined && command.startsWith(until)) break
    if (command.endsWith('muster resource status')) await online(c)
    await typed(c, host, filledIn(c, command))
  }
  await acceptedByPeers(c, c.hosts.find(one => c.runsStack(one)) as Host, '')
}

function online(c: Cluster): Promise<void> {
  return c.idle(c.hosts.filter(host => c.runsStack(host)))
}

/** Names the lab's fence device, and adds a resource. */
function filledIn(c: Cluster, command: string): string {
  const device = `power fence_lab pcmk_host_list=${c.hosts.map(host => host.name).join(',')} pcmk_delay_max=5s`
  return command.replace(/NAME AGENT PARAMETER=VALUE(.*)/, `${device}$1 && muster resource create db ocf:lab:Witness`)
}

/** The lab has no sshd. A pipe into ssh passes through a file. */
async function typed(c: Cluster, host: Host, command: string): Promise<void> {
  const [, feed, address, remote] = /^(?:(.*) \| )?ssh root@(\S+) (.*)$/.exec(command) ?? []
  const target = c.hosts.find(one => addressOf(one.id) === address)
  const inFolder = (on: Host, script: string): Promise<void> => on.shell(`cd /run/lab; ${script}`)
  c.lab.log(`${host.name}# ${command}`)
  if (!target || remote === undefined) return inFolder(host, command)
  if (feed === undefined) return inFolder(target, remote)
  await inFolder(host, `${feed} > piped`)
  await inFolder(target, `${remote} < piped`)
}

/** Without a fence device, crm_verify has one complaint, which is the one that `muster setup` makes too. */
async function acceptedByPeers(c: Cluster, host: Host, root: string): Promise<void> {
  const tested = await host.run('corosync', '-t', '-c', `${root}${conf}`)
  c.expect(`corosync -t accepts ${root}${conf}: ${tested.output}`, tested.ok)
  const first = readFileSync(host.file(`${root}/etc/muster/cib.xml`), 'utf8')
  const plain = await host.run('/usr/sbin/crm_verify', '-V', '-x', c.lab.write('first.xml', first))
  const complaints = plain.output.split('\n').filter(line => /error:|warning:/.test(line) && !/STONITH/.test(line))
  c.expect(`crm_verify misses only a fence device: ${plain.output}`, complaints.length === 0)
  const fenced = c.lab.write('fenced.xml', first.replace('<resources/>', `<resources>${power(c.nodes)}</resources>`))
  const verified = await host.run('/usr/sbin/crm_verify', '-V', '-x', fenced)
  c.expect(`crm_verify accepts the first CIB with a device: ${verified.output}`, verified.ok && !verified.output)
}

async function everywhere(c: Cluster, hosts: readonly Host[], quorum: RegExp): Promise<void> {
  for (const host of hosts) await prints(c, host, 'muster quorum', quorum)
}
