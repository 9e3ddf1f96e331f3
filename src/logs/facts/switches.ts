import type { Fact } from './fact.ts'

/** After a start, Muster lists the settings that are on. The others were switched off while that node was away. */
export function withImpliedResets(facts: readonly Fact[]): Fact[] {
  const switchedOn = new Map<string, Fact>()
  /** The settings that each host has logged as on since its start. */
  const listed = new Map<string, Set<string>>()
  return facts.flatMap((fact): Fact | Fact[] => {
    const { kind, program, name, node, resource, value, host, told, at } = fact
    if (kind === 'started') listed.set(host, new Set())
    if (kind === 'gap' || kind === 'dropped') listed.clear()
    if (kind !== 'attribute' || program !== 'muster') return fact
    if (name === undefined) {
      const reset = [...switchedOn].filter(([key]) => listed.get(host)?.has(key) === false)
      for (const [key] of reset) switchedOn.delete(key)
      return reset.map(([, one]) => ({ ...one, value: 'off', action: 'found', host, told, at }))
    }
    const key = `${name} ${resource ?? node}`
    if (value === 'on') {
      switchedOn.set(key, fact)
      listed.get(host)?.add(key)
    } else switchedOn.delete(key)
    return fact
  })
}
