import { groupedBy } from '../grouped.ts'
import { type Fact, type FactKind, minute, second, unnamedHost } from './fact.ts'
import { mayBeCounted } from './records.ts'

/** What a rule may know of the other facts. */
interface Context {
  /** Finds the facts of a kind within these milliseconds of a fact. */
  readonly near: (kind: FactKind, fact: Fact, from: number, until: number) => Fact[]
  readonly resources: ReadonlySet<string>
  readonly running: ReadonlySet<string | undefined>
  /** The facts that tell of a failure, by resource. */
  readonly failures: ReadonlyMap<string | undefined, readonly Fact[]>
  /** The hosts that have logged quorum since their last start, and the times of those starts. */
  readonly quorate: Set<string>
  readonly startedAt: Map<string, number>
  /** The joins of the hosts that have not met another node since. */
  readonly alone: Map<string, Fact>
}

/** The facts that replace one fact, or `undefined` if the rule does not apply to it. */
type Correction = Fact | Fact[] | undefined

/** The first rule that applies to a fact decides. */
const rules: readonly ((fact: Fact, context: Context) => Correction)[] = [
  failCount,
  startWithoutQuorum,
  unnamedFencer,
  causeOfDecision,
  attributeChange,
  harmlessBanError,
  smallClockStep,
  ownJoin,
  ownLoss,
  joinedNames,
  agentOutput,
  failedUnfencing,
  supposedLackOfDevice,
  executorResult,
]

/** Corrects the facts whose meaning depends on other lines. The facts are in time order. */
export function corrected(facts: readonly Fact[]): Fact[] {
  const context = contextOf(facts)
  return facts.flatMap(fact => {
    const { kind, host, at } = fact
    if (kind === 'quorum-gained') context.quorate.add(host)
    if (kind === 'started' || kind === 'boot') context.quorate.delete(host)
    if (kind === 'started') context.startedAt.set(host, at)
    for (const rule of rules) {
      const correction = rule(fact, context)
      if (correction) return correction
    }
    return fact
  })
}

const tellsOfFailure = /^(?:operation-failed|operation-timeout|failure-on-record|banned)$/

const isOwnLoss = ({ reason = '' }: Fact): boolean => reason.startsWith("We're not part of the cluster")

function contextOf(facts: readonly Fact[]): Context {
  const byKind = groupedBy(facts, ({ kind }) => kind)
  const failures = facts.filter(one => tellsOfFailure.test(one.kind))
  return {
    near: (kind, { at }, from, until) =>
      (byKind.get(kind) ?? []).filter(one => one.at >= at + from && one.at <= at + until),
    resources: new Set(facts.flatMap(one => (isJoined(one) ? [] : (one.resource ?? [])))),
    running: new Set(byKind.get('running')?.map(({ resource }) => resource)),
    failures: groupedBy(failures, one => one.resource),
    quorate: new Set(),
    startedAt: new Map(),
    alone: new Map(),
  }
}

/** A fail count is an effect, and is repeated when a node joins. It is of use only where no other line has the failure. */
function failCount(fact: Fact, { failures }: Context): Correction {
  if (fact.kind !== 'failure-counted') return undefined
  const isKnown = failures.get(fact.resource)?.some(other => mayBeCounted(other, fact))
  return isKnown ? [] : { ...fact, kind: 'failure-on-record', action: fact.action ?? 'operation' }
}

/** Pacemaker and Muster log the same line when they start without quorum as when they lose it. */
function startWithoutQuorum(fact: Fact, { near, quorate, startedAt }: Context): Correction {
  const { kind, program, host } = fact
  if (kind !== 'quorum-lost' || /^(?:corosync|pmxcfs)$/.test(program) || quorate.has(host)) return undefined
  const isOfThisRun = (lost: Fact) => lost.host === host && lost.at > (startedAt.get(host) ?? -Infinity)
  return near('node-lost', fact, -minute, second).some(isOfThisRun) ? fact : { ...fact, kind: 'inquorate' }
}

/** Only the node that has carried out a fencing logs it without a name. */
function unnamedFencer(fact: Fact): Correction {
  return fact.kind === 'fenced' && fact.program === 'muster' ? { ...fact, by: fact.by ?? fact.host } : undefined
}

/** Muster names the shutdown of another node, or a resource that is active on several nodes, only as the reason of a decision. */
function causeOfDecision(fact: Fact): Correction {
  const { kind, cause, node, program, host, told, at, order } = fact
  if (kind !== 'planned') return undefined
  if (cause === 'shutdown') return [{ kind: 'node-shutdown', node, program, host, told, at, order }, fact]
  return cause === 'active-twice' ? [{ ...fact, kind: 'active-twice' }, fact] : undefined
}

