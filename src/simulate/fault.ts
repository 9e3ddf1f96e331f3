import type { Json } from '../core/json.ts'
import type { NodeId } from '../core/machine.ts'

/** Something that the world does in a simulated run, `at` milliseconds after its beginning. Plain JSON. */
export type Fault = Act | Mishap | Drift

export type Act = { readonly at: number } & Deed

/** `scheduled`: the model's `schedule` asks for it. */
export type Deed = { readonly scheduled?: true } & (
  | {
      readonly kind: 'crash' | 'crashWithin' | 'leave' | 'restart' | 'reboot' | 'pause' | 'resume'
      readonly node: NodeId
    }
  | { readonly kind: 'split'; readonly groups: readonly (readonly NodeId[])[] }
  | { readonly kind: 'heal' }
  | { readonly kind: 'cut' | 'mend'; readonly from: NodeId; readonly to: NodeId }
  | { readonly kind: 'signal'; readonly node: NodeId; readonly signal: Json }
)

/** A message by its link, its name and its time; `nth` counts from 0 among those that have all three in common. */
export interface Sending {
  readonly at: number
  readonly from: NodeId
  readonly to: NodeId
  readonly message: string
  readonly nth: number
}

/** Meets the first such message from its time on, so that it still means something when other faults are left out. */
export type Mishap = Sending &
  ({ readonly kind: 'lose' } | { readonly kind: 'delay' | 'duplicate'; readonly ms: number })

/** For the whole run a node's clock counts `rate` milliseconds in each real one. */
export interface Drift {
  readonly at: number
  readonly kind: 'drift'
  readonly node: NodeId
  readonly rate: number
}

export function linkOf({ from, to, message }: Omit<Sending, 'at' | 'nth'>): string {
  return `${from} ${to} ${message}`
}

export function faultText(fault: Fault): string {
  switch (fault.kind) {
    case 'crash':
      return `node ${fault.node} crashes`
    case 'crashWithin':
      return `node ${fault.node} will crash in its next step, after saving and before sending`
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
