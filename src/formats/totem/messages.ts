import type { RingId } from './bytes.ts'

/**
 * The messages of corosync's services. Each is a C struct. Padding that is not all zero is preserved in `slack`, so that encoding
 * reproduces the original bytes. Strings are latin1, and numbers are unsigned 32-bit integers unless noted.
 */
interface Struct {
  readonly slack?: Uint8Array
}

/** A message whose id is not known here; its body is what follows the header of 16 bytes. */
export interface Unknown extends Struct {
  readonly kind: 'Unknown'
  /** Signed 32 bits. For a service message it is the service id times 2^16, plus the function id. */
  readonly id: number
  readonly body: Uint8Array
}

/** sync.c: lists the sender's services, at the start of a new ring. */
export interface SyncServiceBuild extends Struct {
  readonly kind: 'SyncServiceBuild'
  readonly ring: RingId
  /** At most 128, in the sender's order. */
  readonly services: readonly number[]
}

/** sync.c: the sender has finished synchronising the current service. */
export interface SyncBarrier extends Struct {
  readonly kind: 'SyncBarrier'
  readonly ring: RingId
}

export type SyncMessage = SyncServiceBuild | SyncBarrier | Unknown

export interface CmapItem {
  /** At most 256 bytes, like "totem.config_version". */
  readonly key: string
  /** 8 bits; icmap's number for the type, 0 when there is no such key. */
  readonly type: number
  /** In the sender's byte order. */
  readonly value: Uint8Array
}

/** cmap.c: some of the sender's keys, with their values. */
export interface CmapMcast extends Struct {
  readonly kind: 'CmapMcast'
  /** 8 bits: 0 in sync, 1 for a new version of the configuration. */
  readonly reason: number
  /** At most 255. */
  readonly items: readonly CmapItem[]
}

/** cpg.c: a process joined a group. */
export interface CpgProcJoin extends Struct {
  readonly kind: 'CpgProcJoin'
  /** At most 128 bytes, which often include a trailing NUL. */
  readonly group: string
  readonly pid: number
  /** 1 join, 2 leave, 3 node down, 4 node up, 5 process down. */
  readonly reason: number
}

/** cpg.c: a process left a group. */
export interface CpgProcLeave extends Struct {
  readonly kind: 'CpgProcLeave'
  readonly group: string
  readonly pid: number
  readonly reason: number
}

export interface CpgMember {
  readonly pid: number
  readonly group: string
}

/** cpg.c: all group memberships of the sender's processes, sent during sync. */
export interface CpgJoinList extends Struct {
  readonly kind: 'CpgJoinList'
  /** Signed 32 bits. This message has a response header, which includes this field. */
  readonly error: number
  readonly members: readonly CpgMember[]
}

export interface CpgSource {
  readonly nodeid: number
  /** 64 bits: a pointer in the sender's memory. */
  readonly conn: bigint
}

/** cpg.c: a client's multicast. */
export interface CpgMcast extends Struct {
  readonly kind: 'CpgMcast'
  readonly group: string
  readonly pid: number
  readonly source: CpgSource
  readonly data: Uint8Array
}

/** cpg.c: the nodes that the sender lost, sent during sync. Receivers only log it. */
export interface CpgDownlist extends Struct {
  readonly kind: 'CpgDownlist'
  readonly oldMembers: number
  /** At most 384. */
  readonly leftNodes: readonly number[]
}

/** cpg.c: a fragment of a client's large multicast. */
export interface CpgPartialMcast extends Struct {
  readonly kind: 'CpgPartialMcast'
  readonly group: string
  /** The size of the whole message in bytes. */
  readonly msglen: number
  readonly pid: number
  /** 1 first, 2 continued, 3 last. */
  readonly type: number
  readonly source: CpgSource
  readonly data: Uint8Array
}

/** votequorum.c: the votes of a node, or of its quorum device when `nodeid` is 0. */
export interface VotequorumNodeInfo extends Struct {
  readonly kind: 'VotequorumNodeInfo'
  readonly nodeid: number
  readonly votes: number
  readonly expectedVotes: number
  readonly flags: number
}

/** votequorum.c: an operator changed expected votes or a node's votes. */
export interface VotequorumReconfigure extends Struct {
  readonly kind: 'VotequorumReconfigure'
  readonly nodeid: number
  readonly value: number
  /** 8 bits: 1 expected votes, 2 the node's votes, 3 cancel wait_for_all. */
  readonly param: number
}

/** votequorum.c: a quorum device registers or unregisters. */
export interface QdeviceRegister extends Struct {
  readonly kind: 'QdeviceRegister'
  /** 0 unregister, 1 register. */
  readonly operation: number
  /** At most 255 bytes without a NUL. */
  readonly name: string
}

/** votequorum.c: a quorum device was renamed. */
export interface QdeviceRename extends Struct {
  readonly kind: 'QdeviceRename'
  readonly oldName: string
  readonly newName: string
}

/** votequorum.c of 2026: data that a node's quorum device publishes to the other nodes. */
export interface QdeviceExtraInfo extends Struct {
  readonly kind: 'QdeviceExtraInfo'
  readonly nodeid: number
  readonly data: Uint8Array
}

/** cfg.c: this node is to exit at once. `reason` ends in a NUL. */
export interface CfgKillNode extends Struct {
  readonly kind: 'CfgKillNode'
  readonly nodeid: number
  readonly reason: string
}

/** cfg.c: the sender shuts down at an operator's request. */
export interface CfgShutdown extends Struct {
  readonly kind: 'CfgShutdown'
}

/** cfg.c: every member is to read its configuration again. */
export interface CfgReload extends Struct {
  readonly kind: 'CfgReload'
}

/** cfg.c: members switch to the new key or cipher (phase 1), and discard the old one (phase 2). */
export interface CfgReconfigureCrypto extends Struct {
  readonly kind: 'CfgReconfigureCrypto'
  readonly phase: number
}

export type ServiceMessage =
  | CfgKillNode
  | CfgShutdown
  | CfgReload
  | CfgReconfigureCrypto
  | CmapMcast
  | CpgProcJoin
  | CpgProcLeave
  | CpgJoinList
  | CpgMcast
  | CpgDownlist
  | CpgPartialMcast
  | VotequorumNodeInfo
  | VotequorumReconfigure
  | QdeviceRegister
  | QdeviceRename
  | QdeviceExtraInfo
  | Unknown
