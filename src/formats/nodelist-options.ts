import { isIP, isIPv4 } from 'node:net'
import type { Span } from '../core/diagnostic.ts'
import type { NodeId } from '../core/machine.ts'
import { addressOf, canonicalAddress } from './addresses.ts'
import type { ConfSection } from './conf-tree.ts'
import { type Context, type Options, options } from './options.ts'
import type { Report } from './report.ts'
import type { TotemConf } from './totem-options.ts'
import { bareValue, commentHint, shown } from './value-kinds.ts'
import { nodeWords } from './vocabulary.ts'

/** One `node` section. */
export interface NodeConf {
  readonly id: NodeId
  /** The file gives no id, and corosync would derive one from the resolved host name. `id` is an arbitrary unused substitute. */
  readonly standIn?: true
  readonly name?: string
  /** `ring0_addr`, or that of the first link: an IP address or a host name. */
  readonly address: string
  /** `quorum_votes`; without it 1. */
  readonly votes: number
}

/** A node's section, before its values are interpreted. */
export interface ListedNode {
  /** The span of the section name `node`. */
  readonly span: Span
  readonly options: Options
}

/** corosync's PROCESSOR_COUNT_MAX. */
export const maxNodes = 384

/** knet counts hosts in 16 bits. */
const knetIdLimit = 65_536

type Rules = Pick<TotemConf, 'transport' | 'clearNodeHighBit'> & {
  readonly families: readonly (4 | 6)[]
  /** The link that gives a node its `address`. */
  readonly firstLink: number
}

/** The node sections in the order of the file. */
export function listNodes(sections: readonly ConfSection[], root: Span, context: Context): ListedNode[] {
  const { report } = context
  const listed = merged(sections)
  for (const inner of listed.flatMap(({ parts }) => parts.flatMap(part => part.sections)))
    if (inner.name === 'node') {
      const message = 'this node section is nested in another, and corosync merges the two'
      report.error('CF007', inner.nameSpan, message, 'close the one before it with }')
    }
  const [, second] = sections
  if (second)
    report.warn('CF009', second.nameSpan, 'a second nodelist overwrites the first, from its first node on', 'keep one')
  if (listed.length === 0) {
    const message = sections.length === 0 ? 'there is no nodelist' : 'the nodelist has no nodes'
    const hint = 'add a nodelist section that has a node section with ring0_addr and nodeid for each member'
    report.error('CF012', sections[0]?.nameSpan ?? root, `${message}; corosync 3 does not start`, hint)
  }
  return listed.map(({ span, parts }, i) => ({
    span,
    options: options(`nodelist.node.${i}`, parts, nodeWords, context),
  }))
}

/** Reports an error and returns true if there are more nodes than corosync supports. */
export function exceedsNodeLimit(sections: readonly ConfSection[], report: Report): boolean {
  const listed = merged(sections)
  const extra = listed[maxNodes]
  if (!extra) return false
  const message = `there are ${listed.length} nodes, and corosync supports ${maxNodes} (PROCESSOR_COUNT_MAX)`
  report.error('CF005', extra.span, message)
  return true
}

interface Merged {
  readonly span: Span
  readonly parts: Pick<ConfSection, 'keys' | 'sections'>[]
}

/** Merges nodes by index. Numbering restarts in each nodelist, so a later list overwrites the keys of an earlier one. */
function merged(sections: readonly ConfSection[]): Merged[] {
  const nodes: Merged[] = []
  for (const list of sections)
    for (const [i, node] of list.sections.filter(({ name }) => name === 'node').entries()) {
      const known = nodes[i]
      if (known) known.parts.push(node)
      else nodes.push({ span: node.nameSpan, parts: [node] })
    }
  return nodes
}

