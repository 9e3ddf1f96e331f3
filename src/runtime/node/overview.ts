import { counted } from '../../core/lists.ts'
import type { NodeId } from '../../core/machine.ts'
import { masked } from '../../formats/cib/secrets.ts'
import { verdictText } from '../../trace/rechecks.ts'
import type { Status } from '../control/event-log.ts'
import type { FencingEvent } from '../resources/fencing/fence-history.ts'
import { absenceOf, notJoinedText, remarksOn, roleTexts } from '../resources/status/state-text.ts'
import type { NodeStatus, ResourceStatus, ResourcesStatus } from '../resources/status/status.ts'

type Tone = 'good' | 'warning' | 'bad' | 'quiet'
/** A cell is always rendered as text, never as HTML. */
type Cell = string | { readonly text: string; readonly tone: Tone }

type Shown = (text: string, tone: Tone) => Cell

interface Table {
  readonly title: string
  readonly columns: readonly string[]
  readonly rows: readonly (readonly Cell[])[]
}

/** The contents of the status page. Its script only renders them. */
export interface Overview {
  readonly title: string
  readonly summary: readonly Cell[]
  readonly notes: readonly string[]
  readonly tables: readonly Table[]
}

export interface LoggedEvent {
  /** Milliseconds since 1970. */
  readonly at: number
  readonly text: string
}

export interface Observed {
  readonly status: Status
  readonly nameOf: (id: NodeId) => string
  /** The addresses in the nodelist. */
  readonly addresses: ReadonlyMap<NodeId, string>
  /** Absent on a node without a CIB. */
  readonly resources: ResourcesStatus | undefined
  readonly fencings: readonly FencingEvent[]
  readonly events: readonly LoggedEvent[]
}

const verdictTones = { accepted: 'good', rejected: 'bad', undetermined: 'warning', unchecked: 'quiet' } as const

export function overviewOf(observed: Observed): Overview {
  const { status, nameOf, resources, fencings, events } = observed
  const isUnknown = resources?.notes.includes(notJoinedText) === true
  const isOutdated = isRingForming(status) || (resources?.waitsFor.length ?? 0) > 0
  /** Only a state that is known to be current is green. */
  const shown: Shown = (text, tone) =>
    isUnknown ? toned('unknown', 'quiet') : toned(text, isOutdated && tone === 'good' ? 'quiet' : tone)
  const tables = [
    resources
      ? table(
          'Nodes',
          ['Node', 'State', 'Attributes'],
          resources.nodes.map(one => nodeRow(one, shown)),
        )
      : ringTable(observed, shown),
    table(
      'Resources',
      ['Resource', 'State', 'In', 'Agent', 'Remarks'],
      resources?.resources.map(one => resourceRow(one, resources.nodes, shown)),
    ),
    table(
      'Tickets',
      ['Ticket', 'At this site'],
      Object.entries(resources?.tickets ?? {}).map(([name, is]) => [
        name,
        shown(is, is === 'granted' ? 'good' : 'warning'),
      ]),
    ),
    table(
      'Satellites',
      ['Satellite', 'Parent'],
      Object.entries(status.satellites ?? {}).map(([id, parent]) => [
        id,
        parent === null ? toned('none', 'bad') : shown(nameOf(parent), 'good'),
      ]),
    ),
    table('Fencing', ['Time (UTC)', 'Target', 'Action', 'By', 'Result'], fencings.map(fencingRow).reverse()),
    table(
      'Trace',
      ['Recheck'],
      status.traces?.recordings.map(one => [toned(verdictText(one), verdictTones[one.verdict])]),
    ),
    table('Recent events', ['Time (UTC)', 'Event'], events.map(one => [timeOf(one.at), one.text]).reverse()),
  ]
  return {
    title: nameOf(status.node),
    summary: summaryOf(observed),
    notes: [
      ...new Set([...(status.problems ?? []).map(one => one.text), ...(resources?.notes ?? [])]),
      ...(status.traces?.gap === undefined ? [] : [`The recording is suspended, because ${status.traces.gap}`]),
    ],
    tables: tables.filter(one => one.rows.length > 0),
  }
}

