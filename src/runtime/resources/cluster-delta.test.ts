import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { type Cluster, ClusterShape } from '../../../gen/cluster/messages.ts'
import { same } from '../../core/value.ts'
import { clusterDelta, patchedCluster, patchedSource, sourceDelta } from '../../spec-loader/externs/cib-delta.ts'
import { usually } from '../../testing/random.ts'
import { decrypted } from '../../trace/encrypted.ts'
import { withEncryptedSource } from './cluster.ts'
import { changedIn, type Replacement, replacementOf } from './replacement.ts'
import { cib, clusterIn, members, trial } from './testing/cib.ts'

const parameter = (id: string, value: number): string =>
  `<instance_attributes id="${id}-p"><nvpair id="${id}-v" name="v" value="${value}"/></instance_attributes>`
const resource = (n: number, value = 0): string => {
  const primitive = `${trial(`r${n}`, parameter(`r${n}`, value))}\n`
  return n % 5 === 0 ? `<group id="g${n}">${primitive}</group>` : primitive
}
const replaced = (before: Cluster, text: string) => replacementOf(text, before, members) as Replacement

test('the resources that a change restarts are those that a comparison of all parameters finds', async () => {
  const pair = (value: number) => `<nvpair name="v" value="${value}"/>`
  const rule = '<rule score="1"><expression attribute="rack" operation="eq" value="1"/></rule>'
  const set = (content: string) => `<instance_attributes>${content}</instance_attributes>`
  const sets = ['', set(pair(0)), set(pair(1)), set(rule + pair(1)), '<instance_attributes id-ref="shared"/>']
  const textOf = ([rack = 0, shared = 0, group = 0, member = 0, start = 0, template = 0]: readonly number[]) =>
    cib(
      `<template id="t" class="ocf" provider="muster" type="Trial">${sets[template]}</template><primitive id="a" template="t"/>` +
        trial('b', `<instance_attributes id="shared">${pair(shared)}</instance_attributes>`) +
        `<group id="g">${sets[group]}${trial('c', sets[member])}</group>` +
        trial('d', `<operations><op name="start" interval="0">${sets[start]}</op></operations>`),
      `<nodes><node id="1" uname="alpha">${set(`<nvpair name="rack" value="${rack % 2}"/>`)}</node></nodes>`,
    )
  const choices = fc.array(fc.nat(4), { minLength: 6, maxLength: 6 })
  await fc.assert(
    fc.property(choices, fc.nat(5), fc.nat(4), (given, at, now) => {
      const [before, after] = [clusterIn(textOf(given)), clusterIn(textOf(given.with(at, now)))]
      expect(changedIn(before, after).items).toEqual(changedIn(before, after, new Set()).items)
    }),
    { numRuns: usually(30) },
  )
})

describe('the delta between two CIBs', () => {
  const texts = fc
    .uniqueArray(fc.tuple(fc.nat(15), fc.nat(1)), { selector: ([n]) => n })
    .map(all => cib(all.map(([n, value]) => resource(n, value)).join('')))

  test('leads to the second, and its undo back to the first', async () => {
    await fc.assert(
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
