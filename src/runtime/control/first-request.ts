import type { Socket } from 'node:net'
import { Duplex } from 'node:stream'
import { countGarbage } from '../host/heap.ts'

/** A scraper sends a line and a few headers. */
export const maxHeaderBytes = 8_192
/** Input after the first request is read and discarded up to this size. Closing with unread input would reset the connection. */
const maxDiscardedBytes = 256 * 2 ** 10

/**
 * Calls `serve` with a connection that consists of the head of the socket's first HTTP request, and nothing else. Node's HTTP
 * server would parse and dispatch all pipelined requests in one turn of the event loop.
 */
export function onFirstRequest(socket: Socket, serve: (connection: Duplex) => void): void {
  let head: string | undefined = ''
  socket.on('data', (chunk: Buffer) => {
    countGarbage(chunk.length)
    if (socket.bytesRead > maxDiscardedBytes) socket.pause()
    if (head === undefined) return
    head += chunk.toString('latin1', 0, maxHeaderBytes)
    const end = /\r?\n\r?\n/.exec(head)
    if (end) {
      const connection = writingTo(socket)
      serve(connection)
      connection.push(head.slice(0, end.index + end[0].length), 'latin1')
      head = undefined
    } else if (head.length >= maxHeaderBytes) socket.destroy()
  })
  socket.on('end', () => head === undefined || socket.destroy())
}

function writingTo(socket: Socket): Duplex {
  const connection = new Duplex({
    read: () => undefined,
    write: (chunk, _, done) => void socket.write(chunk, done),
    final: done => void socket.end(done),
    destroy: (_, done) => {
      if (!socket.writableFinished) socket.destroy()
      done(null)
    },
  })
  socket.once('close', () => connection.destroy())
  return connection
}
