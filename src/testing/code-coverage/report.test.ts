import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { scratchFolder } from '../../runtime/testing/disk.ts'
import { dumpCompactor } from './dumps.ts'
import { folderTable } from './table.ts'

test('dumps lose only foreign scripts and repetitions, and one that is being written is read later', () => {
  const [raw, compacted] = [scratchFolder(), scratchFolder()]
  const script = (count: number, url = 'file:///dist/a.js') => ({ url, functions: [{ ranges: [{ count }] }] })
  const compactor = dumpCompactor({ raw, compacted, measured: '/dist' })
  writeFileSync(`${raw}/1`, JSON.stringify({ result: [script(2), script(1, 'node:fs')] }))
  writeFileSync(`${raw}/2`, '{"resu')
  compactor.sweep()
  expect(readdirSync(raw)).toEqual(['2'])
  writeFileSync(`${raw}/2`, JSON.stringify({ result: [script(30), script(0)] }))
  expect(compactor.finish()).toBe(2)
  expect(JSON.parse(readFileSync(`${compacted}/batch-0.json`, 'utf8')).result).toEqual([script(2), script(0)])
})

test('a folder has the sum of its files and subfolders', () => {
  const of = (covered: number, total: number) => ({ lines: { covered, total }, branches: { covered: 0, total: 0 } })
  const summary = {
    total: of(2, 5),
    '/src/runtime/host/a.ts': of(1, 1),
    '/src/cli/a.ts': of(1, 1),
    '/src/cli/node/a.ts': of(0, 3),
  }
  expect(folderTable(summary, '/').replace(/ +/g, ' ').split('\n').slice(1, -1)).toEqual([
    'src/cli 4 25.0 % 0 -',
    'src/runtime/host 1 100.0 % 0 -',
    'all 5 40.0 % 0 -',
  ])
})
