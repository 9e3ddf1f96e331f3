import { readFileSync } from 'node:fs'
import path from 'node:path'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import { addressOf } from '../../lab/bridge.ts'
import type { Host } from '../../lab/hosts/host.ts'
import { Clients } from '../agents/clients.ts'
import { redis } from '../agents/redis.ts'
import { cibOf } from '../services/cib.ts'
import type { Scenario } from './scenario.ts'
import type { Sites } from './sites.ts'

const addresses = ['192.0.2.1', '198.51.100.1', '203.0.113.1']
const example = readFileSync(path.join(packageRoot(), 'src/docs/sites.md'), 'utf8')
  .split(/^## /m)
  .find(one => one.startsWith('A complete example with redis\n'))
if (example === undefined) throw new Error('src/docs/sites.md has no example with redis')
const page = addresses.reduce((text, address, i) => text.replaceAll(address, addressOf(i + 1)), example)
const blocks = (language: string, text: string = page): string[] =>
  text.match(new RegExp(`(?<=^\`\`\`${language}\\n)[^\`]*`, 'gm')) ?? []

/** Runs the commands under this heading, each on the hosts of its prompt. */
async function follow(sites: Sites, heading: string, only?: Host): Promise<void> {
  const section = page.split(/^### /m).find(one => one.startsWith(heading)) ?? ''
  const lines = blocks('text', section).flatMap(block => block.trim().split('\n'))
  sites.expect(`the page has commands under "${heading}"`, lines.length > 0)
  for (const line of lines) {
    const [prompt = '', typed = ''] = line.split(/# (.*)/)
    const hosts = prompt.split(' ').map(name => sites.lab.hosts['abc'.indexOf(name)] as Host)
    const command = typed.replace(/^muster/, sites.cli.join(' '))
    for (const host of hosts.filter(one => !only || (one === only && typed.endsWith('&')))) {
      if (typed.endsWith('&')) await sites.awaitMember(host, ...command.split(' ').slice(0, -1))
      else await host.shell(command)
    }
  }
}

/** The page's files are below /etc, which the hosts of a lab share. */
async function mountFolders(host: Host): Promise<void> {
  await host.shell(`mkdir -p /run/lab/booth /var/lib/redis-conf; install -d -o redis /var/lib/redis
    mount --bind /run/lab/booth /etc/booth; mount --bind /var/lib/redis-conf /etc/redis`)
}

async function play(sites: Sites): Promise<void> {
  const { a, b, lab } = sites
  lab.write('booth/booth.conf', blocks('ini')[0] ?? '')
  for (const host of lab.hosts) {
    await sites.boot(host)
    await mountFolders(host)
  }
  await follow(sites, 'Set up')
  await sites.startClusters()
  const clients = new Clients(lab, redis.dialect, () => addressOf((clients.primary ?? a).id))
  const serves = async (primary: Host, withReplica: boolean): Promise<void> => {
    await sites.until(`${primary.name} is the primary`, () => clients.primary === primary)
    const before = clients.acknowledged.length
    await sites.until('it acknowledges writes', () => clients.acknowledged.length > before + 5)
    const online = async (): Promise<boolean> =>
      (await primary.run('redis-cli', 'info', 'replication')).output.includes('state=online')
    if (withReplica) await sites.until('its replica is online', online)
  }
  try {
    for (const host of [a, b])
      await sites.until(`redis runs on ${host.name}`, async () => (await host.run('redis-cli', 'ping')).ok)
    await follow(sites, 'Bid')
    await serves(a, true)
    await follow(sites, 'Planned switchover')
    await serves(b, true)
    sites.expect('the switchover loses no write', (await clients.missingOn(b)).length === 0)
    sites.note(`writes paused for ${clients.takeLongestGap().toFixed(1)} s in the switchover`)

    await b.powerOff()
    await serves(a, false)
    const lost = await clients.missingOn(a)
    sites.note(`and for ${clients.takeLongestGap().toFixed(1)} s at the loss of a site, which lost ${lost.length}`)
    await sites.boot(b)
    await mountFolders(b)
    await sites.stackOf(b).start(b)
    await follow(sites, 'Set up', b)
    await serves(a, true)

    await follow(sites, 'Fail-back')
    await serves(b, true)
    sites.expect('the fail-back loses no write', (await clients.missingOn(b)).length === lost.length)
    sites.expect(`two writable primaries: ${clients.overlaps.join(', ')}`, clients.overlaps.length === 0)
  } finally {
    clients.close()
  }
}

/** The section "A complete example with redis", as it is written. */
export const documented: Scenario = {
  cib: cibOf(0, {
    resources: blocks('xml').slice(0, 1),
    constraints: blocks('xml').slice(1),
    devices: [],
    options: { 'stonith-enabled': false },
  }),
  bare: true,
  play,
}
