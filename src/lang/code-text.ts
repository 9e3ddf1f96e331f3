/** The text that `muster explain CODE` prints. */
export interface CodeText {
  readonly title: string
  readonly explanation: string
  /** An example that causes the diagnostic; `right` is its correction. */
  readonly wrong: string
  readonly right: string
}
