import type { Sample } from '../../lab/hosts/observer.ts'

/** One line for each resource that was ever active on several hosts at once, other than these clones. */
export function activeTwice(samples: readonly Sample[], clones: readonly string[]): string[] {
  const found = new Map<string, readonly string[]>()
  for (const { active } of samples)
    for (const [name, hosts] of Object.entries(active))
      if (hosts.length > (found.get(name)?.length ?? 1) && !clones.includes(name)) found.set(name, hosts)
  return [...found].map(([name, hosts]) => `${name} was active on ${hosts.join(' and ')} at once`)
}

/** The seconds without this resource, from its first start to `end`; undefined if it never started. */
export function downtime(samples: readonly Sample[], resource: string, end: number): number | undefined {
  const first = samples.findIndex(({ active }) => resource in active)
  if (first < 0) return undefined
  const gaps = samples.map(({ at, active }, i) =>
    i < first || resource in active ? 0 : (samples[i + 1]?.at ?? end) - at,
  )
  return gaps.reduce((sum, gap) => sum + gap, 0) / 1000
}

/** The hosts on which a resource was active, in turn; `none` where it was stopped after its first start. */
export function placements(samples: readonly Sample[], resource: string): string[] {
  const all = samples.map(({ active }) => active[resource]?.join('+') ?? 'none')
  return all.filter((place, i) => place !== (all[i - 1] ?? 'none'))
}