/** A node without a usable address or id is reported and left out. */
export function readNodes(listed: readonly ListedNode[], rules: Rules, { report }: Context): NodeConf[] {
  const nodes: NodeConf[] = []
  const ids = new Map<NodeId, string>()
  const addresses = new Map<string, string>()
  const nextFreeId = unusedIds(listed)
  for (const node of listed) {
    const { options: o, span } = node
    const address = readAddress(node, rules, report)
    const made = readId(node, address, rules, report, nextFreeId)
    const id = made === 'stand-in' ? nextFreeId() : made
    const name = o.text('name')
    const label = name || address || `the node at line ${span.line}`
    const at = o.span('nodeid') ?? o.span('ring0_addr') ?? span
    if (id !== undefined && ids.has(id))
      report.error('CF015', at, `nodeid ${id} is already used by ${ids.get(id)}`, `write nodeid: ${nextFreeId()}`)
    const canonical = address && canonicalAddress(address)
    if (canonical !== undefined && addresses.has(canonical)) {
      const message = `${address} is already used by ${addresses.get(canonical)}; one of the two can never join`
      report.warn('CF016', o.span('ring0_addr') ?? at, message, 'give each node its own address')
    }
    if (id !== undefined) ids.set(id, ids.get(id) ?? label)
    if (canonical !== undefined) addresses.set(canonical, addresses.get(canonical) ?? label)
    if (id === undefined || address === undefined) continue
    const votes = o.number('quorum_votes') ?? 1
    nodes.push({ id, ...(made === 'stand-in' && { standIn: true }), ...(name ? { name } : {}), address, votes })
  }
  return nodes
}

/** Returns a generator of unused node ids, in ascending order. */
function unusedIds(listed: readonly ListedNode[]): () => NodeId {
  const taken = new Set(listed.map(({ options: o }) => o.number('nodeid')))
  let id = 0
  return () => {
    do id++
    while (taken.has(id))
    return id
  }
}

/** Validates the node's address on every link, and returns that of the first link. */
function readAddress(
  { options: o, span }: ListedNode,
  { families, firstLink }: Rules,
  report: Report,
): string | undefined {
  const needed = `ring${firstLink}_addr`
  if (!o.given(needed)) report.error('CF013', span, `the node has no ${needed}`, `add ${needed}: … with its address`)
  let first: string | undefined
  for (const name of Object.keys(nodeWords.keys).filter(key => key.startsWith('ring'))) {
    const [text, at] = [o.text(name), o.span(name)]
    if (text === undefined || at === undefined) continue
    const found = addressOf(text)
    const address = found && ('ip' in found ? found.ip : found.name)
    const family = isIP(address ?? '')
    if (address === undefined) {
      const bare = bareValue(text).replace(/\/[0-9]+$/, '')
      const hint = bare !== text && addressOf(bare) ? `write ${name}: ${bare}${commentHint(text)}` : undefined
      report.error('CF014', at, `${shown(text)} is neither an IP address nor a host name`, hint)
    } else if (family !== 0 && !families.some(one => one === family))
      report.error(
        'CF024',
        at,
        `${text} is IPv${family}, and ip_version requires IPv${families[0]}`,
        `write ip_version: ipv${family}`,
      )
    else if (address !== text) report.warn('CF014', at, `corosync reads ${text} as ${address}`)
    if (name === needed) first = address
  }
  return first
}

/** Returns `nodeid`, or else the IPv4 address as a big-endian number. */
function readId(
  { options: o, span }: ListedNode,
  address: string | undefined,
  { transport, clearNodeHighBit }: Rules,
  report: Report,
  nextFreeId: () => NodeId,
): NodeId | 'stand-in' | undefined {
  const given = o.span('nodeid')
  const id = o.number('nodeid')
  if (given && id !== 0) {
    if (transport !== 'knet' || id === undefined || id < knetIdLimit) return id
    report.error(
      'CF010',
      given,
      `knet requires a nodeid from 1 to ${knetIdLimit - 1}, not ${id}`,
      `write nodeid: ${nextFreeId()}`,
    )
    return undefined
  }
  if (transport === 'knet') {
    const message = given ? 'knet does not accept nodeid 0' : 'the node has no nodeid, which knet requires'
    report.error(given ? 'CF010' : 'CF017', given ?? span, message, `write nodeid: ${nextFreeId()}`)
    return undefined
  }
  if (given) report.warn('CF020', given, 'nodeid: 0 means unset: the id is derived from the address')
  if (address === undefined) return undefined
  const at = o.span('ring0_addr') ?? span
  if (isIP(address) === 0) {
    const message = `corosync derives the nodeid from the address that ${address} resolves to; this check substitutes another id`
    report.warn('CF017', at, message, 'set nodeid explicitly')
    return 'stand-in'
  }
  const number = isIPv4(address) ? address.split('.').reduce((sum, byte) => sum * 256 + Number(byte), 0) : 0
  const made = clearNodeHighBit ? number % 0x8000_0000 : number
  if (made > 0) return made
  report.error('CF017', at, `cannot derive a nodeid from ${address}; set one`, `write nodeid: ${nextFreeId()}`)
  return undefined
}
