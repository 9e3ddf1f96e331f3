import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { expect, onTestFinished, test } from 'vitest'
import { realFiles } from '../../host/files.ts'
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
    const written = new Map(withSbd.map(id => [id, new Map([['#sbd', {}]])]))
    for (const [id, exact] of Object.entries(lists)) written.get(Number(id))?.set('#sbd-nodes', { exact })
    nodes.handlerFor('AttributesAre')?.({ written } as never)
    return nodes.agreed().items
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
