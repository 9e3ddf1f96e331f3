import { groupedBy } from '../grouped.ts'
import { generalExplanationOf } from '../meanings/lookup.ts'
import { type Fact, minute, second } from './fact.ts'
import { isOfCluster } from './match.ts'

// A resource of the class systemd has no agent that gives a reason. systemd and the service itself log it.

const unitFailure =
  /^(?:Unit )?([\w@.:-]+)\.service:? (?:(?:[Mm]ain|[Cc]ontrol) process exited|Failed with|entered failed)/
const failedStart = /^Failed to start (?:\S+ - )?Cluster Controlled ([\w@.:-]*\w)/
/** Of a failure that recurs, only this many of the latest are looked into. */
const mostFailures = 200

/** Turns the errors of a unit and its service into those of the resource whose operation then failed. The facts are in time order. */
export function withUnitErrors(facts: readonly Fact[]): readonly Fact[] {
  const errors = facts.filter(({ kind, program }) => kind === 'error' && program !== 'kernel' && !isOfCluster(program))
  const byHost = groupedBy(errors, ({ host }) => host)
  const replaced = new Map<Fact, Fact | []>()
  const failures = facts.filter(({ kind, resource }) => resource && /^operation-(?:failed|timeout)$/.test(kind))
  for (const { resource = '', node, action, at } of failures.slice(-mostFailures)) {
    const since = at - (action === 'monitor' ? 2 * minute : minute / 2)
    const near = (byHost.get(node) ?? []).filter(one => one.at >= since && one.at <= at + second)
    const started = near.findLast(one => action === 'start' && one.at >= at - 5 * second && startedUnit(one))
    const unit = near.map(failedUnit).findLast(one => isUnitOf(resource, one)) ?? (started && startedUnit(started))
    if (!unit) continue
    const own = near.filter(one => (failedUnit(one) ?? startedUnit(one)) === unit || isOfService(one, unit))
    // The last lines of systemd only repeat that the unit has failed.
    const telling = own.filter(one => one.program !== 'systemd' || /process exited/.test(one.reason ?? ''))
    for (const one of own)
      replaced.set(one, telling.includes(one) || telling.length === 0 ? errorOf(one, resource, unit) : [])
  }
  for (const [exit, resource] of unnoticedExits(facts))
    if (!replaced.has(exit)) replaced.set(exit, errorOf(exit, resource, failedUnit(exit) ?? ''))
  return replaced.size > 0 ? facts.flatMap(one => replaced.get(one) ?? one) : facts
}

/** Finds the failures of running resources after which the cluster does nothing with them, as in maintenance. */
function unnoticedExits(facts: readonly Fact[]): Map<Fact, string> {
  const started = new Map<string, string>()
  const exits = new Map<string, Fact>()
  for (const fact of facts) {
    const { kind, resource = '', action, node, reason = '' } = fact
    if (/^(?:operation-|planned$)/.test(kind)) exits.delete(resource)
    if (kind === 'operation-done' && action === 'start') started.set(resource, node)
    else if (/^(?:operation-(?:done|failed|timeout)|planned)$/.test(kind)) started.delete(resource)
    const unit = kind === 'error' && reason.includes('ain process exited') ? failedUnit(fact) : undefined
    const [own] = (unit && [...started].find(([name, host]) => host === node && isUnitOf(name, unit))) || []
    if (own) exits.set(own, fact)
  }
  return new Map([...exits].map(([resource, exit]) => [exit, resource]))
}

/** The logs do not give the unit of a resource, but its name usually contains that of the unit. */
function isUnitOf(resource: string, unit = ''): boolean {
  const words = (name: string) => `-${name.toLowerCase().replace(/[_.@:]/g, '-')}-`
  // An address or a file system is often named after the service that uses it.
  return (
    unit !== '' &&
    words(resource).includes(words(unit)) &&
    !/-(?:v?ip|fs|lvm|vg|drbd)-/.test(words(resource).replace(words(unit), '-'))
  )
}

function failedUnit({ program, reason = '' }: Fact): string | undefined {
  return program === 'systemd' ? unitFailure.exec(reason)?.[1] : undefined
}

/** Returns the unit that Pacemaker has tried to start. */
function startedUnit({ program, reason = '' }: Fact): string | undefined {
  return program === 'systemd' ? failedStart.exec(reason)?.[1] : undefined
}

/** The programs of a service have names like that of its unit, as `apachectl` and `apache2` do. */
function isOfService({ program }: Fact, unit: string): boolean {
  return program !== 'systemd' && program.startsWith(unit.slice(0, 5))
}

function errorOf(fact: Fact, resource: string, unit: string): Fact {
  const explanation = fact.explanation ?? generalExplanationOf(fact.reason ?? '')
  return { ...fact, kind: 'agent-error', resource, unit, ...(explanation && { explanation }) }
}
