import type { NodeId } from '../../core/machine.ts'
import { listed } from '../../report/check-text.ts'
import { duration } from '../duration.ts'
import type { Sign } from './episodes.ts'
import type { Happening } from './happenings.ts'

/** Formats ids as `node 3` or `nodes 1 and 2`. More than eight are only counted. */
export function nodes(ids: readonly NodeId[]): string {
  if (ids.length === 1) return `node ${ids[0]}`
  return ids.length > 8 ? `${ids.length} nodes` : `nodes ${listed(ids)}`
}

export function times(count: number): string {
  return count === 1 ? '' : count === 2 ? ', twice' : `, ${count} times`
}

/** Shortens a timestamp by its fraction and time zone. The rest is enough to find the line. */
export function clockOf(time: string): string {
  return time.replace(/^(\d{4}-\d\d-\d\d)T/, '$1 ').replace(/(\d\d:\d\d:\d\d)[.,\d]*(?:Z|[+-]\d\d:?\d\d)?$/, '$1')
}

/** Describes an event, with "it" for the node that logged it. */
export function sayWhat(what: Happening, { count, same }: Pick<Sign, 'count' | 'same'>): string {
  switch (what.kind) {
    case 'started':
      return `corosync ${what.version} starts${times(count)}`.replace('  ', ' ')
    case 'stopped':
      return `corosync exits${what.status === undefined ? '' : ` with status ${what.status}`}`
    case 'shut down':
      return what.node === undefined
        ? 'corosync is asked to stop'
        : `node ${what.node} is shut down by an administrator`
    case 'link':
      return `link ${what.link} to node ${what.node} ${what.up ? 'comes up' : 'goes down'}${times(count)}`
    case 'unlinked':
      return `no active link to node ${what.node}${times(count)}`
    case 'interface':
      return `its network interface ${what.up ? 'comes up' : 'goes down'}${times(count)}`
    case 'late':
      return `no token for ${duration(what.ms)}${times(count)}`
    case 'lost':
      return `the token is lost${what.timeout === undefined ? '' : ` after ${duration(what.timeout)}`}${times(count)}`
    case 'stalled':
      return `corosync is not scheduled for ${duration(what.ms)}${times(count)}: the host is overloaded or paused`
    case 'repeated':
      return same && same.times > 2
        ? `packet ${same.packet} is on the retransmit list ${same.times} times`
        : `packets are retransmitted${times(count)}`
    case 'deaf':
      return 'it gives up on a missing packet (FAILED TO RECEIVE)'
    case 'waits':
      return `it waits for ${what.what}`
    case 'strange':
      return `packets arrive from another cluster, or with a different authkey${times(count)}`
    case 'too big':
      return `full-size packets are dropped (MTU)${times(count)}`
    case 'quorum':
      return `quorum is ${what.has ? 'acquired' : 'lost'}`
    case 'error':
      return `corosync ${what.text}${times(count)}`
    case 'machine':
      return what.text
    default:
      return what.kind
  }
}

export function capital(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1)
}
