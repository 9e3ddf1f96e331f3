/*
 * The socket for members of haclient, who may only read. It answers a fixed list of requests, none of which lets a client choose
 * what the daemon computes. So Pacemaker's tools run in the reader's own process, on the answer to `tool-state`.
 */
import { chmodSync, chownSync, rmSync } from 'node:fs'
import { createServer, type Socket } from 'node:net'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { maskedValue } from '../../formats/cib/secrets.ts'
import { clusterGroup } from '../../os/accounts.ts'
import { makeTrustedFolder } from '../../os/trust.ts'
import type { Json } from '../../trace/values.ts'
import { withCode } from '../protocol/errors.ts'
import { type Request, readRequest } from '../protocol/request.ts'
import { listen } from './control.ts'
import { readersPath } from './readers-path.ts'

const queries: readonly string[] = [
  'status',
  'quorum',
  'nodes',
  'satellites',
  'resources',
  'attributes',
  'fence-history',
  'ticket-list',
  'tool-state',
] satisfies Request['do'][]
const [maxReaders, maxRequestLength] = [32, 4096]
/** A reader has this many milliseconds to send its request, and again to read the answer. */
const patienceMs = 5_000
/** After each answer, all readers wait this many times as long as it took. */
const restFactor = 9

type Answer = (request: Request) => Json | Promise<Json>
export type CloseReaders = () => void

/** Opens nothing unless the daemon runs as root, and the machine has the group. */
export async function openReaders(control: string, answer: Answer): Promise<CloseReaders | undefined> {
  const group = process.geteuid?.() === 0 ? clusterGroup() : undefined
  if (group === undefined) return undefined
  const file = readersPath(control)
  makeTrustedFolder(path.dirname(file))
  chmodSync(path.dirname(file), 0o755)
  const close = await serveReaders(file, answer)
  chownSync(file, 0, group)
  chmodSync(file, 0o660)
  return close
}

/** Each connection gets one answer. */
export async function serveReaders(file: string, answer: Answer): Promise<CloseReaders> {
  const sockets = new Set<Socket>()
  let turn: Promise<void> = Promise.resolve()

  async function reply(socket: Socket, line: string): Promise<void> {
    if (socket.destroyed) return
    const began = performance.now()
    const answered = await answerTo(line, answer).catch((error: Error) => ({ error: error.message }))
    socket.end(`${JSON.stringify(withCode(answered))}\n`)
    setTimeout(() => socket.destroy(), patienceMs).unref()
    await rest(began)
  }

  const server = createServer({ allowHalfOpen: true }, socket => {
    const silence = setTimeout(() => socket.destroy(), patienceMs).unref()
    let text = ''
    sockets.add(socket)
    socket.on('close', () => sockets.delete(socket)).on('error', () => socket.destroy())
    socket.on('finish', () => socket.destroy())
    socket.setEncoding('utf8').on('data', (more: string) => {
      text += more
      if (!more.includes('\n') && text.length <= maxRequestLength) return
      socket.pause()
      clearTimeout(silence)
      turn = turn.then(() => reply(socket, text.split('\n', 1)[0] ?? ''))
    })
  })
  server.maxConnections = maxReaders
  rmSync(file, { force: true })
  await listen(server, file)
  return () => {
    server.close()
    for (const socket of sockets) socket.destroy()
  }
}

function rest(began: number): Promise<void> {
  return sleep(restFactor * (performance.now() - began), undefined, { ref: false })
}

async function answerTo(line: string, answer: Answer): Promise<Json> {
  if (line.length > maxRequestLength) return { error: 'the request is too long for a reader', code: 'denied' }
  const request = readRequest(line)
  if ('error' in request) return { ...request }
  if (!queries.includes(request.do))
    return { error: 'permission denied: only root and the user of the node may do this', code: 'denied' }
  const answered = await answer(request as Request)
  const { attributes } = answered as { readonly attributes?: readonly Attribute[] }
  return Array.isArray(attributes) ? { ...(answered as object), attributes: attributes.map(withoutSecret) } : answered
}

type Attribute = { readonly name: string; readonly value: string | null; readonly written: string | null }

function withoutSecret(one: Attribute): Attribute {
  const shown = (value: string | null): string | null => value && maskedValue(one.name, value)
  return { ...one, value: shown(one.value), written: shown(one.written) }
}
