import { deserialize, serialize } from 'node:v8'
import type { Mpi, Request } from './library.ts'

/** Ordered point-to-point messages between ranks. Transfers progress only while `take` or `isSending` is polled. */
export interface Mailbox<Out, In> {
  readonly send: (to: number, message: Out) => void
  /** Returns the messages that have arrived since the last call. */
  readonly take: () => { readonly from: number; readonly message: In }[]
  readonly isSending: () => boolean
}

export function mailboxOf<Out, In>(mpi: Pick<Mpi, 'send' | 'receive'>): Mailbox<Out, In> {
  let sending: Request[] = []
  let incoming: ReturnType<Mpi['receive']>
  const isSending = () => {
    sending = sending.filter(done => !done())
    return sending.length > 0
  }
  return {
    send: (to, message) => void sending.push(mpi.send(to, serialize(message))),
    take: () => {
      isSending()
      const messages = []
      // A probe that finds nothing still fetches pending data, so a second probe may find a message.
      for (incoming ??= mpi.receive() ?? mpi.receive(); incoming?.done(); incoming = mpi.receive())
        messages.push({ from: incoming.from, message: deserialize(incoming.bytes) as In })
      return messages
    },
    isSending,
  }
}
