/** The texts of `muster explain` for findings in a booth.conf. */
export const boothCodes: Readonly<Record<string, { readonly title: string; readonly explanation: string }>> = {
  BC001: {
    title: 'boothd does not start with this line',
    explanation:
      'A line is `key = value`. Keys are in lower case, times are whole seconds or end in ms, and a comment begins a line or ' +
      'follows a quoted value. Names of tickets have letters, digits, - and /.',
  },
  BC002: {
    title: 'The retries take longer than the renewal interval',
    explanation:
      'timeout * (retries + 1) has to be less than `renewal-freq`, which is half of `expire` unless it is given. With the ' +
      'defaults of 5 s and 10 retries `expire` has to be more than 110 s. boothd reports this at the last line of the ticket.',
  },
  BC003: {
    title: 'boothd starts, but does not behave as the file suggests',
    explanation: 'The message says what boothd does, the hint what to write.',
  },
  BC004: {
    title: 'A ticket is taken over as soon as it expires',
    explanation:
      'Without `acquire-after` the next site may start resources while the previous owner is still stopping them. Also, an owner whose last update is lost keeps ' +
      'the ticket for up to `renewal-freq` longer than the others know. The delay makes two owners rare but does not exclude ' +
      'them: muster check TicketLostUpdate TicketWaits.',
  },
  BC005: {
    title: '`acquire-after` does not cover what a site needs to stop',
    explanation:
      'The scheduler computes the transition that follows the loss of the ticket. The sum is its longest path with every action ' +
      'at its timeout, an action that was already in progress, fencing after a failed stop, the notifications of these actions, and ' +
      'clock drift. With loss-policy=fence, the last node of a site must be able to fence itself, or the sum includes its stops.',
  },
}
