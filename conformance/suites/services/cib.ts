import { addressOf } from '../../lab/bridge.ts'

export type Pairs = Readonly<Record<string, string | number | boolean>>

/** The parts of the CIB that vary between scenarios. Resources and constraints are XML. */
export interface Configuration {
  readonly resources: readonly string[]
  /** The id of the node that each resource prefers. */
  readonly prefers?: Readonly<Record<string, number>>
  readonly constraints?: readonly string[]
  readonly options?: Pairs
  /** By node id. */
  readonly attributes?: Readonly<Record<number, Pairs>>
  /** The ids of the nodes that are satellites. */
  readonly satellites?: readonly number[]
  /** The meta-attributes in `rsc_defaults`; a stickiness of 100 by default. */
  readonly defaults?: Pairs
  /** Instead of `power(nodes)`. */
  readonly devices?: readonly string[]
  /** Further sections of the configuration. */
  readonly sections?: readonly string[]
}

export const address = addressOf(100)
export const otherAddress = addressOf(101)

export function cibOf(nodes: number, configuration: Configuration): string {
  const { resources, prefers = {}, options, attributes, devices = [power(nodes)] } = configuration
  const entries = idsOf(nodes).map(id =>
    element(
      'node',
      { id, uname: `op${id}`, ...(configuration.satellites?.includes(id) && { type: 'remote' }) },
      pairs('instance_attributes', `nodes-${id}`, attributes?.[id]),
    ),
  )
  const locations = Object.entries(prefers).map(([rsc, id]) =>
    element('rsc_location', { id: `${rsc}-prefers`, rsc, node: `op${id}`, score: 50 }),
  )
  const properties = pairs('cluster_property_set', 'cib-bootstrap-options', { 'stonith-enabled': true, ...options })
  const sections = [
    element('crm_config', {}, properties),
    element('nodes', {}, ...entries),
    element('resources', {}, ...devices, ...resources),
    element('constraints', {}, ...locations, ...(configuration.constraints ?? [])),
    element(
      'rsc_defaults',
      {},
      pairs('meta_attributes', 'defaults', configuration.defaults ?? { 'resource-stickiness': 100 }),
    ),
    ...(configuration.sections ?? []),
  ]
  const version = { admin_epoch: 0, epoch: 1, num_updates: 0, 'validate-with': 'pacemaker-3.7' }
  return element('cib', version, element('configuration', {}, ...sections), element('status', {}))
}

/** The group of IPaddr2 and nginx, which prefers the last node. */
export function web(nodes: number, ip: string = address): Configuration {
  const vip = primitive('vip', 'ocf:heartbeat:IPaddr2', { ip, cidr_netmask: 24 }, [monitor])
  const nginx = primitive('web', 'ocf:heartbeat:nginx', { configfile: '/var/lib/nginx/nginx.conf' }, [monitor])
  return { resources: [group('site', vip, nginx)], prefers: { site: nodes } }
}

/** Adds a Witness that prefers this node. */
export function withWitness(
  base: Configuration,
  id: string,
  node: number,
  operations?: readonly Pairs[],
): Configuration {
  return { ...base, resources: [...base.resources, witness(id, operations)], prefers: { ...base.prefers, [id]: node } }
}

/** A fence device for all nodes. Of two nodes, op1 wins a fence race. */
export function power(nodes: number, more: Pairs = nodes === 2 ? { pcmk_delay_base: 'op1:15s;op2:0s' } : {}): string {
  const names = idsOf(nodes).map(id => `op${id}`)
  return primitive('power', 'stonith:fence_lab', { pcmk_host_list: names.join(' '), ...more })
}

export const monitor: Pairs = { name: 'monitor', interval: '5s', timeout: '60s' }
export const roleMonitors: readonly Pairs[] = [
  { ...monitor, role: 'Promoted', interval: '4s' },
  { ...monitor, role: 'Unpromoted' },
]

/** Another site waits for the sum of a ticket's timeouts, so its resources have short ones. */
export function briefOperations(timeout = '8s'): readonly Pairs[] {
  return [{ ...monitor, timeout: '8s' }, ...['start', 'stop'].map(name => ({ name, timeout }))]
}

export function witness(id: string, operations: readonly Pairs[] = [monitor]): string {
  return primitive(id, 'ocf:lab:Witness', {}, operations)
}

/** The `depth` of an operation becomes its instance attribute OCF_CHECK_LEVEL. */
export function primitive(
  id: string,
  agent: string,
  parameters: Pairs,
  operations: readonly Pairs[] = [],
  meta?: Pairs,
): string {
  const [standard = '', ...rest] = agent.split(':')
  const [type = '', provider] = rest.reverse()
  const ops = operations.map(({ depth, ...op }, i) => {
    const level = pairs('instance_attributes', `${id}-level${i}`, depth === undefined ? {} : { OCF_CHECK_LEVEL: depth })
    return element('op', { id: `${id}-op${i}`, interval: 0, ...op }, level)
  })
  return element(
    'primitive',
    { id, class: standard, ...(provider !== undefined && { provider }), type },
    pairs('instance_attributes', `${id}-parameters`, parameters),
    pairs('meta_attributes', `${id}-meta`, meta),
    element('operations', {}, ...ops),
  )
}

export function group(id: string, ...members: readonly string[]): string {
  return element('group', { id }, ...members)
}

export function clone(id: string, child: string, meta?: Pairs): string {
  return element('clone', { id }, pairs('meta_attributes', `${id}-meta`, meta), child)
}

export function pairs(set: string, id: string, values: Pairs = {}): string {
  const all = Object.entries(values).map(([name, value]) => element('nvpair', { id: `${id}-${name}`, name, value }))
  return all.length === 0 ? '' : element(set, { id }, ...all)
}

export function element(name: string, attributes: Pairs, ...children: readonly string[]): string {
  const head = [name, ...Object.entries(attributes).map(([key, value]) => `${key}="${value}"`)].join(' ')
  return children.join('') === '' ? `<${head}/>\n` : `<${head}>\n${children.join('')}</${name}>\n`
}

function idsOf(nodes: number): number[] {
  return Array.from({ length: nodes }, (_, i) => i + 1)
}
