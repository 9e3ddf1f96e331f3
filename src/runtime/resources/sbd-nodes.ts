import path from 'node:path'
import type { AttributesChanged, Departing } from '../../../gen/cluster/messages.ts'
import { agreedSbdNodes, announcesSbd, type SbdAnnouncement, sbdNodesAfter } from '../../../gen/cluster/sbd-fencing.ts'
import { tags } from '../../../gen/tags.ts'
import type { Named, NodeId } from '../../core/machine.ts'
import { mapOf, rec, type SortedSet, setOf } from '../../core/value.ts'
import type { Listener } from '../groups/listeners.ts'
import { every } from '../host/clock.ts'
import { type FileWork, replacing } from '../host/file-work.ts'
import { readText } from '../host/state-file.ts'
import type { ResourceContext } from './context.ts'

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
export function sbdNodes(
  folder: string,
  { system, log, writer }: ResourceContext,
  { members, setOwn }: Attributes,
): SbdNodes {
  const { sbdRuns, files, clock } = system
  const file = path.join(folder, 'sbd-nodes.json')
  let known = load()
  let stored: string | undefined = known.items.join()
  let announcements: (readonly [NodeId, SbdAnnouncement])[] = []
  let leavesResources = false

  function announce(): void {
    setOwn(knownAttribute, known.items.join() || null)
    setOwn(runsAttribute, announcesSbd(sbdRuns?.() === true, leavesResources) ? 'running' : null)
  }

  /** Without the list, no node is fenced by sbd until it has been seen again. */
  function load(): SortedSet<NodeId> {
    try {
      return setOf((JSON.parse(readText(files, file) ?? '[]') as NodeId[]).filter(Number.isSafeInteger))
    } catch (error) {
      log('fencing', `${file} is unreadable: ${(error as Error).message}`, 'warning')
      return setOf([])
    }
  }

  function note({ written }: AttributesChanged): void {
    // `written` omits the members that have no attribute.
    announcements = [...members()].map(id => {
      const list = written.get(id)?.get(knownAttribute)?.exact.split(',').map(Number)
      return [id, rec({ runs: written.get(id)?.has(runsAttribute) === true, known: list ? setOf(list) : null })]
    })
    known = sbdNodesAfter(known, mapOf(announcements.map(([id, { runs }]) => [id, runs] as const)))
    if (known.items.join() === stored) return
    clock.soon(announce)
    stored = known.items.join()
    writer.update(file, saving, error => {
      log('fencing', `cannot update ${file}: ${error.message}`, 'warning')
      stored = undefined
    })
  }

  function* saving(): FileWork {
    // An older list might name a node that has stopped its sbd, so it must not outlast a slow or failed write.
    yield ['remove', file]
    yield* replacing(file, JSON.stringify(known.items))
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
