import { sequenceOf } from '../../formats/corosync-messages.ts'
import { groupedBy } from '../grouped.ts'
import { areLoggedTogether, type Fact, type FactKind, minute, type Stated, second, unnamedHost } from './fact.ts'
import { withDaemonLosses } from './process-groups.ts'
import { asFailure, mayBeCounted, withImpliedCleanups, withoutRecalled, withRecordsInEffect } from './records.ts'
import { withStorageEnds } from './storage.ts'
import { withForgottenHealth, withImpliedResets } from './switches.ts'
import { withUnitErrors } from './units.ts'

const tellsOfFailure = /^(?:operation-failed|operation-timeout|failure-on-record|banned)$/

const isOwnLoss = ({ reason = '' }: Fact): boolean => reason.startsWith("We're not part of the cluster")

/** Adds the facts that the rings imply, and corrects those whose meaning depends on other lines. The facts are in time order. */
export function completed(given: readonly Fact[], ids: ReadonlyMap<number, string>): Fact[] {
  const implied = withImpliedFencings(
    withRingChanges(
      withoutPassingRefusals(
        withStorageEnds(withRestarts(withForgottenHealth(withImpliedResets(withoutSecondStarts(given))))),
      ),
      ids,
    ),
  )
  const results = withoutRecalled(withoutRelayed(withImpliedResults(withDaemonLosses(implied).flatMap(asFailure))))
  const facts = withUnitErrors(withImpliedCleanups(withRecordsInEffect(results)))
  const byKind = groupedBy(facts, ({ kind }) => kind)
  const near = (kind: FactKind, { at }: Fact, from: number, until: number): Fact[] =>
    (byKind.get(kind) ?? []).filter(one => one.at >= at + from && one.at <= at + until)
  /** The hosts that have logged quorum since their last start. */
  const quorate = new Set<string>()
  /** The joins of the hosts that have not met another node since. */
  const alone = new Map<string, Fact>()
  const startedAt = new Map<string, number>()
  const resources = new Set(facts.flatMap(one => (isJoined(one) ? [] : (one.resource ?? []))))
  const failures = groupedBy(
    facts.filter(one => tellsOfFailure.test(one.kind)),
    one => one.resource,
  )
  const running = new Set(byKind.get('running')?.map(({ resource }) => resource))
  return facts.flatMap((one): Fact | Fact[] => {
    const { kind, program, host, node, resource, action } = one
    // A fail count is an effect, and is repeated when a node joins. It is of use only where no other line has the failure.
    if (kind === 'failure-counted')
      return failures.get(resource)?.some(other => mayBeCounted(other, one))
        ? []
        : { ...one, kind: 'failure-on-record', action: action ?? 'operation' }
    const isOfOther = (join: Fact) => join.node !== join.host && [join.node, join.host].includes(node)
    const isSame = (other: Fact) => other.resource === resource && other.action === action && other.host === host
    if (kind === 'quorum-gained') quorate.add(host)
    if (kind === 'started' || kind === 'boot') quorate.delete(host)
    if (kind === 'started') startedAt.set(host, one.at)
    // Pacemaker and Muster log the same line when they start without quorum as when they lose it.
    if (kind === 'quorum-lost' && !/^(?:corosync|pmxcfs)$/.test(program) && !quorate.has(host))
      return near('node-lost', one, -minute, second).some(
        lost => lost.host === host && lost.at > (startedAt.get(host) ?? -Infinity),
      )
        ? one
        : { ...one, kind: 'inquorate' }
    // Only the node that has carried out a fencing logs it without a name.
    if (kind === 'fenced' && program === 'muster') return { ...one, by: one.by ?? host }
    // Muster names a requested shutdown of another node only as the reason of a decision.
    if (kind === 'planned' && one.why?.endsWith(' is shutting down')) {
      const { told, at, order } = one
      return [{ kind: 'node-shutdown', node: one.why.replace(/ .*/, ''), program, host, told, at, order }, one]
    }
    // The same holds for a resource that is active on several nodes.
    if (kind === 'planned' && one.why?.startsWith('it is active on '))
      return [{ ...one, kind: 'active-twice', count: `${one.why.split(' and ').length}` }, one]
    // Under the shutdown policy `migrate`, Proxmox VE itself puts a node into maintenance.
    if (kind === 'attribute' && program === 'pve-ha-crm' && one.value === 'true')
      return near('node-shutdown', one, -minute, 0).some(stop => stop.node === node) ? [] : one
    // The fencer logs these for a ban of a clone's member, which the scheduler obeys.
    if (
      program === 'pacemaker-fenced' &&
      /^(?:Ignoring constraint 'cli-|No template or tag named)/.test(one.reason ?? '')
    )
      return []
    // Every node logs the change of a resource's setting.
    if (kind === 'attribute' && resource) return { ...one, node: 'the cluster' }
    // Two updates within one second are refused too, and a small step of the clock soon passes.
    if (kind === 'clock-behind') return (Number(one.count) - Number(one.value)) * second > minute ? one : []
    // A node logs itself as a member also if it is alone. It has joined the cluster only when it meets another.
    if (kind === 'node-joined' && node === host && !near(kind, one, -5 * second, 0).some(isOfOther)) {
      alone.set(host, one)
      return []
    }
    const own = kind === 'node-joined' && alone.get(host)
    if (own && alone.delete(host) && one.at - own.at <= minute) return [{ ...own, told: one.told, at: one.at }, one]
    // A node may log itself as lost when it stops.
    if (kind === 'node-lost' && node === host) return []
    // Without the name of the host, only the next error tells that.
    if (kind === 'node-lost' && host === unnamedHost && near('error', one, 0, second).some(isOwnLoss)) return []
    if (isJoined(one)) {
      const split = withoutNodePrefix(one, resources)
      // The controller may repeat the output of an operation that has succeeded.
      const results = near('operation-failed', one, -second, second)
      return kind === 'agent-error' || results.some(other => other.resource === split.resource) ? split : []
    }
    // A probe that finds its resource stopped may print errors. The controller repeats them, and the output of a promoted instance.
    if (kind === 'agent-output' && action === 'monitor' && running.has(resource) && !failures.has(resource)) return []
    if (kind === 'agent-output' && program === 'pacemaker-controld')
      return failures.get(resource)?.some(other => isSame(other) && Math.abs(other.at - one.at) <= second) ? one : []
    // Agents print to standard error when they succeed, too.
    if (kind === 'agent-output') return near('operation-done', one, -second, 2 * second).some(isSame) ? [] : one
    // The controller's lines about a failure do not say that the action was an unfencing.
    if (/^(?:fence-failed|fence-given-up|no-device)$/.test(kind)) {
      const has = (wanted: FactKind, span: number) =>
        near(wanted, one, -span, second).some(other => other.node === node)
      if (has('unfence-failed', second) && !has('fence-requested', 5 * minute) && !has('fence-wanted', 5 * minute))
        return []
    }
    // Pacemaker also logs that it found no device when all have failed, and before it relies on the watchdog.
    if (kind === 'no-device') {
      const others = [...near('device-failed', one, -minute / 2, second), ...near('fence-awaited', one, 0, 2 * second)]
      return others.some(other => other.node === node) ? [] : one
    }
    // The executor names no node, and the host's name need not be that of the node. The controller's result has it.
    if (!/^(?:lrmd|pacemaker-execd)$/.test(program) || !/^operation-(?:timeout|failed)$/.test(kind)) return one
    const results = near(kind, one, 0, 2 * second).filter(other => other.program !== program && isSame(other))
    const [only, another] = new Set(results.map(other => other.node))
    return only && !another ? { ...one, node: only } : one
  })
}

/** A second corosync on a host ends at once, and the first keeps running. */
function withoutSecondStarts(facts: readonly Fact[]): Fact[] {
  const refusals = facts.filter(({ reason }) => reason?.startsWith('Another Corosync instance is already running'))
  const isOfSecond = ({ kind, count }: Fact) => kind === 'started' || (kind === 'daemon-died' && count === '18')
  return facts.filter(one => !isOfSecond(one) || !refusals.some(other => areLoggedTogether(one, other)))
}

const endsRun =
  /^(?:started|stopped|node-lost|\w+-shutdown|boot|zeros|daemon-died|cannot-start|corosync-lost|config-outdated|self-reset|panic|fence(?:d|d-alive|-received|-wanted))$/

/** A log of the cluster's daemons alone has no boots. There a reset shows only as a start of corosync whose previous run has no end. */
function withRestarts(facts: readonly Fact[]): Fact[] {
  /** The last ring of each host that is still running. */
  const rings = new Map<string, Fact>()
  return facts.flatMap((fact): Fact | Fact[] => {
    const { kind, node, host, told } = fact
    const isAbrupt = kind === 'started' && rings.get(host)?.told.file === told.file
    if (kind === 'gap' || kind === 'dropped') rings.clear()
    if (endsRun.test(kind)) rings.delete(node)
    if ((fact.ring?.joined?.length && fact.ring.synced) || (fact.program === 'muster' && kind === 'node-joined'))
      rings.set(host, fact)
    return isAbrupt ? [fact, { ...fact, kind: 'restarted' }] : fact
  })
}

/** An excerpt may lack the line about a successful fencing. Proxmox VE recovers a guest only from a node that it has fenced. */
function withImpliedFencings(facts: readonly Fact[]): Fact[] {
  const wanted = new Set<string>()
  const fenced = new Set<string>()
  return facts.flatMap(fact => {
    const { kind, node, action, program, host, told, at, order } = fact
    if (kind === 'fence-wanted' || kind === 'fence-requested') wanted.add(node)
    if (kind === 'fenced' || kind === 'node-joined') wanted.delete(node)
    if (kind === 'fence-wanted' || kind === 'node-joined') fenced.delete(node)
    if (kind === 'fenced') fenced.add(node)
    if (kind === 'fence-passed') return wanted.delete(node) ? { ...fact, kind: 'fenced' } : []
    const isImplied = program === 'pve-ha-crm' && action === 'Recover' && kind === 'planned' && !fenced.has(node)
    if (isImplied) fenced.add(node)
    return isImplied ? [{ kind: 'fenced', node, program, host, told, at, order }, fact] : fact
  })
}

/**
 * The DC logs no results of other nodes at the level notice. But it begins a recurring monitor only after a successful start or promotion, and
 * decides to recover a resource that has started only after a new failure.
 */
function withImpliedResults(facts: readonly Fact[]): Fact[] {
  const latest = new Map<string, Fact>()
  const records = new Map<string, Fact>()
  const targets = new Map<string | undefined, string | undefined>()
  return facts.flatMap((fact): Fact | Fact[] => {
    const { kind, resource, node, action, at } = fact
    const key = `${resource} ${node}`
    const [before, record] = [latest.get(key), records.get(key)]
    const note = (one: Fact): Fact => latest.set(key, one) && one
    if (kind === 'failure-on-record') records.set(key, fact)
    if (kind === 'planned') targets.set(resource, fact.to)
    // The DC confirms a reload as a start, and then begins the monitors again.
    const isOfReload =
      before?.action === 'reload' && /^operation-(?:done start|begun monitor)$/.test(`${kind} ${action}`)
    const isReload = kind === 'operation-begun' && action === 'reload'
    if (isReload) note(fact)
    if (isReload || isOfReload) return []
    // The HA manager of Proxmox VE names the old node if a migration has failed.
    if (kind === 'operation-begun' && action === 'migrate')
      return targets.get(resource) === node ? { ...fact, kind: 'operation-done', action: 'start' } : []
    if (kind === 'operation-begun' && action === 'monitor')
      return before?.kind === kind ? note({ ...fact, kind: 'operation-done', action: before.action ?? 'start' }) : []
    if (kind === 'operation-begun' && action === 'promote' && before?.kind === kind && before.action === 'start')
      return [{ ...fact, kind: 'operation-done', action: 'start' }, note(fact)]
    if (kind.startsWith('operation-')) return note(fact)
    const hasStarted = before?.kind === 'operation-done' && before.action === 'start' && before.at < at - 5 * second
    const isNew = action === 'Recover' && hasStarted && record !== undefined && record.at > at - 2 * second
    return isNew ? [note({ ...record, kind: 'operation-failed' }), fact] : fact
  })
}

/** Drops the DC's reports of the results that their node has logged itself. */
function withoutRelayed(facts: readonly Fact[]): Fact[] {
  const keyOf = ({ resource, action, node, at }: Fact, shift = 0) =>
    `${resource} ${action} ${node} ${Math.floor(at / second) + shift}`
  const own = new Set(facts.flatMap(one => (one.kind === 'operation-done' && one.host === one.node ? keyOf(one) : [])))
  const isRelayed = (one: Fact) => one.host !== one.node && [-2, -1, 0, 1, 2].some(shift => own.has(keyOf(one, shift)))
  return facts.filter(one => one.kind !== 'operation-done' || !isRelayed(one))
}

/** corosync refuses clients during every synchronisation. Only the refusals that no completed one follows are retained. */
function withoutPassingRefusals(facts: readonly Fact[]): Fact[] {
  const lasting = new Map<string, Set<Fact>>()
  const synced = new Set<string>()
  for (const fact of facts) {
    const { kind, ring, host } = fact
    if (ring?.synced || kind === 'quorum-gained') {
      synced.add(host)
      lasting.delete(host)
    } else if (ring) synced.delete(host)
    // A ring has the time of its first line, so it is synchronised also for the refusals that follow that line.
    if (kind === 'unsynchronised' && !synced.has(host)) lasting.set(host, (lasting.get(host) ?? new Set()).add(fact))
  }
  return facts.filter(one => one.kind !== 'unsynchronised' || lasting.get(one.host)?.has(one))
}

/** Whether the line of a fact has `NODE-RESOURCE`, which was split at the first hyphen into `value` and `resource`. */
function isJoined({ kind, value }: Fact): boolean {
  return (kind === 'agent-error' || kind === 'agent-output') && value !== undefined
}

/** Splits `NODE-RESOURCE` by the host's name or by a resource of other lines. If neither decides, the name stays whole. */
function withoutNodePrefix({ value = '', ...fact }: Fact, resources: ReadonlySet<string>): Fact {
  const whole = `${value}-${fact.resource}`
  const splits = [...whole.matchAll(/-/g)].map(({ index }) => ({
    node: whole.slice(0, index),
    resource: whole.slice(index + 1),
  }))
  const short = (name: string) => name.replace(/\..*/, '')
  const ofHost = splits.filter(({ node }) => short(node) === short(fact.host))
  const possible = ofHost.length > 0 ? ofHost : splits
  const split =
    possible.find(({ resource }) => resources.has(resource)) ??
    ofHost[0] ??
    (splits.length === 1 ? splits[0] : undefined)
  return { ...fact, resource: split?.resource ?? whole }
}

/** More rings than this in a row, with the same members, count as flapping. */
const mostUnchanged = 2

function withRingChanges(facts: readonly Fact[], ids: ReadonlyMap<number, string>): Fact[] {
  const lastRings = new Map(
    facts.filter(({ kind }) => /^(?:ring|stopped|boot)$/.test(kind)).map(one => [one.host, one]),
  )
  const quorateAt = new Map(facts.filter(({ kind }) => kind === 'quorum-gained').map(one => [one.host, one.at]))
  const earlier = new Map<string, Fact>()
  /** The times of each host's recent rings that changed no member. */
  const unchanged = new Map<string, readonly number[]>()
  /** The hosts whose corosync is stopping. It may form a last ring without the others, which have not left. */
  const stopping = new Set<string>()
  return facts.flatMap(fact => {
    const { kind, ring, host, program, told, at } = fact
    if (kind === 'node-shutdown' && program === 'corosync' && fact.node === host) stopping.add(host)
    if (/^(?:started|stopped|boot)$/.test(kind)) earlier.delete(host)
    if (/^(?:started|stopped|boot)$/.test(kind) || ring?.joined?.length) stopping.delete(host)
    if (!ring || stopping.has(host)) return fact
    const implied = changesOf(fact, earlier.get(host), ids)
    // If the previous ring lacks these lines too, the excerpt has been filtered.
    const isLast = fact === lastRings.get(host) && (quorateAt.get(host) ?? -Infinity) < at + second
    if (isLast && told.at !== undefined && ring.id && !ring.synced && (ring.members || earlier.get(host)?.ring?.synced))
      implied.push({ kind: 'unsynchronised' })
    const isFirst = ring.members?.length === 1 && ring.joined?.length === 1 && ring.synced
    if (fact === lastRings.get(host) && isFirst && (quorateAt.get(host) ?? -Infinity) < at - second)
      implied.push({ kind: 'alone' })
    const isUnchanged = ring.id && ring.joined?.length === 0 && ring.left?.length === 0
    const run = isUnchanged ? [...(unchanged.get(host) ?? []).filter(time => time > at - 2 * minute), at] : []
    unchanged.set(host, run)
    const took = at - (run[0] ?? at)
    if (run.length === mostUnchanged + 1 && took > 0)
      implied.push({ kind: 'flapping', count: `${run.length}`, span: `${took}ms` })
    earlier.set(host, fact)
    return [fact, ...implied.map(one => ({ node: host, ...one, host, program, told, at, order: 0 }))]
  })
}

/** Returns the losses and joins of a ring. A node that left and returned between two rings is in both lists. */
function changesOf(
  { ring = {}, host, at }: Fact,
  earlier: Fact | undefined,
  ids: ReadonlyMap<number, string>,
): Stated[] {
  const before = earlier?.ring ?? {}
  const lacking = (some: readonly number[] = [], others = some) => some.filter(id => !others.includes(id))
  const changes = (kind: FactKind, changed: readonly number[]) =>
    changed.map(id => ({ kind, node: ids.get(id) ?? `node ${id}`, value: `${id}` })).filter(({ node }) => node !== host)
  // A node that is alone without having lost another has just started.
  const isAlone = ring.members?.length === 1
  const left = ring.left ?? (isAlone && !ring.id ? [] : lacking(before.members, ring.members))
  const joined = isAlone ? [] : (ring.joined ?? lacking(ring.members, before.members))
  const implied: Stated[] = [...changes('node-lost', left), ...changes('node-joined', joined)]
  // The sequence rises by four per ring, so it also counts the rings that the log omits. A new node takes over that of the others.
  const rings = ring.id && before.id ? Math.floor((sequenceOf(ring.id) - sequenceOf(before.id)) / 4) : 0
  const took = at - (earlier?.at ?? at)
  const isNew = before.joined?.length === 1 && (before.members?.length ?? 1) === 1
  if (rings >= 10 && took > 0 && took / rings < minute && !isNew)
    implied.push({ kind: 'flapping', count: `${rings}`, span: `${took}ms` })
  return implied
}
