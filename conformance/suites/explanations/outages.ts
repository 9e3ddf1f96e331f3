/* Compares the outages of a history with those that clients would have seen. */
import type { Key, Period } from '../../../src/history/entries.ts'
import { lengthOf, type Outage } from '../../../src/history/outages.ts'
import { union, without } from '../../../src/history/periods.ts'
import { type Service, servingOf } from '../../../src/history/services.ts'
import type { Instance } from '../../../src/simulate/cluster/world.ts'
import { type Comparison, minus, overlaps, periodsOf, periodsText, seconds, toleranceMs, total } from './comparison.ts'
import type { Truth } from './truth.ts'

/** The clocks of the simulated machines run up to 1 % fast or slow. */
const drift = 0.01

/**
 * Returns what is wrong with each outage, whether stated or omitted. `traceless` are those that began and ended between two checks, of
 * which no trace has a sign.
 */
export function judgeOutages(comparison: Comparison): { outages: (string | undefined)[]; traceless: string[] } {
  const { account } = comparison
  const omitted = account.services.filter(one => !one.isFenceDevice).flatMap(one => omissions(comparison, one))
  const textsOf = (isTraceless: boolean): string[] =>
    omitted.flatMap(one => (one.isTraceless === isTraceless ? one.text : []))
  return {
    outages: [...account.outages.map(one => wrongLength(comparison, one)), ...textsOf(false)],
    traceless: textsOf(true),
  }
}

/** When an instance of a resource on one of these machines has passed a test. */
export function instancePeriods(
  { instances }: Truth,
  resource: string,
  machines: readonly string[],
  holds: (instance: Instance) => boolean,
): Period[] {
  const own = [...instances].filter(([name]) => name.replace(/:\d+$/, '') === resource)
  return union(own.flatMap(([, changes]) => periodsOf(changes, machines, one => one && holds(one))))
}

/**
 * From its first service until the traces end. A machine serves no client while it is paused. It does not
 * serve a client beside the node `client` while it is cut off.
 */
function downtimeOf(comparison: Comparison, { name, rings, role }: Service, client?: Key): Period[] {
  const { account, truth, trueTime, machinesOf } = comparison
  const nodes = account.history.machines.filter(one => rings.includes(one.recording))
  const up = nodes.flatMap(({ key }) =>
    machinesOf(key).flatMap(machine =>
      minus(
        instancePeriods(truth, name, [machine], one => !one.failed && (one.promoted || role !== 'promoted')),
        [
          ...periodsOf(truth.pauses, [machine], Boolean),
          ...(client === undefined ? [] : cutsOf(comparison, key, machine, client)),
        ],
      ),
    ),
  )
  const until = trueTime(account.history.until, nodes[0]?.key ?? '')
  return without({ from: union(up)[0]?.from ?? until, until }, union(up))
}

/** When a machine reached neither the client nor most of its ring, or no machine outside its site if the client is at another. */
function cutsOf(
  { account: { history }, truth, machinesOf }: Comparison,
  key: Key,
  machine: string,
  client: Key,
): Period[] {
  const { recording } = history.machine(key)
  const ring = history.machines
    .filter(one => one.recording === recording && one.kind === 'node')
    .map(one => machinesOf(one.key))
  const outside = history.machines.flatMap(one => machinesOf(one.key)).filter(one => !ring.flat().includes(one))
  const faults = truth.faults.filter(({ fault }) => fault.kind === 'partition' || fault.kind === 'one-way-cut')
  const times = [...new Set(faults.flatMap(one => [one.from, one.until]))].sort((a, b) => a - b)
  return times.flatMap((from, i) => {
    const active = faults.filter(one => one.from <= from && from < one.until)
    const reaches = (other: string): boolean =>
      other === machine ||
      active.every(({ fault: { kind, on } }) =>
        kind === 'partition'
          ? on.includes(machine) === on.includes(other)
          : !(on.includes(machine) && on.includes(other)),
      )
    const isCut =
      history.ringOf(client) === recording
        ? 2 * ring.filter(one => one.some(reaches)).length <= ring.length
        : !outside.some(reaches)
    return isCut && !machinesOf(client).some(reaches) ? { from, until: times[i + 1] ?? Infinity } : []
  })
}

function trulyOf({ trueTime }: Comparison, { from, until, left, reached = left }: Outage): Period {
  return { from: trueTime(from, left) - 1, until: trueTime(until, reached) + 1 }
}

/** Whether a downtime began with a fault that only a monitor could have found: the death of a resource, or a pause. */
function hasSilentCause({ truth }: Comparison, services: readonly Service[], down: Period): boolean {
  return truth.faults.some(
    ({ fault: { kind, subject }, from }) =>
      Math.abs(from - down.from) < 1 &&
      (kind === 'pause' || (kind === 'resource-dies' && services.some(one => one.name === subject))),
  )
}

/** The lower bound has to hold for every client, and the upper one for a client beside the node that took over. */
function wrongLength(comparison: Comparison, outage: Outage): string | undefined {
  const stated = trulyOf(comparison, outage)
  const downFor = (client?: Key): Period[] =>
    union(outage.services.flatMap(one => downtimeOf(comparison, one, client))).filter(one => overlaps(one, stated))
  const [shortest, longest, { least, ...upper }] = [downFor(), downFor(outage.reached), lengthOf(outage)]
  const isUnnoticed = longest.some(one => one.from < stated.from && hasSilentCause(comparison, outage.services, one))
  const most = isUnnoticed ? upper.unnoticed : upper.most
  const slack = (down: readonly Period[]): number => toleranceMs + drift * total(down)
  const wrong = total(shortest) < least - slack(shortest) ? shortest : total(longest) > most + slack(longest) && longest
  return wrong
    ? `${outage.name} is said to be down for ${seconds(least)} to ${seconds(most)} from ${seconds(stated.from)} on, and was for ${seconds(total(wrong))} ${periodsText(wrong)}`
    : undefined
}

/** A true outage is omitted if the history has no outage there, and draws the service as running on a node that was heard. */
function omissions(comparison: Comparison, service: Service): { text: string; isTraceless: boolean }[] {
  const { account, trueTime } = comparison
  const stated = account.outages.filter(one => one.services.includes(service)).map(one => trulyOf(comparison, one))
  const stays = servingOf(service).filter(one => !one.isUnknown)
  const drawn = union(
    stays.map(({ from, until, node }) => ({ from: trueTime(from, node), until: trueTime(until, node) })),
  )
  const checks = service.stays.flatMap(({ checks, node }) => checks.map(at => trueTime(at, node)))
  return downtimeOf(comparison, service)
    .filter(down => !stated.some(one => overlaps(one, down)))
    .filter(down => total([down]) - total(without(down, drawn)) > toleranceMs + drift * total([down]))
    .map(down => ({
      text: `${service.name} is drawn as running, and was down ${periodsText([down])}`,
      isTraceless:
        hasSilentCause(comparison, [service], down) &&
        !checks.some(at => at > down.from + toleranceMs && at < down.until - toleranceMs),
    }))
}
