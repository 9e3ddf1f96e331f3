import path from 'node:path'
import { ask } from '../../../src/runtime/control/control.ts'
import { mainProgram } from '../../../src/runtime/resources/agents/shipped.ts'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import { addressOf } from '../../lab/bridge.ts'
import type { Exit } from '../../lab/command.ts'
import type { Host } from '../../lab/hosts/host.ts'
import { corosyncConf, Lab } from '../../lab/hosts/lab.ts'
import { muster } from '../../lab/hosts/muster.ts'
import { pacemaker } from '../../lab/hosts/pacemaker.ts'
import { recheckSites } from '../../lab/hosts/recheck.ts'
import { firstCib, type Stack } from '../../lab/hosts/stack.ts'
import { assertRechecked, storesFlushed } from '../../lab/recheck.ts'
import { cibOf, group, monitor, primitive, witness } from '../services/cib.ts'
import type { Checks, Scenario } from './scenario.ts'

const cli = [process.execPath, mainProgram]
const [nodeState, memberState] = ['/var/lib/muster', '/var/lib/booth']
const labelled = (id: string, label: string): string => primitive(id, 'ocf:lab:Witness', { label }, [monitor])
const common = { devices: [], options: { 'stonith-enabled': false } }

/** `shop` depends on the ticket, `cache` on `shop`, and `other` on neither. */
const firstSite = cibOf(0, {
  ...common,
  resources: [
    group('shop', labelled('address', 'first'), '<!-- since 2019 -->', labelled('web', 'v1')),
    ...[witness('cache'), labelled('other', 'first')],
  ],
  prefers: { shop: 1 },
  constraints: [
    '<rsc_ticket id="shop-ticket" rsc="shop" ticket="shop" loss-policy="stop"/>',
    '<rsc_colocation id="cache-with-shop" rsc="cache" with-rsc="shop" score="INFINITY"/>',
  ],
})
const secondSite = cibOf(0, { ...common, resources: [labelled('other', 'second')] })

/** A site of Muster, a second site and an arbitrator, each on a host. */
class Sites {
  readonly lab: Lab
  readonly a: Host
  readonly b: Host
  readonly #checks: Checks
  readonly #stacks: ReadonlyMap<Host, Stack>

