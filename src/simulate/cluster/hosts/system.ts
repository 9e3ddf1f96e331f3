import type { Named, NodeId } from '../../../core/machine.ts'
import { memberId } from '../../../formats/booth/address.ts'
import { refusalIn } from '../../../runtime/control/control.ts'
import type { System } from '../../../runtime/daemon/system.ts'
import { awaitWithTimeout, type Clock } from '../../../runtime/host/clock.ts'
import { withCode } from '../../../runtime/protocol/errors.ts'
import { type Request, readRequest } from '../../../runtime/protocol/request.ts'
import type { Codec } from '../../../runtime/ring/codec.ts'
import type { Datagrams } from '../../../runtime/ring/datagrams.ts'
import type { KnetSettings } from '../../../runtime/ring/knet/settings.ts'
import { openKnet } from '../../../runtime/ring/knet/transport.ts'
import { type bindEndpoint, createOutlet, endpoint } from '../../../runtime/ring/sockets.ts'
import { type Channel, channels, type OpenLinks } from '../../../runtime/ring/tls/links.ts'
import { datagramTransport, type Transport, type UdpOptions } from '../../../runtime/ring/udp.ts'
import type { Json } from '../../../trace/values.ts'
import type { Unit } from '../schedule.ts'
import { type Datagram, faultOn, folders, type Machine, memberOf, type Process, type World } from '../world.ts'
import { filesOf } from './delays.ts'
import { failure } from './disk.ts'
import { memoryOf } from './memory.ts'

/** The wall-clock time at which each run begins. */
export const epoch = Date.UTC(2026, 0, 1)
/** The socket of a stopped process drops datagrams once this many callbacks are deferred. */
const socketBuffer = 200
/** Linux gives the uptime in hundredths of a second. */
const uptimeStepMs = 10

/** The operating system as one simulated process sees it. `peers`: the machine of each node that it sends to. */
export function systemOf(world: World, process: Process, peers: ReadonlyMap<NodeId, Machine>): System {
  const clock = clockOf(world, process)
  const openUdp: System['openUdp'] = async options => udpOf(world, process, peers, { ...options, soon: clock.soon })
  const bind: typeof bindEndpoint = async (self, bound) => {
    const { addresses, link } = bound as KnetSettings['links'][number]
    return endpoint({ datagrams: socketOf(world, process, peers, { self, addresses }, link) }, addresses)
  }
  return {
    clock,
    suspended: () => {
      const { stoodStill, rate } = process.machine
      const now = clock.now()
      return uptimeStepMs * Math.floor((now + stoodStill.suspended * rate) / uptimeStepMs) - now
    },
    files: filesOf(world, process, clock),
    memoryOf: folder => memoryOf(process, folder),
    bootId: () => String(process.machine.bootedAt),
    openUdp,
    openKnet: options => openKnet({ ...options, soon: clock.soon, system: { bind, clock } }),
    openLinks: linksOver(openUdp),
    openControl: async (_, handlers) => {
      process.control = handlers
      process.machine.sockets.add(process.unit)
      const close = async (): Promise<void> => {
        process.control = undefined
        if (process.alive) process.machine.sockets.delete(process.unit)
      }
      return { sendLine: () => undefined, deliver: () => undefined, close }
    },
    ask: async (socket, body, ms = 5000) => {
      const unit = socket.startsWith(folders.booth) ? 'booth' : 'node'
      const awake = (): Promise<void> => new Promise(clock.soon)
      await awake()
      const answer = await awaitWithTimeout(clock, ms, request(world, process.machine, unit, body).finally(awake))
      if (answer === undefined) throw new Error(`no answer in ${ms} ms`)
      return answer
    },
  }
}

/** Runs `action` now, or after SIGCONT if the process is stopped. If the process has ended, the action is dropped. */
export function whenRunning(process: Process, action: () => void): void {
  if (!process.alive) return
  if (process.stopped) process.stopped.push(action)
  else action()
}

/** Sends one request to a control socket. The promise rejects with the errors of a real client. */
export function request(world: World, machine: Machine, unit: Unit, body: object): Promise<Json> {
  const sent = new Promise<Json>((resolve, reject) => {
    const to = machine.processes.get(unit)
    const handlers = to?.control
    if (!handlers) return reject(failure(machine.sockets.has(unit) ? 'ECONNREFUSED' : 'ENOENT', 'no daemon listens'))
    const hangUp = (): void => reject(new Error('the node hung up'))
    to.hangUps.add(hangUp)
    const serve = async (): Promise<void> => {
      const read = readRequest(JSON.stringify(body))
      const answer = 'error' in read ? { ...read } : await handlers.answer(read as Request, 0)
      to.hangUps.delete(hangUp)
      const refusal = refusalIn(withCode(answer))
      if (refusal) reject(refusal)
      else resolve(answer)
    }
    world.clock.at(world.clock.now() + 1, () => whenRunning(to, () => void serve()))
  })
  for (const one of world.observers) one.requested?.(machine, unit, body as Request, sent)
  return sent
}

