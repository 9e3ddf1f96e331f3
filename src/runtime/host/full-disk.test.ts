import fs, { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { syncBuiltinESMExports } from 'node:module'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { check } from '../../lang/check.ts'
import { interpretMachine } from '../../lang/interpret/machine.ts'
import { createHost, PortError } from './host.ts'
import type { Ports } from './ports.ts'
import { openTrace } from './trace-file.ts'

/** The free space in bytes. The disk accepts that much of a write, and refuses the next one. */
const disk = { room: 0 }
const { writeSync } = fs
beforeAll(() => {
  const write = (handle: number, bytes: Uint8Array, from = 0) => {
    if (disk.room === 0) throw new Error('ENOSPC: no space left on device, write')
    const size = Math.min(disk.room, bytes.length - from)
    disk.room -= size
    return writeSync(handle, bytes, from, size)
  }
  // Compiled modules import these functions from Node, so the ES module exports must be updated too.
  fs.writeSync = write as typeof writeSync
  syncBuiltinESMExports()
})
afterAll(() => {
  fs.writeSync = writeSync
  syncBuiltinESMExports()
})

const folder = mkdtempSync(path.join(tmpdir(), 'muster-full-'))
afterAll(() => rmSync(folder, { recursive: true }))
beforeEach(() => {
  disk.room = 20
})

test('a line for which the disk has no room is not in the trace, not even in part', () => {
  const file = path.join(folder, 't.jsonl')
  const trace = openTrace(file)
  trace.record('{"a":1}')
  expect(() => trace.record('{"b":"äöü and more"}')).toThrow(PortError)
  expect(readFileSync(file, 'utf8')).toBe('{"a":1}\n')
  disk.room = 100
  trace.record('{"c":3}')
  trace.close()
  expect(readFileSync(file, 'utf8')).toBe('{"a":1}\n{"c":3}\n')
})

test('a node whose trace has no room for its first or last line halts, and says why', () => {
  const { program } = check([{ module: 'm', file: 'm.mu', text: 'machine M { state { x: int = 0 } }\n' }])
  const typed = program?.modules.get('m')?.machines[0]
  if (!program || !typed) throw new Error('no machine')
  const node = {
    stack: { name: 'S', machines: [interpretMachine(typed, program)] },
    self: 1,
    contexts: [{ self: 1, config: {} }],
  }
  const hostOf = (name: string) => {
    const said: string[] = []
    const { record } = openTrace(path.join(folder, name))
    const ports = { record, now: () => 0, save: () => undefined, observe: () => undefined } as unknown as Ports
    const host = createHost(node, ports, { incarnation: 0, changes: false, onHalt: why => said.push(why.message) })
    return { host, said }
  }
  const whole = [expect.stringMatching(/jsonl: the trace cannot be written: ENOSPC/)]
  const first = hostOf('first.jsonl')
  first.host.start()
  expect(first.said).toEqual(whole)

  disk.room = 10_000
  const last = hostOf('last.jsonl')
  last.host.start()
  disk.room = 5
  last.host.stop(true)
  expect(last.said).toEqual(whole)
  expect(last.host.halted()).toBeInstanceOf(PortError)
})
