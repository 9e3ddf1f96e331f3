import { execFileSync, spawnSync } from 'node:child_process'
import {
  appendFileSync,
  linkSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { gzipSync } from 'node:zlib'
import * as fc from 'fast-check'
import { afterAll, expect, test } from 'vitest'
import { archiveLimits, contentsOf, isArchive } from './archive.ts'
import { bytesOf, headOf, piecesOf } from './files.ts'
import { isSavedInput } from './series.ts'
import { supportKind } from './support.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-archive-'))
afterAll(() => rmSync(folder, { recursive: true }))

const log = 'Mar 03 09:00:01 alpha corosync[9]:   [TOTEM ] Retransmit List: 1\n'.repeat(500)
const isLog = (name: string) => supportKind(name) === 'log'
const at = (name: string) => path.join(folder, name)
const textOf = (file: string) => Buffer.from(bytesOf(file, 2 ** 20)).toString()

function tar(name: string, ...members: string[]): string {
  execFileSync('tar', ['-caf', name, ...members], { cwd: folder })
  return at(name)
}

mkdirSync(at('report/alpha/logrotate.d'), { recursive: true })
writeFileSync(at('report/alpha/pacemaker.log'), log)
writeFileSync(at('report/alpha/messages-20260301.gz'), gzipSync(log))
writeFileSync(at('report/alpha/corosync.log'), '')
writeFileSync(at('report/alpha/logrotate.d/syslog'), 'weekly\n')
symlinkSync('pacemaker.log', at('report/alpha/cluster-log.txt'))

test.each(['tar', 'tar.gz', 'tar.bz2', 'tar.xz'])('the logs in a %s are read as they were written', async ending => {
  const file = tar(`r.${ending}`, 'report')
  expect(isArchive(file)).toBe(true)
  const { files, gaps } = await contentsOf([file], isLog)
  expect(files).toEqual(['messages-20260301.gz', 'pacemaker.log'].map(one => `${file}/report/alpha/${one}`))
  expect([gaps, files.map(textOf)]).toEqual([[], [log, log]])
  expect(Buffer.from(headOf(files[0] ?? '', 6)).toString()).toBe('Mar 03')
})

test.each(['xz', 'bzip2'])('a rotated log that %s has packed is read by itself', async program => {
  const file = at(`messages-20260302.${program === 'xz' ? 'xz' : 'bz2'}`)
  writeFileSync(file, execFileSync(program, { input: log }))
  expect(isArchive(file)).toBe(true)
  expect((await contentsOf([file], isLog)).files.map(textOf)).toEqual([log])
})

test('a packed log is read whatever it is called, and a tarball too', async () => {
  writeFileSync(at('saved.xz'), execFileSync('xz', { input: log }))
  writeFileSync(at('support.xz'), readFileSync(tar('s.tar.xz', 'report')))
  const { files } = await contentsOf([at('saved.xz'), at('support.xz')], isLog, archiveLimits, { anyName: true })
  expect(files.map(textOf)).toEqual([log, log, log])
})

test('spare files are kept in the same pass, all or none', async () => {
  for (const name of ['pe-input-1', 'pe-input-2']) writeFileSync(at(name), name.repeat(100))
  const file = tar('spare.tar.gz', 'pe-input-1', 'pe-input-2', 'report')
  const read = (spare: number) => contentsOf([file], isLog, { ...archiveLimits, spare }, { spare: isSavedInput })
  expect((await read(4_000)).spare?.map(textOf)).toEqual(['pe-input-1'.repeat(100), 'pe-input-2'.repeat(100)])
  expect(await read(2_000)).toMatchObject({ spare: undefined, gaps: [], files: { length: 2 } })
})

test('archives in archives are read, and each limit is named when it is reached', async () => {
  tar('inner.tar.gz', 'report')
  const outer = tar('outer.tar', 'inner.tar.gz', 'report')
  expect((await contentsOf([outer], isLog)).files).toHaveLength(4)
  const flat = await contentsOf([outer], isLog, { ...archiveLimits, nesting: 1 })
  expect([flat.files.length, flat.gaps.join()]).toEqual([2, expect.stringContaining('nested more than 1 deep')])
  for (const limit of [{ entries: 2 }, { unpacked: 1_000 }, { held: 100 }])
    expect((await contentsOf([outer], isLog, { ...archiveLimits, ...limit })).gaps.join()).toContain('the limit of')
})

