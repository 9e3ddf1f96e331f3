import type { Answer } from '../incidents/answer.ts'
import type { Told } from '../told.ts'

export interface ReplayedAnswer extends Answer {
  /** Absent where no decision of Pacemaker's scheduler is in the chain. */
  readonly replay?: Replay
}

/** The decision behind an answer, computed again from the input that the scheduler saved. */
export interface Replay extends Outcome {
  /** The file name as it is logged: `pe-input-7.bz2`. */
  readonly input: string
  /** The node that saved it. */
  readonly host: string
  readonly told: Told
}

/** Only `matches` has causes. */
export interface Outcome {
  /** `unconfirmed` means that the log has too little of the transition, or that the file is unreadable or of another one. */
  readonly result: 'matches' | 'differs' | 'unconfirmed' | 'missing'
  readonly file?: string
  /** The reasons why the result is not `matches`. */
  readonly problems: readonly string[]
  readonly causes: readonly Cause[]
}

export type CauseKind =
  | ('node-lost' | 'shutdown' | 'standby' | 'no-quorum-policy' | 'node-health' | 'ticket')
  | ('failure' | 'on-fail' | 'migration-threshold' | 'target-role' | 'configuration')
  | ('move-or-ban' | 'location' | 'colocation' | 'order' | 'stickiness' | 'promotion-score' | 'other')

/** The cause of some steps of a transition. */
export interface Cause {
  readonly kind: CauseKind
  /** The constraints, nodes or resources that it is about. */
  readonly ids: readonly string[]
  /** As in a transition summary: `Move web (alpha -> beta)`. */
  readonly steps: readonly string[]
  readonly text: string
  /** How further steps follow from it, through colocations and orders. */
  readonly consequences: readonly string[]
  /** Replayed with this change, the steps in `avoids` are gone and no other resource is worse off. */
  readonly change?: { readonly text: string; readonly avoids: readonly string[]; readonly effect: string }
  /** Why no change is given. */
  readonly noChange?: string
}
