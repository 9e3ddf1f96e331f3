import { readBoolean, readNumber } from '../formats/cib/data-types.ts'
import { childrenOf, type Element } from '../formats/cib/xml.ts'
import { elementsAt } from './elements.ts'
import { connection } from './remotes.ts'

/** The settings of a bundle that determine its replicas. */
interface Bundle {
  readonly id: string
  readonly element: Element
  readonly agent: Element
  readonly network: Element['attributes']
  readonly inside: Element | undefined
  readonly addresses: readonly (string | undefined)[]
  readonly port: string
}

const remotePort = '3121'

/**
 * Expands a bundle into its implicit resources: a container, an IP address and a remote connection for each replica, and a clone of
 * the bundled primitive. The meta-attribute `#replica` tells the scheduler which of them belong together.
 */
export function expandBundle(element: Element): readonly Element[] {
  const bundle = bundleOf(element)
  if (!bundle) return []
  const { id, agent, inside, addresses } = bundle
  const { pairs } = elementsAt(element)
  const each = String(Math.max(1, readNumber(agent.attributes['replicas-per-host'] ?? '') ?? 1))
  const replicas = addresses.flatMap((address, at) => {
    const container = containerOf(bundle, at)
    return [
      container,
      ...(address === undefined ? [] : [addressOf(bundle, address, at)]),
      ...(inside ? [connectionOf(bundle, container, at)] : []),
    ]
  })
  const own = pairs('meta_attributes', `${id}-replicas`, { '#replicas-per-host': each })
  const rest = element.children.filter(child => child.name === 'meta_attributes')
  return [{ ...element, children: [own, ...rest, ...replicas, ...(inside ? [cloneOf(bundle, inside, each)] : [])] }]
}

function bundleOf(element: Element): Bundle | undefined {
  const agent = element.children.find(({ name }) => name === 'docker' || name === 'podman')
  const network = childrenOf(element, 'network')[0]?.attributes ?? {}
  const inside = childrenOf(element, 'primitive')[0]
  const first = network['ip-range-start']
  const port = network['control-port']
  // A bundled primitive is unreachable without an IP range or a control port.
  if (!agent || element.attributes.id === undefined || (inside && first === undefined && port === undefined))
    return undefined
  const count = readNumber(agent.attributes.replicas ?? '') ?? promotedMax(agent)
  const addresses: (string | undefined)[] = [first]
  while (addresses.length < Math.max(1, count)) addresses.push(nextAddress(addresses.at(-1)))
  return { id: element.attributes.id, element, agent, network, inside, addresses, port: port ?? remotePort }
}

function promotedMax({ attributes }: Element): number {
  return Math.max(0, readNumber(attributes['promoted-max'] ?? attributes.masters ?? '') ?? 0)
}

/** The next address of a range. The last octet runs from 1 to 254. */
function nextAddress(address: string | undefined): string | undefined {
  const parts = address?.split('.').map(Number)
  if (parts?.length !== 4 || parts.some(Number.isNaN)) return undefined
  const [a, b, c = 0, d = 0] = parts
  if (c > 253) return undefined
  return d > 253 ? `${a}.${b}.${c + 1}.1` : `${a}.${b}.${c}.${d + 1}`
}

function containerOf(bundle: Bundle, at: number): Element {
  const { id, element, agent, inside } = bundle
  const build = elementsAt(element)
  const name = `${id}-${agent.name}-${at}`
  const { image, 'run-command': command } = agent.attributes
  const utilization = childrenOf(inside, 'utilization')
  return build.element('primitive', { id: name, class: 'ocf', provider: 'heartbeat', type: agent.name }, [
    build.pairs('meta_attributes', name, { '#replica': String(at), '#part': 'container' }),
    build.pairs('instance_attributes', name, {
      image,
      allow_pull: 'true',
      force_kill: 'false',
      reuse: 'false',
      monitor_cmd: '/bin/true',
      run_opts: optionsOf(bundle, at),
      mount_points: replicaFolders(bundle, at).join(','),
      run_cmd: command ?? (inside ? '/usr/sbin/pacemaker-remoted' : undefined),
    }),
    ...utilization,
    monitored(element, name, '60s'),
  ])
}

function monitored(of: Element, id: string, interval: string): Element {
  const { element } = elementsAt(of)
  return element('operations', {}, [element('op', { id: `${id}-monitor`, name: 'monitor', interval })])
}

interface Mount {
  readonly source: string
  readonly target: string
  readonly options?: string | undefined
  /** Whether each replica has its own subdirectory of the source. */
  readonly own: boolean
}

