import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { buffer } from 'node:stream/consumers'
import * as fc from 'fast-check'
import { afterAll, afterEach, describe, expect, test, vi } from 'vitest'
import { isArchive } from './archive.ts'
import { notConfiguration, targetKind } from './detect.ts'
import { piecesOf, readNamedText, readText } from './files.ts'
import { textIn } from './text.ts'
import { xmlTextIn } from './xml-text.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-text-'))
afterAll(() => rmSync(folder, { recursive: true }))
afterEach(() => vi.unstubAllEnvs())

function saved(name: string, bytes: Uint8Array): string {
  writeFileSync(path.join(folder, name), bytes)
  return path.join(folder, name)
}

const anyText = fc.string({ unit: 'binary' }).map(text => `a${text.replace(/[\0\ufffd]/g, '')}`)
const cib = '<cib><configuration name="Müller €"/></cib>\n'

test('a text is the same in UTF-8 and in both forms of UTF-16', async () => {
  const property = fc.property(anyText, text => {
    const utf16 = (): Buffer => Buffer.from(`\ufeff${text}`, 'utf16le')
    for (const bytes of [Buffer.from(text), Buffer.from(`\ufeff${text}`), utf16(), utf16().swap16()])
      expect(textIn(bytes)).toBe(text)
  })
  await fc.assert(property, { seed: 71 })
})

test('damaged bytes give a text that has exactly these bytes, or a position', async () => {
  const property = fc.property(anyText, fc.uint8Array({ maxLength: 4 }), anyText, (before, damage, after) => {
    const bytes = Buffer.concat([Buffer.from(before), damage, Buffer.from(after)])
    let text: string
    try {
      text = textIn(bytes)
    } catch (error) {
      return void expect((error as Error).message).toMatch(/^line \d+, column \d+ is /)
    }
    expect(Buffer.from(text)).toEqual(bytes)
  })
  await fc.assert(property, { seed: 72 })
})

test('a refusal has the position and the cause', () => {
  expect(() => textIn(Buffer.from('a\r\nMüller', 'latin1'))).toThrow('line 2, column 2 is not valid UTF-8')
  expect(() => textIn(Buffer.from('\ufeffab\ud800', 'utf16le'))).toThrow('line 1, column 3 is not valid UTF-16')
  expect(() => textIn(Buffer.from(cib, 'utf16le'))).toThrow('UTF-16 without a byte order mark')
  expect(textIn(Buffer.from('a\ufffd'))).toBe('a\ufffd')
  expect(() => readNamedText(saved('a.mu', Buffer.from('ü', 'latin1')))).toThrow(/a\.mu cannot be read: line 1/)
})

test('XML is read in the encoding that it declares, and then declares UTF-8', () => {
  for (const name of ['ISO-8859-1', 'windows-1252']) {
    const text = xmlTextIn(Buffer.from(`<?xml version="1.0" encoding="${name}"?><a b="ü\x80"/>`, 'latin1'))
    expect(text).toBe(`<?xml version="1.0" encoding=${'"UTF-8"'.padEnd(name.length + 2)}?><a b="ü€"/>`)
  }
})

for (const program of ['gzip', 'bzip2', 'xz', 'zstd', 'lz4'])
  describe.skipIf(spawnSync(program, ['--help']).error)(`a file that ${program} has compressed`, () => {
    const packed = (input: string | Buffer): Buffer => execFileSync(program, ['-c'], { input })

    test('is read whole and as a stream, and recognised as a CIB without its name', async () => {
      const file = saved(`of-${program}`, packed(cib))
      expect([readText(file), String(await buffer(piecesOf(file)))]).toEqual([cib, cib])
      expect([isArchive(file), targetKind(file)]).toEqual([false, 'cib'])
      expect(notConfiguration(file)).toContain(`compressed with ${program}`)
    })

    test('is refused if it is cut off, or exceeds the limit', () => {
      expect(() => readText(saved('cut', packed(cib).subarray(0, -9)))).toThrow(`its ${program} data are damaged`)
      expect(() => readText(saved('large', packed('a'.repeat(50_000))), 1_000)).toThrow('more than the limit of 1000')
    })
  })

test('a missing decompressor is named', () => {
  vi.stubEnv('PATH', folder)
  const file = saved('cib.xz', Buffer.from('fd377a585a00', 'hex'))
  expect(() => readText(file)).toThrow('it is packed with xz, which is not installed')
})
