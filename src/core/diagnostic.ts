/** A range in a text. Offsets count UTF-16 units from 0, lines and columns count from 1, and `end` is exclusive. */
export interface Span {
  readonly start: number
  readonly end: number
  readonly line: number
  readonly column: number
  /** Set only within a `part of` a machine, whose file is not that of the machine. */
  readonly file?: string
}

/** An error or warning about the user's input. Diagnostics are collected and printed in order of position, never thrown. */
export interface Diagnostic {
  readonly severity: 'error' | 'warning'
  /** `MU…` for specs, `CF…` for corosync.conf. `muster explain CODE` describes it. */
  readonly code: string
  readonly message: string
  readonly file: string
  readonly span: Span
  readonly hint?: string
}
