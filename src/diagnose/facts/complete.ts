import { sequenceOf } from '../../formats/corosync-messages.ts'
import { corrected } from './corrections.ts'
import { areLoggedTogether, type Fact, type FactKind, minute, type Stated, second } from './fact.ts'
import { withDaemonLosses } from './process-groups.ts'
import { asFailure, withImpliedCleanups, withoutRecalled, withRecordsInEffect } from './records.ts'
import { withStorageEnds } from './storage.ts'
import { withForgottenHealth, withImpliedResets } from './switches.ts'
import { withUnitErrors } from './units.ts'

type Pass = (facts: readonly Fact[], ids: ReadonlyMap<number, string>) => readonly Fact[]

/** Each pass works on the result of the one before it. */
const passes: readonly Pass[] = [
  withoutSecondStarts,
  withImpliedResets,
  withForgottenHealth,
  withRestarts,
  withStorageEnds,
  withoutPassingRefusals,
  withRingChanges,
  withImpliedFencings,
  withDaemonLosses,
  facts => facts.flatMap(asFailure),
  withImpliedResults,
  withoutRelayed,
  withoutRecalled,
  withRecordsInEffect,
  withImpliedCleanups,
  withUnitErrors,
  corrected,
]

/** Adds the facts that other facts imply, and corrects those whose meaning depends on other lines. The facts are in time order. */
export function completed(given: readonly Fact[], ids: ReadonlyMap<number, string>): readonly Fact[] {
  return passes.reduce((facts, pass) => pass(facts, ids), given)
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