function clockOf(world: World, process: Process): Clock {
  const { machine } = process
  const reading = (missed: number): number => (world.clock.now() - machine.bootedAt - missed) * machine.rate
  const now = (): number => reading(machine.stoodStill.monotonic)
  const after: Clock['after'] = (ms, fire) => {
    // A timer that is due may still be cancelled while the process waits for SIGCONT.
    let wanted = true
    const [due, { stoodStill }] = [now() + ms, machine]
    const expire = (): void => {
      if (!wanted) return
      if (machine.stoodStill === stoodStill || due <= now()) fire()
      else cancel = after(due - now(), fire)
    }
    let cancel = world.clock.at(world.clock.now() + ms / machine.rate, () => whenRunning(process, expire))
    return () => {
      wanted = false
      cancel()
    }
  }
  return {
    now,
    wall: () =>
      Math.floor(epoch + machine.bootedAt + reading(machine.stoodStill.wall)) +
      1000 * (faultOn(world, machine, 'clock-step')?.amount ?? 0),
    // As in Node, no timer is shorter than a millisecond.
    after: (ms, fire) => after(Math.max(1, ms), fire),
    soon: run => void after(0.05, run),
  }
}

/** A socket on one link. `addresses` lists the nodes on that link, including this one. */
function socketOf(
  world: World,
  process: Process,
  peers: ReadonlyMap<NodeId, Machine>,
  { self, addresses }: Pick<UdpOptions, 'self' | 'addresses'>,
  link: number,
): Datagrams {
  const { machine, unit } = process
  const source = addresses.get(self) ?? ''
  const routes = new Map([...addresses].map(([id, address]) => [address, peers.get(id) as Machine]))
  const isDown = (at: Machine): boolean => unit === 'node' && faultOn(world, at, 'link-down')?.amount === link
  return {
    send: (bytes, address, left) => {
      const listed = (machine.site?.rewired.get(address) ??
        routes.get(address) ??
        peers.get(memberId(address))) as Machine
      const to = unit === 'booth' ? memberOf(listed) : listed
      const loss = (faultOn(world, machine, 'packet-loss') ?? faultOn(world, to, 'packet-loss'))?.amount
      const lost = (loss && machine.r.chance(loss / 100)) || isDown(machine) || isDown(to)
      if (unit === 'booth' && listed.unusedAddress === address) return left(null)
      const datagram = { kind: 'Datagram', unit, link, source, bytes } as Datagram
      if (process.alive && !lost) world.net.send(machine.index, to.index, datagram)
      if (process.alive && unit === 'booth') repeatLater(world, machine, listed, datagram)
      left(null)
    },
    listen: receive =>
      void process.receivers.set(link, ({ bytes, source }) => {
        if (!machine.paused && (process.stopped?.length ?? 0) < socketBuffer)
          whenRunning(process, () => receive(bytes, source))
      }),
    close: async () => void process.receivers.delete(link),
  }
}

/** A copy of a member's datagram arrives up to a minute late, also across restarts of either end. */
function repeatLater(world: World, from: Machine, to: Machine, datagram: Datagram): void {
  const isLate = (): boolean => faultOn(world, from, 'late-packets') !== undefined
  if (!isLate() || from.r.chance(0.5)) return
  const at = world.clock.now() + from.r.between(0, from.r.pick([5000, 60_000]))
  world.clock.at(at, () => isLate() && world.net.send(from.index, memberOf(to).index, datagram))
}

function udpOf(world: World, process: Process, peers: ReadonlyMap<NodeId, Machine>, options: UdpOptions): Transport {
  const datagrams = socketOf(world, process, peers, options, 0)
  const udpu = datagramTransport(endpoint({ datagrams }, options.addresses), createOutlet(), options)
  datagrams.listen((bytes, from) => udpu.arrive(udpu.accept(bytes, from), from))
  return udpu
}

type Frame = Named & { readonly bytes: Uint8Array }
const frameOf = (bytes: Uint8Array): Frame => ({ kind: 'Frame', bytes }) as Frame

const frameCodec: Codec = {
  encode: message => ({ bytes: (message as Frame).bytes }),
  decode: bytes => ({ message: frameOf(bytes), from: undefined }),
}

/**
 * Replaces TLS with datagrams of any size and with an authentic source. They can fail in more ways than connections can.
 * An empty one turns an unlisted member away.
 */
function linksOver(openUdp: System['openUdp']): OpenLinks {
  return async ({ self, port, addresses, receive, unlisted }) => {
    const udp = await openUdp({
      self,
      port,
      addresses,
      codec: frameCodec,
      blockUnlisted: true,
      fromUnlisted: (bytes, _, reply) => bytes.length > 0 && reply(Buffer.of()),
      deliver: (from, message) => {
        const { bytes } = message as Frame
        if (bytes.length === 0) unlisted?.(from)
        else receive(from, channels[bytes[0] as number] as Channel, bytes.subarray(1))
      },
    })
    return {
      send: (to, channel, bytes) => udp.send(to, frameOf(Buffer.concat([Buffer.of(channels.indexOf(channel)), bytes]))),
      connected: () => true,
      readdress: udp.readdress,
      reload: () => undefined,
      close: udp.close,
    }
  }
}
