import { readMs } from '../data-types.ts'
import type { Draft } from './draft.ts'
import { agentOf, type DraftElement, element, pairsAt } from './elements.ts'
import { readFencingEntry } from './fencing-entry.ts'
import type { Position, Statement } from './lines.ts'
import { Nesting } from './nesting.ts'
import { exitCodes, keepsStopped, namesIn, noDeviceWarning, statusLine } from './status-lines.ts'
import { entry, ParseError } from './words.ts'

/** The cluster status as shown by `pcs status`, `crm status` or crm_mon. */
export interface Status {
  /** Absent where the text has no status. */
  at?: Position
  coordinator?: string
  quorate?: boolean
  /** The text reports no active resources. */
  idle?: true
  /** The nodes, each with its state in lower case. */
  readonly nodes: Map<string, { readonly state: string; readonly at: Position }>
  readonly shown: Set<DraftElement>
  /** The primitives that are listed under a node, and whether their role shows them to be promotable. */
  readonly byNode: Map<DraftElement, 'promotable' | 'plain'>
  readonly active: Active[]
  readonly failures: Failure[]
  readonly attributes: (Position & { readonly node: string; readonly name: string; readonly value: string })[]
  readonly tickets: DraftElement[]
}

export interface Active {
  readonly at: Position
  readonly resource: DraftElement
  /** `:1` for an instance of a clone that is shown with its number. */
  readonly instance: string
  readonly node: string
  readonly promoted: boolean
  readonly failed: boolean
}

/** A failed action, or the count of them. */
export interface Failure {
  readonly at: Position
  readonly resource: string
  readonly node: string
  readonly action?: { readonly task: string; readonly interval: number; readonly code: number }
  readonly count?: string
}

/** Headings, and lines that do not affect scheduling. */
const ignored =
  /^(?:Cluster name:|Cluster Summary:|Cluster Status:|Stack:|Last (?:updated|change):|Version:|Status of pacemakerd:|\d+ (?:nodes?|resources?)\b.* configured|Node List:|(?:In)?active resources:|Failed (?:Resource |Fencing )?Actions:|Migration Summary:|Daemon Status:|PCSD Status:|Tickets:|Fencing History:|WARNINGS?:$|No inactive resources$|\S+ \(\S+\): ORPHANED Stopped(?: \([a-z, ]+\))?$|Operations:$|\(\d+\) [a-z_-]+: .*rc=|(?:Pending|Failed) Fencing Actions:|(?:corosync|pacemaker|pcsd|sbd|cman|pacemaker_remote): \w+\/\w+$|[\w.-]+(?: \(\S+\))?: (?:Online|Offline|Unable to authenticate)$|The cluster will not attempt to)/i

/** Interprets a line. Returns false if the line is of another kind. */
type Rule = (text: string, at: Statement) => boolean

/** `apply` may return false to reject a line that has the right form in the wrong context. */
function rule<T>(parse: (text: string) => T | undefined, apply: (fields: T, at: Statement) => unknown): Rule {
  return (text, at) => {
    const fields = parse(text)
    return fields !== undefined && apply(fields, at) !== false
  }
}

function phrase(pattern: RegExp, apply: (at: Statement) => unknown): Rule {
  return (text, at) => pattern.test(text) && apply(at) !== false
}

function emptyStatus(): Status {
  return {
    nodes: new Map(),
    shown: new Set(),
    byNode: new Map(),
    active: [],
    failures: [],
    attributes: [],
    tickets: [],
  }
}

/** Converts the lines of a status to resources of the CIB draft and to their state. */
export class StatusReader {
  status = emptyStatus()
  #earlier: Status | undefined
  readonly #draft: Draft
  readonly #nesting: Nesting
  /** The node whose attributes or failures are being listed. */
  #node: string | undefined
  /** The node whose resources may be listed next, as by `crm_mon --group-by-node`. */
  #host: string | undefined
  #clone: DraftElement | undefined
  /** The indent of a bundle whose replicas are being listed. */
  #bundle = Infinity

  constructor(draft: Draft) {
    this.#draft = draft
    this.#nesting = new Nesting(draft)
  }

