import path from 'node:path'
import type { AttributesAre } from '../../../gen/cluster/messages.ts'
import { sbdNodesAfter } from '../../../gen/cluster/sbd-fencing.ts'
import type { NodeId } from '../../core/machine.ts'
import { mapOf, type SortedSet, setOf } from '../../core/value.ts'
import type { Listener } from '../groups/listeners.ts'
import { every } from '../host/clock.ts'
import { replaceFile } from '../host/files.ts'
import { readText } from '../host/state-file.ts'
import type { ResourceContext } from './context.ts'

interface SbdNodes extends Listener {
  /** The nodes that ran sbd when this node last saw them. */
  readonly known: () => SortedSet<NodeId>
  readonly close: () => void
}

interface Attributes {
  readonly members: () => Iterable<NodeId>
  readonly setOwn: (name: string, value: string | null) => void
}

const attribute = '#sbd'
const pollMs = 2000

/** Announces this node's sbd, and stores the announcements of all nodes, for `spec/cluster/sbd-fencing.mu`. */
export function sbdNodes(folder: string, { system, log }: ResourceContext, { members, setOwn }: Attributes): SbdNodes {
  const { sbdRuns, files, clock } = system
  const file = path.join(folder, 'sbd-nodes.json')
  let known = load()
  let stored = known.items.join()
  const announce = (): void => sbdRuns && setOwn(attribute, sbdRuns() ? 'running' : null)

  /** Without the list, no node is fenced by sbd until it has been seen again. */
  function load(): SortedSet<NodeId> {
    try {
      return setOf((JSON.parse(readText(files, file) ?? '[]') as NodeId[]).filter(Number.isSafeInteger))
    } catch (error) {
      log('fencing', `${file} is unreadable: ${(error as Error).message}`, 'warning')
      return setOf([])
    }
  }

  function note({ written }: AttributesAre): void {
    // `written` omits the members that have no attribute.
    const announced = [...members()].map(id => [id, written.get(id)?.has(attribute) === true] as const)
    known = sbdNodesAfter(known, mapOf(announced))
    if (known.items.join() === stored) return
    try {
      replaceFile(files, file, JSON.stringify(known.items))
      stored = known.items.join()
    } catch (error) {
      log('fencing', `cannot update ${file}: ${(error as Error).message}`, 'warning')
      // An older list might name a node that has stopped its sbd.
      files.remove?.(file)
      stored = ''
    }
  }

  return {
    handlerFor: kind =>
      kind === 'AttributesAre' ? signal => note(signal as AttributesAre) : kind === 'Regular' ? announce : undefined,
    known: () => known,
    close: sbdRuns ? every(clock, pollMs, announce) : () => undefined,
  }
}
