/*
 * The typed history of a cluster, as the replay of its traces shows it. `observer` turns steps into entries, `history` joins those of
 * all recordings, `services` turns them into periods, `coverage` finds what they lack, and `outages` and `incidents` draw the conclusions.
 * Times are milliseconds on the common `timebase`, and `moments` says when each event happened.
 */

/** Identifies a machine among all recordings, whose node ids may coincide. */
export type Key = string

export interface Machine {
  readonly key: Key
  readonly id: number
  /** The name of its recording: a ring with its satellites, or the members of one ticket. */
  readonly recording: string
  name: string
  kind: 'node' | 'satellite' | 'member' | 'arbitrator'
}

/** A primitive resource of one ring's CIB. */
export interface Resource {
  readonly name: string
  readonly recording: string
  readonly group: string | undefined
  readonly isClone: boolean
  readonly isFenceDevice: boolean
  readonly needsTicket: boolean
}

export type Role = 'starting' | 'started' | 'promoted' | 'stopping' | 'failed' | 'stopped'

export interface Period {
  readonly from: number
  readonly until: number
}

/** The fields that are not read-only follow the replay while a period lasts. */
interface Bodies {
  /** The recorder's trace covers this period without a gap. */
  traced: { until: number; readonly isStart: boolean; isStopped: boolean }
  /** The recorder's ring had the node as a member or satellite, and heard it. */
  contact: { readonly node: Key; until: number }
  /** `isFound`: the trace begins in this state. Until the ring has `decided` on its quorum, the last `quorum` is that of an earlier ring. */
  ring: { readonly id: string; readonly members: readonly Key[]; readonly isFound?: true; decided?: number }
  quorum: { readonly quorate: boolean; readonly isFound?: true }
  /** The recorder has left its ring, to form a new one. */
  gathering: { readonly isTokenLost: boolean; readonly isFound?: true }
  /** The node has left the recorder's ring. It was last heard at `since`. */
  lost: { readonly node: Key; readonly since: number }
  shutdown: { readonly node: Key }
  /** `found`: a monitor or the status shows the role, and no action has caused it. */
  role: {
    readonly node: Key
    readonly resource: string
    readonly instance: number | null
    readonly role: Role
    readonly cause: 'action' | 'found' | 'fenced'
    /** The role has changed unseen, at some time after this. */
    readonly since?: number | undefined
    /** When an agent's result has shown the role, until the next one. */
    readonly checks?: number[]
  }
  /** A monitor is listed only if it fails. */
  action: {
    readonly node: Key
    readonly resource: string
    readonly task: string
    readonly reasons: readonly string[]
    /** The configuration asks for the resource to stop. */
    readonly isIntended: boolean
    /** The agent's exit code, if it has ended by itself. */
    code?: number | undefined
    /** The agent's own reason for a failure. */
    exitReason?: string | undefined
    until: number
    result: 'pending' | 'done' | 'failed'
    text: string
  }
  /** A line of the daemon's log about a transition. `subject` is the name of the resource or node that `verb` applies to. */
  decision: {
    readonly text: string
    readonly verb?: string | undefined
    readonly subject?: string | undefined
    readonly why?: string | undefined
    readonly setting?: { readonly name: string; readonly isOn: boolean } | undefined
  }
  /** The call of a fence device. */
  'fence-call': {
    readonly node: Key
    readonly device: string
    readonly action: string
    until: number
    result: 'pending' | 'done' | 'failed'
  }
  /** The result of a fencing. It has the time of the device's answer if that is recorded. The ring has `learnt` it later. */
  fencing: {
    readonly node: Key
    readonly executor: Key
    means: 'device' | 'watchdog' | 'operator'
    readonly isDone: boolean
    readonly learnt?: number
  }
  /** The ticket in the CIB of the recorder's ring. */
  ticket: { readonly ticket: string; readonly state: 'granted' | 'standby' | 'revoked' | 'expired' }
  /** A ticket member owns the ticket. Without `ending`, its trace ends first, and `until` is the end of its last lease. */
  lease: {
    readonly ticket: string
    renewed: number
    until: number
    ending?: 'expired' | 'relinquished'
    /** The members that sent nothing in the second half of the last lease, their last message, and the first one to them after it. */
    unheard?: { readonly members: readonly Key[]; readonly since: number; readonly asked?: number | undefined }
  }
  parent: { readonly node: Key; readonly parent: Key | undefined }
  cib: { readonly epoch: number }
  /** The node was given this command, by an operator or by a program. It is `answered` at the next plan. */
  command: { readonly node: Key; readonly text: string; answered?: number }
  /** The recorder has started without its state. It has a CIB again when it is `restored`. */
  'state-lost': { readonly why: string; restored?: number }
  /** A monitor has found a resource promoted beside as many as may be. */
  'second-primary': { readonly resource: string; readonly others: readonly Key[] }
  /** The recorder's clock has stood still, so its events in this period may be up to `ms` later. */
  uncertain: { readonly ms: number; until: number }
  stall: { readonly until: number }
  'slow-save': { readonly until: number }
  gap: { readonly until: number; readonly why: string }
  /** These two are the step at which the checker has rejected the recording. */
  halt: { readonly why: string }
  rejection: { readonly why: string }
}

export type Kind = keyof Bodies
export type Body = { [K in Kind]: { readonly kind: K } & Bodies[K] }[Kind]

/** `by` recorded the entry, in the event with this `index`. */
export type Entry<K extends Kind = Kind> = Extract<Body, { readonly kind: K }> & {
  readonly at: number
  readonly by: Key
  readonly index: number
}

/** What the replay of one recording shows. */
export interface Recorded {
  readonly machines: readonly Machine[]
  readonly resources: readonly Resource[]
  readonly entries: readonly Entry[]
  readonly notes: readonly string[]
}
