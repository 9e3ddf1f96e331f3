import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { expect, onTestFinished, test } from 'vitest'
import { realFiles } from '../../host/files.ts'
import { salvage } from './lost-state.ts'

function folderWith(...names) {
  const folder = mkdtempSync(`${tmpdir()}/muster-`)
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const name of names) writeFileSync(`${folder}/${name}`, name, { mode: 0o600 })
  return folder
}

test.each([
  [[], false],
  [['kept_1', 'current-cib.xml'], false],
  [['kept_1.reserve-1'], true],
  [['active-resources.json'], true],
])('a folder with %j is damaged: %s', (names, damaged) => {
  expect(salvage(realFiles, folderWith(...names), 1, () => {}).isDamaged()).toBe(damaged)
})

test('a node that gets its old id back does not return to its old state', () => {
  const folder = folderWith('kept_1', 'current-cib.xml')
  salvage(realFiles, folder, 11, () => {})
  writeFileSync(`${folder}/current-cib.xml`, 'newer')
  salvage(realFiles, folder, 1, () => {})
  expect(realFiles.size(`${folder}/kept_1`)).toBeUndefined()
  expect(readFileSync(`${folder}/kept_1.outdated-1`, 'utf8')).toBe('kept_1')
  expect(readFileSync(`${folder}/recovered-cib-2.xml`, 'utf8')).toBe('newer')
})
