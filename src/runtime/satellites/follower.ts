import type { Named, NodeId } from '../../core/machine.ts'
import type { Json } from '../../trace/values.ts'
import type { Listener } from '../groups/listeners.ts'
import { ringName } from '../ring/ring-name.ts'

/** Follows what a satellite says of its parent: for the log, for `muster status`, and for clients that miss something. */
export interface Follower extends Listener {
  readonly status: () => { readonly [name: string]: Json }
  /** This client has to do with groups. */
  readonly has: (client: number) => void
  readonly gone: (client: number) => void
}

interface Attached {
  readonly parent: NodeId
}
interface Regular {
  readonly ring: { readonly rep: NodeId; readonly seq: number }
  readonly members: Iterable<NodeId>
}

export function createFollower(
  log: (event: string, text: string) => void,
  tell: (client: number, line: string) => void,
): Follower {
  const clients = new Set<number>()
  let parent: NodeId | undefined
  let ring: { readonly ring: string; readonly members: readonly NodeId[] } | undefined

  const hearing: Readonly<Record<string, (signal: Named) => void>> = {
    Attached: signal => {
      parent = (signal as unknown as Attached).parent
      log('attached', `node ${parent} is the parent now`)
    },
    Detached: () => {
      log('detached', `node ${parent} is no longer the parent`)
      parent = undefined
    },
    Missed: () => {
      log('missed', 'messages were lost: no parent still had them')
      for (const client of clients) tell(client, '{"event":"missed"}')
    },
    Regular: signal => {
      const now = signal as unknown as Regular
      ring = { ring: ringName(now.ring), members: [...now.members] }
    },
  }
  return {
    hears: kind => hearing[kind],
    // Only a quorate parent keeps a satellite.
    status: () => ({
      satellite: true,
      quorate: parent !== undefined,
      ...(parent !== undefined && { parent }),
      ...ring,
    }),
    has: client => void clients.add(client),
    gone: client => void clients.delete(client),
  }
}
