import { readMs } from '../../../formats/cib/readings.ts'
import { valueFor } from './fence-input.ts'
import type { Fencing } from './operation.ts'

/**
 * The delay before a node is fenced: `pcmk_delay_base`, which may differ by target, extended at random up to `pcmk_delay_max`. It keeps
 * two nodes from fencing each other at the same time.
 */
export function fencingDelay({ device, action, target }: Fencing, random: () => number): number {
  if (action === 'on') return 0
  const configured = device.parameters.get('pcmk_delay_base') ?? ''
  const base = readMs(/[:=]/.test(configured) ? (valueFor(target.name, configured) ?? '') : configured) ?? 0
  const max = readMs(device.parameters.get('pcmk_delay_max') ?? '') ?? 0
  return max > base ? base + random() * (max - base) : max > 0 ? max : base
}
