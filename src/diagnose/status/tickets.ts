import { some } from '../../advise/cib/finding.ts'
import { edgesOf } from '../../advise/cib/graph.ts'
import { shellWord } from '../../core/shell.ts'
import { statusLine } from '../../formats/cib/text/status-lines.ts'
import { presentViews } from './succession.ts'
import { inactive, type Line, type Trouble, trouble } from './trouble.ts'
import type { View } from './view.ts'

/** Outside a status, a sentence may have these words too. */
const ofTicketTool = /^\S+ (?:granted|revoked)(?: \[standby\])?(?:$| \(| last-granted)/

/** Diagnoses the tickets of one site, as its status or `crm_ticket -L` lists them. */
export function ticketTroubles(lines: readonly Line[], views: readonly View[]): readonly Trouble[] {
  const withStatus = new Set(views.map(view => view.lines[0]?.file))
  const alone = lines.filter(({ file }) => !withStatus.has(file))
  return [...presentViews(views).flatMap(view => view.lines), ...alone].flatMap(at => {
    const { id, state, standby } = statusLine.ticket(at.text) ?? {}
    if (!id || (!withStatus.has(at.file) && !ofTicketTool.test(at.text))) return []
    if (!standby && state === 'granted')
      return withStatus.has(at.file) ? [] : trouble('note', at, `Ticket ${id} is granted here.`)
    const meaning = `Ticket ${id} is ${standby ? 'in standby' : 'revoked'} here, so what depends on it is stopped or demoted.`
    return inactive(at, meaning, 'booth list; crm_ticket --info')
  })
}

/** One line of `booth list`. `holder` is absent if no site has the ticket. */
interface Listed {
  readonly at: Line
  readonly ticket: string
  readonly holder: string | undefined
}

/** Diagnoses the outputs of `booth list` and `booth peers`. */
export function boothTroubles(lines: readonly Line[]): readonly Trouble[] {
  const listed = lines.flatMap((at): Listed | [] => {
    const [, ticket, leader = ''] = /^ticket: ([^\s,]+), leader: ([^\s,]+)/.exec(at.text) ?? []
    return ticket ? { at, ticket, holder: /^none$/i.test(leader) ? undefined : leader } : []
  })
  const doubled = new Map(lines.flatMap(doubleGrantIn))
  const tickets = [...edgesOf(listed.map(one => [one.ticket, one] as const))]
  const problems = tickets.flatMap(([ticket, views]) => (doubled.has(ticket) ? [] : ofTicket(views)))
  const lastViews = new Map(listed.map(({ ticket, at }) => [ticket, at]))
  const warnings = [...doubled].map(([ticket, problem]): Trouble => {
    // A warning follows the list that it belongs to.
    const last = lastViews.get(ticket)
    if (!last || (last.file === problem.file && last.line < problem.line)) return problem
    const doubt = 'Another output has no such warning: if that is the later one, this is over.'
    return { ...problem, severity: 'open', meaning: `${problem.meaning} ${doubt}` }
  })
  return [...warnings, ...problems, ...peerTroubles(lines)]
}

function doubleGrantIn(at: Line): [ticket: string, problem: Trouble][] {
  const [, ticket, sites] =
    /^WARNING: The ticket (\S+) is granted to multiple sites: (.*?)\. Revoke /.exec(at.text) ?? []
  if (!ticket) return []
  const meaning = `Ticket ${ticket} is granted to several sites (${sites}), so its resources may run twice. In manual mode booth does not prevent that: it was granted to one site while another still had it.`
  return [
    [
      ticket,
      trouble('error', at, meaning, `booth revoke -s SITE ${shellWord(ticket)} for each site that is to give it up`),
    ],
  ]
}

/** The outputs have no time, and do not name the member that answered. */
function ofTicket(views: readonly Listed[]): Trouble | [] {
  const last = views.at(-1)
  if (!last) return []
  const { at, ticket, holder } = last
  const holders = [...new Set(views.map(one => one.holder ?? 'no site'))]
  if (holders.length > 1) {
    const meaning = `The outputs give ticket ${ticket} to ${some(holders)}. If they are of different times, it has changed hands. If they are of the same time, the members do not reach each other.`
    return trouble('open', at, meaning, 'booth list and booth peers on every member, and crm_ticket -L at every site')
  }
  if (!holder) {
    const meaning = `No site holds ticket ${ticket}, so what depends on it is stopped or demoted. It was never granted or was revoked, or no site reaches a majority of the members.`
    return inactive(at, meaning, `booth peers; if a site is to have it, booth grant ${shellWord(ticket)} there`)
  }
  if (!at.text.includes('(commit pending')) return trouble('note', at, `Ticket ${ticket} is held by ${holder}.`)
  const meaning = `Ticket ${ticket} is granted to ${holder}, but is not in its CIB yet. A site did not answer, so booth waits until that site's lease would have expired.`
  return trouble('open', at, meaning, 'booth peers shows which site does not answer')
}

/** The counters of a member follow its line, and count from the start of boothd. */
function peerTroubles(lines: readonly Line[]): readonly Trouble[] {
  return lines.flatMap((at, i) => {
    const [, member] = /^((?:site|arbitrator) [^\s,]+), last recv: /.exec(at.text) ?? []
    const [, received, refused] =
      (member && /^Recv pkts:(\d+) error:\d+ authfail:(\d+)/.exec(lines[i + 2]?.text ?? '')) || []
    if (received === undefined) return []
    if (received === '0') {
      const meaning = `boothd has received nothing from the ${member} since its start. Usually boothd does not run there, or a firewall is in the way.`
      return trouble('open', at, meaning, 'booth status there; look at the firewall (UDP and TCP 9929 by default)')
    }
    if (refused === '0') return trouble('note', at, `boothd has received ${received} packets from the ${member}.`)
    const meaning = `${refused} of ${received} packets from the ${member} failed their authentication. Usually the keys differ, or the clocks differ by more than maxtimeskew.`
    return trouble('open', at, meaning, 'compare the checksum of the authfile, and the clocks')
  })
}
