import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { expect, onTestFinished, test } from 'vitest'
import { realFiles } from '../../host/files.ts'
import { sbdDaemonOf } from '../agents/sbd.ts'
import { openRecords } from '../records/records.ts'
import { recordsContext } from '../testing/records.ts'
import { sbdNodes } from './sbd-nodes.ts'

test('the last announcement of a node outlasts its loss and a restart, until it returns without sbd', () => {
  const folder = mkdtempSync(`${tmpdir()}/muster-sbd-`)
  onTestFinished(() => rmSync(folder, { recursive: true }))
  /** Starts a node, which sees one ring. */
  function knownAfter(members: number[], withSbd: number[], lists: Record<number, string> = {}) {
    const context = recordsContext(realFiles)
    const nodes = sbdNodes(openRecords(folder, context), context, { members: () => members, setOwn: () => {} })
    const written = new Map(withSbd.map(id => [id, new Map([['#sbd', { exact: 'running' }]])]))
    for (const [id, exact] of Object.entries(lists)) written.get(Number(id))?.set('#sbd-daemons', { exact })
    nodes.handlerFor('AttributesAre')?.({ written } as never)
    return [1, 2, 3].filter(id => nodes.lastSeen(id).size > 0)
  }
  expect(knownAfter([1, 2, 3], [1, 2])).toEqual([1, 2])
  expect(knownAfter([1], [1], { 1: '1,2' })).toEqual([1, 2])
  // Node 3 has seen node 2 without sbd. A member without a list vouches for no absent node.
  expect(knownAfter([1, 3], [1, 3], { 1: '1,2,3', 3: '1,3' })).toEqual([1, 3])
  expect(knownAfter([1, 3], [1, 3], { 1: '1,2,3' })).toEqual([1, 3])
  expect(knownAfter([1, 3], [1, 3], { 1: '1,2,3', 3: '1,2,3' })).toEqual([1, 2, 3])
  expect(knownAfter([1, 2, 3], [1])).toEqual([1])
  writeFileSync(`${folder}/sbd-nodes.json`, '{')
  expect(knownAfter([2], [])).toEqual([])
})

test('the disks of a lost node are remembered across a restart, beside what each member has seen', () => {
  const folder = mkdtempSync(`${tmpdir()}/muster-sbd-`)
  onTestFinished(() => rmSync(folder, { recursive: true }))
  function start(attributes: Record<number, Record<string, string>>) {
    const context = recordsContext(realFiles)
    const members = () => Object.keys(attributes).map(Number)
    const nodes = sbdNodes(openRecords(folder, context), context, { members, setOwn: () => {} })
    const valuesOf = (id: number) =>
      Object.entries(attributes[id] ?? {}).map(([name, exact]) => [name, { exact }] as const)
    nodes.handlerFor('AttributesAre')?.({ written: new Map(members().map(id => [id, new Map(valuesOf(id))])) } as never)
    return nodes.lastSeen(2).items
  }
  // The list of 0.7.0 has only ids.
  writeFileSync(`${folder}/sbd-nodes.json`, '[1,2]')
  expect(start({ 1: { '#sbd-daemons': '2:0 3' } })).toEqual([sbdDaemonOf(0, [], 3)])
  start({ 1: {}, 2: { '#sbd': '1 10 a' } })
  const other = { '#sbd-daemons': '2:1 3 b' }
  expect(start({ 3: other })).toEqual([sbdDaemonOf(1, ['a'], 10), sbdDaemonOf(1, ['b'], 3)])
})
