import fs, { readFileSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import { expect, test, vi } from 'vitest'
import { failing, replaceCalls, scratchFolder } from '../testing/disk.ts'
import { withChecksum } from './checksum.ts'
import { freeBytes, isNoSpace, realFiles } from './files.ts'
import { MisfitError, openStore, type StoreOptions } from './store.ts'

const stackOf = (kind: string) =>
  ({
    name: 'One',
    machines: [{ name: 'Counter', state: [{ name: 'count', shape: { kind }, durable: true }] }],
  }) as never

/** A state folder in which node 1 has stored the count 7. */
function stored(first: StoreOptions = {}) {
  const folder = scratchFolder()
  const open = (options: StoreOptions = {}, kind = 'int') => openStore(folder, stackOf(kind), 1, options)
  const { save, file } = open(first)
  save([{ count: 7 }] as never)
  return { open, file, text: () => readFileSync(file, 'utf8') }
}

test('a state folder that cannot be made is named in the refusal', () => {
  const folder = `${stored().file}/below`
  expect(() => openStore(folder, stackOf('int'), 1)).toThrow(`${folder}: cannot be made`)
})

test('the state of another spec is refused and left as it is, even by a node that may rejoin without its state', () => {
  const { open, text } = stored()
  const before = text()
  const onDamage = vi.fn()
  expect(() => open({ onDamage }, 'bool')).toThrow(/was stored by another spec: Counter.count/)
  expect(() => open({ onDamage, adapt: () => 'it has resources' })).toThrow(MisfitError)
  expect(text()).toBe(before)
  expect(onDamage).not.toHaveBeenCalled()
})

test('the state file of a later release is not taken for a damaged one', () => {
  const { open, file, text } = stored()
  const later = withChecksum('{"muster":"kept","version":3,"node":1}')
  writeFileSync(file, later)
  expect(() => open({ onDamage: vi.fn() })).toThrow('is of version 3')
  expect(text()).toBe(later)
})

test('a damaged file that cannot be set aside is not overwritten', () => {
  const { open, file, text } = stored()
  writeFileSync(file, 'torn')
  expect(() => open({ onDamage: vi.fn(), files: { ...realFiles, rename: failing('EROFS') } })).toThrow(
    /is damaged.*cannot be renamed: EROFS/,
  )
  expect(text()).toBe('torn')
})

test('a second damage preserves the files of the first, with their journal', () => {
  const { open, file } = stored()
  for (const text of ['first', 'second']) {
    for (const name of [file, `${file}.a`]) writeFileSync(name, text)
    expect(open({ onDamage: vi.fn() }).kept).toEqual({ incarnation: 0 })
  }
  expect(['', '.a', '-2', '-2.a'].map(end => readFileSync(`${file}.damaged${end}`, 'utf8'))).toEqual([
    'first',
    'first',
    'second',
    'second',
  ])
})

test('a node whose reserve is damaged keeps its state file, and warns once', () => {
  const { open, file } = stored({ reserveBytes: 1024 })
  for (const copy of [1, 2]) writeFileSync(`${file}.reserve-${copy}`, 'torn')
  const onDamage = vi.fn()
  for (const _ of [1, 2]) expect(open({ onDamage }).kept.state).toMatchObject([{ count: 7 }])
  expect(onDamage.mock.calls).toEqual([
    [expect.stringContaining('may lack changes that were made while the disk was full')],
  ])
})

test('a failed save may be tried again', () => {
  const { open } = stored()
  const write = vi.fn(realFiles.write)
  const store = open({ files: { ...realFiles, write } })
  write.mockImplementationOnce(failing('EIO'))
  expect(() => store.save([{ count: 8 }] as never)).toThrow('the state cannot be saved: EIO')
  store.save([{ count: 9 }] as never)
  expect(open().kept.state).toMatchObject([{ count: 9 }])
})

test('a disk is full without inodes or quota, but not for lack of a limit', () => {
  const statfsSync = vi.fn()
  replaceCalls(fs, { statfsSync })
  statfsSync.mockReturnValue({ bsize: 4096, blocks: 99, bfree: 99, bavail: 99, files: 10, ffree: 1 })
  expect(freeBytes('state')).toBe(0)
  statfsSync.mockReturnValue({ bsize: 4096, blocks: 0, bfree: 0, bavail: 0, files: 0, ffree: 0 })
  expect(freeBytes('state')).toBe(Infinity)
  expect(isNoSpace({ errno: -os.constants.errno.EDQUOT })).toBe(true)
})
