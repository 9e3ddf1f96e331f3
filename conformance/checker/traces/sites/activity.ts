import type { ControllerState } from '../../../../gen/cluster/controller.ts'
import type { Announced, Cluster, Finished, RunAgent } from '../../../../gen/cluster/messages.ts'
import { mayIsolate } from '../../../../gen/cluster/models/evidence.ts'
import type { Job } from '../../../../gen/cluster/outcomes.ts'
import { isActiveRole, type RecordedRole, roleAfter } from '../../../../gen/cluster/recorded-roles.ts'
import { tags } from '../../../../gen/tags.ts'
import type { Named, NodeId } from '../../../../src/core/machine.ts'
import type { Instant } from '../../../../src/trace/instants.ts'
import type { Rejection } from '../judgement.ts'
import { rejectionOf } from '../rejection.ts'
import type { Follower, Located } from '../selection.ts'
import type { Stretch } from '../stretch.ts'
import { instantOf } from './clocks.ts'
import { type Dependent, dependentsIn } from './dependents.ts'

/** A time for which the agent's results show a resource in a role on one node. */
export interface Span extends Dependent {
  readonly host: string
  /** The beginning of the call that has shown the role first. The resource may have had it since then. */
  readonly called: Instant
  readonly from: Instant
  until: Instant
  /** Until then its node had reason to think it active, as after a failed stop or in maintenance. An open span shares this with its node. */
  believed: { until: Instant }
  /** When a result or a fencing showed that it had ended. */
  ended?: Instant
  /** The event that shows its beginning. */
  readonly place: Rejection
}

interface NodeActivity {
  readonly stretch: Stretch
  /** By instance and role. */
  readonly open: Map<string, Span>
  /** The spans that nothing has shown to have ended, of this process and of earlier ones. */
  readonly unended: Map<string, Span>
  readonly latest: { until: Instant }
  /** When each call in flight began, and for how long the process had been paused by then. */
  readonly calls: Map<string, { readonly job: Job; readonly time: number; readonly paused: number }>
  paused: number
}

const maxSpans = 1000

/**
 * Collects when the resources of tickets were active in one cluster. Unlike the monitor `RecordedActivity`, it takes nothing for certain
 * beyond the last result that shows a resource, since a site may lose its power without a trace.
 */
export class Activity {
  readonly spans: Span[] = []
  /** Whether older spans were dropped. */
  isCut = false
  readonly #nodes = new Map<NodeId, NodeActivity>()
  /** The nodes that were fenced, and have started nothing since. */
  readonly #fenced = new Set<NodeId>()
  #cluster: Cluster | undefined

  dependents(): readonly Dependent[] {
    return this.#cluster ? [...dependentsIn(this.#cluster.cib).values()].flat() : []
  }

  readonly took: Follower['took'] = (next, stretch, signals) => {
    const { node, time, seen = [] } = next.event
    const at = stretch.node.stack.machines.findIndex(one => one.name === 'Controller')
    const cluster = (stretch.life?.state()[at] as ControllerState | undefined)?.replica?.cluster
    if (cluster?.cib) this.#cluster = cluster
    if (!this.#cluster || dependentsIn(this.#cluster.cib).size === 0) return void this.#nodes.delete(node)
    const now = instantOf(stretch, time)
    if (this.#nodes.get(node)?.stretch !== stretch) {
      const unended = this.#nodes.get(node)?.unended ?? new Map()
      this.#nodes.set(node, { stretch, open: new Map(), unended, latest: { until: now }, calls: new Map(), paused: 0 })
    }
    const own = this.#nodes.get(node) as NodeActivity
    own.latest.until = now
    for (const one of seen) if (one.kind === 'pause') own.paused += one.ms
    // The resources of an isolated node do not count. A node without quorum may have been isolated.
    if (!this.#cluster.cib.quorate && own.unended.size > 0 && mayIsolate(this.#cluster.cib)) this.#fence(node, now)
    this.#prolong(own, time)
    for (const signal of signals) this.#hear(signal, own, next)
  }

  #hear(signal: Named, own: NodeActivity, next: Located): void {
    if (signal.kind === tags.RunAgent) {
      const { job } = signal as RunAgent
      own.calls.set(callOf(job), { job, time: next.event.time, paused: own.paused })
    }
    if (signal.kind === 'Finished') this.#finished(signal as Finished, own, next)
    const word = signal.kind === 'Announced' ? (signal as Announced).word : undefined
    if (word?.kind === 'Fenced' && word.done) this.#fence(word.node, own.latest.until)
  }

  #fence(node: NodeId, now: Instant): void {
    const own = this.#nodes.get(node)
    for (const role of own?.unended.keys() ?? []) end(own as NodeActivity, role, now)
    own?.open.clear()
    this.#fenced.add(node)
  }

