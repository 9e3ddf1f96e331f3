import path from 'node:path'
import { mainProgram } from '../../../src/runtime/resources/agents/shipped.ts'
import { addressOf } from '../../lab/bridge.ts'
import type { Host } from '../../lab/hosts/host.ts'
import { corosyncConf, Lab } from '../../lab/hosts/lab.ts'
import { pacemaker } from '../../lab/hosts/pacemaker.ts'
import { recheckSites } from '../../lab/hosts/recheck.ts'
import { assertRechecked } from '../../lab/recheck.ts'
import { briefOperations, cibOf, witness } from '../services/cib.ts'
import { buildShim } from './fixtures.ts'
import type { Checks, Scenario } from './scenario.ts'

const cli = [process.execPath, mainProgram]
const conf = '/var/lib/booth.conf'
const cib = cibOf(0, {
  devices: [],
  options: { 'stonith-enabled': false },
  resources: [witness('shop', briefOperations()), witness('other', briefOperations())],
  constraints: ['<rsc_ticket id="t" rsc="shop" ticket="shop" loss-policy="stop"/>'],
})

/** Two Pacemaker sites under boothd. Muster replaces the owner's boothd while the service runs, and later loses the ticket to a boothd. */
async function replaceOwner(lab: Lab, checks: Checks): Promise<void> {
  const [a, b, arbitrator] = lab.hosts as [Host, Host, Host]
  const members = lab.hosts.map(({ id }) => `${id === arbitrator.id ? 'arbitrator' : 'site'} = ${addressOf(id)}`)
  const times = ['expire = 30', 'renewal-freq = 5', 'timeout = 1', 'retries = 3', 'acquire-after = 25']
  const text = lab.write('booth.conf', [...members, 'ticket = "shop"', ...times, ''].join('\n'))
  lab.write('cib.xml', cib)
  buildShim(path.join(lab.folder, 'shim.so'))
  const client = (line: string) =>
    a.run('env', 'LD_PRELOAD=/run/lab/shim.so', ...line.replace(/^\S+ \S+/, `$& -c ${conf}`).split(' '))
  for (const host of lab.hosts) {
    await host.boot()
    await host.shell(`cp ${text} ${conf}`)
  }
  for (const host of [a, b]) {
    await host.shell(
      'mount --bind "$1" /etc/corosync/corosync.conf',
      lab.write(`${host.name}.conf`, corosyncConf([host])),
    )
    await pacemaker.install(host)
    await pacemaker.start(host)
  }
  await checks.until('both clusters run', () => lab.active('other').length === 2)
  for (const host of lab.hosts)
    await host.daemon(
      'boothd',
      'boothd',
      'daemon',
      '-S',
      '-D',
      '-s',
      addressOf(host.id),
      '-c',
      conf,
      '-l',
      '/run/lock/booth',
    )
  await checks.until('boothd grants the ticket', async () => (await client('booth grant -w shop')).ok)
  await checks.until('shop runs at the first site', () => lab.active('shop').includes(a.name))
  await client('geostore set replica current')

  await a.signal('boothd', 'TERM')
  await checks.until('boothd has exited', () => !a.runs('boothd'))
  await a.daemon(
    'member',
    ...cli,
    'node',
    '--config',
    conf,
    '--state',
    '/var/lib/member',
    '--booth-protocol',
    '--plaintext',
  )
  const expires = async (): Promise<number> => Number((await a.run('crm_ticket', '-t', 'shop', '-G', 'expires')).output)
  const inherited = await expires()
  await checks.until('Muster renews for a whole lease', async () => (await expires()) > inherited + 35)
  checks.expect('shop has not stopped', !/^shop\tstop/m.test(a.log('agent-calls')), a.log('member.log'))
  checks.matches("boothd's attribute is taken over", (await client('geostore get replica')).output, /^current$/)
  await client('geostore set replica stale')
  const stored = async () => (await a.run('crm_ticket', '-t', 'shop', '-G', 'replica')).output === 'stale'
  await checks.until('the attribute is in the CIB', stored)

  for (const { id } of [b, arbitrator]) {
    lab.bridge.drop(a.id, id)
    lab.bridge.drop(id, a.id)
  }
  await checks.until('shop runs at the second site', () => lab.active('shop').includes(b.name))
  checks.expect('shop never ran twice', !lab.samples.some(({ active }) => (active.shop?.length ?? 0) > 1))
}

export const migration: Scenario = {
  nightly: true,
  play: async (checks, folder) => {
    const lab = new Lab(folder, 3)
    await replaceOwner(lab, checks).finally(() => lab.close())
    assertRechecked(await recheckSites([], lab.hosts))
  },
}