  constructor(checks: Checks, folder: string, second: Stack['kind']) {
    this.#checks = checks
    this.lab = new Lab(folder, 3)
    ;[this.a, this.b] = this.lab.hosts as [Host, Host]
    const own = muster('muster', packageRoot())
    this.#stacks = new Map([
      [this.a, own],
      [this.b, second === 'muster' ? own : pacemaker],
    ])
  }

  async setUp(): Promise<void> {
    const members = [`site = ${addressOf(1)}`, `site = ${addressOf(2)}`, `arbitrator = ${addressOf(3)}`]
    this.lab.write(
      'booth.conf',
      [...members, 'ticket = "shop"', 'expire = 60', 'timeout = 2', 'acquire-after = 5', ''].join('\n'),
    )
    this.lab.write('cib.xml', '')
    this.lab.write('op1.replication', 'ticket = shop\n  accept = yes\n  local address label = first\n')
    this.lab.write('op2.replication', '')
    for (const host of this.lab.hosts) await host.boot()
    await this.a.shell('"$@" certificates /run/lab/booth.conf /run/lab/tls', ...cli)
    for (const [host, stack] of this.#stacks) {
      await host.shell(
        `mount --bind "$1" /etc/corosync/corosync.conf; mount --bind "$2" ${firstCib}`,
        this.lab.write(`${host.name}.conf`, corosyncConf([host])),
        this.lab.write(`${host.name}.xml`, host === this.a ? firstSite : secondSite),
      )
      await stack.install(host)
      await stack.start(host)
    }
    await Promise.all(this.lab.hosts.map(host => this.startMember(host)))
    await this.#checks.until('both clusters run', () => this.lab.active('other').length === 2)
  }

  async startMember(host: Host): Promise<void> {
    const stack = this.#stacks.get(host)
    const flags = [
      ...['--config', '/run/lab/booth.conf', '--registry', '--state', memberState],
      ...['--tls', `/run/lab/tls/${addressOf(host.id)}`],
      ...(stack ? ['--replication', `/run/lab/${host.name}.replication`] : []),
      ...(stack?.kind === 'muster' ? ['--site-state', nodeState] : []),
    ]
    await host.daemon('member', ...cli, 'node', ...flags)
    await this.#checks.until(`the member on ${host.name} is connected`, async () => {
      const status = await this.ask(host, { do: 'status' }).catch(() => undefined)
      return JSON.stringify(status ?? '').match(/"connected":true/g)?.length === 2
    })
  }

  ask(host: Host, request: { readonly do: string; readonly [field: string]: unknown }): Promise<unknown> {
    return ask(host.file(`${memberState}/control`), request, 65_000)
  }

  async settle(host: Host, text: string): Promise<void> {
    this.lab.write(`${host.name}.replication`, `ticket = shop\n${text}\n`)
    await this.ask(host, { do: 'reload' })
  }

  async replicate(host: Host, code: number, pattern: RegExp, ...flags: readonly string[]): Promise<void> {
    const exit: Exit = await host.run(...cli, 'ticket', 'replicate', 'shop', '--state', memberState, ...flags)
    this.lab.log(`replicate ${flags.join(' ')} on ${host.name}: ${exit.output}`)
    this.#checks.matches(`replicate on ${host.name}`, exit.output, pattern)
    this.#checks.expect(`it exits with ${code}`, (exit.code ?? 0) === code, exit.output)
  }

  async configuration(host: Host): Promise<string> {
    if (this.#stacks.get(host) === pacemaker) return (await host.run('cibadmin', '-Q', '-o', 'configuration')).output
    const { xml } = (await ask(host.file(`${nodeState}/control`), { do: 'cib' })) as { readonly xml: string }
    return xml.slice(xml.indexOf('<configuration'))
  }

  /** As an operator does: by a whole file for Muster, which loses the record of the version. */
  async relabel(host: Host, label: string): Promise<void> {
    if (this.#stacks.get(host) === pacemaker) return host.shell(`crm_resource -r web -p label -v ${label}`)
    const edited = (await this.configuration(host))
      .replace(/(<nvpair id="web-parameters-label"[^>]* value=")[^"]*/, `$1${label}`)
      .replace(/<cluster_property_set id="muster_replication">.*?<\/cluster_property_set>/s, '')
    const request = { do: 'cib-replace', cib: `<cib validate-with="pacemaker-3.7">${edited}` }
    await ask(host.file(`${nodeState}/control`), request, 60_000)
  }

  /** Checks that a member's write is refused if another writer has changed the CIB since its read. */
  async refusesStalePatch(host: Host): Promise<void> {
    const target = this.#stacks.get(host) === pacemaker ? 'crm_ticket' : nodeState
    const from = (file: string): string => JSON.stringify(path.join(packageRoot(), 'dist/src/runtime', file))
    const code = `import { siteCib } from ${from('tickets/replication/site-cib.js')}
      import { withRecord } from ${from('tickets/replication/record.js')}
      import { realSystem } from ${from('daemon/system.js')}
      const cib = siteCib('${target}', realSystem)
      const write = (before, name) => cib.change(before, withRecord(before, name, { version: [], digest: 1 }), name)
      let before
      do before = await cib.read(); while (!(await write(before, 'winner')))
      console.log(await write(before, 'loser'))`
    const { output } = await host.run(process.execPath, '--input-type=module', '-e', code)
    const refused = output === 'false' && !(await this.configuration(host)).includes('loser')
    this.#checks.expect(`${host.name} refuses a patch for an older version`, refused, output)
  }

  has(host: Host, label: string): Promise<void> {
    const holds = async () => (await this.configuration(host)).includes(`value="${label}"`)
    return this.#checks.until(`the CIB of ${host.name} has ${label}`, holds)
  }

  /** The agent's own record shows which parameter it was started with. */
  starts(host: Host, resource: string, label: string): Promise<void> {
    const call = new RegExp(`^${resource}\tstart\t.*OCF_RESKEY_label=${label}\t`, 'm')
    return this.#checks.until(`${resource} starts on ${host.name} with ${label}`, () =>
      call.test(host.log('agent-calls')),
    )
  }
}

