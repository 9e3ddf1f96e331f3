import fs, { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { describe, expect, test, vi } from 'vitest'
import { longestLine } from '../../trace/format.ts'
import { segmentsIn, segmentText } from '../../trace/segments.ts'
import { failing, replaceCalls, scratchFolder } from '../testing/disk.ts'
import { segmentFiles } from './segment-files.ts'
import { openTrace } from './trace-file.ts'
import { openRotating } from './trace-rotation.ts'
import { TraceStore } from './trace-store.ts'

describe('a trace file', () => {
  test('is closed again if its torn last line cannot be terminated', () => {
    const file = `${scratchFolder()}/trace`
    writeFileSync(file, '{"torn')
    const closeSync = vi.fn(fs.closeSync)
    const writeSync = vi.fn(failing('EIO'))
    replaceCalls(fs, { writeSync, closeSync })
    expect(() => openTrace(file)).toThrow('the trace cannot be written: EIO')
    expect(closeSync).toHaveBeenLastCalledWith(writeSync.mock.calls[0][0])
  })

  test('with a limit must be a regular file', () => {
    expect(() => openRotating(scratchFolder(), 'hidden', 100)).toThrow('--trace-limit requires a regular file')
  })

  test('that cannot be rotated keeps its lines, and is not suspended as if the disk were full', () => {
    const file = `${scratchFolder()}/trace`
    mkdirSync(`${file}.1`)
    const trace = openRotating(file, 'hidden', 2, { now: () => 0, log: vi.fn() })
    trace.record('event')
    expect(() => trace.rotate?.(() => 'header')).toThrow('the trace cannot be rotated')
    expect(readFileSync(file, 'utf8')).toBe('event\n')
  })

  test('resumes after the operator has removed its folder to free space', () => {
    const folder = `${scratchFolder()}/traces`
    const [now, log] = [vi.fn(() => 0), vi.fn()]
    const trace = openRotating(`${folder}/trace`, 'hidden', undefined, { now, log })
    const recover = replaceCalls(fs, { writeSync: failing('ENOSPC') })
    trace.record('lost')
    recover()
    rmSync(folder, { recursive: true })
    for (const time of [4999, 5000]) {
      now.mockReturnValue(time)
      trace.rotate?.(() => 'header')
      trace.record(`event at ${time}`)
    }
    trace.close()
    expect(readFileSync(`${folder}/trace`, 'utf8')).toBe('header\nevent at 5000\n')
    expect(log.mock.calls.join()).toMatch(/is suspended.*resumes/)
  })
})

describe('a trace store', () => {
  /** Real files on a disk whose free space is given, and a clock whose timers fire only on request. */
  function recording(limit = 1e6, space = {}) {
    replaceCalls(fs.promises, { statfs: async () => ({ bsize: 4096, blocks: 0, files: 0, ...space }) })
    const folder = scratchFolder()
    const files = segmentFiles(folder, () => limit)
    const timers = new Set<() => void>()
    const after = (_: number, fire: () => void) => {
      timers.add(fire)
      return () => timers.delete(fire)
    }
    const clock = { now: () => 0, wall: () => 0, after, soon: vi.fn() }
    const store = new TraceStore({ files, clock, traceTime: clock.now, limit: () => limit, log: vi.fn() })
    const record = (line: string, header = ['header']) => store.admits(0, () => header) && store.append(line)
    const texts = () => segmentsIn(folder).map(file => segmentText(readFileSync(file)).toString())
    return { folder, files, store, timers, record, texts }
  }

  test.each([
    ['the limit of the store is too small', 10, {}],
    ['the disk is nearly full', 1e6, { blocks: 1e6, bavail: 1000 }],
    ['the disk is nearly full', 1e6, { files: 1e6, ffree: 10 }],
  ])('has a gap and leaves no empty file if %s (%d bytes, %j)', async (cause, limit, space) => {
    const { store, record, folder } = recording(limit, space)
    record('event')
    await store.close()
    expect([store.suspended, readdirSync(folder)]).toEqual([cause, []])
  })

  test('keeps the events before one that is too large to be read back', async () => {
    const { store, record, texts } = recording()
    for (const line of ['before', 'x'.repeat(longestLine / 2 + 1), 'after']) record(line)
    await store.close()
    expect([store.suspended, texts()]).toEqual(['an event is too large', ['header\nbefore\n']])
  })

  test('notices that its folder was removed, and creates it again', async () => {
    const { files, folder, texts } = recording()
    await files.begin(0)
    rmSync(folder, { recursive: true })
    await expect(files.flush(true)).rejects.toThrow('its file was removed')
    await files.abandon()
    await files.begin(1)
    await files.compress('event\n')
    await files.end()
    expect(texts()).toEqual(['event\n'])
  })

  test('does not hold up a shutdown if the disk hangs', async () => {
    const { files, store, record, timers } = recording()
    const begin = vi.spyOn(files, 'begin').mockReturnValue(new Promise(() => {}))
    record('event')
    const closed = store.close()
    await new Promise(setImmediate)
    expect(begin).toHaveBeenCalled()
    for (const fire of timers) fire()
    await expect(closed).resolves.toBeUndefined()
  })
})
