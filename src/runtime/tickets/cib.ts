import type { Partition } from '../../../gen/ticket/candidacy.ts'
import type { Shutdown, WriteOutcome } from '../../../gen/ticket/cib-writer.ts'

/** The state of one ticket that a site writes to its CIB. */
export interface Grant {
  /** In standby the resources stop without the loss policy, and the lease still runs. */
  readonly state: 'granted' | 'standby' | 'revoked'
  readonly owner: number | null
  readonly term: number
  /** The end of the lease in seconds since 1970, and in milliseconds on the machine's monotonic clock: 0 and infinite if manual. */
  readonly expires: number
  readonly until: number
  /** Whether the member waits for the resources to stop. */
  readonly awaited: boolean
  /** A grant without a lease must stay, and the outcome is then `GrantedByHand`. */
  readonly sparesHandGrant?: boolean
}

/** The status that a site's cluster reports. */
export interface Survey {
  readonly partition: Partition
  /** It is `false` while a Muster node exchanges the CIB and the grants with the members of a new ring. */
  readonly synchronized?: boolean
  /** The granted tickets, each with the milliseconds left of its lease if the cluster reports them. */
  readonly grants: Readonly<Record<string, number | null>>
  /** The fields of `SiteMeasured`, with a need for each ticket that resources depend on. It is absent if the CIB may be outdated. */
  readonly measured?: {
    readonly needs: Readonly<Record<string, { readonly time: number; readonly holds: boolean }>>
    readonly epoch: number
    readonly isIdle: boolean
    readonly outlivesMember?: boolean
  }
  /** The cluster properties that `store` has set. */
  readonly properties: Readonly<Record<string, string>>
}

/** The cluster of a site. Calls reject when they fail. They report facts, which `spec/ticket/cib-writer.mu` interprets. */
export interface Cib {
  readonly write: (ticket: string, grant: Grant) => Promise<WriteOutcome>
  /** The grant that the CIB has, if any. */
  readonly read?: (ticket: string) => Promise<Pick<Grant, 'term' | 'expires'> | undefined>
  /** boothd keeps the attributes of a site in the ticket's state, so either can take over from the other. */
  readonly attributes?: (ticket: string) => Promise<readonly (readonly [string, string])[]>
  readonly setAttribute?: (ticket: string, name: string, value: string | undefined) => Promise<void>
  readonly survey?: () => Promise<Survey>
  /** Reads the node's shutdown record for this ticket, unless the node has started again since. */
  readonly shutdown?: (ticket: string) => Shutdown | null
  /** Tells a Muster node that the member at this control socket manages the ticket. */
  readonly introduce?: (ticket: string, control: string) => Promise<unknown>
  /** Sets a cluster property. */
  readonly store?: (name: string, value: string) => Promise<unknown>
}
