import type { Span } from '../core/diagnostic.ts'
import type { NodeId } from '../core/machine.ts'
import { addressOf, canonicalAddress } from './addresses.ts'
import type { ConfSection } from './conf-tree.ts'
import type { ListedNode, NodeConf } from './nodelist-options.ts'
import { type Context, type Options, options } from './options.ts'
import type { Report } from './report.ts'
import { shown, wholeNumber } from './value-kinds.ts'
import { satellitesWords, satelliteWords } from './vocabulary.ts'

export interface SatelliteConf {
  readonly id: NodeId
  readonly name?: string
  /** The IP address or host name on which the satellite listens. */
  readonly address: string
  readonly port: number
  /** Its preferred parents, the best first. */
  readonly parents: readonly NodeId[]
  /** The line of its section in the file, from 1. */
  readonly line: number
}

/** The section `satellites`, which is Muster's own. corosync ignores it. */
export interface SatellitesConf {
  readonly keyfile?: string
  readonly nodes: readonly SatelliteConf[]
  /** The maximum number of satellites of each ring node that has a limit. A node with 0 cannot be a parent. */
  readonly capacities: ReadonlyMap<NodeId, number>
}

interface RingNodes {
  readonly listed: readonly ListedNode[]
  readonly nodes: readonly NodeConf[]
}

export const maxSatellites = 10_000
const defaultPort = 5420

/** Returns `undefined` if there is no such section. An empty section allows satellites to be added by a reload. */
export function readSatellites(
  sections: readonly ConfSection[],
  ring: RingNodes,
  context: Context,
): SatellitesConf | undefined {
  const { report } = context
  const [first] = sections
  if (!first) {
    for (const span of ring.listed.flatMap(node => node.options.span('satellite_capacity') ?? []))
      report.warn('CF020', span, 'satellite_capacity has no effect without a satellites section')
    return undefined
  }
  const common = options('satellites', sections, satellitesWords, context)
  const listed = sections.flatMap(one => one.sections.filter(({ name }) => name === 'satellite'))
  const extra = listed[maxSatellites]
  if (extra) {
    report.error('CF005', extra.nameSpan, `there are ${listed.length} satellites; the limit is ${maxSatellites}`)
    return undefined
  }
  const capacities = capacitiesOf(ring, common.number('capacity'))
  const known = { ring: new Set(ring.nodes.map(node => node.id)), capacities, claim: claims(ring, report) }
  const nodes = listed.flatMap((section, i) => {
    for (const inner of section.sections.filter(({ name }) => name === 'satellite'))
      report.error('CF007', inner.nameSpan, 'this satellite is nested in another', 'close the one before it with }')
    const own = options(`satellites.satellite.${i}`, [section], satelliteWords, context)
    return readSatellite(section.nameSpan, own, common.number('port') ?? defaultPort, known, report) ?? []
  })
  checkCapacity(
    ring.nodes.map(({ id }) => capacities.get(id) ?? Infinity),
    nodes.length,
    first.nameSpan,
    report,
  )
  const keyfile = common.text('keyfile')
  return { ...(keyfile && { keyfile }), nodes, capacities }
}

function capacitiesOf({ listed, nodes }: RingNodes, common: number | undefined): Map<NodeId, number> {
  // The indices differ only if a node could not be read. That is an error, so the result is then unused.
  const given = nodes.map(({ id }, i) => [id, listed[i]?.options.number('satellite_capacity') ?? common] as const)
  return new Map(given.filter((one): one is [NodeId, number] => one[1] !== undefined))
}

/** Reports a nodeid, name or address that is in use; else reserves it for the satellite at this line. */
type Claim = (code: string, what: string, span: Span, line: number) => void

function claims({ nodes }: RingNodes, report: Report): Claim {
  const owners = new Map<string, string>()
  for (const { id, name, address } of nodes) {
    owners.set(`nodeid ${id}`, `the ring node ${name ?? address}`)
    if (name) owners.set(`name ${name.toLowerCase()}`, `the ring node with nodeid ${id}`)
  }
  return (code, what, span, line) => {
    const owner = owners.get(what)
    if (owner === undefined) owners.set(what, `the satellite at line ${line}`)
    else report.error(code, span, `${what} is already used by ${owner}`)
  }
}

interface Known extends Pick<SatellitesConf, 'capacities'> {
  readonly ring: ReadonlySet<NodeId>
  readonly claim: Claim
}

function readSatellite(
  span: Span,
  own: Options,
  commonPort: number,
  known: Known,
  report: Report,
): SatelliteConf | undefined {
  const { line } = span
  const at = (key: string) => own.span(key) ?? span
  if (!own.given('nodeid')) report.error('CF017', span, 'the satellite has no nodeid', 'add one that no node has')
  if (!own.given('addr')) report.error('CF013', span, 'the satellite has no addr', 'add addr: … with its address')
  const [id, name, text] = [own.number('nodeid'), own.text('name'), own.text('addr')]
  const port = own.number('port') ?? commonPort
  const found = text === undefined ? undefined : addressOf(text)
  if (text !== undefined && !found) {
    const hint = /^[^:]*:\d+$|^\[/.test(text) ? 'the port is a key of its own: port: …' : undefined
    report.error('CF014', at('addr'), `${shown(text)} is neither an IP address nor a host name`, hint)
  }
  const address = found && canonicalAddress('ip' in found ? found.ip : found.name)
  if (id !== undefined) known.claim('CF015', `nodeid ${id}`, at('nodeid'), line)
  if (name) known.claim('CF027', `name ${name.toLowerCase()}`, at('name'), line)
  if (address !== undefined) known.claim('CF027', `port ${port} of ${address}`, at('addr'), line)
  const parents = readParents(own.text('parents') ?? '', at('parents'), known, report)
  if (id === undefined || address === undefined) return undefined
  return { id, ...(name && { name }), address, port, parents, line }
}

function readParents(text: string, span: Span, { ring, capacities }: Known, report: Report): NodeId[] {
  const parents: NodeId[] = []
  for (const { 0: word, index } of text.matchAll(/[^\s,]+/g)) {
    const start = span.start + index
    const at = { ...span, start, end: start + word.length, column: span.column + index }
    const id = wholeNumber(word)
    if (id === undefined || !ring.has(id))
      report.error('CF027', at, `the parent ${shown(word)} is not a nodeid of the nodelist`)
    else if (parents.includes(id)) report.warn('CF027', at, `parent ${id} is listed twice`)
    else if (capacities.get(id) === 0) report.warn('CF027', at, `node ${id} is no parent: its capacity is 0`)
    else parents.push(id)
  }
  return parents
}

function checkCapacity(capacities: readonly number[], count: number, span: Span, report: Report): void {
  const sum = (some: readonly number[]) => some.reduce((all, one) => all + one, 0)
  const [all, survivors] = [sum(capacities), sum(capacities.toSorted((a, b) => a - b).slice(0, -1))]
  const hint = 'raise satellites.capacity, or satellite_capacity of a node'
  if (all < count) report.warn('CF027', span, `the parents have room for ${all} of ${count} satellites`, hint)
  else if (survivors < count && capacities.length > 1) {
    const message = `if the largest parent fails, the others have room for ${survivors} of ${count} satellites`
    report.warn('CF027', span, message, hint)
  }
}