test('a damaged archive yields the readable files, and a gap for the rest', async () => {
  const whole = [readFileSync(tar('d.tar', 'report')), readFileSync(tar('d.tar.gz', 'report'))]
  const damage = fc.property(fc.constantFrom(...whole), fc.nat(), fc.boolean(), async (bytes, place, cut) => {
    const copy = Buffer.from(cut ? bytes.subarray(0, place % bytes.length) : bytes)
    if (!cut) copy.writeUInt8(copy.readUInt8(place % copy.length) ^ 0x55, place % copy.length)
    writeFileSync(at('damaged'), copy)
    const { files } = await contentsOf([at('damaged')], isLog)
    for (const file of files) expect(textOf(file)).not.toBe('')
  })
  await fc.assert(damage, { seed: 46, numRuns: 30 })
  writeFileSync(at('cut.tar.gz'), readFileSync(at('d.tar.gz')).subarray(0, 200))
  expect((await contentsOf([at('cut.tar.gz')], isLog)).gaps).not.toEqual([])
})

/** A new folder with these files, each with the text of `log`. */
function folderWith(name: string, ...files: string[]): string {
  mkdirSync(at(name))
  for (const file of files) writeFileSync(at(`${name}/${file}`), log)
  return at(name)
}

test.each([
  ['oldgnu', ['--format=oldgnu']],
  ['gnu', ['--format=gnu']],
  ['pax-0.0', ['--format=pax', '--sparse-version=0.0']],
  ['pax-0.1', ['--format=pax', '--sparse-version=0.1']],
  ['pax-1.0', ['--format=pax', '--sparse-version=1.0']],
])('a sparse log in the format %s is a gap, and the next member is read', async (name, flags) => {
  const sparse = path.join(folderWith(name, 'corosync.log', 'pacemaker.log'), 'corosync.log')
  truncateSync(sparse, 2 ** 22)
  appendFileSync(sparse, log)
  const file = tar(`${name}.tar`, '--sparse', ...flags, `${name}/corosync.log`, `${name}/pacemaker.log`)
  const { files, gaps } = await contentsOf([file], isLog)
  expect(files).toEqual([`${file}/${name}/pacemaker.log`])
  expect(gaps).toEqual([expect.stringContaining(`${file}/${name}/corosync.log was not read: it is sparse`)])
})

test('a hard link is read if its target was, and is a gap otherwise', async () => {
  folderWith('hard', 'corosync.log', 'notes')
  linkSync(at('hard/corosync.log'), at('hard/syslog'))
  linkSync(at('hard/notes'), at('hard/messages'))
  const file = tar('hard.tar', ...['corosync.log', 'notes', 'syslog', 'messages'].map(one => `hard/${one}`))
  const { files, gaps } = await contentsOf([file], isLog)
  expect(files.map(one => path.basename(one))).toEqual(['corosync.log', 'syslog'])
  expect(files.map(textOf)).toEqual([log, log])
  expect(gaps).toEqual([expect.stringContaining('hard/messages was not read: it is a link')])
})

test('a symbolic link or a pipe with the name of a log is a gap, unless it leads to a log that is read', async () => {
  const links = folderWith('links', 'pacemaker.log', 'notes')
  symlinkSync('pacemaker.log', at('links/ha-log.txt'))
  symlinkSync('ha-log.txt', at('links/cluster-log.txt'))
  symlinkSync('missing', at('links/other'))
  symlinkSync('notes', at('links/messages'))
  symlinkSync('syslog', at('links/syslog'))
  symlinkSync('../report/alpha/pacemaker.log', at('links/sbd.log'))
  execFileSync('mkfifo', [at('links/corosync.log')])
  for (const given of [links, tar('links.tar', 'links')]) {
    const { files, gaps } = await contentsOf([given], isLog)
    expect(files.map(one => path.basename(one))).toEqual(['pacemaker.log'])
    const unread = gaps.map(one => /([\w.]+) was not read/.exec(one)?.[1])
    expect(unread.sort()).toEqual(['corosync.log', 'messages', 'sbd.log', 'syslog'])
  }
})

test('a link to a folder is a gap, unless that folder is given too', async () => {
  const [first, second] = [folderWith('first'), folderWith('second', 'corosync.log')]
  symlinkSync(second, path.join(first, 'beta'))
  expect((await contentsOf([first], isLog)).gaps).toEqual([expect.stringContaining('beta was not read')])
  expect((await contentsOf([first, second], isLog)).gaps).toEqual([])
})

