import type { TraceOptions } from './traces.ts'

export interface ConformOptions extends TraceOptions {
  readonly json?: boolean
  readonly schema?: boolean
  /** Also reproduces the captured packets with the Totem spec. */
  readonly explain?: boolean
  /** The key files that decrypt captured knet traffic. */
  readonly authkey?: readonly string[]
  /** The corosync.conf for logs, or the booth.conf for captures. */
  readonly config?: string
}
