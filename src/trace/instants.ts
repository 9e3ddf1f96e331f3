/** A reading of the monotonic clock of one machine, with that of its system clock. Times are milliseconds. */
export interface Instant {
  readonly clock: string
  readonly time: number
  readonly wall: number
}

/** A message, with the times at which it was sent and received. */
export interface Sample {
  readonly sent: number
  readonly received: number
}

/** The messages from one clock to another. */
export interface ClockLink {
  readonly from: string
  readonly to: string
  readonly samples: readonly Sample[]
}
