/** The tests of the previous release that may fail. Each either expects a result that was wrong, or depends on nothing that users see. */
export const excuses: readonly (readonly [name: RegExp, reason: string])[] = [
  [
    /^scenario "a (?:ring that lacks a node waits for the save|whole ring acts at once)/,
    'It expects the status report of protocol 10, and that a ring without quorum saves its members, which could undo a fencing.',
  ],
  [
    /^scenario "a registry's owner times its lease/,
    'It expects that an owner ignores a rival until its next heartbeat, which kept a resumed site running beside the new owner.',
  ],
  [
    /^scenario "a relayed message is delivered once, except a join"$/,
    'It expects that a satellite drops a duplicate in silence, although other nodes deliver it there. The satellite now reports a gap.',
  ],
  [
    /^timelines: power-loss$/,
    'It expects one exact length in the headline. The headline now gives the bounds of an outage, and the same scene checks those today.',
  ],
  [
    /^tickets-live: clock_steps$/,
    'It waits for the old wording of a log line. A member now logs a step of the clock in the same words as a node.',
  ],
]
