import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { Evs } from '../../../gen/totem/evs.ts'
import type { AnyMachine } from '../../core/machine.ts'
import type { NodeState, Stack } from '../../core/stack.ts'
import { List } from '../../core/value.ts'
import { usually } from '../../testing/random.ts'
import type { Files } from './files.ts'
import { PortError } from './host.ts'
import { openStore, StoreError } from './store.ts'

const lines = { name: 'lines', durable: true, shape: { kind: 'list', of: { kind: 'text' } } }
const stack: Stack = { name: 'Large', machines: [{ ...Evs, state: [lines] } as unknown as AnyMachine] }
const stateOf = (items: readonly string[]) => [{ lines: new List(items) }] as unknown as NodeState
const large = Array.from({ length: 100 }, (_, i) => `${i} é `.padEnd(700, 'x'))

/** Its power fails in the middle of a call, after `calls` whole ones. Renames since the last sync of the folder may be undone. */
function memoryDisk() {
  let named = new Map<string, { text: string }>()
  let synced = new Map(named)
  const disk = { calls: Number.POSITIVE_INFINITY, written: 0, files: {} as Files, named: () => named, losePower }
  function losePower(undo: boolean): void {
    if (undo) named = new Map(synced)
    disk.calls = Number.POSITIVE_INFINITY
  }
  function call(): void {
    if (disk.calls-- <= 0) throw new Error('no power')
  }
  function write(name: string, text: string, behind: boolean): void {
    const file = named.get(name) ?? { text: '' }
    named.set(name, file)
    file.text = (behind ? file.text : '') + (disk.calls > 0 ? text : text.slice(0, text.length / 2))
    disk.written += text.length
    call()
  }
  disk.files = {
    makeFolder: () => undefined,
    size: name => named.get(name)?.text.length,
    read: name => named.get(name)?.text ?? '',
    write: (name, text) => write(name, text, false),
    append: (name, text) => write(name, text, true),
    rename: (from, to) => {
      call()
      named.set(to, named.get(from) as { text: string }).delete(from)
    },
    syncFolder: () => {
      call()
      synced = new Map(named)
    },
  }
  return disk
}

const open = (files: Files) => openStore('/state', stack, 1, { files })
const linesIn = (files: Files): readonly string[] =>
  (open(files).kept.state?.[0] as { lines?: List<string> } | undefined)?.lines?.items ?? []

describe('a large state', () => {
  test('is saved with a write proportional to its change', () => {
    const disk = memoryDisk()
    const { save } = open(disk.files)
    save(stateOf(large))
    disk.written = 0
    save(stateOf(large.with(50, 'new')))
    expect(disk.written).toBeLessThan(400)
    expect(linesIn(disk.files)).toEqual(large.with(50, 'new'))
  })

  test('is the old one or the new one wherever the power fails', async () => {
    const change = fc.record({ keep: fc.constantFrom(100, 100, 100, 3), from: fc.nat(99), count: fc.nat(70) })
    const life = fc.record({ changes: fc.array(change, { maxLength: 5 }), calls: fc.nat(40), undo: fc.boolean() })
    await fc.assert(
      fc.property(fc.array(life, { maxLength: 4 }), lives => {
        const disk = memoryDisk()
        let possible: (readonly string[])[] = [[]]
        let serial = 0
        for (const { changes, calls, undo } of lives) {
          disk.calls = calls
          try {
            const { save } = open(disk.files)
            for (const { keep, from, count } of changes) {
              const now = large.slice(0, keep).map((one, i) => (i >= from && i < from + count ? serial++ + one : one))
              possible.push(now)
              save(stateOf(now))
              possible = [now]
            }
          } catch (error) {
            if (!(error instanceof PortError)) throw error
          }
          disk.losePower(undo)
        }
        expect(possible.map(String)).toContain(String(linesIn(disk.files)))
      }),
      { numRuns: usually(60) },
    )
  })

  test.each([
    ['cut short by its last change', (text: string) => text.slice(0, text.indexOf('\n') + 1)],
    ['changed', (text: string) => text.replace('new', 'now')],
    ['empty', () => ''],
  ])('is an error if its journal is %s', (_, damage) => {
    const disk = memoryDisk()
    const { save } = open(disk.files)
    for (const state of [large, large.with(0, 'new')]) save(stateOf(state))
    const journal = disk.named().get('/state/kept_1.a') as { text: string }
    journal.text = damage(journal.text)
    expect(() => open(disk.files)).toThrow(StoreError)
  })
})
