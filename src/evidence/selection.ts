import type { Observed } from './baseline.ts'
import { livenessOf, safetyOf } from './rows.ts'
import { faultsOf, signalsOf } from './worlds.ts'

/** A model has dozens of properties, which would otherwise outweigh the one branch that only it reaches. */
const weightOf = (feature: string): number => (feature.startsWith('@') ? 20 : 1)

/** What a search adds: the code that it reaches, and each property of its file with each kind of fault and number of nodes. */
function featuresOf(search: Observed): string[] {
  const { seen } = search
  const { module, model } = search.check
  const reached = Object.entries(seen.hits).flatMap(([name, hits]) =>
    [...hits].flatMap((hit, counter) => (hit === '1' ? [`@${name} ${counter}`] : [])),
  )
  const properties =
    seen.verdict === 'holds' ? [...safetyOf(search), ...livenessOf(search)] : seen.violated.map(() => model.name)
  const faults = ['', ...faultsOf(model).keys(), ...signalsOf(model.world)]
  const nodes = model.groups.map(one => one.count)
  return [...reached, ...properties.flatMap(name => faults.map(fault => `${module} ${name} ${fault} ${nodes}`))]
}

/**
 * Returns the searches that do not fit into the time, beside all walks, scenarios and required models. It keeps taking the search
 * that adds most features for each second, and when none adds any, the cheapest.
 */
export function deferredFor(cpuSeconds: number, all: readonly Observed[], required: readonly string[]): Observed[] {
  const searches = all.filter(one => one.check.kind === 'search')
  let left = all.reduce((rest, one) => rest - (searches.includes(one) ? 0 : one.seen.cpuSeconds), cpuSeconds)
  let open = searches.filter(one => one.seen.limit !== 'time').map(one => ({ one, adds: featuresOf(one) }))
  const chosen = new Set<Observed>()
  for (;;) {
    const worth = ({ one, adds }: (typeof open)[number]): number =>
      adds.reduce((sum, feature) => sum + weightOf(feature), 1e-6) / (one.seen.cpuSeconds + 1e-3)
    const fitting = open.filter(({ one }) => one.seen.cpuSeconds <= left)
    const worths = fitting.map(worth)
    const best =
      open.find(({ one }) => required.includes(one.check.name)) ?? fitting[worths.indexOf(Math.max(...worths))]
    if (!best) return searches.filter(one => !chosen.has(one))
    chosen.add(best.one)
    left -= best.one.seen.cpuSeconds
    const added = new Set(best.adds)
    open = open
      .filter(other => other !== best)
      .map(({ one, adds }) => ({ one, adds: adds.filter(feature => !added.has(feature)) }))
  }
}