function attributeChange(fact: Fact, { near }: Context): Correction {
  if (fact.kind !== 'attribute') return undefined
  // Under the shutdown policy `migrate`, Proxmox VE itself puts a node into maintenance.
  if (fact.program === 'pve-ha-crm' && fact.value === 'true')
    return near('node-shutdown', fact, -minute, 0).some(stop => stop.node === fact.node) ? [] : fact
  // Every node logs the change of a resource's setting.
  return fact.resource ? { ...fact, node: 'the cluster' } : undefined
}

/** The fencer logs these for a ban of a clone's member, which the scheduler obeys. */
function harmlessBanError({ program, reason = '' }: Fact): Correction {
  return program === 'pacemaker-fenced' && /^(?:Ignoring constraint 'cli-|No template or tag named)/.test(reason)
    ? []
    : undefined
}

/** Two updates within one second are refused too, and a small step of the clock soon passes. */
function smallClockStep(fact: Fact): Correction {
  if (fact.kind !== 'clock-behind') return undefined
  return (Number(fact.count) - Number(fact.value)) * second > minute ? fact : []
}

/** A node logs itself as a member also if it is alone. It has joined the cluster only when it meets another. */
function ownJoin(fact: Fact, { near, alone }: Context): Correction {
  const { kind, node, host, told, at } = fact
  if (kind !== 'node-joined') return undefined
  const isOfOther = (join: Fact) => join.node !== join.host && [join.node, join.host].includes(node)
  if (node === host && !near(kind, fact, -5 * second, 0).some(isOfOther)) {
    alone.set(host, fact)
    return []
  }
  const own = alone.get(host)
  alone.delete(host)
  return own && at - own.at <= minute ? [{ ...own, told, at }, fact] : undefined
}

/** A node may log itself as lost when it stops. Without the name of the host, only the next error tells that. */
function ownLoss(fact: Fact, { near }: Context): Correction {
  const { kind, node, host } = fact
  if (kind !== 'node-lost') return undefined
  return node === host || (host === unnamedHost && near('error', fact, 0, second).some(isOwnLoss)) ? [] : undefined
}

function joinedNames(fact: Fact, { near, resources }: Context): Correction {
  if (!isJoined(fact)) return undefined
  const split = withoutNodePrefix(fact, resources)
  // The controller may repeat the output of an operation that has succeeded.
  const results = near('operation-failed', fact, -second, second)
  return fact.kind === 'agent-error' || results.some(other => other.resource === split.resource) ? split : []
}

/** Agents print to standard error when they succeed, too. */
function agentOutput(fact: Fact, { near, running, failures }: Context): Correction {
  const { kind, action, resource, program, at } = fact
  if (kind !== 'agent-output') return undefined
  // A probe that finds its resource stopped may print errors. The controller repeats them, and the output of a promoted instance.
  if (action === 'monitor' && running.has(resource) && !failures.has(resource)) return []
  if (program === 'pacemaker-controld')
    return failures.get(resource)?.some(other => isSame(fact, other) && Math.abs(other.at - at) <= second) ? fact : []
  return near('operation-done', fact, -second, 2 * second).some(other => isSame(fact, other)) ? [] : fact
}

/** The controller's lines about a failure do not say that the action was an unfencing. */
function failedUnfencing(fact: Fact, { near }: Context): Correction {
  if (!/^(?:fence-failed|fence-given-up|no-device)$/.test(fact.kind)) return undefined
  const has = (kind: FactKind, span: number) => near(kind, fact, -span, second).some(({ node }) => node === fact.node)
  return has('unfence-failed', second) && !has('fence-requested', 5 * minute) && !has('fence-wanted', 5 * minute)
    ? []
    : undefined
}

/** Pacemaker also logs that it found no device when all have failed, and before it relies on the watchdog. */
function supposedLackOfDevice(fact: Fact, { near }: Context): Correction {
  if (fact.kind !== 'no-device') return undefined
  const others = [...near('device-failed', fact, -minute / 2, second), ...near('fence-awaited', fact, 0, 2 * second)]
  return others.some(({ node }) => node === fact.node) ? [] : fact
}

/** The executor names no node, and the host's name need not be that of the node. The controller's result has it. */
function executorResult(fact: Fact, { near }: Context): Correction {
  const { kind, program } = fact
  if (!/^(?:lrmd|pacemaker-execd)$/.test(program) || !/^operation-(?:timeout|failed)$/.test(kind)) return undefined
  const results = near(kind, fact, 0, 2 * second).filter(other => other.program !== program && isSame(fact, other))
  const [only, another] = new Set(results.map(other => other.node))
  return only && !another ? { ...fact, node: only } : fact
}

/** Whether one host has logged both facts of the same action of a resource. */
function isSame(a: Fact, b: Fact): boolean {
  return a.resource === b.resource && a.action === b.action && a.host === b.host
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
