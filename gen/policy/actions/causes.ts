// Written by `npm run gen` from spec/policy/actions/causes.mu. Do not edit.

import type { EnumShape } from '../../../src/core/shape.ts'
import type { Rec } from '../../../src/core/value.ts'

/**
 * The reasons that the scheduler reports for a required or unrunnable action, and for fencing a node. They correspond to the
 * "due to" and "because" texts in the transition summary of crm_simulate.
 */

export type Cause =
  | Rec & { readonly kind: 'ByRequired'; readonly action: number }
  | Rec & { readonly kind: 'ByUnrunnable'; readonly action: number }
  | Rec & { readonly kind: 'ByUnmigratable'; readonly action: number }
  | Rec & { readonly kind: 'ByColocation'; readonly resource: number }
  | Rec & { readonly kind: 'NoQuorum' }
  | Rec & { readonly kind: 'QuorumFrozen' }
  | Rec & { readonly kind: 'Redefined' }
  | Rec & { readonly kind: 'NoNode' }
  | Rec & { readonly kind: 'MultiplyActive' }
  | Rec & { readonly kind: 'Unclean' }
  | Rec & { readonly kind: 'GuestUnclean' }
  | Rec & { readonly kind: 'Inquorate' }
  | Rec & { readonly kind: 'Requested' }
  | Rec & { readonly kind: 'NeverSeen' }
  | Rec & { readonly kind: 'Rejected' }
  | Rec & { readonly kind: 'Departed' }
  | Rec & { readonly kind: 'ControllerDown' }
  | Rec & { readonly kind: 'JoinTimedOut' }
  | Rec & { readonly kind: 'UnknownState' }
  | Rec & { readonly kind: 'TicketLost' }
  | Rec & { readonly kind: 'Unstoppable' }
  | Rec & { readonly kind: 'FailedThere'; readonly resource: number }
  | Rec & { readonly kind: 'ActiveThere'; readonly resource: number; readonly revocable: boolean }
  | Rec & { readonly kind: 'ConnectionFailed' }
  | Rec & { readonly kind: 'CutOff' }
  | Rec & { readonly kind: 'CutOffActive' }
  | Rec & { readonly kind: 'CutOffUnprobed' }
  | Rec & { readonly kind: 'NeededFor'; readonly action: number }
  | Rec & { readonly kind: 'DeviceChanged'; readonly reload: boolean }

export const CauseShape: EnumShape = {
  kind: 'enum',
  name: 'Cause',
  cases: [
    { name: 'ByRequired', fields: [{ name: 'action', shape: { kind: 'int' } }] },
    { name: 'ByUnrunnable', fields: [{ name: 'action', shape: { kind: 'int' } }] },
    { name: 'ByUnmigratable', fields: [{ name: 'action', shape: { kind: 'int' } }] },
    { name: 'ByColocation', fields: [{ name: 'resource', shape: { kind: 'int' } }] },
    { name: 'NoQuorum', fields: [] },
    { name: 'QuorumFrozen', fields: [] },
    { name: 'Redefined', source: 'DefinitionChanged', fields: [] },
    { name: 'NoNode', fields: [] },
    { name: 'MultiplyActive', fields: [] },
    { name: 'Unclean', fields: [] },
    { name: 'GuestUnclean', fields: [] },
    { name: 'Inquorate', fields: [] },
    { name: 'Requested', fields: [] },
    { name: 'NeverSeen', fields: [] },
    { name: 'Rejected', fields: [] },
    { name: 'Departed', fields: [] },
    { name: 'ControllerDown', fields: [] },
    { name: 'JoinTimedOut', fields: [] },
    { name: 'UnknownState', fields: [] },
    { name: 'TicketLost', fields: [] },
    { name: 'Unstoppable', fields: [] },
    { name: 'FailedThere', fields: [{ name: 'resource', shape: { kind: 'int' } }] },
    {
      name: 'ActiveThere',
      fields: [{ name: 'resource', shape: { kind: 'int' } }, { name: 'revocable', shape: { kind: 'bool' } }],
    },
    { name: 'ConnectionFailed', fields: [] },
    { name: 'CutOff', source: 'ConnectionUnrecoverable', fields: [] },
    { name: 'CutOffActive', source: 'UnrecoverableWhileActive', fields: [] },
    { name: 'CutOffUnprobed', source: 'UnrecoverableWhileUnprobed', fields: [] },
    { name: 'NeededFor', fields: [{ name: 'action', shape: { kind: 'int' } }] },
    { name: 'DeviceChanged', fields: [{ name: 'reload', shape: { kind: 'bool' } }] },
  ],
}
