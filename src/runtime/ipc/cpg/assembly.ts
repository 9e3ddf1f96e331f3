import { MalformedRequest, type Request } from '../wire.ts'
import { longestWhole, places } from './messages.ts'

/** Equals `largestWhole` of spec/cpg.mu. It is checked here at the first fragment, before the message is buffered. */
const largest = 2 ** 24
/** The limit on the bytes of incomplete messages, for all clients together. */
const mostHeld = 4 * largest

/** The fragments of a complete message, `undefined` while more are expected, or an error. */
export type Assembled = readonly string[] | undefined | 'TooBig' | 'NoMemory' | 'Interrupt'

export interface Assembler {
  readonly take: (request: Request) => Assembled
  readonly discard: () => void
}

/**
 * Returns a factory of reassemblers, one for each client. libcpg sends a large message in fragments. They enter the ring together, so a
 * membership change never interrupts the sender.
 */
export function assemblers(): () => Assembler {
  let held = 0
  return () => {
    let [body, whole] = ['', 0]

    function discard(): void {
      held -= whole
      ;[body, whole] = ['', 0]
    }

    function take(request: Request): Assembled {
      const [size, place] = [request.u32(32), request.u32(48)]
      const part = request.latin1(56, request.u32(40))
      if (place === places.first) {
        discard()
        if (size > largest) return 'TooBig'
        if (held + size > mostHeld) return 'NoMemory'
        whole = size
        held += size
      } else if (whole === 0) return 'Interrupt'
      body += part
      if (part === '' || body.length > whole || (place === places.last) !== (body.length === whole))
        throw new MalformedRequest(`fragments of ${body.length} bytes, for a message of ${whole}`)
      if (place !== places.last) return undefined
      const count = Math.ceil(whole / longestWhole)
      const parts = Array.from({ length: count }, (_, i) => body.slice(i * longestWhole, (i + 1) * longestWhole))
      discard()
      return parts
    }

    return { take, discard }
  }
}
