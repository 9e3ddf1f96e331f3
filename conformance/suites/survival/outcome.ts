/** The result of one scenario; `lines` are its differences. */
export interface Outcome {
  readonly name: string
  readonly looks: number
  readonly lines: readonly string[]
  readonly leftOut?: string
}
