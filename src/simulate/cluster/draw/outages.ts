/* Faults that hit several parts of a site at once, as the loss of a rack's power or of a switch does. */

import type { Random } from '../../../core/random.ts'
import type { Fault } from '../schedule.ts'

/** The machines of a site reach neither each other, nor their fence devices, nor their quorum device, nor another site. */
export function networkLoss(at: number, names: readonly string[], ms: number): Fault[] {
  return [
    { at, kind: 'fencing-fails', on: names, ms },
    { at, kind: 'device-unreachable', on: names, ms },
    ...names.map((name): Fault => ({ at, kind: 'partition', on: [name], ms })),
  ]
}

/** Some cuts around a whole site become the loss of its network. */
export function withNetworkLosses(r: Random, sites: readonly (readonly string[])[], faults: readonly Fault[]): Fault[] {
  return faults.flatMap(fault => {
    const { at, kind, on, ms = 0 } = fault
    const isAroundSite = kind === 'partition' && sites.length > 1 && sites.some(names => String(names) === String(on))
    return isAroundSite && r.chance(0.4) ? networkLoss(at, on, ms) : fault
  })
}

/**
 * Machines go down, together or in turn, and some do not return. Each is shut down or loses power, perhaps together with its fence
 * device. Or their site loses its network.
 */
export function drawOutage(r: Random, at: number, names: readonly string[]): Fault[] {
  if (r.chance(0.1)) return networkLoss(at, names, r.between(5000, 60_000))
  const [hit, gap] = [r.pick([0.5, 1, 1]), r.pick([0, 0, 20_000])]
  const order = names.map(name => ({ name, key: r.next() })).sort((a, b) => a.key - b.key)
  return order.flatMap(({ name }, i): Fault[] => {
    if (i > 0 && !r.chance(hit)) return []
    const span = {
      at: at + i * gap,
      ...(r.chance(i === 0 ? 0.3 : 0.85) && { ms: r.between(2000, r.pick([10_000, 60_000])) }),
    }
    const powerOff: Fault = { ...span, kind: 'power-off', on: [name] }
    return r.pick<Fault[]>([
      [{ ...span, kind: 'sigterm', unit: 'node', on: [name] }],
      [powerOff],
      [powerOff],
      [{ ...span, kind: 'fencing-fails', on: names, subject: name }, powerOff],
    ])
  })
}
