import type { Json } from '../core/json.ts'
import type { NodeId } from '../core/machine.ts'

/** The part that the faults of all simulations have in common. `at` counts milliseconds from the start of the run. */
export interface TimedFault<Kind extends string = string> {
  readonly at: number
  readonly kind: Kind
}

/** A fault or an operator's signal in a simulation run of a model. It is plain JSON. */
export type Fault = TimedAction | MessageFault | Drift

export type TimedAction = TimedFault & Action

/** An action on a node or on the network. It is `scheduled` if the model's `schedule` requires it. */
export type Action = { readonly scheduled?: true } & (
  | {
      readonly kind: 'crash' | 'crashWithin' | 'leave' | 'restart' | 'reboot' | 'pause' | 'resume'
      readonly node: NodeId
    }
  | { readonly kind: 'split'; readonly groups: readonly (readonly NodeId[])[] }
  | { readonly kind: 'heal' }
  | { readonly kind: 'cut' | 'mend'; readonly from: NodeId; readonly to: NodeId }
  | { readonly kind: 'signal'; readonly node: NodeId; readonly signal: Json }
)

/** Identifies a message by its link, name and time. `nth` counts from 0 among the messages that agree in all three. */
export interface Transmission {
  readonly at: number
  readonly from: NodeId
  readonly to: NodeId
  readonly message: string
  readonly nth: number
}

/** Applies to the first matching message from its time on, so that it stays meaningful when shrinking removes other faults. */
export type MessageFault = Transmission &
  ({ readonly kind: 'lose' } | { readonly kind: 'delay' | 'duplicate'; readonly ms: number })

/** The node's clock advances `rate` milliseconds per simulated millisecond, for the whole run. */
export interface Drift extends TimedFault<'drift'> {
  readonly node: NodeId
  readonly rate: number
}

export function linkOf({ from, to, message }: Omit<Transmission, 'at' | 'nth'>): string {
  return `${from} ${to} ${message}`
}

export function faultText(fault: Fault): string {
  switch (fault.kind) {
    case 'crash':
      return `node ${fault.node} crashes`
    case 'crashWithin':
      return `node ${fault.node} will crash in its next step, after saving and before transmission`
    case 'restart':
      return `node ${fault.node} starts`
    case 'leave':
    case 'reboot':
    case 'pause':
    case 'resume':
      return `node ${fault.node} ${fault.kind}s`
    case 'split':
      return `the network splits into ${fault.groups.map(group => `{${group.join(', ')}}`).join(' and ')}`
    case 'heal':
      return 'the network heals'
    case 'cut':
    case 'mend':
      return `the link from ${fault.from} to ${fault.to} is ${fault.kind === 'cut' ? 'cut' : 'restored'}`
    case 'signal':
      return `the operator sends ${JSON.stringify(fault.signal)} to node ${fault.node}`
    case 'drift':
      return `the clock of node ${fault.node} runs at ${fault.rate} times the real speed`
    case 'lose':
      return `${fault.message} from ${fault.from} to ${fault.to} is lost`
    case 'delay':
      return `${fault.message} from ${fault.from} to ${fault.to} takes ${fault.ms} ms`
    case 'duplicate':
      return `${fault.message} from ${fault.from} to ${fault.to} arrives again after ${fault.ms} ms`
  }
}
