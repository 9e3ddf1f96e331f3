import { type ConfKey, type ConfSection, parseConf } from '../../formats/conf-tree.ts'
import type { CorosyncConf, NodeConf } from '../../formats/corosync-conf.ts'
import { report } from '../../formats/report.ts'
import { unknownName, WrongRequest } from '../../policy/wrong-request.ts'
import type { Edit } from '../corosync/edit.ts'
import {
  highestRemoved,
  indentOf,
  inserted,
  joined,
  type Lines,
  nextVersion,
  replaced,
  retiring,
  withoutSection,
} from './line-edits.ts'
import { checkFits, type NewNode, nodeSettings } from './new-node.ts'

/** A change of the nodelist, as an edit that leaves all other lines of the file as they are. */
export interface NodelistEdit {
  readonly node: NodeConf
  readonly edit: Edit
  /** The settings that depend on the nodes, but are left to the operator. */
  readonly notes: readonly string[]
}

/** A valid corosync.conf, with its sections as they are written. */
interface Source extends Lines {
  readonly root: ConfSection
  readonly nodelist: ConfSection
  /** In the order of `conf.nodes`. */
  readonly nodes: readonly ConfSection[]
}

/** The ring nodes, with their addresses as they are written. */
export function nodesIn(conf: CorosyncConf, text: string): NewNode[] {
  return sourceOf(conf, text).nodes.map((section, i) => ({
    name: nameOf(conf.nodes[i] as NodeConf),
    addresses: [...linksOf(section).values()],
  }))
}

/** Appends a node, indented like the last one. Throws `WrongRequest`. */
export function withNode(conf: CorosyncConf, text: string, added: NewNode): NodelistEdit {
  const source = sourceOf(conf, text)
  const last = source.nodes.at(-1) as ConfSection
  checkFits(added, nodesIn(conf, text))
  if (conf.satellites?.nodes.some(one => one.name?.toLowerCase() === added.name.toLowerCase()))
    throw new WrongRequest(`there is already a satellite ${added.name}`)
  const node = { id: nextId(source), name: added.name, address: added.addresses[0] as string, votes: 1 }
  const [outer, inner] = [last, last.keys[0] as ConfKey].map(one => indentOf(source, one.nameSpan.line))
  const keys = Object.entries(nodeSettings(added, node.id, [...linksOf(last).keys()]))
  const section = [`${outer}node {`, ...keys.map(([key, value]) => `${inner}${key}: ${value}`), `${outer}}`]
  const gap = source.lines[last.nameSpan.line - 2]?.trim() === '' ? [''] : []
  return changed(source, node, [...conf.nodes, node], inserted(source, last.lastLine as number, [...gap, ...section]))
}

/** Deletes the section of the node with this name or, if it has none, this address. Throws `WrongRequest`. */
export function withoutNode(conf: CorosyncConf, text: string, name: string): NodelistEdit {
  const source = sourceOf(conf, text)
  const at = conf.nodes.findIndex(one => nameOf(one).toLowerCase() === name.toLowerCase())
  const node = conf.nodes[at] ?? unknownName('node', name, conf.nodes.map(nameOf))
  if (conf.nodes.length === 1) throw new WrongRequest(`${name} is the only node`)
  const section = source.nodes[at] as ConfSection
  const ids = writtenIds(conf)
  const remaining = ids.filter(id => id !== node.id)
  const retired = ids.includes(node.id) ? retiring(source, source.nodelist, section, node.id, remaining) : []
  return changed(source, node, conf.nodes.toSpliced(at, 1), joined([withoutSection(source, section), ...retired]))
}

export function nameOf({ name, address }: Pick<NodeConf, 'name' | 'address'>): string {
  return name ?? address
}

function sourceOf(conf: CorosyncConf, text: string): Source {
  const root = parseConf(text, report(conf.file))
  const [nodelist, second] = root.sections.filter(one => one.name === 'nodelist')
  if (!nodelist || second)
    throw new WrongRequest(`${conf.file}:${second?.nameSpan.line}: there is a second nodelist; keep one`)
  const nodes = nodelist.sections.filter(one => one.name === 'node')
  return { conf, lines: text.split('\n'), root, nodelist, nodes }
}

