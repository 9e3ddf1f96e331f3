/*
 * The typed history of a cluster, as the replay of its traces shows it. `observer` turns steps into entries, `history` joins those of
 * all recordings, `services` turns them into periods, `coverage` finds what they lack, and `outages` and `incidents` draw the conclusions.
 * Times are milliseconds, by the system clock of the node that recorded them.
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
  /** `isFound`: the trace begins in this state. */
  ring: { readonly id: string; readonly members: readonly Key[]; readonly isFound?: true }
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
  }
  /** A monitor is listed only if it fails. `lastGood` is then the time of its last success. */
  action: {
    readonly node: Key
    readonly resource: string
    readonly task: string
    readonly lastGood?: number | undefined
    readonly reasons: readonly string[]
    /** The configuration asks for the resource to stop. */
    readonly isIntended: boolean
    /** A failed monitor has found it stopped. */
    isStopped?: boolean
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
  /** The ring has learnt the result of a fencing. */
  fencing: {
    readonly node: Key
    readonly executor: Key
    means: 'device' | 'watchdog' | 'operator'
    readonly isDone: boolean
  }
  /** The ticket in the CIB of the recorder's ring. */
  ticket: { readonly ticket: string; readonly state: 'granted' | 'standby' | 'revoked' | 'expired' }
  /** A ticket member owns the ticket. Without `ending`, its trace ends first, and `until` is the end of its last lease. */
  lease: {
    readonly ticket: string
    renewed: number
    until: number
    ending?: 'expired' | 'relinquished'
    /** The members that sent nothing in the second half of the last lease, and the last message of any of them. */
    unheard?: { readonly members: readonly Key[]; readonly since: number }
  }
  parent: { readonly node: Key; readonly parent: Key | undefined }
  cib: { readonly epoch: number }
  stall: { readonly until: number }
  'slow-save': { readonly until: number }
  gap: { readonly until: number; readonly why: string }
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
