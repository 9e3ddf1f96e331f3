import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { generatedFiles, isGenerated } from '../../emit/files.ts'
import { loadSpecs, packageRoot } from '../../spec-loader/load.ts'
import { driftOf, synchronise } from './gen.ts'
import { run as runTla } from './tla.ts'

const { program } = await loadSpecs()
if (!program) throw new Error('the specs have errors')
const files = generatedFiles(program)

let folder = ''
beforeEach(() => {
  folder = mkdtempSync(path.join(os.tmpdir(), 'muster-gen-'))
  vi.spyOn(process.stdout, 'write').mockReturnValue(true)
})
afterEach(() => {
  vi.restoreAllMocks()
  rmSync(folder, { recursive: true })
})

describe('muster gen', () => {
  test('gen/ is in step with spec/, and each file names its source', () => {
    expect(driftOf(path.join(packageRoot(), 'gen'), files)).toEqual([])
    expect([...files.values()].every(isGenerated)).toBe(true)
  })

  test('writes everything once, finds what was edited, missing or left over, and keeps handwritten files', () => {
    expect(synchronise(folder, files, false)).toBe(0)
    const text = readFileSync(path.join(folder, 'totem/types.ts'), 'utf8')
    expect(readFileSync(path.join(folder, 'examples/raft.ts'), 'utf8')).toContain('export const Raft')
    writeFileSync(path.join(folder, 'totem/types.ts'), `${text}// a word\n`)
    rmSync(path.join(folder, 'votequorum.md'))
    mkdirSync(path.join(folder, 'old'))
    writeFileSync(path.join(folder, 'old/gone.ts'), text)
    writeFileSync(path.join(folder, 'notes.md'), '# Notes\n')
    expect(driftOf(folder, files)).toEqual([
      { file: 'old/gone.ts', how: 'stale' },
      { file: 'totem/types.ts', how: 'changed' },
      { file: 'votequorum.md', how: 'missing' },
    ])
    expect(synchronise(folder, files, true)).toBe(1)
    expect(synchronise(folder, files, false)).toBe(0)
    expect(driftOf(folder, files)).toEqual([])
    expect(readFileSync(path.join(folder, 'notes.md'), 'utf8')).toBe('# Notes\n')
    vi.mocked(process.stdout.write).mockClear()
    expect(synchronise(folder, files, false)).toBe(0)
    expect(process.stdout.write).not.toHaveBeenCalled()
  })

  test('--tla writes a model for TLC, and reports an unknown model', async () => {
    expect(await runTla('PairSplit', folder)).toBe(0)
    expect(readFileSync(path.join(folder, 'PairSplit.tla'), 'utf8')).toContain('MODULE PairSplit')
    expect(readFileSync(path.join(folder, 'PairSplit.cfg'), 'utf8')).toContain('INVARIANT oneQuorate')
    vi.spyOn(process.stderr, 'write').mockReturnValue(true)
    expect(await runTla('NoSuch', folder)).toBe(4)
  })
})
