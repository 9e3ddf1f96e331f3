import { millisecondsOf } from '../../formats/log-times.ts'
import { groupedBy } from '../grouped.ts'
import { type Fact, minute, second } from './fact.ts'

// Pacemaker keeps a record of each failure until a cleanup, and logs it again and again. Only some of those lines are news.

/**
 * Every node logs the attribute `last-failure`, and again when it joins. It marks a new failure only if its value is the
 * time of the line, in any time zone.
 */
export function asFailure(fact: Fact): Fact[] {
  if (fact.kind !== 'failure-noted') return [fact]
  const { when, ...rest } = fact
  const quarterHour = 900
  const age = ((((fact.told.at ?? Number.NaN) / second - Number(when)) % quarterHour) + quarterHour) % quarterHour
  return age < 5 || age > quarterHour - 2 ? [{ ...rest, kind: 'operation-failed' }] : []
}

/** The scheduler repeats each failure on record at every decision. Only the record that directly follows a failure is retained. */
export function withoutRecalled(facts: readonly Fact[]): Fact[] {
  const failedAt = new Map<string, number>()
  const recorded = new Set<string>()
  return facts.filter(fact => {
    const { kind, resource, action, node, when, at } = fact
    const key = `${resource} ${action} ${node}`
    if (kind === 'operation-failed' || kind === 'operation-timeout') failedAt.set(key, at)
    if (kind !== 'failure-on-record') return true
    const isRepeated = recorded.has(`${key} ${when}`)
    recorded.add(`${key} ${when}`)
    return !isRepeated && (at - (failedAt.get(key) ?? at) < 5 * second || (when !== undefined && !isOldRecord(fact)))
  })
}

/**
 * Marks the records on which the scheduler acts, by a recovery or a fencing. Such a failure lasts, whatever its time: that is the
 * beginning of an operation whose timeout may be long, and it may be in another time zone than the journal.
 */
export function withRecordsInEffect(facts: readonly Fact[]): Fact[] {
  const failures = groupedBy(facts.filter(isFailure), ({ resource }) => resource)
  const inEffect = new Set(
    facts.flatMap(({ kind, action, resource, node, reason, at }) => {
      const failed = kind === 'planned' && action === 'Recover' ? resource : kind === 'fence-wanted' && blamedIn(reason)
      const recent = (failed && failures.get(failed)?.filter(one => one.at <= at && one.at >= at - minute)) || []
      return (recent.every(isOldRecord) && recent.findLast(one => one.node === node)) || []
    }),
  )
  return facts.map(one => (inEffect.has(one) ? { ...one, isInEffect: true } : one))
}

/** Adds the cleanups that no line states. A node restarts without fail counts, and Muster probes again only after a cleanup or a restart. */
export function withImpliedCleanups(facts: readonly Fact[]): Fact[] {
  const failedOn = new Map<string, Set<string>>()
  const restarted = new Set<string>()
  /** These are also probed again because their migration has failed. */
  const migrating = new Set<string>()
  return facts.flatMap((fact): Fact | Fact[] => {
    const { kind, node, resource = '', name, program, host, told, at, order } = fact
    const failed = failedOn.get(node) ?? new Set()
    if (isFailure(fact) && !program.startsWith('pve')) failedOn.set(node, failed.add(resource))
    if (kind === 'fenced' || kind === 'started') restarted.add(node)
    if (isFailure(fact) && fact.action?.startsWith('migrate')) migrating.add(resource)
    const isProbe = program === 'muster' && name === 'probe'
    const forgotten =
      isProbe && !migrating.has(resource)
        ? [resource]
        : kind === 'node-joined' && restarted.delete(node)
          ? [...failed]
          : []
    const cleanups = forgotten
      .filter(one => failed.delete(one))
      .map((one): Fact => ({ kind: 'cleared', resource: one, node, program, host, told, at, order }))
    return isProbe && kind === 'cleared' ? cleanups : [fact, ...cleanups]
  })
}

function isFailure({ kind }: Fact): boolean {
  return /^(?:failure-on-record|operation-failed|operation-timeout)$/.test(kind)
}

/** Returns the resource whose failure is given as the reason for a fencing. */
export function blamedIn(reason = ''): string | undefined {
  return /^(\S+?)(?::\d+)? (?:failed|could not be stopped) there/.exec(reason)?.[1]
}

/** Whether the scheduler only recalls a failure that is more than five minutes old. */
export function isOldRecord({ when, told, isInEffect }: Fact): boolean {
  return !isInEffect && Math.abs(timeSince(when, told)) > 5 * minute
}

/** Returns the milliseconds from a time in Pacemaker's records until a line, or NaN if either has no time. The year is ignored. */
export function timeSince(when: string | undefined, { at }: Fact['told']): number {
  const then = millisecondsOf(/\w{3} +\d+ \d\d:\d\d:\d\d/.exec(when ?? '')?.[0] ?? '')
  return at === undefined || then === undefined ? Number.NaN : new Date(at).setUTCFullYear(2024) - then
}

/** Whether a fail count may be that of a failure. A node may be known only by its id, and an old count names no action. */
export function mayBeCounted(failure: Fact, count: Fact): boolean {
  const isSameNode = failure.node === count.node || failure.node.includes(' ') || count.node.includes(' ')
  return isSameNode && (!failure.action || !count.action || failure.action === count.action)
}