function mountsOf({ element, inside }: Bundle): readonly Mount[] {
  const mappings = childrenOf(childrenOf(element, 'storage')[0], 'storage-mapping').flatMap(({ attributes: a }) => {
    const source = a['source-dir'] ?? a['source-dir-root']
    const target = a['target-dir']
    if (source === undefined || target === undefined) return []
    return [{ source, target, options: a.options, own: a['source-dir'] === undefined }]
  })
  if (!inside) return mappings
  const key = '/etc/pacemaker/authkey'
  const logs = { source: '/var/log/pacemaker/bundles', target: '/var/log', own: true }
  const logged = mappings.some(one => one.target === '/var/log')
  return [...mappings, { source: key, target: key, own: false }, ...(logged ? [] : [logs])]
}

function sourceOf({ id }: Bundle, { source, own }: Mount, at: number): string {
  return own ? `${source}/${id}-${at}` : source
}

function replicaFolders(bundle: Bundle, at: number): readonly string[] {
  return mountsOf(bundle)
    .filter(one => one.own)
    .map(one => sourceOf(bundle, one, at))
}

/** The container's `run_opts`. They must match Pacemaker's exactly, because their digest decides whether it restarts. */
function optionsOf(bundle: Bundle, at: number): string {
  const { id, element, agent, network, inside, addresses, port } = bundle
  const address = addresses[at]
  const { network: net, options } = agent.attributes
  const mappings = childrenOf(childrenOf(element, 'network')[0], 'port-mapping').flatMap(({ attributes: a }) => {
    const source = a.port ?? a.range
    return source ? [`${source}:${(a.port === undefined ? undefined : a['internal-port']) ?? source}`] : []
  })
  const ports = inside ? [...mappings, `${port}:${port}`] : mappings
  const hosts = addresses.flatMap((one, i) => {
    if (one === undefined) return []
    const known = readBoolean(network['add-host'] ?? '') === false
    return known ? ` --hosts-entry=${one}=${id}-${i}` : ` --add-host=${id}-${i}:${one}`
  })
  return [
    ...(agent.name === 'docker' ? [' --restart=no'] : []),
    ...(address === undefined ? [] : [` -h ${id}-${at}`]),
    ' -e PCMK_stderr=1',
    ...(net === undefined ? [] : [` --net=${net}`]),
    ` -e PCMK_remote_port=${port}`,
    ...mountsOf(bundle).map(one => {
      const how = one.options === undefined ? '' : `:${one.options}`
      return ` -v ${sourceOf(bundle, one, at)}:${one.target}${how}`
    }),
    ...(address === undefined && net === 'host'
      ? []
      : ports.map(one => ` -p ${address === undefined ? '' : `${address}:`}${one}`)),
    ...(options === undefined ? [] : [` ${options}`]),
    ` ${hosts.join('')}`,
  ].join('')
}

function addressOf({ id, element, network }: Bundle, address: string, at: number): Element {
  const build = elementsAt(element)
  const name = `${id}-ip-${address}`
  return build.element('primitive', { id: name, class: 'ocf', provider: 'heartbeat', type: 'IPaddr2' }, [
    build.pairs('meta_attributes', name, { '#replica': String(at), '#part': 'address' }),
    build.pairs('instance_attributes', name, {
      ip: address,
      nic: network['host-interface'],
      cidr_netmask: network['host-netmask'] ?? '32',
    }),
    monitored(element, name, '60s'),
  ])
}

/** A container without its own address is reached through the node that runs it. */
function connectionOf({ id, addresses, port }: Bundle, container: Element, at: number): Element {
  return connection(`${id}-${at}`, container, {
    meta: { '#replica': String(at), '#part': 'connection' },
    parameters: { addr: addresses[at] ?? '#uname', port },
  })
}

function cloneOf({ id, element, agent, addresses }: Bundle, inside: Element, each: string): Element {
  const build = elementsAt(element)
  const promoted = promotedMax(agent)
  const name = `${id}-${promoted > 0 ? 'master' : 'clone'}`
  const meta = build.pairs('meta_attributes', name, {
    ordered: 'true',
    'clone-max': String(addresses.length),
    'clone-node-max': each,
    'globally-unique': String(each !== '1'),
    ...(promoted > 0 && { promotable: 'true', 'promoted-max': String(promoted) }),
  })
  // The utilization is charged to the container instead.
  const children = inside.children.filter(child => child.name !== 'utilization')
  return build.element('clone', { id: name }, [meta, { ...inside, children }])
}
