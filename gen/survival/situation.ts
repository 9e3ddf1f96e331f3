// Written by `npm run gen` from spec/survival/situation.mu. Do not edit.

import { alter, dropKeys, emptyMap, emptySet, first, has, indices, only, put, take } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, setOf } from '../../src/core/value.ts'
import { type Cib, CibShape, type NodeEntry, type Promotion, PromotionShape } from '../policy/cib.ts'
import { isSatellite } from '../policy/unpack/nodes.ts'
import { type NameValueSet, type Value, emptyContext, merged, textValue } from '../policy/values.ts'
import { type Voting, VotingShape, defaultVoting, isQuorate, settleVoting } from '../survival/quorum.ts'

/**
 * The state of a cluster that `muster check CIB.xml` explores: its CIB, and the faults that the CIB does not record.
 */

const file = 'spec/survival/situation.mu'
const { itemAt, replaceAt } = partialOps(file)

/** An operation of a resource that fails on a node every time. */
export type Defect = Rec & { readonly name: string; readonly host: number; readonly task: string }

/**
 * One state of the search. Here and in the other files, a node (`host`, `h`) is an index into the CIB's list of nodes.
 */
export type ClusterState = Rec & {
  readonly cib: Cib
  readonly voting: Voting | null
  readonly defects: SortedSet<Defect>
  /** unresponsive */ readonly silent: SortedSet<string>
  /** lostNodes */ readonly away: SortedSet<number>
  readonly permanentlyScored: SortedSet<string>
  readonly standby: SortedSet<number>
  readonly maintenance: SortedSet<number>
  readonly revoked: SortedSet<string>
  /** quorumLost */ readonly outvoted: boolean
  readonly permanentScores: SortedMap<number, List<Promotion>>
}

export const DefectShape: RecordShape = {
  kind: 'record',
  name: 'Defect',
  tag: false,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'host', shape: { kind: 'int' } },
    { name: 'task', shape: { kind: 'text' } },
  ],
}

export const ClusterStateShape: RecordShape = {
  kind: 'record',
  name: 'Situation',
  source: 'ClusterState',
  tag: false,
  fields: [
    { name: 'cib', shape: CibShape },
    { name: 'voting', shape: { kind: 'option', of: VotingShape } },
    { name: 'defects', shape: { kind: 'set', of: DefectShape } },
    { name: 'silent', source: 'unresponsive', shape: { kind: 'set', of: { kind: 'text' } } },
    { name: 'away', source: 'lostNodes', shape: { kind: 'set', of: { kind: 'int' } } },
    { name: 'permanentlyScored', shape: { kind: 'set', of: { kind: 'text' } } },
    { name: 'standby', shape: { kind: 'set', of: { kind: 'int' } } },
    { name: 'maintenance', shape: { kind: 'set', of: { kind: 'int' } } },
    { name: 'revoked', shape: { kind: 'set', of: { kind: 'text' } } },
    { name: 'outvoted', source: 'quorumLost', shape: { kind: 'bool' } },
    { name: 'permanentScores', shape: { kind: 'map', key: { kind: 'int' }, of: { kind: 'list', of: PromotionShape } } },
  ],
}

const Value$ = maker<Value>('text', 'truth', 'score', 'ms', 'number', 'thousandths')
const ClusterState$ = maker<ClusterState>(
  'cib',
  'voting',
  'defects',
  'silent',
  'away',
  'permanentlyScored',
  'standby',
  'maintenance',
  'revoked',
  'outvoted',
  'permanentScores',
)

/** The attribute value "1", which also counts as true. */
export const valueOne: Value = Value$({ text: '1', truth: true, score: 1, ms: 1000, number: 1, thousandths: 1000 })

export function stateWithoutFaults(cib: Cib): ClusterState {
  return ClusterState$({
    cib,
    voting: null,
    defects: emptySet<Defect>(),
    silent: emptySet<string>(),
    away: emptySet<number>(),
    permanentlyScored: emptySet<string>(),
    standby: emptySet<number>(),
    maintenance: emptySet<number>(),
    revoked: emptySet<string>(),
    outvoted: false,
    permanentScores: emptyMap<number, List<Promotion>>(),
  })
}

