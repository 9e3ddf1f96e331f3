import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { type Cluster, ClusterShape } from '../../../gen/cluster.ts'
import { same } from '../../core/value.ts'
import { clusterDelta, patchedCluster, patchedSource, sourceDelta } from '../../specs/externs/cib-delta.ts'
import { usually } from '../../testing/random.ts'
import { decrypted } from '../../trace/encrypted.ts'
import { withEncryptedSource } from './cluster.ts'
import { type Replacement, replacementOf } from './replacement.ts'
import { cib, clusterIn, members, trial } from './testing/cib.ts'

const parameter = (id: string, value: number): string =>
  `<instance_attributes id="${id}-p"><nvpair id="${id}-v" name="v" value="${value}"/></instance_attributes>`
const resource = (n: number, value = 0): string => {
  const primitive = `${trial(`r${n}`, parameter(`r${n}`, value))}\n`
  return n % 5 === 0 ? `<group id="g${n}">${primitive}</group>` : primitive
}
const replaced = (before: Cluster, text: string) => replacementOf(text, before, members) as Replacement

describe('the delta between two CIBs', () => {
  const texts = fc
    .uniqueArray(fc.tuple(fc.nat(15), fc.nat(1)), { selector: ([n]) => n })
    .map(all => cib(all.map(([n, value]) => resource(n, value)).join('')))

  test('leads to the second, and its undo back to the first', () => {
    fc.assert(
      fc.property(texts, texts, (one, other) => {
        const before = withEncryptedSource(clusterIn(one))
        const after = replaced(before, other).cluster
        expect(same(patchedCluster(ClusterShape, before, clusterDelta(ClusterShape, before, after)), after)).toBe(true)
        expect(decrypted(patchedSource(after.source, sourceDelta(after.source, before.source)) ?? '')).toBe(one)
      }),
      { numRuns: usually(12) },
    )
  })

  const many = Array.from({ length: 600 }, (_, n) => resource(n))
  const before = withEncryptedSource(clusterIn(cib(many.join(''))))
  const { cluster: after, changed } = replaced(before, cib(many.with(301, resource(301, 1)).join('')))
  const delta = clusterDelta(ClusterShape, before, after)

  test('has the size of the change', () => {
    expect(changed.items).toEqual(['r301'])
    expect(delta.source.length + delta.compiled.length).toBeLessThan(before.source.length / 5)
  })

  test('fits no other CIB, and not when it is cut short', () => {
    expect(patchedCluster(ClusterShape, after, delta)).toBeUndefined()
    for (const part of ['source', 'compiled'] as const)
      expect(patchedCluster(ClusterShape, before, { ...delta, [part]: delta[part].slice(0, -4) })).toBeUndefined()
  })
})
