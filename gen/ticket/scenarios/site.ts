// Written by `npm run gen` from spec/ticket/scenarios/site.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import { type SortedMap, maker, mapOf, setOf } from '../../../src/core/value.ts'
import type { Bid, Offer } from '../../ticket/bids.ts'
import type { Partition } from '../../ticket/candidacy.ts'
import type { Shutdown, WriteCib } from '../../ticket/cib-writer.ts'
import type { Author } from '../../ticket/config-replication.ts'
import type { Standing } from '../../ticket/messages.ts'
import type { ClusterGrant, ClusterSurvey, StoredSettings } from '../../ticket/site-status.ts'

/** The machines between a ticket and its site. The scenarios play the ticket and the host. */

const Partition$ = maker<Partition>('members', 'configured', 'quorate', 'fencing', 'needsQuorum', 'maintenance')
const Bid$ = maker<Bid>('value', 'failback')
const Shutdown$ = maker<Shutdown>('activeHere', 'activeElsewhere', 'lastNode', 'rebooted')
const StoredSettings$ = maker<StoredSettings>(
  'bid',
  'attributes',
  'revoked',
  'revoking',
  'inUse',
  'lastOwned',
  'granted',
)
const ClusterGrant$ = maker<ClusterGrant>('remaining')
const ClusterSurvey$ = maker<ClusterSurvey>('partition', 'grant')
const WriteCib$ = maker<WriteCib>('kind', 'entry', 'owner', 'term', 'validFor', 'repeated', 'observe')
const Offer$ = maker<Offer>('value', 'failback', 'nodes')
const Standing$ = maker<Standing>('kind', 'offer', 'value', 'willing', 'principal', 'obstacle')
const Author$ = maker<Author>('site', 'folder')

export const pair: Partition = Partition$({
  members: setOf<NodeId>([1, 2]),
  configured: setOf<NodeId>([1, 2]),
  quorate: true,
  fencing: false,
  needsQuorum: true,
  maintenance: false,
})

export const five: Bid | null = Bid$({ value: 5, failback: true })

export const lastToLeave: Shutdown = Shutdown$({
  activeHere: false,
  activeElsewhere: false,
  lastNode: true,
  rebooted: false,
})

export const stored: StoredSettings = StoredSettings$({
  bid: five,
  attributes: mapOf<string, string>([['a', 'b']]),
  revoked: null,
  revoking: false,
  inUse: true,
  lastOwned: 4,
  granted: true,
})

export const withGrant: ClusterSurvey = ClusterSurvey$({ partition: pair, grant: ClusterGrant$({ remaining: 9000 }) })

export const grant: WriteCib = WriteCib$({
  kind: 'WriteCib',
  entry: 'Granted',
  owner: 1,
  term: 4,
  validFor: 9000,
  repeated: false,
  observe: false,
})

/** spec/ticket/scenarios/site.mu:16 */
export function offered(value: number, nodes: number): Standing {
  return Standing$({
    kind: 'Standing',
    offer: Offer$({ value, failback: true, nodes }),
    value: 5,
    willing: true,
    principal: true,
    obstacle: null,
  })
}

/** spec/ticket/scenarios/site.mu:239 */
export function edits(ours: number, theirs: number): SortedMap<Author, number> {
  return mapOf<Author, number>([[Author$({ site: 1, folder: '-' }), ours], [Author$({ site: 2, folder: '-' }), theirs]])
}
