import { readFencingEntry } from '../../formats/cib/text/fencing-entry.ts'
import { keepsStopped, namesIn, statusLine } from '../../formats/cib/text/status-lines.ts'
import { dateIn } from './dates.ts'
import { type FailedAction, failedAction } from './failed-action.ts'
import type { Line } from './trouble.ts'

/** The output of one run of crm_mon. */
export interface View {
  readonly lines: Line[]
  /** The time of the output, in milliseconds by the local clock. */
  updated?: number
  /** The name of the cluster, which only pcs prints. */
  cluster?: string
  /** The output says that no resource is active. */
  isIdle?: true
  /** The output omits the stopped resources. */
  listsActive?: true
  coordinator?: { readonly at: Line; readonly name: string; readonly quorate: boolean }
  /** The nodes, each with its state in lower case. */
  readonly nodes: Map<string, { readonly at: Line; readonly state: string; readonly isRemote: boolean }>
  /** The nodes that are listed twice, in different states. */
  readonly doubled: { readonly at: Line; readonly node: string }[]
  readonly instances: Instance[]
  readonly failures: FailedAction[]
  /** The resources that the migration summary shows at their migration threshold. */
  readonly bans: { readonly at: Line; readonly resource: string; readonly node: string; readonly count: string }[]
  readonly attributes: { readonly at: Line; readonly node: string; readonly name: string; readonly value: string }[]
}

export interface Instance {
  readonly at: Line
  readonly resource: string
  readonly nodes: readonly string[]
  /** Role and remarks, such as `FAILED (blocked)`. */
  readonly words: string
  /** Such as `stonith:fence_scsi`, where the line has it. */
  readonly agent?: string
  /** The clone or bundle that it is listed in. */
  readonly set: Container | undefined
}

export interface Container {
  readonly at: Line
  readonly name: string
  readonly member: string | undefined
  readonly promotable: boolean
  readonly indent: number
}

export const isAiling = ({ words }: Instance): boolean =>
  /FAILED|blocked/.test(words) && !words.includes('failure ignored')
export const isStopped = ({ words }: Instance): boolean => /(?:^|\) |ORPHANED )Stopped/.test(words)
/** Returns the action that is in progress, such as `Starting`. */
export const pendingOf = ({ words }: Instance): string | undefined =>
  /\b(?:Start|Stopp|Migrat|Promot|Demot)ing\b/.exec(words)?.[0]
export const isDevice = ({ agent = '' }: Instance): boolean => agent.startsWith('stonith:')
export const isPromoted = ({ words }: Instance): boolean => /\b(?:Masters?|Promoted|Promoting)\b/.test(words)
export const isUnpromoted = ({ words }: Instance): boolean => /\b(?:Slaves?|Unpromoted)\b/.test(words)
export const isIntended = ({ words }: Instance): boolean => /disabled|target-role|unmanaged|maintenance/.test(words)

const maintained = new WeakMap<View, boolean>()

/** Whether the whole cluster is in maintenance. With stop-all-resources the banner is the same, but its second line differs. */
export function isInMaintenance(view: View): boolean {
  const has = (part: string) => view.lines.some(({ text }) => text.includes(part))
  const isOn = maintained.get(view) ?? (has('Resource management is DISABLED') && !has(keepsStopped))
  maintained.set(view, isOn)
  return isOn
}

/** In maintenance a status only repeats the last result. Pacemaker 2.1.5 marks such an instance as unmanaged. */
export function isUnmonitored({ words, nodes }: Instance, view: View): boolean {
  const isOnHeldNode = nodes.length > 0 && nodes.every(name => view.nodes.get(name)?.state.startsWith('maintenance'))
  return words.includes('maintenance') || isOnHeldNode || isInMaintenance(view)
}

export function isOnline({ nodes }: View, name = ''): boolean {
  return /^(?:online|standby|maintenance)/.test(nodes.get(name)?.state ?? '')
}

export function uncleanAmong(nodes: View['nodes']): readonly string[] {
  return [...nodes].flatMap(([name, { state }]) => (state.includes('unclean') ? name : []))
}

