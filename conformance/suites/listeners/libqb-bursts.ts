import { createRequire } from 'node:module'
import { connect, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Random } from '../../../src/core/random.ts'
import { requests as cpg } from '../../../src/runtime/ipc/cpg/messages.ts'
import { bufferSize } from '../../../src/runtime/ipc/server.ts'
import { message } from '../../../src/runtime/ipc/wire.ts'
import type { Burst } from './layout.ts'

const connections = 32
const pipeline = 500
/** Sockets that never finish libqb's handshake, which any local user can open. */
const maxHalfOpen = 1500
/** Multicasts are the ring's payload. At its full rate, they cost more memory than this suite allows. */
const maxMulticastBytes = 4 * 2 ** 20
const key = 'runtime.members.1.status'

/** None of these changes the configuration or the votes. */
const requests: Readonly<Record<string, readonly Buffer[]>> = {
  cmap: [message(2, 'Ok', 288, { 16: key.length, 24: key, 280: 256 }), message(4, 'Ok', 280, { 16: 0 })],
  cpg: [message(cpg.localGet, 'Ok'), ...[100, 60_000].map(size => message(cpg.mcast, 'Ok', 40 + size, { 32: size }))],
  quorum: [message(0, 'Ok')],
  votequorum: [message(0, 'Ok', 24, { 16: 1 })],
}

function client() {
  const library = createRequire(import.meta.url)('koffi').load('libqb.so.100')
  return {
    connect: library.func('uintptr_t qb_ipcc_connect(const char *, size_t)') as (name: string, size: number) => number,
    send: library.func('long qb_ipcc_send(uintptr_t, void *, size_t)') as (
      to: number,
      bytes: Buffer,
      size: number,
    ) => number,
    receive: library.func('long qb_ipcc_recv(uintptr_t, void *, size_t, int)') as Receive,
    event: library.func('long qb_ipcc_event_recv(uintptr_t, void *, size_t, int)') as Receive,
    isConnected: library.func('int qb_ipcc_is_connected(uintptr_t)') as (to: number) => number,
    disconnect: library.func('void qb_ipcc_disconnect(uintptr_t)') as (from: number) => void,
  }
}
type Receive = (from: number, into: Buffer, size: number, ms: number) => number

/**
 * Loads the servers of libqb for `ms`, and resolves with the number of requests that were taken. Pipelining clients do not wait for
 * responses. Slow ones read neither responses nor the messages of their group.
 */
export async function libqbBurst(burst: Burst, ms: number, r: Random): Promise<number> {
  const qb = client()
  const inbox = Buffer.alloc(bufferSize)
  const services = Object.keys(requests)
  const handles: number[] = Array(connections).fill(0)
  let [reached, multicast] = [0, 0]

  const halfOpen: Socket[] = []

  function openHalf(): void {
    const socket = connect(`\0${r.pick(services)}`.padEnd(108, '\0')).on('error', () => undefined)
    if (burst === 'malformed') socket.write(Buffer.alloc(r.between(1, 100), r.between(0, 255)))
    halfOpen.push(socket)
  }

  function open(service: string, number: number): number {
    const handle = qb.connect(service, bufferSize)
    const join = message(cpg.join, 'Ok', 168, { 16: 4, 24: 'load', 152: process.pid + number })
    if (handle && service === 'cpg') qb.send(handle, join, join.length)
    return handle
  }

  function malformed(valid: Buffer): Buffer {
    const bytes = Buffer.from(valid.subarray(0, r.between(16, valid.length)))
    for (let i = 16; i < Math.min(bytes.length, 300); i++) bytes[i] = r.between(0, 255)
    bytes.writeInt32LE(r.pick([bytes.length, bytes.length, 0, -1, 2 ** 30]), 8)
    return bytes
  }

  /** Returns the old connection, or a new one if that is closed. */
  function reopened(old: number, service: string, number: number): number {
    const isOpen = old !== 0 && qb.isConnected(old) !== 0
    if (old !== 0 && !isOpen) qb.disconnect(old)
    return isOpen ? old : open(service, number)
  }

  function sendRequests(handle: number, service: string): void {
    for (let i = 0; i < (burst === 'pipelined' ? pipeline : 1); i++) {
      const valid = r.pick(requests[service] as readonly Buffer[])
      const isMulticast = service === 'cpg' && valid.readInt32LE(0) === cpg.mcast
      if (isMulticast && multicast > maxMulticastBytes) continue
      if (isMulticast) multicast += valid.length
      const bytes = burst === 'malformed' ? malformed(valid) : valid
      if (qb.send(handle, bytes, bytes.length) < 0) break
      reached++
    }
  }

  function drain(handle: number): void {
    for (const read of [qb.receive, qb.event]) while (read(handle, inbox, inbox.length, 0) > 0);
  }

  for (const end = performance.now() + ms; performance.now() < end; await sleep(burst === 'slow' ? 10 : 1))
    for (const [number, old] of handles.entries()) {
      const service = services[number % services.length] as string
      if ((burst === 'slow' || burst === 'malformed') && halfOpen.length < maxHalfOpen) openHalf()
      const handle = reopened(old, service, number)
      handles[number] = handle
      if (!handle) continue
      sendRequests(handle, service)
      if (burst !== 'slow') drain(handle)
    }
  for (const handle of handles) if (handle) qb.disconnect(handle)
  for (const socket of halfOpen) socket.destroy()
  return reached
}
