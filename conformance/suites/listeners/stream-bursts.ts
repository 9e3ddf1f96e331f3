import { createSocket } from 'node:dgram'
import type { Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Random } from '../../../src/core/random.ts'
import { type Burst, members } from './layout.ts'
import type { Target } from './targets.ts'

/** The number of concurrent clients. Each reconnects when its connection ends. The slow ones exceed every limit on connections. */
const clients: Readonly<Record<Burst, number>> = { valid: 16, pipelined: 60, slow: 600, malformed: 32 }
const pipeline = { requests: 2000, bytes: 2 ** 20 }
const longestJunk = 8 * 2 ** 20
const datagramsPerMs = 10

/** Loads a listener for `ms`, and resolves with the number of connections that got an answer or were ended by it. */
export async function streamBurst(target: Target, burst: Burst, ms: number, r: Random): Promise<number> {
  const open = new Set<Socket>()
  const junk = Buffer.from(Uint32Array.from({ length: longestJunk / 4 }, r.next).buffer)
  const endless = Buffer.alloc(longestJunk, 'a')
  const request = (): Buffer => r.pick(target.requests)()
  const pipelines = target.requests.map(make => {
    const one = make()
    return Buffer.concat(Array(Math.ceil(Math.min(pipeline.requests, pipeline.bytes / one.length))).fill(one))
  })
  const unfinished = Buffer.concat([request().subarray(0, 8), endless.subarray(0, longestJunk / 4)])
  const end = performance.now() + ms
  let reached = 0

  function malformed(): Buffer {
    const damaged = Buffer.from(request())
    damaged[r.between(0, damaged.length - 1)] = r.between(0, 255)
    return r.pick([damaged, unfinished, junk.subarray(0, 2 ** r.between(4, 23)), endless, Buffer.alloc(65_536, '\n')])
  }

  const behaviours: Readonly<Record<Burst, (socket: Socket, client: number) => void>> = {
    valid: socket => socket.once('data', () => socket.destroy()).write(request()),
    // Every second client never reads.
    pipelined: (socket, client) => {
      if (client % 2 === 0) socket.resume()
      socket.write(r.pick(pipelines))
    },
    slow: socket => {
      const bytes = request()
      let sent = 0
      const timer = setInterval(() => socket.write(bytes.subarray(sent, ++sent)), 250)
      socket.resume().once('close', () => clearInterval(timer))
    },
    malformed: socket => socket.resume().end(malformed()),
  }

  async function client(number: number): Promise<void> {
    const connectors =
      burst === 'slow' || burst === 'malformed' ? [target.connect, ...(target.others ?? [])] : [target.connect]
    while (performance.now() < end) {
      const socket = r
        .pick(connectors)()
        .on('error', () => undefined)
      let connected = false
      socket.once('connect', () => (connected = true))
      open.add(socket)
      behaviours[burst](socket, number)
      await new Promise(resolve => socket.once('close', resolve))
      open.delete(socket)
      if (burst === 'valid' ? socket.bytesRead > 0 : connected) reached++
      await sleep(burst === 'slow' ? 500 : 5)
    }
  }

  async function datagrams(port: number): Promise<void> {
    const socket = createSocket('udp4')
      .on('error', () => undefined)
      .bind(port, members[2])
    for (; performance.now() < end; await sleep(10))
      for (let i = 0; i < 10 * datagramsPerMs; i++)
        socket.send(burst === 'malformed' ? junk.subarray(i, i + r.between(1, 1400)) : request(), port, members[0])
    socket.close()
  }

  const all = Array.from({ length: clients[burst] }, (_, number) => client(number))
  if (target.udp !== undefined && burst !== 'slow') all.push(datagrams(target.udp))
  await sleep(ms + 10)
  for (const socket of open) socket.destroy()
  await Promise.all(all)
  return reached
}