/** An output need not have a heading, so a new one also begins where its command is repeated. */
const listingCommand =
  /(?:^|[$#] )(?:sudo )?((?:pcs (?:status|resource)(?: status| resources| show)?|crm status|crm_mon)(?: -\S+){0,4})$/

type IndentedLine = Line & { readonly indent: number }

/** Splits the lines into views, since a text may hold the status of several nodes in turn. */
export function viewsOf(lines: readonly IndentedLine[]): readonly View[] {
  const views: View[] = []
  let view: View | undefined
  let node: string | undefined
  let set: Container | undefined
  let lastCommand: string | undefined
  for (const at of lines) {
    const command = listingCommand.exec(at.text)?.[1]
    const isRepeated =
      command !== undefined && command === lastCommand && (view?.instances.length !== 0 || view.nodes.size > 0)
    lastCommand = command ?? lastCommand
    if (!view || isRepeated || beginsNextView(view, at)) {
      view = { lines: [], nodes: new Map(), doubled: [], instances: [], failures: [], bans: [], attributes: [] }
      views.push(view)
      node = undefined
    }
    view.lines.push(at)
    readHeader(view, at)
    readNodes(view, at)
    node = sectionAfter(node, at)
    set = containerAfter(set, at)
    view.instances.push(...listedInstances(at, set))
    view.instances.push(...primitiveInstances(at, view.nodes, { node, set, isLast: at === lines.at(-1) }))
    const failure = failedAction(at)
    if (failure) view.failures.push(failure)
    if (node) readNodeDetails(view, at, node)
  }
  return withSeparateFailures(views).filter(
    one =>
      one.coordinator ||
      one.nodes.size + one.instances.length + one.failures.length > 0 ||
      one.lines.some(({ text }) => readFencingEntry(text)),
  )
}

const clusterName = /^Cluster name: (\S+)$/

function beginsNextView(view: View, { text, file }: Line): boolean {
  if (view.coordinator && (statusLine.dc(text) || clusterName.test(text))) return true
  if (view.nodes.size > 0 && view.updated !== undefined && text.startsWith('Last updated:')) return true
  return text === 'Current cluster status:' || view.lines[0]?.file !== file
}

function readHeader(view: View, at: Line): void {
  const { text } = at
  const dc = statusLine.dc(text)
  const [, cluster] = clusterName.exec(text) ?? []
  if (dc) view.coordinator = { at, name: dc.name, quorate: !dc.inquorate }
  if (cluster) view.cluster = cluster
  const updated = text.startsWith('Last updated: ') ? dateIn(text.replace('Last updated: ', '')) : undefined
  if (updated !== undefined) view.updated = updated
  if (/^No active resources/i.test(text)) view.isIdle = true
  if (/^Active resources:/i.test(text)) view.listsActive = true
}

function readNodes(view: View, at: Line): void {
  const { text } = at
  const { nodes = '', state = '', type = '' } = statusLine.nodeState(text) ?? statusLine.nodeList(text) ?? {}
  for (const one of namesIn(nodes)) {
    const earlier = view.nodes.get(one)
    // A second output without a heading lists the nodes again, but not in the next lines.
    if (earlier && at.line - earlier.at.line <= 3 && earlier.state !== state.toLowerCase())
      view.doubled.push({ at: earlier.at, node: one })
    view.nodes.set(one, { at, state: state.toLowerCase(), isRemote: type !== '' })
  }
}

/** Returns the node whose section is open after a line. A heading of all resources ends the section. */
function sectionAfter(node: string | undefined, { text }: Line): string | undefined {
  const host = statusLine.nodeState(text)
  if (host) return namesIn(host.nodes)[0]
  const isOver = /resources:$/i.test(text) && text !== 'Resources:'
  return statusLine.nodeHeading(text)?.node ?? (isOver ? undefined : node)
}

/** Returns the clone or bundle that is open after a line. */
function containerAfter(set: Container | undefined, at: IndentedLine): Container | undefined {
  const { text, indent } = at
  const opened = statusLine.clone(text) ?? statusLine.bundle(text)
  if (opened?.id)
    return {
      at,
      name: opened.id,
      member: opened.member || undefined,
      indent,
      promotable: /^Master|promotable/.test(text),
    }
  return set && indent <= set.indent && !statusLine.instances(text) ? undefined : set
}

/** Reads a line of a clone such as `Started: [ a b ]`. */
function listedInstances(at: Line, set: Container | undefined): Instance[] {
  const listed = statusLine.instances(at.text)
  if (!listed || !set) return []
  return [
    { at, resource: set.member ?? set.name, nodes: namesIn(listed.nodes), words: listed.role + listed.remark, set },
  ]
}

/** Reads the line of a primitive. If that names no node, it belongs to the node in whose section it is. */
function primitiveInstances(
  at: Line,
  known: View['nodes'],
  { node, set, isLast }: { node: string | undefined; set: Container | undefined; isLast: boolean },
): Instance[] {
  const primitive = statusLine.primitive(at.text)
  if (!primitive?.agent) return []
  const { id: resource, agent, state: words } = primitive
  // The last line of a pasted output may end within the name of a node.
  const isCut = (name: string) => isLast && known.size > 0 && !known.has(name)
  // Words behind the name of a known node are a person's remark, unless they name a node too.
  const [first = '', ...more] = namesIn(words).filter(name => !isCut(name))
  const named = [first, ...more.filter(name => words.includes('[') || !known.has(first) || known.has(name))].filter(
    Boolean,
  )
  return [{ at, resource, agent, nodes: named.length === 0 && node ? [node] : named, words, set }]
}

/** Reads a fail count or an attribute in the section of a node. */
function readNodeDetails(view: View, at: Line, node: string): void {
  const { text } = at
  const { id = '', threshold, count } = statusLine.failCount(text) ?? {}
  if (count && Number(threshold) > 0 && !(Number(count) < Number(threshold)))
    view.bans.push({ at, resource: id.replace(/:\d+$/, ''), node, count })
  const attribute = statusLine.attribute(text)
  if (attribute?.value)
    view.attributes.push({ at, node, name: attribute.name, value: attribute.value.replace(/ .*/, '') })
}

/** The failed actions of a status may have been saved apart from it. They belong to the view that shows their resource as failed or stopped. */
function withSeparateFailures(views: readonly View[]): readonly View[] {
  const [part, another] = views.filter(one => one.failures.length > 0)
  if (!part || another || part.coordinator || part.nodes.size + part.instances.length > 0) return views
  const failed = new Set(part.failures.map(({ resource }) => resource))
  const whole = views.find(({ instances }) =>
    instances.some(one => (isAiling(one) || isStopped(one)) && failed.has(one.resource)),
  )
  return whole
    ? views.flatMap(one => (one === part ? [] : one === whole ? { ...one, failures: part.failures } : one))
    : views
}

/** The outputs of one report, which differ in their options, are taken within this many milliseconds. */
export const sameTime = 60_000

/** Whether an action failed within the minute before a status was taken. */
export function isRecent({ time = '' }: FailedAction, { updated = Number.NaN }: View): boolean {
  const age = updated - (dateIn(time) ?? Number.NaN)
  return age >= 0 && age < sameTime
}
