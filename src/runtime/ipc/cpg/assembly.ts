import { MalformedRequest, type Request } from '../wire.ts'
import { fragmentTypes, maxUnfragmented } from './messages.ts'

/** Equals `largestWhole` of spec/groups/cpg.mu. It is checked here at the first fragment, before the message is buffered. */
const maxMessageSize = 2 ** 24
/** The limit on the bytes of incomplete messages, for all clients together. */
const maxBuffered = 4 * maxMessageSize

/** The fragments of a complete message, `undefined` while more are expected, or an error. */
type Assembled = readonly string[] | undefined | 'TooBig' | 'NoMemory' | 'Interrupt'

interface Assembler {
  readonly take: (request: Request) => Assembled
  readonly discard: () => void
}

/**
 * Returns a factory of reassemblers, one for each client. libcpg sends a large message in fragments. They enter the ring together, so a
 * membership change never interrupts the sender.
 */
export function assemblers(): () => Assembler {
  let buffered = 0
  return () => {
    let [body, total] = ['', 0]

    function discard(): void {
      buffered -= total
      ;[body, total] = ['', 0]
    }

    function take(request: Request): Assembled {
      const [size, fragmentType] = [request.u32(32), request.u32(48)]
      const part = request.latin1(56, request.u32(40))
      if (fragmentType === fragmentTypes.first) {
        discard()
        if (size > maxMessageSize) return 'TooBig'
        if (buffered + size > maxBuffered) return 'NoMemory'
        total = size
        buffered += size
      } else if (total === 0) return 'Interrupt'
      body += part
      if (part === '' || body.length > total || (fragmentType === fragmentTypes.last) !== (body.length === total))
        throw new MalformedRequest(`fragments of ${body.length} bytes, for a message of ${total}`)
      if (fragmentType !== fragmentTypes.last) return undefined
      const count = Math.ceil(total / maxUnfragmented)
      const parts = Array.from({ length: count }, (_, i) => body.slice(i * maxUnfragmented, (i + 1) * maxUnfragmented))
      discard()
      return parts
    }

    return { take, discard }
  }
}