/** The quorum, the votes and the members are then those of a ring that has ended. */
function isRingForming({ phase = 'Operational', synchronising }: Status): boolean {
  return phase !== 'Operational' || synchronising !== undefined
}

function summaryOf({ status, resources }: Observed): Cell[] {
  const failed = resources?.resources.filter(one => one.failures.length > 0).length ?? 0
  const problems = status.problems?.length ?? 0
  const isForming = isRingForming(status)
  const quorum = status.quorate ? toned('Quorate', 'good') : toned('No quorum', 'bad')
  return [
    ...(problems > 0 ? [toned(counted(problems, 'problem'), 'bad')] : []),
    isForming && status.quorate ? toned('A new ring is forming', 'warning') : quorum,
    ...(failed > 0 ? [toned(`${counted(failed, 'resource')} with failures`, 'bad')] : []),
    ...(status.traces?.recordings.some(one => one.rejected) ? [toned('Trace rejected', 'bad')] : []),
    ...(resources && !resources.settled ? [toned('In transition', 'warning')] : []),
    ...(status.totalVotes === undefined || isForming ? [] : [`${status.totalVotes} of ${status.expectedVotes} votes`]),
    ...(status.ring === undefined ? [] : [`${isForming ? 'last ring' : 'ring'} ${status.ring}`]),
    ...(resources ? [`CIB epoch ${resources.epoch}`] : []),
  ]
}

function ringTable({ status, nameOf, addresses }: Observed, shown: Shown): Table {
  const rows = [...new Set([...addresses.keys(), ...(status.members ?? [])])].map(id => [
    nameOf(id),
    status.members?.includes(id) ? shown('member', 'good') : toned('absent', 'bad'),
    addresses.get(id) ?? '',
  ])
  return table('Nodes', ['Node', 'State', 'Address'], rows)
}

const nodeTones: Readonly<Record<NodeStatus['is'], Tone>> = {
  online: 'good',
  standby: 'warning',
  maintenance: 'warning',
  leaving: 'warning',
  pending: 'warning',
  offline: 'bad',
  unclean: 'bad',
}

function nodeRow({ name, is, attributes }: NodeStatus, shown: Shown): Cell[] {
  const pairs = Object.entries(attributes).map(([key, value]) => `${key}=${value}`)
  return [name, shown(is, nodeTones[is]), pairs.join('\n')]
}

function resourceRow(resource: ResourceStatus, nodes: readonly NodeStatus[], shown: Shown): Cell[] {
  const { name, clone, group, agent, failures, failedOperations = [], constraints = [] } = resource
  const reasons = failedOperations.flatMap(one => (one.reason ? [`${one.node}: ${masked(one.reason)}`] : []))
  const remarks = [...remarksOn(resource), ...failures, ...reasons, ...constraints]
  const state = shown(roleTexts(resource, nodes).join('\n') || 'Stopped', toneOf(resource, nodes))
  return [name, state, [clone, group].filter(Boolean).join(' / '), agent, remarks.join('\n')]
}

function toneOf(resource: ResourceStatus, nodes: readonly NodeStatus[]): Tone {
  const { on, promoted = [], failedOn = [], promotable, disabled, blocked } = resource
  if (on.length === 0) return disabled ? 'quiet' : 'bad'
  if (blocked || failedOn.length > 0 || on.some(node => absenceOf(node, nodes))) return 'bad'
  return promotable && promoted.length === 0 ? 'warning' : 'good'
}

function fencingRow({ at, target, action, executor, status, via }: FencingEvent): Cell[] {
  const tone = ({ success: 'quiet', pending: 'warning', failed: 'bad' } as const)[status]
  return [at === null ? '' : timeOf(at), target, action, executor, toned(via ? `${status} (${via})` : status, tone)]
}

function table(title: string, columns: readonly string[], rows: Table['rows'] = []): Table {
  return { title, columns, rows }
}

function toned(text: string, tone: Tone): Cell {
  return { text, tone }
}

function timeOf(at: number | string): string {
  return new Date(at).toISOString().slice(0, 19).replace('T', ' ')
}
