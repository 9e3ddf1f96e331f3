import type { ControllerState } from '../../gen/cluster/controller.ts'
import { lastAction, runs } from '../../gen/cluster/history-entries.ts'
import type {
  AgentExited,
  Announced,
  ApplyRequest,
  Cluster,
  DropCall,
  Planned,
  RemoteResult,
  RunAgent,
} from '../../gen/cluster/messages.ts'
import { type AgentResult, failed, type Job } from '../../gen/cluster/outcomes.ts'
import { type RecordedRole, roleAfter } from '../../gen/cluster/recorded-roles.ts'
import type { Cib, History } from '../../gen/policy/cib.ts'
import { isSatellite } from '../../gen/policy/unpack/nodes.ts'
import { tags } from '../../gen/tags.ts'
import type { NodeId } from '../core/machine.ts'
import { codes, statuses, undegraded } from '../runtime/resources/agents/operation.ts'
import { resultText } from '../runtime/resources/log/log-texts.ts'
import { Decisions } from './decisions.ts'
import type { Entry, Resource, Role } from './entries.ts'
import { type Journal, type Step, stateOf, type Watcher } from './step.ts'
import { firstOfRing } from './watch-fencing.ts'

type Cause = Entry<'role'>['cause']
type Instance = Pick<Job, 'name' | 'number'>

/** An instance on one node. */
interface Placement extends Instance {
  role?: Role
  /** When `role` was last known to hold. */
  seenAt?: number
  /** Those of the entry about `role`. */
  checks?: number[]
  pending?: Entry<'action'> | undefined
}

/** The actions, each with the role while it runs. */
const rolesDuring: Readonly<Record<string, Role | undefined>> = {
  start: 'starting',
  stop: 'stopping',
  promote: undefined,
  demote: 'started',
  migrate_to: undefined,
  migrate_from: 'starting',
  reload: undefined,
  'reload-agent': undefined,
}
const roles: Readonly<Partial<Record<RecordedRole, Role>>> = {
  Inactive: 'stopped',
  Unpromoted: 'started',
  Promoted: 'promoted',
}

