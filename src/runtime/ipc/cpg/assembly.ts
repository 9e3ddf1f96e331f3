import { MalformedRequest, type Request } from '../wire.ts'
import { longestWhole, places } from './messages.ts'

/** `largestWhole` of spec/cpg.mu, known here before the message is. */
const largest = 2 ** 24
/** Bytes of unfinished messages, of all clients together. */
const mostHeld = 4 * largest

/** The fragments of a whole message, `undefined` while more are to come, or why it is refused. */
export type Assembled = readonly string[] | undefined | 'TooBig' | 'NoMemory' | 'Interrupt'

export interface Assembler {
  readonly take: (request: Request) => Assembled
  readonly discard: () => void
}

/**
 * Makes an assembler for each client. libcpg hands over a large message in fragments. They enter the ring together,
 * so a membership change never interrupts the sender.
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
