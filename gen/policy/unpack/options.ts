// Written by `npm run gen` from spec/policy/unpack/options.mu. Do not edit.

import { partialOps } from '../../../src/core/partial.ts'
import { type List, maker } from '../../../src/core/value.ts'
import type { Cib } from '../../policy/cib.ts'
import type { NoQuorumPolicy, Options, PlacementStrategy } from '../../policy/state.ts'
import { type NameValueSet, boolValue, durationValue, emptyContext, merged, textValue } from '../../policy/values.ts'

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

export function optionsOf(cib: Cib): Options {
  const given2 = merged(cib.settings, emptyContext)
  const fencing = boolValue(given2, 'fencing-enabled', boolValue(given2, 'stonith-enabled', true))
  return Options$({
    quorate: cib.quorate,
    policy: policyOf(cib, textValue(given2, 'no-quorum-policy', 'stop'), fencing),
    fencing,
    devices: boolValue(given2, 'have-watchdog', false) || cib.resources.items.some(r => r.class === 'stonith'),
    startupFencing: fencing && boolValue(given2, 'startup-fencing', true),
    unfencing: usesUnfencing(cib),
    priorityDelay: div(int(durationValue(given2, 'priority-fencing-delay', 0) + 500, '18:21'), 1000, '18:20'),
    shutdownLock: boolValue(given2, 'shutdown-lock', false)
      ? div(int(durationValue(given2, 'shutdown-lock-limit', 0) + 500, '20:18'), 1000, '20:17')
      : null,
    fencesRemote: boolValue(given2, 'fence-remote-without-quorum', false),
    concurrentFencing: boolValue(given2, 'concurrent-fencing', true),
    fenceAction: textValue(given2, 'fencing-action', textValue(given2, 'stonith-action', 'reboot')),
    symmetric: boolValue(given2, 'symmetric-cluster', true),
    probes: boolValue(given2, 'enable-startup-probes', true),
    maintenance: boolValue(given2, 'maintenance-mode', false),
    stopAll: boolValue(given2, 'stop-all-resources', false),
    stopRemoved: boolValue(given2, 'stop-removed-resources', boolValue(given2, 'stop-orphan-resources', true)),
    cancelRemoved: boolValue(given2, 'cancel-removed-actions', boolValue(given2, 'stop-orphan-actions', true)),
    placement: placementOf(textValue(given2, 'placement-strategy', 'default')),
    pending: div(durationValue(given2, 'node-pending-timeout', 0), 1000, '32:21'),
  })
}

/** Whether fencing is enabled without any fence device. All resources are then unmanaged. */
export function lacksFenceDevice(options: Options): boolean {
  return options.fencing && !options.devices
}

export function placementOf(name2: string): PlacementStrategy {
  if (name2 === 'utilization') return 'ByRoom'
  if (name2 === 'balanced') return 'Balanced'
  if (name2 === 'minimal') return 'Minimal'
  return 'ByScore'
}

/**
 * Parses no-quorum-policy. The value fence falls back to stop unless fencing is enabled and the partition has quorum or
 * no-quorum-panic is set.
 */
export function policyOf(cib: Cib, name2: string, fencing: boolean): NoQuorumPolicy {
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

/** Whether any resource, or rsc_defaults, provides or requires unfencing. */
export function usesUnfencing(cib: Cib): boolean {
  return namesUnfencing(cib.resourceDefaults) || cib.resources.items.some(r => namesUnfencing(r.meta))
}

export function namesUnfencing(blocks: List<NameValueSet>): boolean {
  return blocks.items.some(
    b => textValue(b.values, 'provides', '') === 'unfencing' || textValue(b.values, 'requires', '') === 'unfencing'
  )
}
