import pc from 'picocolors'
import type { EvsState } from '../../../gen/totem/evs.ts'
import { key, same } from '../../../src/core/value.ts'
import { ringName } from '../../../src/runtime/ring/ring-name.ts'
import { describeEndpoints, describeMessage, describeNodes } from '../captures/describe.ts'
import { seconds } from '../captures/report.ts'
import type { CaptureExplanation } from './explain.ts'
import type { Explanation, Stop } from './node.ts'
import { type Hidden, type HiddenKind, hiddenKinds, type Outgoing } from './shadow.ts'

/** The label of each kind of hidden step, in the plural. */
const labels: Readonly<Record<HiddenKind, string>> = {
  timer: 'timers that fired',
  queued: 'messages queued',
  woken: 'token hold cancels',
  synchronised: 'services synchronised',
  withdrawn: 'queued messages dropped',
  overtaken: 'received out of order',
  early: 'received from before the start',
  dropped: 'dropped on arrival',
  unseen: 'sent but not captured',
  doubled: 'multicasts duplicated',
  leave: 'leaves',
  restart: 'restarts',
  alone: 'single-node rings while no link was up',
}

/** Formats an explanation in 100 columns. */
export function reportExplanation({ file, ...one }: CaptureExplanation & { readonly file: string }): string {
  const { explained, packets } = totals(one)
  const stopped = one.nodes.filter(node => node.stopped > 0)
  const verdict = one.judgement === 'explained' ? pc.green('explained') : pc.yellow(one.judgement)
  const lines = [`${verdict}: ${file}: ${explained} of ${packets} packets that ${one.nodes.length} nodes sent`]
  for (const node of one.nodes) lines.push(...describeNode(node))
  for (const node of stopped) for (const stop of node.stops) lines.push(...describeStop(stop, one.begin))
  lines.push('  explained by: machine Evs, with the fewest hidden steps that produce these packets')
  for (const note of one.notes) lines.push(`  not explained: ${note}`)
  return `${lines.flatMap(line => wrapped(line)).join('\n')}\n`
}

export function totals({ nodes }: Pick<CaptureExplanation, 'nodes'>): { explained: number; packets: number } {
  const sum = (of: (node: Explanation) => number) => nodes.reduce((all, node) => all + of(node), 0)
  return { explained: sum(node => node.explained), packets: sum(node => node.packets) }
}

/** The JSON form of an explanation, in which messages and states are described as text. */
export function explanationJson({ judgement, begin, nodes, datagrams, notes }: CaptureExplanation) {
  const stopsOf = ({ stops }: Explanation) =>
    stops.map(({ seen, state, instead }) => ({
      packet: seen.datagram.index,
      time: seen.datagram.time,
      after: seen.datagram.time - begin,
      way: describeEndpoints(seen.datagram),
      what: describeMessage(seen.message),
      instead: instead && describeMessage(instead.message),
      state: describeState(state),
    }))
  return { judgement, datagrams, nodes: nodes.map(node => ({ ...node, stops: stopsOf(node) })), notes }
}

function describeNode({ node, explained, packets, unshadowed, hidden }: Explanation): string[] {
  const beside = unshadowed > 0 ? `, ${unshadowed} while its state was not known` : ''
  const counts = describeHidden(hidden)
  return [`  node ${node}: ${explained} of ${packets} packets${beside}`, ...(counts ? [`    hidden: ${counts}`] : [])]
}

function describeHidden(hidden: Hidden): string {
  return hiddenKinds.flatMap(kind => (hidden[kind] ? [`${hidden[kind]} ${labels[kind]}`] : [])).join(', ')
}

function describeStop({ node, seen, state, instead }: Stop, begin: number): string[] {
  const { index, time } = seen.datagram
  return [
    `  packet ${index}, ${seconds(time - begin)}: not explained, ${describeEndpoints(seen.datagram)}`,
    `    node ${node} sends ${describeMessage(seen.message)}`,
    `    the spec would ${describeInstead(seen, instead)}`,
    `    its state: ${describeState(state)}`,
  ]
}

function describeInstead({ message }: Stop['seen'], instead: Outgoing | undefined): string {
  if (!instead) return 'send nothing'
  if (instead.message.kind !== message.kind) return `send ${describeMessage(instead.message)}`
  const other = differing(instead.message, message)
  return other.length > 0 ? `send it with ${other.join(', ')}` : `send it to node ${instead.to}`
}

/** Lists the fields that differ, including those of a nested multicast. */
function differing(should: object, did: object): string[] {
  const [a, b] = [should, did] as readonly Readonly<Record<string, unknown>>[]
  return Object.keys(a ?? {}).flatMap(name => {
    const [left, right] = [a?.[name], b?.[name]]
    if (same(left, right)) return []
    if (name === 'of') return differing(left as object, right as object)
    return [`${name} ${brief(left)} instead of ${brief(right)}`]
  })
}

const maxBriefLength = 60
function brief(value: unknown): string {
  const text = key(value)
  return text.length > maxBriefLength ? `${text.slice(0, maxBriefLength)}…` : text
}

function describeState(state: EvsState): string {
  const { phase, ring, members, proc, failed, aru, high, delivered, armed } = state
  return [
    `${phase}, ring ${ringName(ring)}, installed ${describeNodes(members)}, candidates ${describeNodes(proc)} without ${describeNodes(failed)}`,
    `aru ${aru}, high ${high}, delivered ${delivered}, timers ${[...armed].map(timer => timer.kind).join(', ') || 'none'}`,
  ].join(', ')
}

const columns = 100
/** Wraps a long line with a hanging indent. */
function wrapped(line: string): string[] {
  const indent = ' '.repeat((/^ */.exec(line)?.[0].length ?? 0) + 2)
  const lines: string[] = []
  let rest = line
  while (rest.length > columns) {
    const at = rest.lastIndexOf(' ', columns)
    if (at <= indent.length) break
    lines.push(rest.slice(0, at))
    rest = indent + rest.slice(at + 1)
  }
  return [...lines, rest]
}
