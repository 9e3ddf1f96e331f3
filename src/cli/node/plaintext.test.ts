import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { readCorosyncConf } from '../../formats/corosync-conf.ts'
import { confText, type Settings } from '../../formats/print-conf.ts'
import { plaintextWarnings } from '../../runtime/control/plaintext.ts'
import { cli, muster } from '../../testing/muster.ts'

const folder = mkdtempSync(path.join(tmpdir(), 'muster-plaintext-'))
afterAll(() => rmSync(folder, { recursive: true }))

const textOf = (totem: Settings, ...networks: readonly string[]) =>
  confText({
    totem: { cluster_name: 'a', ...totem },
    nodes: [1, 2, 3].map(id => ({
      nodeid: id,
      name: `n${id}`,
      ...Object.fromEntries(networks.map((one, link) => [`ring${link}_addr`, `${one}.${id}`])),
    })),
  })

test('a knet node refuses plaintext beyond loopback, and a check says so', async () => {
  const config = path.join(folder, 'corosync.conf')
  writeFileSync(config, textOf({}, '192.0.2'))
  expect(await muster('node', 'run', '--config', config, '--id', '1', '--state', folder)).toMatchObject({
    status: 4,
    stderr: expect.stringMatching(/192.0.2.1 could be forged.*crypto_cipher: none/),
  })
  expect((await muster('check', config, '--faults', '0')).stderr).toContain('CF028: a Muster node refuses this file')
})

test.each([
  [{}, ['127.0.0'], 0],
  [{}, ['127.0.0', '192.0.2'], 1],
  [{ crypto_cipher: 'none' }, ['192.0.2'], 0],
  [{ secauth: 'on' }, ['192.0.2'], 0],
])('%j on %j has %i refusals', (totem, networks, refusals) => {
  expect(plaintextWarnings(readCorosyncConf(textOf(totem, ...networks), 'corosync.conf').conf)).toHaveLength(refusals)
})

test('SIGUSR1 opens no debugger', async () => {
  const child = spawn(process.execPath, ['--inspect-port=0', cli, 'lsp', '--stdio'])
  let logged = ''
  child.stderr.on('data', text => (logged += text))
  async function request(id: number, method: string): Promise<void> {
    const text = JSON.stringify({ jsonrpc: '2.0', id, method, params: { capabilities: {} } })
    child.stdin.write(`Content-Length: ${text.length}\r\n\r\n${text}`)
    await once(child.stdout, 'data')
  }
  await request(1, 'initialize')
  child.kill('SIGUSR1')
  await request(2, 'shutdown')
  child.stdin.end()
  const [, signal] = await once(child, 'close')
  expect([logged, signal]).toEqual(['', null])
})
