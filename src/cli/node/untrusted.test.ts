import fs from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { replaceFile } from '../../runtime/host/file-work.ts'
import { realFiles } from '../../runtime/host/files.ts'
import { makeTrialCertificates } from '../../runtime/ring/tls/trial-certificates.ts'
import { muster } from '../../testing/muster.ts'

const folder = fs.mkdtempSync(path.join(tmpdir(), 'muster-untrusted-'))
afterAll(() => fs.rmSync(folder, { recursive: true }))
const at = (name: string): string => path.join(folder, name)

function saved(name: string, text: string, mode = 0o644): string {
  fs.writeFileSync(at(name), text)
  fs.chmodSync(at(name), mode)
  return at(name)
}

const boothConf = (more = ''): string =>
  saved(
    'booth.conf',
    `port = 29931\n${more}site = 127.97.0.1\nsite = 127.97.0.2\narbitrator = 127.97.0.3\nticket = shop\nacquire-after = 5\n`,
  )
const corosyncConf = (totem: string): string =>
  saved(
    'corosync.conf',
    `totem {\nversion: 2\n${totem}\n}\nnodelist {\nnode {\nnodeid: 1\nname: a\nring0_addr: 127.97.0.1\n}\n}\n`,
  )
const start = (config: string, ...more: string[]) =>
  muster('node', '--config', config, '--id', '1', '--state', at('state'), ...more)
const refusal = (why: string) => ({ status: 4, stderr: expect.stringContaining(why) })
const readable = (name: string) => refusal(`${name}: users other than the owner can read or change this key (mode 644)`)

test('a daemon does not start with a key that others can read', async () => {
  const key = saved('key', 'k'.repeat(64))
  expect(await start(boothConf(`authfile = ${key}\n`), '--ticket-command', 'true')).toMatchObject(readable('key'))
  const encrypted = 'crypto_cipher: aes256\ncrypto_hash: sha256'
  expect(await start(corosyncConf(`transport: udpu\n${encrypted}\nkeyfile: ${key}`))).toMatchObject(readable('key'))
  expect(await start(corosyncConf(`${encrypted}\nkey: ${'k'.repeat(200)}`))).toMatchObject(readable('corosync.conf'))
  makeTrialCertificates(at('tls'), [
    { name: 'one', addresses: ['127.97.0.1'], from: Date.now(), until: Date.now() + 86_400_000 },
  ])
  fs.chmodSync(at('tls/one/key.pem'), 0o644)
  expect(await start(boothConf(), '--ticket-command', 'true', '--registry', '--tls', at('tls/one'))).toMatchObject(
    readable('key.pem'),
  )
})

test('neither a daemon nor a command uses a state folder that others can write to', async () => {
  fs.mkdirSync(at('open'))
  fs.chmodSync(at('open'), 0o777)
  const why = refusal('other users can write to')
  expect(await start(corosyncConf('transport: udpu'), '--state', at('open'))).toMatchObject(why)
  expect(await start(corosyncConf('transport: udpu'), '--control', at('open/control'))).toMatchObject(why)
  expect(await muster('cib', 'export', '--state', at('open'))).toMatchObject(why)
  expect(fs.readdirSync(at('open'))).toEqual([])
})

test('state is neither written through a link, nor read if others can change it', () => {
  fs.symlinkSync(saved('target', 'untouched'), at('current-cib.xml.new'))
  replaceFile(realFiles, at('current-cib.xml'), 'secret')
  expect(['target', 'current-cib.xml'].map(name => realFiles.read(at(name)))).toEqual(['untouched', 'secret'])
  expect(() => realFiles.read(saved('kept_1', '', 0o666))).toThrow('other users can write to')
})
