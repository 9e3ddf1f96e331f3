import { createInterface } from 'node:readline'
import { connectTrusted } from '../os/trust.ts'
import { GroupError, readLine } from './connection.ts'

/** Quorum, with the ring on which it was decided. */
export interface QuorumState {
  readonly quorate: boolean
  /** As corosync writes it; absent before the first ring. */
  readonly ring?: string
  /** The ids of the ring's nodes. Satellites are not among them. */
  readonly members: readonly number[]
}

export interface QuorumOptions {
  /** The control socket of a running node or satellite. */
  readonly socket: string
  /** Called with the current state, then at each change. If the node disconnects, the last call reports no quorum. */
  readonly onChange: (state: QuorumState) => void
}

export interface QuorumWatch {
  /** Resolves when either side has closed the connection. */
  readonly closed: Promise<void>
  readonly close: () => Promise<void>
}

interface Line {
  readonly error?: string
  readonly quorate?: boolean
  readonly undecided?: true
  readonly ring?: string
  readonly members?: readonly { readonly node: number }[]
}

/** Resolves after the first call of `onChange`. Rejects if no node listens on the socket, or if it does not provide quorum. */
export function watchQuorum({ socket: path, onChange }: QuorumOptions): Promise<QuorumWatch> {
  return new Promise((resolve, reject) => {
    let last: QuorumState | undefined
    let wanted = true
    const socket = connectTrusted({ path }, () => socket.write('{"do":"watch"}\n'))
    const closed = new Promise<void>(done => socket.once('close', () => done()))

    function close(): Promise<void> {
      wanted = false
      socket.destroy()
      return closed
    }

    function report(state: QuorumState): void {
      if (!wanted || JSON.stringify(state) === JSON.stringify(last)) return
      last = state
      onChange(state)
    }

    socket.on('close', () => {
      if (last) report({ ...last, quorate: false })
      reject(new GroupError('the node closed the connection'))
    })
    const lines = createInterface({ input: socket }).on('error', reject)
    lines.on('line', text => {
      const { error, quorate, undecided, ring, members = [] } = readLine<Line>(text)
      if (error !== undefined) {
        reject(new GroupError(error))
        socket.destroy()
      }
      // A ring whose quorum is still undecided is reported for the quorum device. It is not a loss of quorum.
      if (quorate === undefined || (undecided && last)) return
      resolve({ closed, close })
      report({ quorate, ...(ring !== undefined && { ring }), members: members.map(one => one.node) })
    })
  })
}
