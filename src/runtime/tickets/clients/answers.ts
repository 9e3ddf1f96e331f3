import type { NodeId } from '../../../core/machine.ts'
import { awaitWithTimeout, type Clock } from '../../host/clock.ts'
import { ticketVerbs } from '../../protocol/ticket-requests.ts'
import type { Network } from '../network.ts'
import type { Answer, Ticket } from '../ticket.ts'
import { attributeLine, peerLines, ticketList } from './listings.ts'
import type { ClientRequest } from './requests.ts'

export interface Peer {
  readonly id: NodeId
  readonly role: string
  /** The address as written in booth.conf; `ip` is the resolved one. */
  readonly address: string
  readonly ip: string
}

export interface AnswerOptions extends Pick<Network, 'traffic'> {
  readonly self: NodeId
  readonly members: () => readonly Peer[]
  readonly tickets: ReadonlyMap<string, Ticket>
  readonly clock: Clock
  readonly log: (text: string) => void
}

/** One client's connection. `result` is booth's code, and empty for success. */
export interface Client {
  readonly address: string
  readonly open: () => boolean
  readonly reply: (result: string, more?: { readonly text?: string; readonly leader?: NodeId }) => void
}

/**
 * booth's codes for a `Result` of the spec. Any other is `Fail`, and the log has the cause. `More` means that the request is accepted but
 * has no result yet. `Pending` means that the election is won, but the grant is delayed because another site may still own the ticket.
 */
// biome-ignore format: a table of constants
const resultCodes: Readonly<Record<string, string>> = {
  Success: '', Pending: 'Pend', Overgrant: 'Over', Idle: 'Tidl', Redirect: 'Redr',
  HandlerFailed: 'XPrg', PrerequisiteFailed: 'APrq', More: 'More', Revoking: 'More', NoCluster: 'More', NotWritten: 'Pend',
}

const pollMs = 100

/** Returns the handler for authorised requests. It resolves after its last reply. */
export function createRequestHandler(
  options: AnswerOptions,
): (request: ClientRequest, client: Client) => Promise<void> {
  const { self, members, tickets, traffic, clock, log } = options
  const peerAt = (ip: string | null | undefined): Peer | undefined => members().find(one => one.ip === ip)
  /** The value and time of each attribute's last change through this handler, for listings. It is lost at a restart. */
  const updated = new Map<string, { readonly value: string; readonly at: number }>()

  function list(): string {
    const statuses = [...tickets.values()].map(one => one.status())
    return ticketList(statuses, ip => peerAt(ip)?.address ?? ip)
  }

  function peers(): string {
    const lines = members().map(({ id, role, address }) => {
      const counts = traffic.get(id)
      return id === self || !counts ? '' : peerLines(role, address, counts)
    })
    return lines.join('')
  }

  function finish({ verb, ticket }: ClientRequest, { result, owner, cause }: Answer, client: Client): void {
    log(`${ticket}: ${verb} from ${client.address}: ${cause === undefined ? result : `refused: ${cause}`}`)
    const leader = peerAt(owner)?.id
    client.reply(resultCodes[result] ?? 'Fail', leader === undefined ? {} : { leader })
  }

  async function until(holds: () => boolean, client: Client): Promise<void> {
    while (client.open() && !holds()) await new Promise<void>(resolve => clock.after(pollMs, resolve))
  }

  /** Sends `More` first if the answer is not immediate, as boothd does. */
  async function announced(answer: Promise<Answer>, client: Client): Promise<Answer> {
    if ((await awaitWithTimeout(clock, 0, answer)) === undefined) client.reply('More')
    return answer
  }

  /** With `wait` (-w), waits for the election to end. With `commit` (-C), a won election is followed until the grant is in the CIB. */
  async function grant(request: ClientRequest, ticket: Ticket, client: Client): Promise<Answer> {
    const answer = await announced(ticket.grant(request.immediate), client)
    const own = members().find(one => one.id === self)?.ip
    if (resultCodes[answer.result] === 'More' && request.wait)
      await until(() => ticket.status().leader !== null, client)
    else if (!request.commit || !['Pending', 'NotWritten', 'Success'].includes(answer.result)) return answer
    if (ticket.status().leader !== own) return { result: 'Overgrant' }
    if (!ticket.status().granted && !request.commit) return { result: 'Pending' }
    if (!ticket.status().granted) client.reply('Pend')
    if (request.commit) await until(() => ticket.status().committed || ticket.status().leader !== own, client)
    return { result: ticket.status().granted ? 'Success' : 'Lost' }
  }

  async function revoke(request: ClientRequest, ticket: Ticket, client: Client): Promise<Answer> {
    const owner = ticket.status().leader
    const answer = await announced(ticket.revoke(), client)
    if (answer.result !== 'Revoking' || !request.wait) return answer
    await until(() => ticket.status().leader !== owner, client)
    return { result: ticket.status().leader === null ? 'Success' : 'Moved' }
  }

  async function attribute(request: ClientRequest, ticket: Ticket, client: Client): Promise<void> {
    const { verb, name, value } = request
    const all = ticket.attributes()
    const keyOf = (one: string): string => `${request.ticket} ${one}`
    if (verb === 'attributes') {
      const lines = [...all].map(([one, text]) => {
        const last = updated.get(keyOf(one))
        return attributeLine(one, text, last?.value === text ? last.at : undefined)
      })
      return client.reply('', { text: lines.join('') })
    }
    if (verb !== 'set' && !all.has(name)) return client.reply('NAtr')
    if (verb === 'get') return client.reply('', { text: `${all.get(name)}\n` })
    const answer = await setAttribute(ticket, name, verb === 'set' ? value : undefined)
    if (answer.result !== 'Success') return finish(request, answer, client)
    if (verb === 'set') updated.set(keyOf(name), { value, at: clock.wall() })
    else updated.delete(keyOf(name))
    client.reply('')
  }

  return async (request, client) => {
    const { verb } = request
    if (verb === 'list' || verb === 'peers') return client.reply('', { text: verb === 'list' ? list() : peers() })
    const ticket = tickets.get(request.ticket)
    if (!ticket) return client.reply('IArg')
    if (verb !== 'grant' && verb !== 'revoke') return attribute(request, ticket, client)
    const answer = await (verb === 'grant' ? grant : revoke)(request, ticket, client)
    finish(request, answer, client)
    // Without -w, booth's client stops waiting only after it has received `More` three times, so two more are sent.
    if (resultCodes[answer.result] === 'More') for (const _ of [2, 3]) client.reply('More')
  }
}

/** Applies the same limits as `muster ticket attribute`. */
async function setAttribute(ticket: Ticket, name: string, value: string | undefined): Promise<Answer> {
  const fields = ticketVerbs['ticket-attribute']
  if (!fields.name.accepts(name)) return { result: 'Refused', cause: `the name must be ${fields.name.expected}` }
  if (!fields.value.accepts(value ?? null)) return { result: 'Refused', cause: 'the value must be printable' }
  return ticket.setAttribute(name, value).catch((error: Error) => ({ result: 'Refused', cause: error.message }))
}
