import type { TraceOptions } from './traces.ts'

export interface ConformOptions extends TraceOptions {
  readonly json?: boolean
  readonly schema?: boolean
  /** Captures are explained by the machine as well. */
  readonly explain?: boolean
  /** Files with the keys of a captured ring over knet. */
  readonly authkey?: readonly string[]
  /** The corosync.conf of the cluster whose logs are judged. */
  readonly config?: string
}
