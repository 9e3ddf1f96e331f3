import type { AttributesChanged, Departing } from '../../../../gen/cluster/messages.ts'
import { sbdIdsAttribute } from '../../../../gen/cluster/previous-release.ts'
import { announcesSbd, lastSeen, type SbdDaemon, sbdNodesAfter } from '../../../../gen/cluster/sbd-fencing.ts'
import { tags } from '../../../../gen/tags.ts'
import type { Named, NodeId } from '../../../core/machine.ts'
import { mapOf, type SortedMap, type SortedSet, setOf } from '../../../core/value.ts'
import { defaultIoTimeout } from '../../../formats/sbd.ts'
import type { Listener } from '../../groups/listeners.ts'
import { every } from '../../host/clock.ts'
import { sbdDaemonOf } from '../agents/sbd.ts'
import type { ResourceContext } from '../context.ts'
import type { Records } from '../records/records.ts'

interface SbdNodes extends Listener {
  readonly lastSeen: (node: NodeId) => SortedSet<SbdDaemon>
  readonly close: () => void
}

interface Attributes {
  readonly members: () => Iterable<NodeId>
  readonly setOwn: (name: string, value: string | null) => void
}

type Known = SortedMap<NodeId, SbdDaemon>

export const runsAttribute = '#sbd'
/** The nodes that a member has last seen with sbd, and their daemons, each as `ID:TEXT`. */
const daemonsAttribute = '#sbd-daemons'
const pollMs = 2000

const textOf = ({ disks, ioTimeout }: SbdDaemon): string => [disks.count, ioTimeout, ...disks.uuids].join(' ')

/** Reads the result of `textOf`. Any other text stands for a daemon of which nothing more is known. */
export function daemonIn(text = ''): SbdDaemon {
  const [count, ioTimeout, ...uuids] = /^\d+ \d+\b/.test(text) ? text.split(' ') : []
  return sbdDaemonOf(Number(count ?? 0), uuids, Number(ioTimeout ?? defaultIoTimeout))
}

/** Reads the result of `daemonsOf`. An entry may be a bare id. */
const knownOf = (entries: readonly string[]): Known =>
  mapOf([...new Map(entries.map(one => one.split(':')).map(([id, text]) => [Number(id), daemonIn(text)]))])
const daemonsOf = (known: Known): string[] => known.values.map((one, i) => `${known.keys[i]}:${textOf(one)}`)

/** Announces this node's sbd, and stores the announcements of all nodes, for `spec/cluster/sbd-fencing.mu`. */
export function sbdNodes(records: Records, { system }: ResourceContext, { members, setOwn }: Attributes): SbdNodes {
  const { runningSbd, clock } = system
  /** An array with the ids, and then the daemons. */
  const file = 'sbd-nodes.json'
  function parse(text: string): Known {
    const items: unknown[] = JSON.parse(text)
    return knownOf(items.map(String).filter(one => /^\d+(:|$)/.test(one)))
  }
  const print = (): string => JSON.stringify([...known.keys, ...daemonsOf(known)])
  let known: Known = records.load(file, parse, 'no node is fenced by sbd until it has been seen again') ?? mapOf([])
  let stored = print()
  let memories: SortedMap<NodeId, Known> = mapOf([])
  let leavesResources = false

  function announce(): void {
    const own = runningSbd?.()
    setOwn(daemonsAttribute, daemonsOf(known).join() || null)
    setOwn(sbdIdsAttribute, known.keys.join() || null)
    setOwn(runsAttribute, own && announcesSbd(leavesResources) ? textOf(own) : null)
  }

  function note({ written }: AttributesChanged): void {
    // `written` omits the members that have no attribute.
    const listOf = (id: NodeId, name: string): string[] => written.get(id)?.get(name)?.exact.split(',') ?? []
    const ids = [...members()]
    memories = mapOf(ids.map(id => [id, knownOf(listOf(id, daemonsAttribute))]))
    const announced = ids.flatMap(id => listOf(id, runsAttribute).map(text => [id, daemonIn(text)] as const))
    known = sbdNodesAfter(known, setOf(ids), mapOf(announced))
    if (print() === stored) return
    clock.soon(announce)
    stored = print()
    records.write(file, stored)
  }

  const signalHandlers: Readonly<Record<string, (signal: Named) => void>> = {
    [tags.AttributesChanged]: signal => note(signal as AttributesChanged),
    Regular: announce,
    StateSetAside: () => {
      known = mapOf([])
      announce()
    },
    Departing: signal => {
      leavesResources = !(signal as Departing).vacant
      announce()
    },
  }
  return {
    handlerFor: kind => signalHandlers[kind],
    lastSeen: node => lastSeen(node, known, memories),
    close: runningSbd ? every(clock, pollMs, announce) : () => undefined,
  }
}
