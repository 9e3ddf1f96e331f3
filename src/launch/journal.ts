import type { Cib } from '../../gen/policy/cib.ts'
import { unpackConfiguration } from '../../gen/policy/scheduler.ts'
import type { Resource } from '../../gen/policy/state.ts'
import { optionsOf } from '../../gen/policy/unpack/options.ts'
import { emptyContext, merged, textValue } from '../../gen/policy/values.ts'
import { allPrimitives, grouped, resourceAt } from '../policy/lookup.ts'
import { hasExited } from '../runtime/resources/agents/process-identity.ts'
import type { JournalEntry } from '../runtime/resources/agents/trial-journal.ts'
import { type Verdict, verdictOf } from './verdict.ts'

/** Checks that no resource was ever active more often than the CIB allows. It reports the first excess of each resource. */
export function checkJournal(entries: readonly JournalEntry[], cib: Cib): Verdict {
  const work = unpackConfiguration(cib)
  const configured = grouped(allPrimitives(work).map(id => [resourceAt(work, id).name, resourceAt(work, id)] as const))
  const violations: string[] = []
  const unchecked = unjournalled(entries, cib)
  const reported = new Set<string>()
  let active: JournalEntry[] = []
  for (const entry of entries) {
    active = activeAfter(active, entry)
    const name = resourceOf(entry)
    const instances = configured.get(name) ?? []
    const [resource] = instances
    if (!resource || entry.sharesState || reported.has(name)) continue
    const copies = active.filter(one => (resource.unique ? one.instance === entry.instance : resourceOf(one) === name))
    const most = resource.unique ? 1 : instances.length
    if (copies.length <= most) continue
    reported.add(name)
    const excess = `${entry.instance} was active on ${copies.map(one => one.node).join(' and ')} at ${entry.time}`
    const excuse = whyUnprotected(resource, cib)
    if (excuse) unchecked.push(`${excess}, which can happen because ${excuse}`)
    else violations.push(`${excess}, but the CIB allows only ${most}`)
  }
  return verdictOf(violations, unchecked)
}

/** The starts of the instances that are still active. */
export function activeNow(entries: readonly JournalEntry[]): JournalEntry[] {
  return entries.reduce<JournalEntry[]>(activeAfter, []).filter(one => !hasExited(one.process))
}

/** The id of the primitive, without an instance number. */
export function resourceOf({ instance }: JournalEntry): string {
  return instance.replace(/:\d+$/, '')
}

/** Explains for each resource why the journal does not show where it runs, if so. */
export function unjournalled(entries: readonly JournalEntry[], cib: Cib): string[] {
  const foreign = cib.resources.items.filter(
    one => one.sort === 'Primitive' && one.class !== 'stonith' && !(one.provider === 'muster' && one.type === 'Trial'),
  )
  const shared = new Set(entries.filter(one => one.sharesState).map(resourceOf))
  return [
    ...foreign.map(one => `the agent of ${one.name} keeps no journal`),
    ...[...shared].map(name => `all nodes share the state file of ${name}`),
  ]
}

function activeAfter(active: readonly JournalEntry[], entry: JournalEntry): JournalEntry[] {
  const others = active.filter(one => one.node !== entry.node || one.instance !== entry.instance)
  return [...others, ...(entry.action === 'start' ? [entry] : [])].filter(one => !entry.exited.includes(one.process))
}

/** Explains why a correct cluster may start this resource while it is active elsewhere. */
function whyUnprotected({ needs, operations }: Resource, cib: Cib): string | undefined {
  const { fencing, startupFencing } = optionsOf(cib)
  if (!fencing) return 'fencing is disabled'
  if (!startupFencing) return 'startup fencing is disabled'
  if (needs !== 'Fencing') return 'it does not require fencing'
  const device = cib.resources.items.find(one => one.class === 'stonith' && one.type !== 'fence_muster')
  if (device) return `the fence device ${device.name} may leave the process of a node running`
  const stops = operations.items.filter(one => one.name === 'stop').map(one => one.values)
  const settings = [merged(cib.operationDefaults, emptyContext), ...stops]
  return settings.some(one => textValue(one, 'on-fail', '') === 'ignore') ? 'a failed stop is ignored' : undefined
}