/** The node's addresses, by ascending link number. */
function linksOf({ keys }: ConfSection): ReadonlyMap<number, string> {
  const links = keys.filter(({ name }) => /^ring[0-7]_addr$/.test(name))
  return new Map(links.map(({ name, value }) => [Number(name[4]), value] as const).sort(([a], [b]) => a - b))
}

/** The other ids are derived from addresses. */
function writtenIds({ nodes, spans }: CorosyncConf): number[] {
  return nodes.flatMap((one, i) => (spans.has(`nodelist.node.${i}.nodeid`) ? [one.id] : []))
}

/** No id is used again, since a stored CIB may still have the node that had it. */
function nextId(source: Source): number {
  const { conf } = source
  const taken = new Set([...conf.nodes, ...(conf.satellites?.nodes ?? [])].map(one => one.id))
  let id = 1 + Math.max(highestRemoved(source, 'nodelist'), ...writtenIds(conf))
  while (taken.has(id)) id++
  return id
}

/** Completes an edit of the nodes with the settings that follow from it. */
function changed(source: Source, node: NodeConf, nodes: readonly NodeConf[], own: Edit): NodelistEdit {
  const { conf, nodelist } = source
  const dynamic = `${indentOf(source, source.nodes[0]?.nameSpan.line ?? 0)}dynamic: 1`
  const edits = [
    own,
    ...(conf.spans.has('nodelist.dynamic') ? [] : [inserted(source, nodelist.nameSpan.line, [dynamic])]),
    ...nextVersion(source),
    ...(conf.quorum.expectedVotes === votesOf(conf.nodes)
      ? replaced(source, 'quorum.expected_votes', () => String(votesOf(nodes)))
      : []),
    ...twoNodeEdits(source, nodes),
  ]
  return { node, edit: joined(edits), notes: notesOn(conf, node, nodes) }
}

function votesOf(nodes: readonly NodeConf[]): number {
  return nodes.reduce((sum, one) => sum + one.votes, 0)
}

/** A pair needs `two_node`, unless a device, a tie-breaker or unequal votes decide its split. */
function twoNodeEdits(source: Source, nodes: readonly NodeConf[]): Edit[] {
  const { quorum, spans } = source.conf
  const isDecided = quorum.device !== undefined || quorum.autoTieBreaker || nodes.some(one => one.votes !== 1)
  const [provider, lines] = [spans.get('quorum.provider')?.line, linesOf(source, 'quorum', 'two_node')]
  if (nodes.length !== 2) return quorum.twoNode ? [{ without: lines, insert: [] }] : []
  if (isDecided || quorum.twoNode || provider === undefined) return []
  return [{ ...inserted(source, provider, [`${indentOf(source, provider)}two_node: 1`]), without: lines }]
}

function notesOn({ quorum, spans, dynamic }: CorosyncConf, node: NodeConf, nodes: readonly NodeConf[]): string[] {
  const { device, autoTieBreakerNode: tieBreakers } = quorum
  const notes = [
    spans.has('nodelist.dynamic') &&
      !dynamic &&
      'nodelist.dynamic is off, so nodes that run resources refuse the reload; set it to 1',
    device && 'the quorum device is unchanged; its votes and algorithm must fit the new number of nodes',
    typeof tieBreakers !== 'string' &&
      tieBreakers.includes(node.id) &&
      !nodes.includes(node) &&
      `auto_tie_breaker_node still lists node ${node.id}`,
  ]
  return notes.filter(one => typeof one === 'string')
}

/** A key may be repeated, and so may its section. */
function linesOf({ root }: Source, section: string, key: string): number[] {
  const keys = root.sections.flatMap(one => (one.name === section ? one.keys : []))
  return keys.flatMap(one => (one.name === key ? [one.nameSpan.line] : []))
}
