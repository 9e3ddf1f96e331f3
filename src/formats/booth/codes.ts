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
    title: 'The members have no key',
    explanation:
      'Without `authfile`, any host that reaches a member can revoke a ticket or claim it. Beyond loopback, a Muster member ' +
      'therefore starts only with a key, with --tls, or with --plaintext.',
  },
  BC005: {
    title: 'A site may not stop the resources of a ticket that it has lost',
    explanation:
      'The other sites wait for the sum of the timeouts in the CIB: an action that was already in progress, the longest chain of ' +
      'stops, the notifications of these actions, and fencing after a failed stop. No wait covers a resource that the cluster ' +
      'leaves running, or a failed stop without fencing.',
  },
}
