/** What `muster explain CODE` tells: a title, why it is so, and a small example of wrong and right. */
export interface CodeText {
  readonly title: string
  readonly explanation: string
  /** A text that gives this diagnostic, and the same put right. */
  readonly wrong: string
  readonly right: string
}