/**
 * The node's `#kind` attribute: "cluster", "remote" or "container". A satellite, which has no connection resource, counts as "remote".
 */
export function kindOf(node: NodeEntry): string {
  return isSatellite(node) ? 'remote' : textValue(merged(take(node.permanent, 1), emptyContext), '#kind', 'cluster')
}

/** The corosync nodes. Any other node is online only while its connection is. */
export function ringNodes(cib: Cib): SortedSet<number> {
  return setOf<number>(indices(cib.nodes).items.filter(h => kindOf(itemAt(cib.nodes, h, '51:81')) === 'cluster'))
}

/** The corosync nodes that are online. */
export function members(cib: Cib): SortedSet<number> {
  return only(ringNodes(cib), h => isUp(itemAt(cib.nodes, h, '54:73')))
}

export function isUp(node: NodeEntry): boolean {
  const p = node.peer
  if (p !== null) return p.online > 0 && p.member > 0
  return false
}

/** Recomputes quorum and the DC after a membership change. */
export function updateQuorumAndDc(cluster: ClusterState): ClusterState {
  let cluster2: ClusterState = cluster
  const up = members(cluster2.cib)
  const voting = cluster2.voting ?? defaultVoting(ringNodes(cluster2.cib))
  if (cluster2.voting !== null) {
    cluster2 = alter(cluster2, { voting: settleVoting(voting, up) })
  }
  cluster2 = alter(cluster2, { cib: alter(cluster2.cib, { quorate: !cluster2.outvoted && isQuorate(voting, up) }) })
  if (!has(up, cluster2.cib.coordinator ?? -1)) {
    cluster2 = alter(cluster2, { cib: alter(cluster2.cib, { coordinator: first(up) }) })
    for (const h of ringNodes(cluster2.cib).items) {
      cluster2 = alter(cluster2, {
        cib: alter(cluster2.cib, {
          nodes: replaceAt(
            cluster2.cib.nodes,
            h,
            alter(itemAt(cluster2.cib.nodes, h, '71:9'), {
              permanent: replaceAt(
                itemAt(cluster2.cib.nodes, h, '71:9').permanent,
                0,
                alter(itemAt(itemAt(cluster2.cib.nodes, h, '71:9').permanent, 0, '71:9'), {
                  values: put(
                    itemAt(itemAt(cluster2.cib.nodes, h, '71:9').permanent, 0, '71:9').values,
                    '#is_dc',
                    booleanValue(h === first(up)),
                  ),
                }),
                '71:9',
              ),
            }),
            '71:9',
          ),
        }),
      })
    }
  }
  return cluster2
}

export function booleanValue(truth: boolean): Value {
  return Value$({ text: truth ? 'true' : 'false', truth, score: null, ms: null, number: null, thousandths: null })
}

export function withoutAttributes(blocks: List<NameValueSet>, names: SortedSet<string>): List<NameValueSet> {
  return new List<NameValueSet>(blocks.items.map(b => alter(b, { values: dropKeys(b.values, names) })))
}

/**
 * Sets or deletes a permanent node attribute. It is set in the first nvpair set, which has the built-in attributes and always applies.
 */
export function withNodeFlag(given2: NodeEntry, name2: string, isSet: boolean): NodeEntry {
  let node: NodeEntry = alter(given2, {
    permanent: withoutAttributes(given2.permanent, setOf<string>([name2])),
    transient: withoutAttributes(given2.transient, setOf<string>([name2])),
  })
  if (isSet) {
    node = alter(node, {
      permanent: replaceAt(
        node.permanent,
        0,
        alter(itemAt(node.permanent, 0, '104:14'), {
          values: put(itemAt(node.permanent, 0, '104:14').values, name2, valueOne),
        }),
        '104:14',
      ),
    })
  }
  return node
}
