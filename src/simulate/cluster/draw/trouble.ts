import type { Random } from '../../../core/random.ts'
import { type Tag, tag } from '../../../formats/cib/print-xml.ts'
import { factsOf, withEditedCib } from '../cib.ts'
import type { Fault } from '../schedule.ts'
import { namesIn, type Setup, satelliteName } from '../setup.ts'

/** `ignore` is drawn only for recurring monitors, because the guarantees exclude it for stops and demotions. */
const policies: Readonly<Record<string, readonly string[]>> = {
  monitor: ['restart', 'ignore', 'block', 'block', 'stop', 'standby', 'fence'],
  start: ['restart', 'block', 'stop', 'fence'],
  stop: ['block', 'block', 'fence'],
  promote: ['restart', 'demote', 'block'],
  demote: ['restart', 'block', 'fence'],
}

/**
 * Gives one resource of some setups random `on-fail` policies. With two sites it depends on the ticket, and the members must know their
 * stop times. A blocked stop would break the assumptions of DRBD.
 */
export function withTrouble(r: Random, setup: Setup): Setup {
  const { booth, sites } = setup
  const [site] = sites
  const suitsTickets = !booth || (booth.measures && !booth.replicated)
  if (!site || !suitsTickets || setup.ordinaryDay || site.hasDrbd || !r.chance(booth ? 0.45 : 0.3)) return setup
  const { primitives } = factsOf(site)
  const troubled = booth ? 'shop' : primitives.has('db') && r.chance(0.6) ? 'db' : r.pick([...primitives.keys()])
  const added = ['start', ...(primitives.get(troubled)?.promotable ? ['promote', 'demote'] : [])].map(name =>
    tag('op', { id: `${troubled}-${name}`, name, interval: 0 }),
  )
  const withPolicy = ({ attributes }: Tag): Tag =>
    tag('op', {
      ...attributes,
      ...(r.chance(booth ? 0.9 : 0.6) && { 'on-fail': r.pick(policies[String(attributes.name)] ?? []) }),
    })
  const lacking = (operations: readonly Tag[]): Tag[] =>
    added.filter(one => operations.every(({ attributes }) => attributes.id !== one.attributes.id))
  const withPolicies = ({ name, attributes, children }: Tag): Tag =>
    tag(name, attributes, name === 'operations' ? [...children, ...lacking(children)].map(withPolicy) : children)
  const edit = (one: Tag): Tag =>
    one.name === 'primitive' && one.attributes.id === troubled
      ? tag(one.name, one.attributes, one.children.map(withPolicies))
      : one
  const summary = `${setup.summary}; on-fail for ${troubled}`
  return { ...setup, sites: sites.map(one => withEditedCib(one, edit)), troubled, summary }
}

/** Draws periods in which several operations of the troubled resource fail on one node, with the operator's attempts to end that. */
export function drawTrouble(r: Random, { troubled: subject, sites, satellites }: Setup, duration: number): Fault[] {
  if (subject === undefined) return []
  const names = [
    ...sites.flatMap(namesIn),
    ...Array.from({ length: satellites?.remotes ?? 0 }, (_, i) => satelliteName(i)),
  ]
  const faults: Fault[] = []
  for (let at = r.between(6000, 25_000); at < duration; at += r.between(20_000, 60_000)) {
    const target = { subject, on: [r.pick(names)], ...(r.chance(0.8) && { aim: 'holder' as const }) }
    const [kind, ms] = [r.pick(['agent-fails', 'agent-missing'] as const), r.between(10_000, 40_000)]
    for (const action of ['probe', ...Object.keys(policies)])
      if (r.chance(0.7)) faults.push({ ...target, at, kind, action, ms })
    if (r.chance(0.7)) faults.push({ ...target, at: at + r.between(1, 500), kind: 'cleanup', ms: 0 })
    for (const command of ['cleanup', 'confirm-stopped'] as const)
      if (r.chance(0.6)) faults.push({ ...target, at: at + r.between(500, ms), kind: command, ms: 0 })
  }
  return faults
}
