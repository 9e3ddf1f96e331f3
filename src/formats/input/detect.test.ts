import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect, test } from 'vitest'
import { forConform, hasLogLines, hasStatus, isLog, notConfiguration, notTrace, targetKind } from './detect.ts'

const root = path.resolve(import.meta.dirname, '..', '..', '..')

test.each([
  ['conformance/examples/cib/shop.xml', /a CIB: use muster check/],
  ['conformance/examples/logs/alpha.log', /a corosync log: use muster conform/],
  ['traces/boot.accepted.jsonl', /a trace: use muster conform/],
  ['package-lock.json', undefined],
  ['conformance/examples/two-nodes.conf', undefined],
  ['not/there', undefined],
])('%s', (file, kind) => {
  const found = notConfiguration(path.join(root, file))
  if (kind) expect(found).toMatch(kind)
  else expect(found).toBeUndefined()
})

test.each([
  ['conformance/examples/cib/shop.xml', /a CIB: use muster check/],
  ['conformance/examples/two-nodes.conf', /a corosync.conf: use muster check/],
  ['traces/boot.accepted.jsonl', undefined],
  ['not/there', undefined],
])('%s, given as a trace', (file, kind) => {
  const found = notTrace(path.join(root, file))
  if (kind) expect(found).toMatch(kind)
  else expect(found).toBeUndefined()
})

test('a text that corosync cannot read is described by its encoding', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-kind-'))
  const kindOf = (content: string | Buffer) => {
    writeFileSync(path.join(folder, 'x.conf'), content)
    return notConfiguration(path.join(folder, 'x.conf'))
  }
  const conf = 'totem {\n  version: 2\n}\n'
  expect(kindOf(conf)).toBeUndefined()
  expect(kindOf(Buffer.from(`\ufeff${conf}`, 'utf16le'))).toContain('UTF-16')
  expect(kindOf(conf.replaceAll('\n', '\r'))).toContain('carriage return')
  expect(kindOf('site = 192.0.2.1\rticket = shop\r')).toMatch(/^(?!.*corosync).*carriage return/)
  expect(kindOf(conf.replaceAll('\n', '\r\n'))).toBeUndefined()
  expect(kindOf('BZh91AY&SY')).toContain('bzip2 -d')
  for (const blank of ['', ' \n', '\ufeff']) expect(kindOf(blank)).toBe('empty')
  rmSync(folder, { recursive: true })
})

test.each([
  ['Lock', 'model'],
  ['lock.mu', 'spec'],
  ['spec/lock.MU', 'spec'],
  ['missing.XML', 'cib'],
  ['missing.CONF', 'corosync'],
  [path.join(root, 'conformance/examples/cib/shop.xml'), 'cib'],
])('%s names a %s', (target, kind) => expect(targetKind(target)).toBe(kind))

test('a journal without entries is not taken for a trace', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-kind-'))
  const file = path.join(folder, 'journal')
  for (const before of ['', 'No journal files were found.\n', '-- Logs begin at Mon 2026-05-04 10:00:00 UTC. --\n']) {
    writeFileSync(file, `${before}-- No entries --\n`)
    expect(notTrace(file)).toContain('no lines of corosync')
  }
  rmSync(folder, { recursive: true })
})

test.each([
  'Mar 03 09:00:01.250 alpha pacemaker-controld  [812] (do_state_transition) \tnotice: State transition',
  'Mar 03 09:00:01 alpha pacemaker-schedulerd[811] (pe_fence_node)  warning: Cluster node beta will be fenced',
  'Mar 03 09:00:01 [812] alpha       crmd:   notice: do_state_transition: State transition',
  'Mar 03 09:00:01 alpha boothd-site: [77]: info: web (Lead/2/100): granted successfully here',
  'sbd[640]:  warning: inquisitor_child: Servant pcmk is outdated (age: 4)',
  'watchdog-mux[700]: client watchdog expired - disable watchdog updates',
  'Mar 03 09:00:01 error   Connect timeout',
])('%s is a log', line => expect(isLog(Buffer.from(`${line}\n`))).toBe(true))

test('a file that is given to the wrong verb is sent to the right one', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-kind-'))
  const saved = (text: string) => {
    writeFileSync(path.join(folder, 'x'), text)
    return path.join(folder, 'x')
  }
  expect(forConform(saved('Mar 03 09:00:01 alpha sbd[640]: Rebooting system: reboot\n'))).toBe('a log')
  expect(forConform(saved('Current DC: alpha\nOnline: [ alpha ]\n'))).toBeUndefined()
  expect(notTrace(saved('Current DC: alpha\nOnline: [ alpha ]\n'))).toBe('a status of Pacemaker: use muster check')
  expect(notTrace(saved('Quorum information\n'))).toBe('a status of corosync: use muster check')
  expect(notTrace(saved('primitive web ocf:heartbeat:apache\n'))).toMatch(/of Pacemaker: use muster check/)
  expect(notTrace(saved('The cluster failed over last night.\n'))).toMatch(/^not a log/)
  expect(notTrace(saved('garbage\n{"muster":1}\n'))).toBeUndefined()
  const [status, line] = [
    'Current DC: alpha\nOnline: [ alpha ]\n',
    'Mar 03 09:00:01 alpha crmd[6]: notice: Online: [ alpha ]\n',
  ]
  const parts = (text: string) => [hasStatus(saved(text)), hasLogLines(saved(text))]
  expect([status, line, status + line].map(parts)).toEqual([
    [true, false],
    [false, true],
    [true, true],
  ])
  rmSync(folder, { recursive: true })
})