/** Follows the CIB, the decisions, the actions and the roles. A node's own trace is the first source, and its reports to the ring the second. */
export function watchResources(journal: Journal, found: (resource: Omit<Resource, 'recording'>) => void): Watcher {
  const placements = new Map<NodeId, Map<string, Placement>>()
  const decisions = new Decisions(journal)
  const isFirst = firstOfRing()
  const known = new WeakSet<object>()
  const begunAt = new Map<NodeId, number>()
  const losses = new Map<NodeId, Entry<'state-lost'>>()

  function placementOf(node: NodeId, { name, number }: Instance): Placement {
    const all = placements.get(node) ?? new Map<string, Placement>()
    const key = `${name}:${number}`
    const placement = all.get(key) ?? { name, number }
    placements.set(node, all.set(key, placement))
    return placement
  }

  /** Only the beginning and the success of an action date a change. Any other has come about since the previous role was last seen. */
  function setRole(step: Step, node: NodeId, of: Placement, role: Role | undefined, cause: Cause): void {
    const { role: before, seenAt = 0, name: resource, number: instance } = of
    of.seenAt = step.time
    if (role === undefined || role === before) return
    of.role = role
    of.checks = []
    if (before === undefined && role === 'stopped') return
    const since = cause === 'found' || role === 'failed' ? { since: seenAt } : {}
    const at = cause === 'fenced' ? Math.max(seenAt, fencedAt(step, node)) : step.time
    journal.add(
      step,
      { kind: 'role', node: journal.keyOf(node), resource, instance, role, cause, checks: of.checks, ...since },
      at,
    )
  }

  function fencedAt({ time }: Step, node: NodeId): number {
    const fencing = journal.fencingOf(node)
    return fencing?.learnt === time ? fencing.at : time
  }

  function addAction(step: Step, node: NodeId, { name, task }: Job): Entry<'action'> {
    const subject = { node: journal.keyOf(node), resource: name, task }
    const lines = task === 'monitor' ? [] : decisions.reasonsFor(name)
    const decided = { reasons: lines.map(one => one.text), isIntended: lines.some(one => one.isIntended) }
    const progress = { until: step.time, result: 'pending', text: `${task} of ${name} has no recorded result` } as const
    return journal.add(step, { kind: 'action', ...subject, ...decided, ...progress })
  }

  function ended(step: Step, node: NodeId, job: Job, ending: AgentResult): void {
    const isMonitor = job.task === 'monitor' || job.task === 'asyncmon'
    if (ending.status === statuses.cancelled || !(isMonitor || Object.hasOwn(rolesDuring, job.task))) return
    const placement = placementOf(node, job)
    const code = undegraded(ending.code)
    const isAbsent = job.task === 'monitor' && job.interval === 0 && code === codes.notInstalled
    const role = roles[roleAfter(job.task, ending.status, ending.code)]
    const isFailure = !isAbsent && failed(job, ending)
    if (isMonitor && !isFailure) {
      // A probe without its agent cannot contradict what this daemon has seen.
      if (placement.pending || (isAbsent && (placement.seenAt ?? 0) > (begunAt.get(node) ?? Infinity))) return
      setRole(step, node, placement, isAbsent ? 'stopped' : role, 'found')
      placement.checks?.push(step.time)
      return
    }
    const isOwn = !isMonitor && placement.pending?.task === job.task
    const action = (isOwn && placement.pending) || addAction(step, node, job)
    const text = resultText(job, ending) ?? `${job.task} of ${job.name} failed`
    const found = { code: ending.status === statuses.done ? code : undefined, exitReason: ending.reason }
    Object.assign(action, { until: step.time, result: isFailure ? 'failed' : 'done', text, ...found })
    if (isOwn) placement.pending = undefined
    if (!isFailure && job.task === 'start') decisions.carriedOut(job.name)
    setRole(step, node, placement, isFailure ? 'failed' : role, 'action')
    if (!isFailure && role) placement.checks?.push(step.time)
  }

  const resultKey = (node: NodeId, job: Job, ending: AgentResult): string =>
    `${node} ${job.canonical} ${ending.canonical}`
  /** The results that a node's own trace has shown, until the ring delivers them. */
  const shown = new Map<string, string>()

  function reported(step: Step, node: NodeId, job: Job, ending: AgentResult): void {
    const key = resultKey(node, job, ending)
    const isShown = shown.get(`${node} ${job.name} ${job.number} ${job.task}`) === key
    const isRoutine = job.interval > 0 && !failed(job, ending)
    if (!isRoutine && isFirst(key, step) && !isShown) ended(step, node, job, ending)
  }

  function fenced(step: Step, node: NodeId, event: string): void {
    if (isFirst(event, step))
      for (const one of placements.get(node)?.values() ?? []) setRole(step, node, one, 'stopped', 'fenced')
  }

  /** Takes the names from a CIB, and the roles that no result has shown. Those of the node `renewed` may have changed unseen. */
  function survey(step: Step, { cib, hosts }: Cluster, renewed?: NodeId): void {
    if (!known.has(cib.resources) || !known.has(cib.constraints)) for (const one of resourcesOf(cib)) found(one)
    known.add(cib.resources).add(cib.constraints)
    const names = new Set(cib.resources.items.map(one => one.name))
    for (const [node, host] of hosts) {
      const entry = cib.nodes.items[host]
      if (!entry) continue
      Object.assign(journal.machine(node), { name: entry.name }, isSatellite(entry) && { kind: 'satellite' })
      if (!entry.peer || entry.peer.online <= 0) continue
      for (const history of entry.peer.histories) {
        const placement = placementOf(node, history)
        if (placement.role === undefined || node === renewed) setRole(step, node, placement, roleIn(history), 'found')
      }
      // A resource that was deleted during a gap leaves no history.
      for (const one of placements.get(node)?.values() ?? [])
        if (!names.has(one.name) && !entry.peer.histories.items.some(({ name }) => name === one.name))
          setRole(step, node, one, 'stopped', 'found')
    }
  }

  return {
    begin: step => {
      begunAt.set(step.node.self, step.time)
      for (const one of placements.get(step.node.self)?.values() ?? []) one.pending = undefined
      if (step.stateLost) losses.set(step.node.self, journal.add(step, { kind: 'state-lost', why: step.stateLost }))
      const controller = stateOf<ControllerState>(step, 'Controller')
      if (controller) survey(step, controller.replica.cluster, step.node.self)
    },
    signals: {
      [tags.RunAgent]: (step, { job }: RunAgent) => {
        if (!Object.hasOwn(rolesDuring, job.task)) return
        const placement = placementOf(step.node.self, job)
        placement.pending = addAction(step, step.node.self, job)
        setRole(step, step.node.self, placement, rolesDuring[job.task], 'action')
      },
      DropCall: (step, { job }: DropCall) => {
        const placement = placementOf(step.node.self, job)
        const text = `${job.task} of ${job.name} was withdrawn before its agent began`
        if (placement.pending) Object.assign(placement.pending, { until: step.time, text })
        placement.pending = undefined
        if (job.task === 'start') setRole(step, step.node.self, placement, 'stopped', 'action')
      },
      [tags.AgentExited]: (step, { job, ending }: AgentExited) => {
        const { self } = step.node
        // Most events are successes of recurring monitors, of which only the first is reported to the ring.
        if (job.interval === 0 || failed(job, ending))
          shown.set(`${self} ${job.name} ${job.number} ${job.task}`, resultKey(self, job, ending))
        ended(step, self, job, ending)
      },
      [tags.RemoteResult]: (step, { node, job, ending }: RemoteResult) => reported(step, node, job, ending),
      Announced: (step, { word, from }: Announced) => {
        if (word.kind === tags.OperationResult) reported(step, from, word.job, word.ending)
        if (word.kind === 'Fenced' && word.done) fenced(step, word.node, `${from} ${word.canonical}`)
      },
      [tags.ApplyRequest]: (step, { order }: ApplyRequest) => {
        if (order.kind === 'ConfirmFenced') fenced(step, order.node, order.canonical)
      },
      Planned: (step, plan: Planned) => {
        const loss = losses.get(step.node.self)
        if (loss) loss.restored ??= step.time
        if (!isFirst(plan.place.canonical, step)) return
        survey(step, plan.cluster)
        decisions.planned(step, plan)
      },
    },
  }
}

function roleIn({ outcomes }: History): Role | undefined {
  const last = lastAction(outcomes)
  if (!last) return undefined
  const role = roles[roleAfter(last.task, last.status, last.code)] ?? 'stopped'
  // An instance may run although its last action has failed, or has stopped it before a start by hand.
  return role === 'stopped' && runs(outcomes) ? 'started' : role
}

function resourcesOf({ resources: { items }, constraints }: Cib): Omit<Resource, 'recording'>[] {
  const ticketed = new Set(constraints.items.flatMap(one => (one.kind === tags.RscTicket ? one._1.resource : [])))
  return items.flatMap((one, id) => {
    if (one.sort !== 'Primitive') return []
    // A primitive is at most in a group that is in a clone.
    const family = [id, one.parent, items[one.parent ?? -1]?.parent].flatMap(at => at ?? [])
    const parentOf = (sort: string): string | undefined =>
      family.map(at => items[at]).find(it => it?.sort === sort)?.name
    return {
      name: one.name,
      group: parentOf('Group'),
      isClone: parentOf('Clone') !== undefined,
      isFenceDevice: one.class === 'stonith',
      needsTicket: family.some(at => ticketed.has(at)),
    }
  })
}