  /** The first rule that accepts a line interprets it. */
  readonly #rules: readonly Rule[] = [
    rule(statusLine.dc, ({ name, inquorate }, at) => {
      this.nextStatus(at)
      Object.assign(this.status, { coordinator: name, quorate: !inquorate })
    }),
    phrase(/^Resources:$/, at => this.#host !== undefined && at.indent > 0),
    phrase(/^(?:Full list of resources:|No resources)$/i, () => this.#draft.complete.add('resources')),
    phrase(/^No active resources$/i, () => Object.assign(this.status, { idle: true })),
    phrase(noDeviceWarning, () => this.#draft.complete.add('properties')),
    phrase(/^\*+ Resource management is DISABLED/, at =>
      this.#draft.setProperties(pairsAt(at, { 'maintenance-mode': 'true' })),
    ),
    // This follows the same heading, if there is no maintenance.
    phrase(new RegExp(`^${keepsStopped}`), at =>
      this.#draft.setProperties(pairsAt(at, { 'maintenance-mode': 'false', 'stop-all-resources': 'true' })),
    ),
    rule(statusLine.nodeList, ({ type, state, nodes }, at) => this.#nodes(namesIn(nodes), `${type} ${state}`, at)),
    rule(statusLine.nodeState, ({ type, state, nodes }, at) => {
      this.#nodes(namesIn(nodes), `${type} ${state}`, at)
      this.#host = namesIn(nodes)[0]
    }),
    rule(statusLine.nodeHeading, ({ node, name, value }, at) => {
      this.#node = node
      if (name) this.#attribute(name, value, at)
    }),
    rule(statusLine.group, ({ id, remarks }, at) => this.#enter(this.#draft.resource(id, at, 'group'), remarks, at)),
    rule(statusLine.clone, ({ master, id, member, remarks }, at) => {
      this.#clone = this.#draft.resource(id, at, 'clone')
      this.#enter(this.#clone, master ? `${remarks} promotable` : remarks, at)
      if (member) this.#draft.adopt(this.#clone, this.#draft.resource(member, at), at)
    }),
    rule(
      statusLine.instances,
      ({ role, remark, nodes }, at) =>
        this.#clone !== undefined && this.#runs(this.#clone, '', `${role.replace(/s$/, '')}${remark} ${nodes}`, at),
    ),
    rule(statusLine.primitive, ({ id, instance, agent, state }, at) => this.#primitive(id, instance, agent, state, at)),
    rule(statusLine.failedKey, ({ id, task, interval, node, result }, at) => {
      const code = Number(/(?:' \(|rc=)(\d+)/.exec(result)?.[1] ?? 1)
      return this.#failure(id, node, at, { action: { task, interval: Number(interval), code } })
    }),
    rule(statusLine.failedSentence, ({ id, task, interval, node, result }, at) => {
      const code = entry(exitCodes, /^returned '([^']*)'/.exec(result)?.[1]?.toLowerCase()) ?? 1
      const action = { task: task.replace('probe', 'monitor'), interval: msIn(interval), code }
      return this.#failure(id, node, at, { action })
    }),
    rule(statusLine.failCount, ({ id, count }, at) => this.#failure(id, this.#node, at, { count: count || '0' })),
    rule(statusLine.ticket, ({ id, state, standby }, at) => {
      const attributes = { id, granted: String(state === 'granted'), standby: standby ? 'true' : undefined }
      this.status.tickets.push(element('ticket_state', at, attributes))
    }),
    rule(statusLine.attribute, ({ name, value }, at) => this.#attribute(name, value, at)),
  ]

  /** Returns whether the line belongs to a status. */
  read(at: Statement): boolean {
    const text = at.text
      .slice(0, 2_000)
      .replace(/\s+/g, ' ')
      .replace(/^(?:[*+•-] |\*(?=\w))/, '')
    if (/^(?:(?:In)?active|Full list of) resources:/i.test(text)) this.#host = undefined
    if (ignored.test(text) || readFencingEntry(text) || at.indent > this.#bundle) return true
    this.#bundle = statusLine.bundle(text) ? at.indent : Infinity
    const isReplica = this.#host !== undefined && /^\S+-(?:docker|podman|rkt)-\d+ \(ocf:/.test(text)
    if (this.#bundle === at.indent || isReplica)
      throw new ParseError(at, 'the status of a bundle and its replicas; they count as stopped')
    if (!this.#rules.some(one => one(text, at))) return false
    this.status.at ??= at
    return true
  }

  /** Begins another status in the same text. */
  nextStatus(at: Position): void {
    this.#nesting.close()
    this.#host = undefined
    if (this.status.shown.size === 0) return
    this.#draft.assume(
      at,
      'the text shows more than one status: the last that lists anything is taken for the present',
      'latest-status',
    )
    this.#earlier = this.status
    this.status = emptyStatus()
  }

  /** The present status: the last, unless that was cut off before its nodes. */
  get last(): Status {
    return this.status.nodes.size + this.status.shown.size === 0 ? (this.#earlier ?? this.status) : this.status
  }

  #nodes(names: readonly string[], words: string, at: Position): void {
    if (names.some(name => this.status.nodes.has(name))) this.nextStatus(at)
    for (const name of names) this.status.nodes.set(name, { state: words.toLowerCase(), at })
    this.#draft.complete.add('nodes')
  }

  #attribute(name: string, value: string, { line, column }: Position): boolean {
    if (this.#node !== undefined) this.status.attributes.push({ node: this.#node, name, value, line, column })
    return this.#node !== undefined
  }

  #failure(
    resource: string | undefined,
    node: string | undefined,
    at: Position,
    what: Pick<Failure, 'action' | 'count'>,
  ): boolean {
    if (resource === undefined || node === undefined) return false
    this.status.failures.push({ at, resource, node, ...what })
    return true
  }

  /** If the text also has the configuration, that takes precedence over the status. */
  #enter(one: DraftElement, remarks: string, at: Statement): void {
    const draft = this.#draft
    const parent = this.#nesting.enter(one, at)
    this.status.shown.add(one)
    if (parent && !draft.parents.has(one) && !(draft.defined.has(parent) && draft.defined.has(one)))
      draft.adopt(parent, one, at)
    if (draft.defined.has(one)) return
    for (const [remark, values] of metaOfRemarks) if (remark.test(remarks)) draft.setMeta(one, at, values)
  }

  #primitive(id: string, instance: string, agent: string, rest: string, at: Statement): boolean {
    // Without an agent it may be a sentence.
    if (!agent && (!this.status.at || namesIn(rest).length > 1)) return false
    if (rest.includes('ORPHANED')) return false
    const one = this.#draft.resource(id, at)
    if (agent && one.name === 'primitive' && !this.#draft.defined.has(one))
      Object.assign(one.attributes, agentOf(agent))
    this.#enter(one, rest.match(/\([^()]*\)/g)?.join() ?? '', at)
    const host = namesIn(rest).length === 0 ? this.#host : undefined
    if (host !== undefined && this.status.byNode.get(one) !== 'promotable')
      this.status.byNode.set(one, /\b(?:Master|Slave|Promoted|Unpromoted)\b/.test(rest) ? 'promotable' : 'plain')
    this.#runs(one, instance, host === undefined ? rest : `${rest} ${host}`, at)
    return true
  }

  #runs(resource: DraftElement, instance: string, words: string, at: Position): void {
    const tokens = words.replace(/\([^()]*\)/g, '').split(/[ [\]]/)
    // A failed probe may be shown only as `Stopped (not installed)`.
    const code = entry(exitCodes, /^Stopped \(([a-z ]+)\)/i.exec(words)?.[1]?.toLowerCase())
    const probed = this.#draft.primitivesOf(resource)[0]?.attributes.id
    if (code)
      for (const node of namesIn(words))
        this.#failure(probed, node, at, { action: { task: 'monitor', interval: 0, code } })
    if (tokens.includes('Stopped') || tokens.includes('Starting')) return
    const [promoted, failed] = [
      tokens.some(word => /^(?:Master|Promoted|Promoting|Demoting)$/.test(word)),
      tokens.includes('FAILED'),
    ]
    const { byNode } = this.status
    if (
      byNode.size > 0 &&
      resource.name === 'clone' &&
      !this.#draft.primitivesOf(resource).some(one => byNode.has(one))
    )
      throw new ParseError(at, 'a status by node does not show the members of this cloned group')
    for (const node of namesIn(words)) this.status.active.push({ at, resource, instance, node, promoted, failed })
  }
}

const metaOfRemarks: readonly (readonly [RegExp, Readonly<Record<string, string>>])[] = [
  [/promotable/, { promotable: 'true' }],
  [/unique/, { 'globally-unique': 'true' }],
  [/disabled|target-role:Stopped/, { 'target-role': 'Stopped' }],
  [/unmanaged/, { 'is-managed': 'false' }],
  [/maintenance/, { maintenance: 'true' }],
]

/** Parses an interval such as `1m30s`. */
function msIn(text: string): number {
  return (text.match(/\d{1,9}[a-z]+/g) ?? []).reduce((sum, one) => sum + (readMs(one) ?? 0), 0)
}
