import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { expect, onTestFinished, test } from 'vitest'
import { realFiles } from '../host/files.ts'
import { sbdNodes } from './sbd-nodes.ts'

test('the last announcement of a node outlasts its loss and a restart, until it returns without sbd', () => {
  const folder = mkdtempSync(`${tmpdir()}/muster-sbd-`)
  onTestFinished(() => rmSync(folder, { recursive: true }))
  /** Starts a node, which sees one ring. */
  function knownAfter(members: number[], withSbd: number[]) {
    const context = { system: { files: realFiles }, log: () => {} }
    const nodes = sbdNodes(folder, context as never, { members: () => members, setOwn: () => {} })
    const written = new Map(withSbd.map(id => [id, new Map([['#sbd', {}]])]))
    nodes.handlerFor('AttributesAre')?.({ written } as never)
    return nodes.known().items
  }
  expect(knownAfter([1, 2, 3], [1, 2])).toEqual([1, 2])
  expect(knownAfter([1], [1])).toEqual([1, 2])
  expect(knownAfter([1, 2], [1])).toEqual([1])
  writeFileSync(`${folder}/sbd-nodes.json`, '{')
  expect(knownAfter([2], [])).toEqual([])
})
