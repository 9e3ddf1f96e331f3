// Written by `npm run gen` from spec/policy/unpack/options.mu. Do not edit.

import { partialOps } from '../../../src/core/partial.ts'
import { type List, maker } from '../../../src/core/value.ts'
import type { Cib } from '../../policy/cib.ts'
import type { Options, Placement, Policy } from '../../policy/state.ts'
import { type Block, merged, nobody, time, truth, word } from '../../policy/values.ts'

/**
 * Reads the cluster options, with their defaults ("Cluster Options" in Pacemaker Explained). Where Pacemaker has renamed an
 * option, the new name takes precedence over the old one.
 */

const file = 'spec/policy/unpack/options.mu'
const { div, int } = partialOps(file)

const Options$ = maker<Options>(
  'quorate',
  'policy',
  'fencing',
  'devices',
  'startupFencing',
  'unfencing',
  'priorityDelay',
  'shutdownLock',
  'fencesRemote',
  'concurrentFencing',
  'fenceAction',
  'symmetric',
  'probes',
  'maintenance',
  'stopAll',
  'stopRemoved',
  'cancelRemoved',
  'placement',
  'pending',
)

/** spec/policy/unpack/options.mu:8 */
export function optionsOf(cib: Cib): Options {
  const given2 = merged(cib.settings, nobody)
  const fencing = truth(given2, 'fencing-enabled', truth(given2, 'stonith-enabled', true))
  return Options$({
    quorate: cib.quorate,
    policy: policyOf(cib, word(given2, 'no-quorum-policy', 'stop'), fencing),
    fencing,
    devices: truth(given2, 'have-watchdog', false) || cib.resources.items.some(r => r.class === 'stonith'),
    startupFencing: fencing && truth(given2, 'startup-fencing', true),
    unfencing: unfences(cib),
    priorityDelay: div(int(time(given2, 'priority-fencing-delay', 0) + 500, '18:21'), 1000, '18:20'),
    shutdownLock: truth(given2, 'shutdown-lock', false)
      ? div(int(time(given2, 'shutdown-lock-limit', 0) + 500, '20:18'), 1000, '20:17')
      : null,
    fencesRemote: truth(given2, 'fence-remote-without-quorum', false),
    concurrentFencing: truth(given2, 'concurrent-fencing', true),
    fenceAction: word(given2, 'fencing-action', word(given2, 'stonith-action', 'reboot')),
    symmetric: truth(given2, 'symmetric-cluster', true),
    probes: truth(given2, 'enable-startup-probes', true),
    maintenance: truth(given2, 'maintenance-mode', false),
    stopAll: truth(given2, 'stop-all-resources', false),
    stopRemoved: truth(given2, 'stop-removed-resources', truth(given2, 'stop-orphan-resources', true)),
    cancelRemoved: truth(given2, 'cancel-removed-actions', truth(given2, 'stop-orphan-actions', true)),
    placement: placementOf(word(given2, 'placement-strategy', 'default')),
    pending: div(time(given2, 'node-pending-timeout', 0), 1000, '32:14'),
  })
}

/**
 * Whether fencing is enabled without any fence device. All resources are then unmanaged.
 * (spec/policy/unpack/options.mu:37)
 */
export function unarmed(options: Options): boolean {
  return options.fencing && !options.devices
}

/** spec/policy/unpack/options.mu:39 */
export function placementOf(name2: string): Placement {
  if (name2 === 'utilization') return 'ByRoom'
  if (name2 === 'balanced') return 'Balanced'
  if (name2 === 'minimal') return 'Minimal'
  return 'ByScore'
}

/**
 * Parses no-quorum-policy. The value fence falls back to stop unless fencing is enabled and the partition has quorum or
 * no-quorum-panic is set. (spec/policy/unpack/options.mu:48)
 */
export function policyOf(cib: Cib, name2: string, fencing: boolean): Policy {
  if (name2 === 'ignore') {
    return 'Ignore'
  }
  if (name2 === 'freeze') {
    return 'Freeze'
  }
  if (name2 === 'demote') {
    return 'DemoteAll'
  }
  return (name2 === 'fence' || name2 === 'suicide') && fencing && (cib.panics || cib.quorate) ? 'FenceAll' : 'Halt'
}

/** Whether any resource, or rsc_defaults, provides or requires unfencing. (spec/policy/unpack/options.mu:56) */
export function unfences(cib: Cib): boolean {
  return namesUnfencing(cib.resourceDefaults) || cib.resources.items.some(r => namesUnfencing(r.meta))
}

/** spec/policy/unpack/options.mu:58 */
export function namesUnfencing(blocks: List<Block>): boolean {
  return blocks.items.some(
    b => word(b.values, 'provides', '') === 'unfencing' || word(b.values, 'requires', '') === 'unfencing'
  )
}
