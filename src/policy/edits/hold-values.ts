// The settings with which an operator keeps the cluster from starting, promoting or managing resources.

import { promoted, stopped, unpromoted } from '../../../gen/policy/state.ts'
import { readBoolean, readRole } from '../../formats/cib/data-types.ts'

export interface Hold {
  /** How much a value holds back, from 0 for nothing to `fullHold`. */
  readonly strengthOf: (value: string | undefined) => number
  /** Completes a sentence about a resource: `web is disabled`. */
  readonly state: string
  /** The command that ends the hold on this resource. */
  readonly release: (id: string) => string
}

export const fullHold = 2

const whenSetTo =
  (holding: boolean): Hold['strengthOf'] =>
  value =>
    readBoolean(value ?? '') === holding ? fullHold : 0

const roleStrengths: Readonly<Record<number, number>> = { [stopped]: fullHold, [unpromoted]: 1, [promoted]: 0 }

/** By the name of the meta-attribute. */
export const resourceHolds: ReadonlyMap<string, Hold> = new Map<string, Hold>([
  [
    'target-role',
    {
      strengthOf: value => roleStrengths[readRole(value) ?? promoted] ?? 0,
      state: 'disabled',
      release: id => `muster resource enable ${id}`,
    },
  ],
  [
    'is-managed',
    { strengthOf: whenSetTo(false), state: 'unmanaged', release: id => `muster resource meta ${id} is-managed=` },
  ],
  [
    'maintenance',
    { strengthOf: whenSetTo(true), state: 'in maintenance', release: id => `muster maintenance off --resource ${id}` },
  ],
])

/** By the name of the property. */
export const clusterHolds: ReadonlyMap<string, Hold> = new Map<string, Hold>([
  [
    'maintenance-mode',
    { strengthOf: whenSetTo(true), state: 'in maintenance', release: () => 'muster maintenance off' },
  ],
  [
    'stop-all-resources',
    { strengthOf: whenSetTo(true), state: 'stopped', release: () => 'muster property set stop-all-resources=' },
  ],
])
