import type { Guests } from '../../lab/guests/lab.ts'
import type { Block } from '../installed/page.ts'

export interface Scenario {
  readonly name: string
  readonly guests: number
  /** Throws if an expectation fails. It may return figures for the report. */
  readonly run: (lab: Guests) => Promise<string | undefined>
}

/** Guests share the machine's processors, so scenarios that do not test timing use a long token timeout. */
export function corosyncConf(nodes: readonly number[], totem = 'token: 10000'): string {
  const list = nodes.map(id => `node {\nname: g${id}\nnodeid: ${id}\nring0_addr: 10.78.0.${id}\n}`)
  return [
    `totem {\nversion: 2\ncluster_name: lab\ncrypto_cipher: aes256\ncrypto_hash: sha256\n${totem}\n}`,
    'logging {\nto_syslog: yes\n}',
    `quorum {\nprovider: corosync_votequorum\ntwo_node: ${Number(nodes.length === 2)}\n}`,
    `nodelist {\n${list.join('\n')}\n}\n`,
  ].join('\n')
}

type Values = Readonly<Record<string, string | number>>

export function pairs(id: string, values: Values, kind = 'instance_attributes'): string {
  const all = Object.entries(values).map(
    ([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`,
  )
  return `<${kind} id="${id}">${all.join('')}</${kind}>`
}

/** `agent` is written as `ocf:heartbeat:IPaddr2`. Each of `monitors` has the attributes of an `op`. */
export function primitive(id: string, agent: string, parameters: Values = {}, monitors = ['interval="30s"']): string {
  const [standard, ...rest] = agent.split(':')
  const provider = rest.length > 1 ? ` provider="${rest[0]}"` : ''
  const operations = monitors.map((one, i) => `<op id="${id}-monitor-${i}" name="monitor" ${one}/>`).join('')
  const body = `${pairs(`${id}-parameters`, parameters)}<operations>${operations}</operations>`
  return `<primitive id="${id}" class="${standard}"${provider} type="${rest.at(-1)}">${body}</primitive>`
}

export const serviceAddress = '10.78.0.100'
export const address = primitive('address', 'ocf:heartbeat:IPaddr2', { ip: serviceAddress, cidr_netmask: 24 })
/** With two nodes, g1 wins a race. */
export const power = primitive(
  'power',
  'stonith:fence_guest',
  { pcmk_host_list: 'g1 g2 g3', pcmk_delay_base: 'g1:5s' },
  [],
)

export function prefer(resource: string, score = 1000): string {
  return `<rsc_location id="${resource}-g1" rsc="${resource}" node="g1" score="${score}"/>`
}

export function cib(resources: readonly string[], constraints: readonly string[] = [], options: Values = {}): string {
  return `<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.7"><configuration>
<crm_config>${pairs('cib-bootstrap-options', options, 'cluster_property_set')}</crm_config><nodes/>
<resources>${resources.join('\n')}</resources>
<constraints>${constraints.join('\n')}</constraints>
<rsc_defaults>${pairs('defaults', { 'resource-stickiness': 100 }, 'meta_attributes')}</rsc_defaults>
<op_defaults>${pairs('op-defaults', { timeout: '180s' }, 'meta_attributes')}</op_defaults>
</configuration><status/></cib>\n`
}

/** Configures Muster on these guests, and enables it for their next boot. */
export async function configure(lab: Guests, firstCib: string, nodes = lab.ids, totem?: string): Promise<void> {
  await lab.write('/etc/corosync/corosync.conf', corosyncConf(nodes, totem), nodes)
  await lab.write('/etc/muster/cib.xml', firstCib, nodes)
  await lab.each('systemctl -q enable muster; sync', nodes)
}

export const installDropIn =
  'install -D -m 644 /usr/lib/muster-ha/src/install/corosync-drop-in.conf /etc/systemd/system/corosync.service.d/muster.conf; systemctl daemon-reload'

export function journalOf(unit = 'muster'): string {
  return `journalctl -q -u ${unit}`
}

export function expectFenced(lab: Guests, ...targets: readonly string[]): void {
  const fenced = lab.fenced().join()
  lab.expect(`the fenced nodes are [${targets}]; they are [${fenced}]`, fenced === targets.join())
}

/** Runs blocks of the manual on one guest after the other. The first of `guests` is the page's "one node". */
export async function follow(lab: Guests, blocks: readonly Block[], guests: readonly number[]): Promise<void> {
  for (const { everywhere, script } of blocks)
    for (const guest of everywhere ? guests : guests.slice(0, 1)) await lab.on(guest, script)
}
