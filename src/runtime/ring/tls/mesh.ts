import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { isIP, type Socket } from 'node:net'
import { connect, createServer, type Server, type TLSSocket } from 'node:tls'
import type { NodeId } from '../../../core/machine.ts'
import { awaitWithTimeout, type Clock, every } from '../../host/clock.ts'
import { rateLimitedWarn, type Warn } from '../../host/rate-limit.ts'
import { Connection, maxMissedHeartbeats, turnAway } from './connection.ts'
import { authenticate, type Credentials, readCredentials, validityError } from './credentials.ts'
import type { Channel, LinkOptions, Links } from './links.ts'

const maxPerMember = 16
/** The number of sockets allowed beyond those of members. OpenSSL holds about 100 kB for each. */
const spareSockets = 64
/** The most messages that wait for a connection to one member. They wait for at most one heartbeat interval. */
const maxWaiting = 256
const [hour, month] = [3_600_000, 30 * 86_400_000]

/**
 * Mutual TLS 1.3. Every member connects to every other, and either connection of a pair carries both directions: so a
 * member that has moved to another host is reached at once, and one whose port is flooded still reaches the others.
 */
export async function openMesh(options: LinkOptions, clock: Clock): Promise<Links> {
  const mesh = new Mesh(options, clock)
  await mesh.start()
  return mesh
}

class Mesh implements Links {
  #options: LinkOptions
  readonly #clock: Clock
  readonly #warn: Warn
  readonly #server: Server
  readonly #process = randomUUID()
  /** All sockets, including those that are still in the handshake. */
  readonly #sockets = new Set<Socket>()
  readonly #connections = new Set<Connection>()
  readonly #waiting = new Map<NodeId, { readonly since: number; readonly bytes: Uint8Array }[]>()
  readonly #timers = new Map<string, () => void>()
  /** The members to which a connection is open, being opened or due. */
  readonly #dialled = new Set<NodeId>()
  /** The addresses of present and former members, for the log. */
  readonly #known = new Map<NodeId, string>()
  #credentials: Credentials
  #lastExpiryWarning: { readonly text: string; readonly at: number } | undefined
  #closed = false

  constructor(options: LinkOptions, clock: Clock) {
    this.#options = options
    this.#clock = clock
    this.#warn = rateLimitedWarn(text => options.log(text, 'warning'), clock)
    this.#credentials = readCredentials(options)
    // `#admit` checks the certificate instead of Node, which would not report the reason for a refusal.
    const checks = {
      requestCert: true,
      rejectUnauthorized: false,
      handshakeTimeout: maxMissedHeartbeats * options.beat,
    }
    this.#server = createServer({ ...this.#credentials.context, ...checks }, socket => this.#admit(socket))
  }

