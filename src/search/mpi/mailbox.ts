import { deserialize, serialize } from 'node:v8'
import type { Mpi, Request } from './library.ts'

/** Values from one rank to another, in the order in which they were sent. Nothing moves unless `take` is called now and then. */
export interface Mailbox<Out, In> {
  readonly send: (to: number, message: Out) => void
  /** What has come since. */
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
      // A probe that finds nothing fetches what has arrived: the next one sees it.
      for (incoming ??= mpi.receive() ?? mpi.receive(); incoming?.done(); incoming = mpi.receive())
        messages.push({ from: incoming.from, message: deserialize(incoming.bytes) as In })
      return messages
    },
    isSending,
  }
}
