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

/** A node starts without its health attributes. Its agents set them again if the fault lasts. */
export function withForgottenHealth(facts: readonly Fact[]): Fact[] {
  const red = new Map<string, Set<string>>()
  return facts.flatMap((fact): Fact | Fact[] => {
    const { kind, node, name = '', value } = fact
    if (kind === 'attribute' && name.startsWith('#health')) {
      if (value === 'red') red.set(node, (red.get(node) ?? new Set<string>()).add(name))
      else red.get(node)?.delete(name)
    }
    if (kind !== 'started') return fact
    const names = [...(red.get(node) ?? [])]
    red.delete(node)
    return [
      fact,
      ...names.map(
        (one): Fact => ({ ...fact, kind: 'attribute', name: one, value: 'reset by a restart', action: 'found' }),
      ),
    ]
  })
}