  async start(): Promise<void> {
    const { self, addresses, beat } = this.#options
    const server = this.#server
    server.on('connection', socket => this.#track(socket as Socket))
    server.on('drop', () => this.#warn('full', `refused a connection: ${server.maxConnections} are open`))
    server.on('tlsClientError', (error, socket) => {
      if (!this.#closed)
        this.#warn('handshake', `TLS handshake with ${socket.remoteAddress ?? 'a client'} failed: ${causeOf(error)}`)
      socket.destroy()
    })
    await this.#listen(addresses.get(self) as string)
    server.on('error', error => this.#warn('socket', error.message))
    this.#timers.set(
      'beat',
      every(this.#clock, beat, () => this.#beat()),
    )
    this.#warnOfExpiry()
    this.readdress(addresses)
  }

  readdress(addresses: LinkOptions['addresses']): void {
    if (this.#closed) return
    this.#options = { ...this.#options, addresses }
    this.#server.maxConnections = spareSockets + maxPerMember * (addresses.size - 1)
    for (const { member, socket } of this.#connections) if (!addresses.has(member)) socket.destroySoon()
    for (const [member, address] of addresses) {
      this.#known.set(member, address)
      if (member !== this.#options.self && !this.#dialled.has(member)) this.#dial(member, 0)
    }
  }

  send(to: NodeId, channel: Channel, bytes: Uint8Array): void {
    // Prefer a connection that is not silent. Tickets and configurations prefer different ones, so that renewals do not queue.
    const rank = (one: Connection): number => (one.silent > 2 ? 0 : one.outgoing === (channel === 'ticket') ? 2 : 1)
    const ranked = this.#connectionsTo(to).sort((a, b) => rank(a) - rank(b))
    for (const one of new Map(ranked.map(one => [one.process, one])).values())
      if (!one.send(channel, bytes))
        this.#warn(`queue ${to}`, `dropped a message to ${this.#addressOf(to)}: its queue is full`)
    if (ranked.length === 0 && channel === 'ticket')
      this.#waiting.set(to, [...(this.#waiting.get(to) ?? []), { since: this.#clock.now(), bytes }].slice(-maxWaiting))
  }

  connected(member: NodeId): boolean {
    return this.#connectionsTo(member).length > 0
  }

  reload(): string | undefined {
    try {
      const read = readCredentials(this.#options)
      const stale = validityError(read.certificate, this.#clock.wall())
      if (stale) throw new Error(`${read.file} ${stale}`)
      this.#server.setSecureContext(read.context)
      const distrusts = this.#credentials.authorities.some(one => !read.authorities.includes(one))
      this.#credentials = read
      if (distrusts) this.#reconnect()
      this.#options.log(`reloaded ${read.file}, valid until ${read.certificate.validTo}`)
      return undefined
    } catch (error) {
      this.#options.log(`keeping the old certificates: ${(error as Error).message}`, 'warning')
      return (error as Error).message
    }
  }

  async close(): Promise<void> {
    this.#closed = true
    for (const cancel of this.#timers.values()) cancel()
    const unbound = new Promise(resolve => this.#server.close(resolve))
    const sent = [...this.#connections].map(({ socket }) => new Promise(resolve => socket.end().once('close', resolve)))
    await awaitWithTimeout(this.#clock, 1000, Promise.all(sent))
    for (const socket of this.#sockets) socket.destroy()
    await unbound
  }

  /** A certificate is checked only in the handshake, so open connections and handshakes may rest on a CA that is gone. */
  #reconnect(): void {
    for (const { socket } of this.#connections) socket.destroy(new Error('a CA was removed from ca.pem'))
    for (const socket of this.#sockets) socket.destroy()
  }

  async #listen(host: string): Promise<void> {
    const { port } = this.#options
    await once(this.#server.listen({ host, port, exclusive: true }), 'listening').catch((error: Error) => {
      throw new Error(`cannot listen on ${host} port ${port}: ${error.message}`)
    })
  }

  #dial(member: NodeId, failures: number): void {
    if (!this.#options.addresses.has(member)) {
      this.#dialled.delete(member)
      return
    }
    this.#dialled.add(member)
    const host = this.#addressOf(member)
    const { port, beat } = this.#options
    const checks = { rejectUnauthorized: false, checkServerIdentity: (): undefined => undefined }
    // Connect from the member's address, which firewalls and the peer's log know, rather than from the address of its node.
    const own = this.#addressOf(this.#options.self)
    const source = isIP(own) === isIP(host) && { localAddress: own }
    const socket = connect({ host, port, ...source, ...this.#credentials.context, ...checks })
    const cancel = this.#clock.after(maxMissedHeartbeats * beat, () => socket.destroy(new Error('timed out')))
    const failed = (error: Error): void =>
      this.#warn(`dial ${host}`, `cannot connect to ${host} port ${port}: ${causeOf(error)}`)
    let connection: Connection | undefined
    this.#track(socket)
    socket.on('error', failed)
    socket.once('secureConnect', () => {
      cancel()
      connection = this.#admit(socket.off('error', failed), member)
    })
    socket.once('close', () => {
      cancel()
      if (this.#closed) return
      const count = connection?.process === undefined ? failures + 1 : 0
      const delay = beat * Math.min(2, 2 ** count / 16) * (1 - Math.random() / 4)
      this.#timers.set(
        host,
        this.#clock.after(delay, () => this.#dial(member, count)),
      )
    })
  }

  /** Nothing is taken from a socket, or written to it, before this has checked its certificate. */
  #admit(socket: TLSSocket, dialled?: NodeId): Connection | undefined {
    let cause = 'it closed the connection'
    socket.on('error', error => (cause = causeOf(error)))
    const refuse = (code: string, why: string): undefined => {
      this.#warn(`${code} ${dialled}`, `refused ${socket.remoteAddress ?? 'a client'}: ${why}`)
      if (code === 'unlisted' && dialled === undefined) turnAway(socket, this.#options.beat)
      else socket.destroy()
    }
    const member = authenticate(socket, this.#options, this.#clock.wall())
    if (typeof member === 'object') return refuse(member.code, member.why)
    if (member === this.#options.self || member !== (dialled ?? member))
      return refuse('other', `its certificate is that of ${this.#addressOf(member)}`)
    if (dialled === undefined && [...this.#connections].filter(one => one.member === member).length >= maxPerMember)
      return refuse('many', `${this.#addressOf(member)} has ${maxPerMember} connections already`)
    const connection = new Connection(socket, member, dialled !== undefined)
    this.#connections.add(connection)
    socket.once('close', () => this.#lost(connection, cause))
    connection.start(this.#process, {
      greeted: () => this.#greeted(member),
      unlisted: () => this.#options.unlisted?.(member),
      receive: (channel, bytes) => this.#options.addresses.has(member) && this.#options.receive(member, channel, bytes),
    })
    return connection
  }

  #greeted(member: NodeId): void {
    if (this.#connectionsTo(member).length === 1) this.#options.log(`connected to ${this.#addressOf(member)}`)
    for (const { since, bytes } of this.#waiting.get(member)?.splice(0) ?? [])
      if (this.#clock.now() - since < this.#options.beat) this.send(member, 'ticket', bytes)
  }

  #lost(connection: Connection, cause: string): void {
    const { member, process } = connection
    this.#connections.delete(connection)
    if (this.#closed || !this.#options.addresses.has(member)) return
    if (process === undefined)
      this.#warn(`greeting ${member}`, `${this.#addressOf(member)} did not accept this member, see its log: ${cause}`)
    else if (!this.connected(member))
      this.#options.log(`disconnected from ${this.#addressOf(member)}: ${cause}`, 'warning')
  }

  #beat(): void {
    for (const one of this.#connections) one.beat()
    this.#warnOfExpiry()
  }

  /** Open connections outlast a certificate, so without this its expiry would first show at the next network fault. */
  #warnOfExpiry(): void {
    const { certificate, file } = this.#credentials
    const [wall, at] = [this.#clock.wall(), this.#clock.now()]
    const stale = validityError(certificate, wall)
    if (!stale && !validityError(certificate, wall + month)) return
    const text = stale ? `${stale}: other members refuse new connections` : `expires on ${certificate.validTo}`
    if (this.#lastExpiryWarning?.text === text && at - this.#lastExpiryWarning.at < hour) return
    this.#lastExpiryWarning = { text, at }
    this.#options.log(`${file} ${text}; replace it and run muster reload`, stale ? 'error' : 'warning')
  }

  #track(socket: Socket): void {
    this.#sockets.add(socket)
    socket.once('close', () => this.#sockets.delete(socket))
  }

  #connectionsTo(member: NodeId): Connection[] {
    return [...this.#connections].filter(one => one.member === member && one.process !== undefined)
  }

  #addressOf(member: NodeId): string {
    return this.#known.get(member) as string
  }
}

/** Prefers `reason`, because OpenSSL's messages also contain source positions. */
function causeOf(error: Error & { readonly reason?: string }): string {
  return error.reason ?? error.message
}
