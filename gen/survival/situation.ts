// Written by `npm run gen` from spec/survival/situation.mu. Do not edit.

import { alter, dropKeys, emptySet, first, has, indices, only, put, size, take } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedSet, maker, setOf } from '../../src/core/value.ts'
import { type Cib, CibShape, type NodeEntry } from '../policy/cib.ts'
import { isSatellite } from '../policy/unpack/nodes.ts'
import { type Block, type Value, merged, nobody, word } from '../policy/values.ts'

/** A cluster as `muster check CIB.xml` explores it: its CIB, and what is broken without the CIB knowing. */

const file = 'spec/survival/situation.mu'
const { itemAt, replaceAt } = partialOps(file)

/** An operation of a resource that fails on a node each time that it is tried. (spec/survival/situation.mu:8) */
export type Defect = Rec & { readonly name: string; readonly host: number; readonly task: string }

/** spec/survival/situation.mu:10 */
export type Situation = Rec & {
  readonly cib: Cib
  readonly defects: SortedSet<Defect>
  readonly silent: SortedSet<string>
  readonly away: SortedSet<number>
  readonly standby: SortedSet<number>
  readonly maintenance: SortedSet<number>
  readonly revoked: SortedSet<string>
  readonly outvoted: boolean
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

export const SituationShape: RecordShape = {
  kind: 'record',
  name: 'Situation',
  tag: false,
  fields: [
    { name: 'cib', shape: CibShape },
    { name: 'defects', shape: { kind: 'set', of: DefectShape } },
    { name: 'silent', shape: { kind: 'set', of: { kind: 'text' } } },
    { name: 'away', shape: { kind: 'set', of: { kind: 'int' } } },
    { name: 'standby', shape: { kind: 'set', of: { kind: 'int' } } },
    { name: 'maintenance', shape: { kind: 'set', of: { kind: 'int' } } },
    { name: 'revoked', shape: { kind: 'set', of: { kind: 'text' } } },
    { name: 'outvoted', shape: { kind: 'bool' } },
  ],
}

const Value$ = maker<Value>('text', 'truth', 'score', 'ms', 'number', 'thousandths')
const Situation$ = maker<Situation>('cib', 'defects', 'silent', 'away', 'standby', 'maintenance', 'revoked', 'outvoted')

export const yes: Value = Value$({ text: '1', truth: true, score: 1, ms: 1000, number: 1, thousandths: 1000 })

/** spec/survival/situation.mu:24 */
export function situationOf(cib: Cib): Situation {
  return Situation$({
    cib,
    defects: emptySet<Defect>(),
    silent: emptySet<string>(),
    away: emptySet<number>(),
    standby: emptySet<number>(),
    maintenance: emptySet<number>(),
    revoked: emptySet<string>(),
    outvoted: false,
  })
}

/** spec/survival/situation.mu:27 */
export function kindOf(node: NodeEntry): string {
  return isSatellite(node) ? 'remote' : word(merged(take(node.permanent, 1), nobody), '#kind', 'cluster')
}

/** Nodes on the ring; others are there when their connection is. (spec/survival/situation.mu:31) */
export function onRing(cib: Cib): SortedSet<number> {
  return setOf<number>(indices(cib.nodes).items.filter(h => kindOf(itemAt(cib.nodes, h, '31:78')) === 'cluster'))
}

/** spec/survival/situation.mu:33 */
export function members(cib: Cib): SortedSet<number> {
  return only(onRing(cib), h => isUp(itemAt(cib.nodes, h, '33:70')))
}

/** spec/survival/situation.mu:35 */
export function isUp(node: NodeEntry): boolean {
  const p = node.peer
  if (p !== null) return p.online > 0 && p.member > 0
  return false
}

/**
 * Quorum and coordinator after the membership has changed. Of two nodes each is quorate, as with corosync's `two_node`.
 * (spec/survival/situation.mu:41)
 */
export function recounted(at2: Situation): Situation {
  let at3: Situation = at2
  const up = members(at3.cib)
  const all = size(onRing(at3.cib))
  at3 = alter(at3, { cib: alter(at3.cib, { quorate: !at3.outvoted && (all === 2 || 2 * size(up) > all) }) })
  if (!has(up, at3.cib.coordinator ?? -1)) {
    at3 = alter(at3, { cib: alter(at3.cib, { coordinator: first(up) }) })
    for (const h of onRing(at3.cib).items) {
      at3 = alter(at3, {
        cib: alter(at3.cib, {
          nodes: replaceAt(
            at3.cib.nodes,
            h,
            alter(itemAt(at3.cib.nodes, h, '48:7'), {
              permanent: replaceAt(
                itemAt(at3.cib.nodes, h, '48:7').permanent,
                0,
                alter(itemAt(itemAt(at3.cib.nodes, h, '48:7').permanent, 0, '48:7'), {
                  values: put(
                    itemAt(itemAt(at3.cib.nodes, h, '48:7').permanent, 0, '48:7').values,
                    '#is_dc',
                    said(h === first(up)),
                  ),
                }),
                '48:7',
              ),
            }),
            '48:7',
          ),
        }),
      })
    }
  }
  return at3
}

/** spec/survival/situation.mu:53 */
export function said(truth: boolean): Value {
  return Value$({ text: truth ? 'true' : 'false', truth, score: null, ms: null, number: null, thousandths: null })
}

/** spec/survival/situation.mu:72 */
export function lacking(blocks: List<Block>, names: SortedSet<string>): List<Block> {
  return new List<Block>(blocks.items.map(b => alter(b, { values: dropKeys(b.values, names) })))
}

/**
 * Sets or deletes an attribute that outlasts a reboot. The first block has the built-in attributes, and always counts.
 * (spec/survival/situation.mu:75)
 */
export function flagged(given2: NodeEntry, name2: string, raised: boolean): NodeEntry {
  let node: NodeEntry = alter(given2, {
    permanent: lacking(given2.permanent, setOf<string>([name2])),
    transient: lacking(given2.transient, setOf<string>([name2])),
  })
  if (raised) {
    node = alter(node, {
      permanent: replaceAt(
        node.permanent,
        0,
        alter(itemAt(node.permanent, 0, '77:15'), {
          values: put(itemAt(node.permanent, 0, '77:15').values, name2, yes),
        }),
        '77:15',
      ),
    })
  }
  return node
}