function skippableFrame(variant: number, data: Uint8Array): Buffer {
  const header = Buffer.alloc(8)
  header.writeUInt32LE(0x184d2a50 + variant)
  header.writeUInt32LE(data.length, 4)
  return Buffer.concat([header, data])
}

for (const program of ['zstd', 'lz4'])
  test.skipIf(spawnSync(program, ['--version']).error)(`skippable frames of ${program} are skipped`, async () => {
    const packed = execFileSync(program, ['-c'], { input: log })
    const frame = fc.tuple(fc.nat(15), fc.uint8Array()).map(([variant, data]) => skippableFrame(variant, data))
    let count = 0
    const property = fc.property(fc.array(frame, { maxLength: 3 }), async frames => {
      // Decompressed content stays in memory under its file name, so each run needs a new name.
      const file = at(`skippable-${count++}.${program}`)
      writeFileSync(file, Buffer.concat([...frames, packed, ...frames, packed]))
      expect(isArchive(file)).toBe(true)
      const { files, gaps } = await contentsOf([file], isLog, archiveLimits, { anyName: true })
      expect([gaps, files.map(textOf)]).toEqual([[], [log + log]])
    })
    await fc.assert(property, { seed: 46, numRuns: 10 })
  })

test('a skippable frame that is cut off is a gap', async () => {
  writeFileSync(at('cut.zst'), skippableFrame(0, Buffer.alloc(2 ** 20)).subarray(0, 2 ** 19))
  expect((await contentsOf([at('cut.zst')], isLog)).gaps).toEqual([expect.stringContaining('skippable frame')])
})

const smallAllowance = { ...archiveLimits, allowance: 2 ** 20 }
const ratioGap = 'the limit of the compression ratio'

test.each(['gz', 'bz2', 'xz'])('empty lines in a tar.%s end at the limit of the ratio', async ending => {
  writeFileSync(path.join(folderWith(`empty-${ending}`), 'corosync.log'), '\n'.repeat(2 ** 20))
  const inner = tar(`empty.tar.${ending}`, `empty-${ending}`)
  for (const file of [inner, tar(`around-${ending}.tar.gz`, path.basename(inner))])
    expect((await contentsOf([file], isLog, smallAllowance)).gaps.join()).toContain(ratioGap)
})

test('the file after one that reached the limit of the ratio is read', async () => {
  writeFileSync(at('zeros.bz2'), execFileSync('bzip2', { input: Buffer.alloc(2 ** 23) }))
  const given = [at('zeros.bz2'), tar('next.tar.gz', 'report')]
  const { files, gaps } = await contentsOf(given, isLog, smallAllowance, { anyName: true })
  expect(gaps).toEqual([expect.stringContaining(`zeros.bz2 was not read to its end: ${ratioGap}`)])
  expect(files.filter(one => one.includes('next.tar.gz'))).toHaveLength(2)
})

test('each hard link counts towards the ratio', async () => {
  writeFileSync(path.join(folderWith('many'), 'messages'), log.repeat(20))
  for (let i = 0; i < 50; i++) linkSync(at('many/messages'), at(`many/messages.${i}`))
  expect((await contentsOf([tar('many.tar.xz', 'many')], isLog, smallAllowance)).gaps.join()).toContain(ratioGap)
})

test('a log that repeats one line is read, whatever its ratio', async () => {
  const packed = execFileSync('xz', ['-1'], { input: log.repeat(500) })
  expect((log.length * 500) / packed.length).toBeGreaterThan(1_000)
  writeFileSync(at('repeats.xz'), packed)
  const contents = await contentsOf([at('repeats.xz')], isLog, archiveLimits, { anyName: true })
  expect(contents).toMatchObject({ files: [at('repeats.xz')], gaps: [] })
})

test('a gzipped log on disk has the same limit', async () => {
  writeFileSync(at('empty.log.gz'), gzipSync('\n'.repeat(2 ** 23)))
  let bytes = 0
  const read = async (): Promise<void> => {
    for await (const piece of piecesOf(at('empty.log.gz'))) bytes += piece.length
  }
  await expect(read()).rejects.toThrow(ratioGap)
  expect(bytes).toBeGreaterThan(0)
})

test('a status under the name that the manual suggests is read from an archive', () => {
  const names = ['case/status.txt', 'case/pcs_status.txt', 'proc/1/status', 'case/raid_status.txt']
  expect(names.map(supportKind)).toEqual(['possible-status', 'possible-status', undefined, undefined])
})
