/** The result of a suite. `played` and `matched` count scenarios; `failures` lists every difference, step by step. */
export interface SuiteResult {
  readonly suite: string
  readonly matched: number
  readonly played: number
  /** The minimum number of scenarios that must match, if not all do yet. */
  readonly pinned?: number
  /** The number of single comparisons within the scenarios. */
  readonly looks: number
  readonly failures: readonly { readonly name: string; readonly lines: readonly string[] }[]
  readonly leftOut: readonly { readonly name: string; readonly reason: string }[]
  /** Further lines for the report, such as counts by kind. */
  readonly told?: readonly string[]
  /** The reason why the suite did not run at all. */
  readonly skipped?: string
}

export interface SuiteOptions {
  /** The folder with the unpacked archives of conformance/corpus, and with any outside data. */
  readonly corpus: string
}

export function skipped(suite: string, reason: string): SuiteResult {
  return { suite, matched: 0, played: 0, looks: 0, failures: [], leftOut: [], skipped: reason }
}
