import { duration } from '../duration.ts'
import { describe } from '../facts/describe.ts'
import { type Fact, second } from '../facts/fact.ts'
import { groupedBy } from '../grouped.ts'
import type { Statement } from '../told.ts'
import type { Incident } from './incidents.ts'
import { timed } from './sentences.ts'

/** One event of an incident. */
export interface Link extends Statement {
  /** A `context` link was logged at about the same time, but no line names it as a cause. */
  readonly role: 'context' | 'trigger' | 'decision' | 'fencing' | 'recovery' | 'outage'
  /** The link is inferred from the order of the lines, and no line states it. */
  readonly inferred?: true
}

const roles: readonly (readonly [Link['role'], RegExp])[] = [
  ['decision', /^(?:planned|fence-wanted|input-saved|banned|barred|given-up|blocked|unplaceable|unfenceable)$/],
  ['fencing', /^(?:fence(?!-agent)|device-failed|no-device|self-reset|watchdog-expired)/],
  ['recovery', /^(?:operation-done|running|node-joined|quorum-gained|(?:daemon-)?started|\w+-(?:granted|restored))$/],
]
const ofEffects = /^(?:plan|ban|blocked|quorum|reset|reboot|lock|watchdog)$/
const mostOfRole = 8

/** Lists the events of an incident in time order, each once, and then the length of the outage. */
export function chainOf({ path, parts, severity }: Incident, context: readonly Fact[]): Link[] {
  const [{ event, end, isEndLate }] = path
  const own = path.map(({ period, evidence, event, end }) => {
    // Several daemons report one failure, and the event cites the most informative line.
    const facts = period.aspect === 'operation' ? event.from : period.facts
    const all = [...facts, ...evidence, end].filter(one => one !== undefined)
    // A transition is of interest only for the file that has its input.
    return all.filter(({ kind, name }) => kind !== 'input-saved' || name !== undefined)
  })
  const effects = parts.flatMap(({ period }) => (ofEffects.test(period.aspect) ? period.facts : []))
  const guessedFrom = path.findIndex(({ stated }) => !stated) + 1
  const certain = new Set([...own.slice(0, guessedFrom).flat(), ...effects, ...context])
  const facts = [...new Set([...own.flat(), ...effects, ...context])].sort((a, b) => a.order - b.order)
  // A node that returns while its fencing is pending has not recovered: it is still to be fenced.
  const awaitsFencing = ({ kind, node, order }: Fact) =>
    kind === 'node-joined' &&
    facts.findLast(one => one.node === node && one.order < order && /^fence(?:d|-wanted)$/.test(one.kind))?.kind ===
      'fence-wanted'
  const roleOf = (fact: Fact) =>
    context.includes(fact) || awaitsFencing(fact)
      ? 'context'
      : (roles.find(([, kinds]) => kinds.test(fact.kind))?.[0] ?? 'trigger')
  const links = [...groupedBy(facts, describe)].flatMap(([text, [fact]]): Link[] =>
    fact ? [{ role: roleOf(fact), text, told: [fact.told], ...(!certain.has(fact) && { inferred: true }) }] : [],
  )
  const omitted = [...groupedBy(links, ({ role }) => role).values()].flatMap(same => same.slice(mostOfRole - 2, -2))
  const shown = links.filter(link => !omitted.includes(link))
  const first = path.map(({ onset }) => onset).reduce((a, b) => (b.order < a.order ? b : a))
  // A live migration stops nothing.
  const isMigration = /^migrate$/i.test(event.from[0]?.action ?? '')
  if (end?.kind !== 'operation-done' || end.at < first.at - second || isMigration || isEndLate) return shown
  // A restart in place is logged only on its node, so a start elsewhere may not be the first.
  const plan = effects.findLast(({ kind, resource }) => kind === 'planned' && resource === end.resource)
  if (plan?.action === 'Recover' && end.node !== (plan.to ?? plan.node) && first.host !== first.node) return shown
  const span = duration(Math.max(1, Math.round((end.at - first.at) / second)) * second)
  const text = `about ${span} from the event${timed('at', first)} until ${end.resource} ran again${severity === 'fault' ? '; the fault may be older' : ''}`
  return [...shown, { role: 'outage', text, told: [first.told, end.told], inferred: true }]
}

/** Returns the time of day of a link. An outage has none. */
export function timeOfLink({ role, told: [first] }: Link): string {
  return role === 'outage' || !first ? '' : timed('', { told: first }).trim()
}