async function firstCopy(sites: Sites, checks: Checks): Promise<void> {
  const { a, b } = sites
  await sites.ask(a, { do: 'ticket-grant', ticket: 'shop' })
  await sites.starts(a, 'web', 'v1')
  const before = await sites.configuration(b)
  await sites.replicate(a, 1, /no "accept = yes"/)
  await sites.settle(b, 'accept = yes')
  await sites.replicate(a, 1, /needs "local address label = VALUE"/)
  await sites.settle(b, 'accept = yes\nlocal address label = second')
  await sites.replicate(
    a,
    0,
    /would be updated\n {2}create group shop.*name="label" site-local="true".*shop-prefers is not replicated/s,
    '--dry-run',
  )
  checks.expect('nothing has changed so far', before === (await sites.configuration(b)))
  await sites.replicate(a, 0, /: updated/)
  const after = await sites.configuration(b)
  const lines = new Set(after.split('\n'))
  const lost = before.split('\n').filter(line => !lines.has(line) && line.trim() !== '<constraints/>')
  checks.expect('the rest of the CIB stays', lost.length === 0 && !/"first"|shop-prefers/.test(after), after)
  await sites.replicate(a, 0, /: up to date/)
}

async function conflicts(sites: Sites, checks: Checks): Promise<void> {
  const { a, b } = sites
  await sites.relabel(b, 'hotfix')
  await sites.replicate(b, 1, /another site owns the ticket/)
  await sites.relabel(a, 'v2')
  await sites.replicate(a, 1, /conflict.*\n {2}- .*"hotfix".*\n {2}\+ .*"v2"/s)
  await sites.has(b, 'hotfix')
  checks.matches('the receiver logs the conflict', b.log('member.log'), /replication from \S+ conflict/)
  await sites.replicate(a, 0, /: updated/, '--force')
  await sites.has(b, 'v2')
  // As when the member moves to another node of its site.
  await b.signal('member', 'KILL')
  await b.shell(`rm -r ${memberState}/replication.* ${memberState}/control`)
  await sites.startMember(b)
  await sites.relabel(a, 'v3')
  await sites.settle(a, 'accept = yes\nsend = on-change\nlocal address label = first')
  await sites.has(b, 'v3')
  await sites.relabel(a, 'v4')
  await sites.has(b, 'v4')
  checks.expect('nothing has started without the ticket', !/^(address|web|cache)\tstart/m.test(b.log('agent-calls')))
}

async function followsTheTicket(sites: Sites, checks: Checks): Promise<void> {
  const { a, b, lab } = sites
  await sites.ask(a, { do: 'ticket-revoke', ticket: 'shop' })
  await checks.until('the second site is granted the ticket', async () =>
    /Success|Pending/.test(JSON.stringify(await sites.ask(b, { do: 'ticket-grant', ticket: 'shop' }))),
  )
  await sites.starts(b, 'address', 'second')
  await sites.starts(b, 'web', 'v4')
  await sites.settle(b, 'send = 2\nlocal address label = second')
  await sites.relabel(b, 'v5')
  await sites.has(a, 'v5')
  const first = await sites.configuration(a)
  checks.expect('the first site keeps its own', first.includes('shop-prefers') && !first.includes('"second"'), first)
  checks.expect('web never ran twice', !lab.samples.some(({ active }) => (active.web?.length ?? 0) > 1))
  for (const host of [a, b]) await sites.refusesStalePatch(host)
}

function replicating(second: Stack['kind']): Scenario['play'] {
  return async (checks, folder) => {
    const sites = new Sites(checks, folder, second)
    try {
      await sites.setUp()
      for (const step of [firstCopy, conflicts, followsTheTicket]) await step(sites, checks)
      await storesFlushed()
    } finally {
      await sites.lab.close()
    }
    assertRechecked(await recheckSites([[sites.a], [sites.b]], sites.lab.hosts))
  }
}

export const replicationScenarios: Readonly<Record<string, Scenario>> = {
  replication_pacemaker: { play: replicating('pacemaker') },
  replication_muster: { play: replicating('muster'), nightly: true },
}
