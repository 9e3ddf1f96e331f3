import type { Control } from '../control/control.ts'
import type { Witness } from '../host/witness.ts'

type Clients = Pick<Control, 'sendLine' | 'deliver'>

const viewMessage = '{"event":"message",'

/** Notes each group message that the control socket is given for a client. A daemon with groups has one host. */
export function witnessedClients({ sendLine, deliver }: Clients, witnesses: ReadonlySet<Witness>): Clients {
  return {
    sendLine: (client, line) => {
      for (const witness of line.startsWith(viewMessage) ? witnesses : []) {
        const at = line.lastIndexOf(',"body":"')
        const node = Number(line.slice(line.lastIndexOf(':', at) + 1, at))
        witness.delivered(client, node, 0, Buffer.byteLength(line.slice(at + ',"body":"'.length, -2), 'base64'))
      }
      sendLine(client, line)
    },
    deliver: (clients, delivery, line) => {
      for (const witness of witnesses) {
        let bytes = 0
        for (const part of delivery.parts) bytes += part.length
        for (const client of clients) witness.delivered(client, delivery.node, delivery.pid, bytes)
      }
      deliver(clients, delivery, line)
    },
  }
}
