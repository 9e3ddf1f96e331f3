// Written by `npm run gen` from spec/cluster/scenarios/joining.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import { emptySet, mapValues } from '../../../src/core/ops.ts'
import { type SortedMap, maker, mapOf, setOf } from '../../../src/core/value.ts'
import type { NodeName, NodelistFile } from '../../cluster/identity.ts'
import { trialNode, value } from '../../cluster/models/cibs.ts'
import { nextRing } from '../../cluster/models/scripted.ts'
import type { Listing, Roster, Snapshot } from '../../cluster/nodelist.ts'
import type { Home } from '../../cluster/provenance.ts'
import type { Description } from '../../cluster/replication/introductions.ts'

/** How one node describes its state folder, and whom it admits. The scenarios play the host and another member. */

const Home$ = maker<Home>('name', 'keys', 'nodes', 'firstCib')
const Roster$ = maker<Roster>('quorate', 'started', 'names', 'gone', 'active')
const NodeName$ = maker<NodeName>('name', 'key', 'id', 'unnamed', 'satellite')
const NodelistFile$ = maker<NodelistFile>('version', 'dynamic', 'names')
const Description$ = maker<Description>('file', 'home', 'cluster', 'named', 'damaged')
const Listing$ = maker<Listing>('dynamic', 'version', 'ids')
const Snapshot$ = maker<Snapshot>('ring', 'listing', 'delisted', 'entry')

export const shop: Home = Home$({ name: 'shop', keys: setOf<string>(['key']), nodes: '1', firstCib: 'first' })

export const started: Roster = Roster$({
  quorate: true,
  started: true,
  names: mapOf<NodeId, string>([[1, 'a']]),
  gone: emptySet<NodeId>(),
  active: setOf<NodeId>([1]),
})

/** spec/cluster/scenarios/joining.mu:15 */
export function listing(names: SortedMap<NodeId, string>): NodelistFile {
  return NodelistFile$({
    version: 1,
    dynamic: false,
    names: mapValues(
      names,
      name2 => NodeName$({ name: name2, key: name2, id: value(name2, null, null), unnamed: false, satellite: false }),
    ),
  })
}

/** spec/cluster/scenarios/joining.mu:21 */
export function living(home: Home): Description {
  return Description$({
    file: listing(mapOf<NodeId, string>([[1, 'a']])),
    home,
    cluster: 'id',
    named: 'shop',
    damaged: false,
  })
}

/** spec/cluster/scenarios/joining.mu:86 */
export function listed(name2: string): Snapshot {
  return Snapshot$({
    ring: nextRing,
    listing: Listing$({ dynamic: true, version: 1, ids: setOf<NodeId>([1, 2]) }),
    delisted: emptySet<NodeId>(),
    entry: trialNode(name2),
  })
}
