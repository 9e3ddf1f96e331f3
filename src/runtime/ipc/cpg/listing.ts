import type { Process } from '../../../../gen/groups/cpg.ts'
import type { Handler } from '../library.ts'
import { message, type Request } from '../wire.ts'
import { addresses, groupAt, groupField, maxMembers, requests, responses } from './messages.ts'

const kinds = { namesOnly: 1, oneGroup: 2 } as const
/** The limit for one client. Each iterator holds a copy of the list. */
const maxIterators = 64

/** cpg_membership_get(3) and cpg_iteration_initialize(3), for one client. */
export function listingRequests(processes: () => Iterable<Process>): Record<number, Handler> {
  const iterators = new Map<bigint, Iterator<Pick<Process, 'group' | 'node' | 'pid'>>>()
  let lastHandle = 0n

  function membership(request: Request): Buffer {
    const group = groupAt(request, 16)
    const members = addresses([...processes()].filter(one => one.group === group))
    if (members.length > 6 * maxMembers) return message(responses.membership, 'TooBig', 32)
    return message(responses.membership, 'Ok', 32 + 4 * members.length, { 24: members.length / 6, 32: members })
  }

  function initialize(request: Request): Buffer {
    if (iterators.size >= maxIterators) return message(responses.iterationInitialize, 'NoMemory', 32)
    const kind = request.u32(152)
    const wanted = kind === kinds.oneGroup ? groupAt(request, 16) : undefined
    const rows = byGroup([...processes()].filter(one => wanted === undefined || one.group === wanted)).flatMap(
      ([group, members]) => (kind === kinds.namesOnly ? [{ group, node: 0, pid: 0 }] : members),
    )
    iterators.set(++lastHandle, rows.values())
    return message(responses.iterationInitialize, 'Ok', 32, { 24: lastHandle })
  }

  function next(request: Request): Buffer {
    const row = iterators.get(request.u64(16))?.next()
    if (!row || row.done) return message(responses.iterationNext, row ? 'NoSections' : 'Library', 168)
    const { group, node, pid } = row.value
    return message(responses.iterationNext, 'Ok', 168, { ...groupField(24, group), 160: node, 164: pid })
  }

  return {
    [requests.membership]: membership,
    [requests.iterationInitialize]: initialize,
    [requests.iterationNext]: next,
    [requests.iterationFinalize]: request =>
      message(responses.iterationFinalize, iterators.delete(request.u64(16)) ? 'Ok' : 'Library'),
  }
}

/** Orders as corosync-cpgtool does on corosync: groups last seen first; in each, the lowest member, then the others descending. */
function byGroup(processes: Process[]): [string, Process[]][] {
  const groups = new Map<string, Process[]>()
  for (const one of processes.sort((a, b) => a.node - b.node || a.pid - b.pid)) {
    const members = groups.get(one.group)
    if (members) members.splice(1, 0, one)
    else groups.set(one.group, [one])
  }
  return [...groups].reverse()
}
