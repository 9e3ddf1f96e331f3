/** A process of a group: the node's id, and the number of the process there. */
export interface Member {
  readonly node: number
  readonly pid: number
}

/** Why a process joined or left, as in cpg_join(3). */
export type Reason = 'join' | 'leave' | 'nodedown' | 'nodeup' | 'procdown'

export interface Change extends Member {
  readonly reason: Reason
}

/** A message, delivered to all members in the same order. The sender receives it too. */
export interface Delivery {
  readonly event: 'deliver'
  readonly group: string
  readonly node: number
  readonly pid: number
  readonly body: Uint8Array
}

/** The new membership of the group. All members that stay together receive it at the same point in the order of messages. */
export interface Configuration {
  readonly event: 'configuration'
  readonly group: string
  readonly members: readonly Member[]
  readonly left: readonly Change[]
  readonly joined: readonly Change[]
}

/** The underlying Totem ring, reported once the groups are synchronised on it. */
export interface RingChange {
  readonly event: 'ring'
  /** As corosync writes it: representative and sequence, both in hexadecimal. */
  readonly ring: string
  readonly members: readonly number[]
}

/** The client reads too slowly, and will be dropped if its backlog keeps growing. `waiting` is the backlog in bytes. */
export interface Slow {
  readonly event: 'slow'
  readonly waiting: number
}

/** The backlog grew too large: the node has disconnected the client, which has left its group. Part of the backlog is lost. */
export interface Dropped {
  readonly event: 'dropped'
  readonly waiting: number
}

/** Only on a satellite: messages are missing here, since its new parent no longer had them. */
export interface Missed {
  readonly event: 'missed'
}

export type GroupEvent = Delivery | Configuration | RingChange | Slow | Dropped | Missed

/** The errors with which a node refuses a request, named as in cs_error_t. */
export type Refusal = 'TryAgain' | 'Exist' | 'NotExist' | 'Busy' | 'TooBig' | 'NotSupported' | 'InvalidParam' | 'Access'
