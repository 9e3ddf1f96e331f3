import type { AttributesChanged, Departing } from '../../../../gen/cluster/messages.ts'
import {
  agreedSbdNodes,
  announcesSbd,
  type SbdAnnouncement,
  sbdNodesAfter,
} from '../../../../gen/cluster/sbd-fencing.ts'
import { tags } from '../../../../gen/tags.ts'
import type { Named, NodeId } from '../../../core/machine.ts'
import { mapOf, rec, type SortedSet, setOf } from '../../../core/value.ts'
import type { Listener } from '../../groups/listeners.ts'
import { every } from '../../host/clock.ts'
import type { ResourceContext } from '../context.ts'
import type { Records } from '../records/records.ts'

interface SbdNodes extends Listener {
  /** The nodes that ran sbd when each member last saw them. */
  readonly agreed: () => SortedSet<NodeId>
  readonly close: () => void
}

interface Attributes {
  readonly members: () => Iterable<NodeId>
  readonly setOwn: (name: string, value: string | null) => void
}

export const runsAttribute = '#sbd'
const knownAttribute = '#sbd-nodes'
const pollMs = 2000

/** Announces this node's sbd, and stores the announcements of all nodes, for `spec/cluster/sbd-fencing.mu`. */
export function sbdNodes(records: Records, { system }: ResourceContext, { members, setOwn }: Attributes): SbdNodes {
  const { sbdRuns, clock } = system
  const file = 'sbd-nodes.json'
  const parse = (text: string): NodeId[] => JSON.parse(text).filter(Number.isSafeInteger)
  let known = setOf(records.load(file, parse, 'no node is fenced by sbd until it has been seen again') ?? [])
  let stored = known.items.join()
  let announcements: (readonly [NodeId, SbdAnnouncement])[] = []
  let leavesResources = false

  function announce(): void {
    setOwn(knownAttribute, known.items.join() || null)
    setOwn(runsAttribute, announcesSbd(sbdRuns?.() === true, leavesResources) ? 'running' : null)
  }

  function note({ written }: AttributesChanged): void {
    // `written` omits the members that have no attribute.
    announcements = [...members()].map(id => {
      const list = written.get(id)?.get(knownAttribute)?.exact.split(',').map(Number)
      return [id, rec({ runs: written.get(id)?.has(runsAttribute) === true, known: setOf(list ?? []) })]
    })
    known = sbdNodesAfter(known, mapOf(announcements.map(([id, { runs }]) => [id, runs] as const)))
    if (known.items.join() === stored) return
    clock.soon(announce)
    stored = known.items.join()
    records.write(file, JSON.stringify(known.items))
  }

  const signalHandlers: Readonly<Record<string, (signal: Named) => void>> = {
    [tags.AttributesChanged]: signal => note(signal as AttributesChanged),
    Regular: announce,
    StateSetAside: () => {
      known = setOf([])
      announce()
    },
    Departing: signal => {
      leavesResources = !(signal as Departing).vacant
      announce()
    },
  }
  return {
    handlerFor: kind => signalHandlers[kind],
    agreed: () => agreedSbdNodes(known, mapOf(announcements)),
    close: sbdRuns ? every(clock, pollMs, announce) : () => undefined,
  }
}