  /** A role lasts until its stop or demotion ends. The agent may have ended during a pause, which only observations show. */
  #prolong({ stretch, open, calls, paused }: NodeActivity, time: number): void {
    for (const call of calls.values()) {
      const until = stretch.header.observed ? time - (paused - call.paused) : call.time
      for (const promoted of lowered[call.job.task] ?? []) {
        const span = open.get(roleOf(call.job, promoted))
        if (span) span.until = instantOf(stretch, until)
      }
    }
  }

  #finished({ job, ending: { status, code } }: Finished, own: NodeActivity, next: Located): void {
    const { stretch, open, calls } = own
    const { node, time } = next.event
    const { cib, hosts } = this.#cluster as Cluster
    const began = calls.get(callOf(job))?.time
    calls.delete(callOf(job))
    if (job.task === 'notify' || job.task === 'compare') return
    if (job.task === 'start') this.#fenced.delete(node)
    const shown = roleAfter(job.task, status, code)
    const works = !this.#fenced.has(node) && isActiveRole(shown)
    for (const promoted of [false, true]) {
      const [role, span] = [roleOf(job, promoted), open.get(roleOf(job, promoted))]
      const dependent = dependentsIn(cib)
        .get(job.name)
        ?.find(one => one.promoted === promoted)
      const isShown = works && (!promoted || shown === 'Promoted')
      if (dependent) revise(own, job, promoted, shown)
      else end(own, role, own.latest.until)
      if (!isShown || !dependent) open.delete(role)
      else if (span && began !== undefined && instantOf(stretch, began).time > span.until.time)
        span.until = instantOf(stretch, began)
      else if (!span) {
        const [from, host] = [instantOf(stretch, time), cib.nodes.at(hosts.get(node) ?? Infinity)?.name ?? `${node}`]
        const place = { ...rejectionOf(next, stretch.header.incarnation, { why: '', path: [] }), time: from.wall }
        const called = began === undefined || job.interval > 0 ? from : instantOf(stretch, began)
        const made = { ...dependent, host, called, from, until: from, believed: own.latest, place }
        end(own, role, from)
        own.unended.set(role, made)
        open.set(role, made)
        if (this.spans.push(made) > maxSpans) this.isCut = this.spans.shift() !== undefined
      }
    }
  }
}

/** Applies a result to what the node believes of a role. */
function revise(own: NodeActivity, job: Job, promoted: boolean, shown: RecordedRole): void {
  const role = roleOf(job, promoted)
  const [earlier, now] = [own.unended.get(role), own.latest.until]
  const isOver = shown === 'Inactive' || (promoted && shown === 'Unpromoted')
  if (isOver && lowered[job.task]?.includes(promoted)) end(own, role, now, own.open.get(role)?.until)
  else if (job.task !== 'monitor') return
  else if (isOver) end(own, role, now)
  // If it is found again after a restart of the daemon, or its probe fails, it has probably been active meanwhile.
  else if (earlier) earlier.believed = own.latest
}

function end({ unended }: NodeActivity, role: string, now: Instant, until?: Instant): void {
  const span = unended.get(role)
  if (span) Object.assign(span, { ended: now, believed: { until: until ?? span.believed.until } })
  unended.delete(role)
}

/** The roles that a task ends, each given by whether it is the promoted one. */
const lowered: Readonly<Record<string, readonly boolean[]>> = Object.assign(Object.create(null), {
  stop: [false, true],
  demote: [true],
})

const callOf = ({ name, number, task, interval }: Job): string => `${name} ${number} ${task} ${interval}`
const roleOf = ({ name, number }: Job, promoted: boolean): string => `${name} ${number} ${promoted}`
