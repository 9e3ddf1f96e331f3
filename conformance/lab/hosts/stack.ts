import type { Exit } from '../command.ts'
import type { Host } from './host.ts'

/** A cluster stack, as an operator uses it. Paths are those on the host. */
export interface Stack {
  readonly kind: 'muster' | 'pacemaker'
  readonly name: string
  /** In the order in which they start; the first runs the membership protocol. */
  readonly daemons: readonly [string, ...string[]]
  /** The file in which the host stores its CIB. */
  readonly storedCib: (host: Host) => string
  /** Prepares the disk before the first start, with the CIB in `firstCib`. */
  readonly install: (host: Host) => Promise<void>
  readonly start: (host: Host) => Promise<void>
  /** Undefined while the stack does not answer. */
  readonly status: (host: Host) => Promise<Status | undefined>
  readonly replace: (host: Host, cib: string) => Promise<Exit>
  readonly standby: (host: Host, node: string, on: boolean) => Promise<Exit>
  /** Moves the promoted role of a clone to a node. */
  readonly promote: (host: Host, clone: string, node: string) => Promise<Exit>
  /** The folder with crm_attribute and the like. */
  readonly tools: string
  /** The same stack, whose nodes also write a trace file outside their state folder. */
  readonly withTraceFile?: () => Stack
}

/** A node's own view of the cluster. Scenarios wait for it, but take the placement of resources from the observer. */
export interface Status {
  /** Quorate, with no transition in progress. */
  readonly idle: boolean
  readonly members: readonly string[]
  readonly standby: readonly string[]
  readonly resources: readonly string[]
  /** Resources with a failed operation. */
  readonly failed: readonly string[]
}

export const firstCib = '/run/lab/cib.xml'
