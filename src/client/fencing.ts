import { GroupError } from './connection.ts'
import type { ViewsEvent } from './view-events.ts'

export interface FencingWatch {
  readonly note: (event: ViewsEvent) => void
  readonly fenced: (nodes: readonly number[]) => Promise<void>
  /** Rejects the waits, now and from now on. */
  readonly close: () => void
}

interface Wait {
  readonly nodes: Set<number>
  readonly resolve: () => void
  readonly reject: (why: Error) => void
}

/** Follows a group's events, for the nodes whose former process can no longer act unawares. */
export function watchFencing(): FencingWatch {
  const waits = new Set<Wait>()
  let ring: readonly number[] | undefined
  let harmless = new Set<number>()
  let isClosed = false

  function settle(): void {
    for (const wait of waits) {
      for (const node of harmless) wait.nodes.delete(node)
      if (wait.nodes.size === 0) wait.resolve()
      else if (isClosed) wait.reject(new GroupError('the connection has closed'))
      else continue
      waits.delete(wait)
    }
  }

  return {
    note: event => {
      if (event.event === 'nodes') [ring, harmless] = [event.members, new Set()]
      if (event.event !== 'view' && event.event !== 'quorum') return
      // A node that has returned installs the same view, so its former process is disconnected or evicted.
      const present = event.event === 'view' ? (ring ?? event.members.map(one => one.node)) : []
      for (const node of [...present, ...(event.down ?? [])]) harmless.add(node)
      settle()
    },
    fenced: nodes =>
      new Promise((resolve, reject) => {
        waits.add({ nodes: new Set(nodes), resolve, reject })
        settle()
      }),
    close: () => {
      isClosed = true
      settle()
    },
  }
}
