import type { Wording, Wordings } from '../fact.ts'

/** boothd begins with the ticket, and its state, term and time left. */
function line(kind: Wording[0], pattern: RegExp, fixed: Wording[2] = {}): Wording {
  return [kind, new RegExp(String.raw`^(?<name>[\w.-]+)(?: \(\w+/\d+/-?\d+\))?: ${pattern.source}`), fixed]
}

export const booth: Wordings = {
  programs: /^boothd?(?:-\w+)?$/,
  lines: [
    line('ticket-unanswered', /(?:no|not enough) answers to our request/),
    line('ticket-handler', /handler "(?<value>[^"]*)" failed/),
    line('ticket-revoked', /lost majority \(revoking locally\)/),
    line('ticket-revoked', /handler timed out/, { reason: 'its handler timed out' }),
    line('ticket-revoked', /ticket was granted here, but it's live at/, { reason: 'another site holds it' }),
    line('ticket-withdrawn', /(?:(?<by>\S+) revokes ticket|revoking ticket)/),
    line('ticket-twice', /(?:granted here, but also|from \S+: ticket) granted to (?<value>[^\s,!]+)/),
    line('ticket-undecided', /nobody won elections/),
    line('ticket-delayed', /delaying ticket commit to CIB/),
    line('ticket-lost', /lost at (?<value>\S+)/),
    line('ticket-election', /starting new election/),
    line('ticket-granted', /granted successfully here|(?:ticket delay expired|all sites replied), committing to CIB/),
    line('ticket-granted', /ticket (?:granted|live) at (?<value>\S+)/),
  ],
}
