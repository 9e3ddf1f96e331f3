import { isIP } from 'node:net'
import { addressOf } from './addresses.ts'
import type { Interface } from './interface-options.ts'
import type { ListedNode } from './nodelist-options.ts'
import type { Report } from './report.ts'
import type { Transport } from './totem-options.ts'

/** The settings that must be consistent: the nodes' link addresses, the `interface` sections and the transport. */
interface LinkSetup {
  readonly transport: Transport
  readonly interfaces: readonly Interface[]
  readonly nodes: readonly ListedNode[]
  readonly clusterName: string | undefined
}

const maxLinks = 8

/** Reports link settings with which corosync refuses to start. */
export function checkLinks(setup: LinkSetup, report: Report): void {
  const { interfaces, transport, nodes } = setup
  const links = [...new Set(nodes.flatMap(node => linksOf(node)))].sort((a, b) => a - b)
  const ninth = nodes.map(({ options }) => options.span(`ring${maxLinks}_addr`)).find(span => span !== undefined)
  if (ninth) report.error('CF024', ninth, `links have the numbers 0 to ${maxLinks - 1}`, 'remove the line')
  if (links.length > 1) checkMultipleLinks(setup, links, report)
  for (const link of links) checkFamilies(nodes, link, report)
  // A missing nodelist has already been reported.
  if (links.length > 0) for (const one of interfaces) checkInterface(one, setup, links, report)
  if (transport === 'udp') checkMulticast(setup, report)
}

export function linksOf({ options }: ListedNode): number[] {
  return Array.from({ length: maxLinks }, (_, i) => i).filter(link => options.given(`ring${link}_addr`))
}

function checkMultipleLinks({ transport, nodes }: LinkSetup, links: readonly number[], report: Report): void {
  if (transport !== 'knet') {
    const [, second] = links
    const at = nodes.map(({ options }) => options.span(`ring${second}_addr`)).find(span => span !== undefined)
    const message = `${transport} has one link; corosync does not start with a ring${second}_addr`
    const hint = `write transport: knet, or remove the ring${second}_addr lines`
    if (at) report.error('CF024', at, message, hint)
    return
  }
  for (const node of nodes) {
    if (!node.options.given('name'))
      report.error('CF023', node.span, 'the node has no name; with several links each node needs one', 'add name: …')
    const missing = links.find(link => !linksOf(node).includes(link))
    if (missing === undefined || missing === 0) continue
    const message = `the node has no ring${missing}_addr, and others do: all need the same links`
    report.error('CF024', node.span, message, `add ring${missing}_addr: … to the node`)
  }
}

function checkFamilies(nodes: readonly ListedNode[], link: number, report: Report): void {
  let first: { readonly ip: string; readonly family: number } | undefined
  for (const { options } of nodes) {
    const name = `ring${link}_addr`
    const address = addressOf(options.text(name) ?? '')
    const span = options.span(name)
    if (!address || !span || !('ip' in address)) continue
    const family = isIP(address.ip)
    first ??= { ip: address.ip, family }
    if (family === first.family) continue
    const message = `${address.ip} is IPv${family}, and ${first.ip} on the same link is IPv${first.family}`
    report.error('CF024', span, message, `all nodes need the same address family in ${name}`)
    return
  }
}

function checkInterface(
  { link, options, span }: Interface,
  { transport }: LinkSetup,
  links: readonly number[],
  report: Report,
): void {
  const effective = ['mcastaddr', 'mcastport', 'broadcast', 'ttl', 'bindnetaddr', 'knet_transport'].concat(
    ['link_priority', 'ping_interval', 'ping_timeout', 'ping_precision', 'pong_count'].map(name => `knet_${name}`),
  )
  const [priority, ttl] = [options.span('knet_link_priority'), options.span('ttl')]
  if (!links.includes(link)) {
    // corosync ignores a section without an effective key. With udp, only `bindnetaddr` counts.
    if (!(transport === 'udp' ? ['bindnetaddr'] : effective).some(options.given)) return
    const message = link < maxLinks ? `no node has a ring${link}_addr` : `links have the numbers 0 to ${maxLinks - 1}`
    report.error(
      'CF024',
      options.span('linknumber') ?? span,
      `corosync does not start with this: ${message}`,
      'remove the section',
    )
    return
  }
  const bound = options.span('bindnetaddr')
  if (bound) report.warn('CF020', bound, 'bindnetaddr has no effect: the addresses in the nodelist take precedence')
  if (ttl && transport !== 'udp' && options.number('ttl') !== 1)
    report.error('CF024', ttl, `ttl is for multicast, and cannot be used with ${transport}`, 'remove the line')
  if (priority && transport !== 'knet' && (options.count('knet_link_priority') ?? 1) !== 1)
    report.error('CF024', priority, `knet_link_priority cannot be used with ${transport}`, 'remove the line')
  const at = options.span('mcastaddr')
  if (at && !addressOf(options.text('mcastaddr') ?? ''))
    report.error('CF014', at, 'mcastaddr is neither an IP address nor a host name')
}

/** The transport udp needs a valid multicast address, or a cluster name to derive one from. */
function checkMulticast({ interfaces, nodes, clusterName }: LinkSetup, report: Report): void {
  if (interfaces.some(({ options }) => options.text('broadcast') === 'yes')) return
  const options = interfaces.find(({ link }) => link === 0)?.options
  const [at, text] = [options?.span('mcastaddr'), options?.text('mcastaddr')]
  const [first] = nodes
  if (!at || text === undefined) {
    const hint = 'add cluster_name: … to totem'
    if (clusterName === undefined && first)
      report.error('CF023', first.span, 'udp derives its multicast address from cluster_name, which is not set', hint)
    return
  }
  const [address, own] = [addressOf(text), addressOf(first?.options.text('ring0_addr') ?? '')]
  if (!address || !('ip' in address)) return
  const family = isIP(address.ip)
  const hint = `write mcastaddr: ${family === 4 ? '239.192.0.1' : 'ff15::1'}`
  if (family === 4 && !(Number.parseInt(address.ip, 10) >> 4 === 14))
    report.error('CF014', at, `${text} is not a multicast address (224.0.0.0 to 239.255.255.255)`, hint)
  else if (own && 'ip' in own && isIP(own.ip) !== family)
    report.error('CF024', at, `${text} is IPv${family}, and the addresses of the nodes are not`)
}
