import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { connectTrusted, makeTrustedFolder, openTrusted, readKeyFile, Untrusted, writeNewFile } from './trust.ts'

const nobody = 65_534
const appending = fs.constants.O_WRONLY | fs.constants.O_APPEND | fs.constants.O_CREAT
let folder: string
const at = (name: string): string => path.join(folder, name)
beforeEach(() => {
  folder = fs.mkdtempSync(path.join(tmpdir(), 'muster-trust-'))
})
afterEach(() => {
  vi.unstubAllEnvs()
  fs.rmSync(folder, { recursive: true })
})

function made(name: string, mode: number, content?: string): string {
  if (content === undefined) fs.mkdirSync(at(name))
  else fs.writeFileSync(at(name), content)
  fs.chmodSync(at(name), mode)
  return at(name)
}

async function listening(file: string): Promise<void> {
  const server = createServer(socket => socket.end()).listen(file)
  onTestFinished(() => void server.close())
  await once(server, 'listening')
}

test('a folder is refused if others can write to it, or can replace it', () => {
  makeTrustedFolder(at('a/b/c'))
  expect(fs.statSync(at('a/b/c')).mode & 0o022).toBe(0)
  expect(() => makeTrustedFolder(made('open', 0o777))).toThrow(/other users can write to .*open \(mode 777\)/)
  expect(() => makeTrustedFolder(at('open/state'))).toThrow(Untrusted)
  expect(fs.existsSync(at('open/state'))).toBe(false)
  expect(() => makeTrustedFolder(made('sticky', 0o1777))).toThrow(Untrusted)
  makeTrustedFolder(at('sticky/state'))
  fs.symlinkSync('open', at('link'))
  expect(() => makeTrustedFolder(at('link/state'))).toThrow(Untrusted)
})

test('a key is a regular file that only its owner can read', () => {
  fs.symlinkSync(made('key', 0o600, 'secret'), at('link'))
  expect(readKeyFile(at('link')).toString()).toBe('secret')
  for (const mode of [0o640, 0o604, 0o620]) expect(() => readKeyFile(made('key', mode, 'x'))).toThrow(Untrusted)
  expect(readKeyFile(made('ca', 0o644, 'public'), 'public').toString()).toBe('public')
  expect(() => readKeyFile(made('ca', 0o666, 'x'), 'public')).toThrow(Untrusted)
  execFileSync('mkfifo', ['-m', '600', at('fifo')])
  expect(() => readKeyFile(at('fifo'))).toThrow('not a regular file')
  fs.symlinkSync('loop', at('loop'))
  expect(() => readKeyFile(at('loop'))).toThrow('too many symbolic links')
})

test('a new file replaces a link, and leaves its target alone', () => {
  const target = made('target', 0o644, 'untouched')
  for (const link of [fs.symlinkSync, fs.linkSync]) {
    link(target, at('file'))
    writeNewFile(at('file'), 'secret', 0o600)
    expect([fs.readFileSync(target, 'utf8'), fs.lstatSync(at('file')).mode]).toEqual(['untouched', 0o100600])
    fs.rmSync(at('file'))
  }
})

test.runIf(process.platform === 'linux')('an inherited descriptor can be a trace', () => {
  const handle = fs.openSync(made('deleted', 0o600, ''), 'r+')
  fs.rmSync(at('deleted'))
  const trace = openTrusted(`/dev/fd/${handle}`, appending)
  fs.writeSync(trace, 'line')
  expect(fs.readFileSync(handle, 'utf8')).toBe('line')
  for (const one of [trace, handle]) fs.closeSync(one)
})

test('nothing is sent to a socket that others could have replaced', async () => {
  await listening(`${made('open', 0o777)}/control`)
  await expect(once(connectTrusted({ path: at('open/control') }), 'connect')).rejects.toThrow('other users can write')
  await expect(once(connectTrusted({ path: at('none') }), 'connect')).rejects.toMatchObject({ code: 'ENOENT' })
})

// Only root can give a file to another user.
describe.runIf(process.geteuid?.() === 0)('what another user owns is refused', () => {
  const given = (file: string): string => {
    fs.lchownSync(file, nobody, nobody)
    return file
  }

  test('a folder, and any folder above it, unless that user ran sudo or is named as trusted', () => {
    expect(() => makeTrustedFolder(given(made('theirs', 0o700)))).toThrow('belongs to another user (uid 65534)')
    expect(() => makeTrustedFolder(at('theirs/state'))).toThrow(Untrusted)
    for (const variable of ['SUDO_UID', 'MUSTER_TRUSTED_UID']) {
      vi.stubEnv(variable, String(nobody))
      makeTrustedFolder(at('theirs/state'))
      vi.unstubAllEnvs()
    }
  })

  test('a key, a trace and a socket', async () => {
    expect(() => readKeyFile(given(made('key', 0o600, 'x')))).toThrow(Untrusted)
    expect(() => openTrusted(at('key'), appending)).toThrow(Untrusted)
    await listening(at('control'))
    await expect(once(connectTrusted({ path: given(at('control')) }), 'connect')).rejects.toThrow('another user')
  })

  test('a link in a shared folder', () => {
    fs.symlinkSync(made('target', 0o600, 'x'), `${made('shared', 0o1777)}/link`)
    fs.closeSync(openTrusted(at('shared/link'), appending))
    given(at('shared/link'))
    for (const use of [readKeyFile, makeTrustedFolder, (file: string) => openTrusted(file, appending)])
      expect(() => use(at('shared/link'))).toThrow(/the link .* belongs to another user/)
  })
})
