import { expect, test } from 'vitest'
import { readCorosyncConf } from '../../formats/corosync-conf.ts'
import { checkRunnable } from './runnable.ts'

const node = (id: string, address: string) => `  node {\n    ring0_addr: ${address}\n${id}  }\n`
const file = (totem: string, second = node('    nodeid: 2\n', '10.0.0.2')) =>
  `totem {\n  version: 2\n  transport: udpu\n${totem}}\nnodelist {\n${node('    nodeid: 1\n', '10.0.0.1')}${second}}\n`

/** `code line`, errors only. */
function refusals(text: string): string[] {
  const { conf, diagnostics } = readCorosyncConf(text, 'c.conf')
  if (!conf) throw new Error(JSON.stringify(diagnostics))
  return checkRunnable(conf).flatMap(one => (one.severity === 'error' ? [`${one.code} ${one.span.line}`] : []))
}

test.each([
  ['nothing odd', file(''), []],
  ['short timers, which nodes take', file('  token: 200\n  hold: 14\n'), []],
  ['a packet that holds nothing', file('  netmtu: 100\n'), ['CF026 4']],
  ['a timer of fifty days', file('  token: 4000000000\n'), ['CF026 4', 'CF026 4']],
  ['an address twice', file('', node('    nodeid: 2\n', '10.0.0.1')), ['CF026 11']],
  ['a name without an id', file('', node('', 'beta')), ['CF026 11']],
])('a setting that corosync runs with and Muster does not is an error: %s', (_, text, expected) => {
  expect(refusals(text)).toEqual(expected)
})

test('a setting that Muster ignores is only a warning', () => {
  const knet = file('  crypto_cipher: aes256\n').replace('  transport: udpu\n', '')
  const { conf } = readCorosyncConf(knet, 'c.conf', 'Muster')
  expect(conf && checkRunnable(conf).map(one => `${one.severity} ${one.code} ${one.span.line}`)).toEqual([
    'warning CF019 2',
    'warning CF019 3',
  ])
})

test('a file for knet is run as it is, with the defaults of corosync', () => {
  const link = '  interface {\n    linknumber: 1\n    knet_link_priority: 5\n    knet_pong_count: 5\n  }\n'
  const text = file(`  secauth: on\n  netmtu: 65536\n${link}`)
    .replace('udpu', 'knet')
    .replace(/ring0_addr: 10.0.0.(.)/g, '$&\n    ring1_addr: 10.0.1.$1')
  const read = (one: string) => readCorosyncConf(one, 'c.conf', 'Muster').conf
  const [conf, lacking] = [read(text), read(text.replace('ring1_addr: 10.0.1.2', ''))]
  expect(conf && checkRunnable(conf)).toEqual([])
  expect(conf?.knet).toMatchObject({
    crypto: { cipher: 'aes256', hash: 'sha256' },
    links: [
      { port: 5405, priority: 1, pingInterval: 750, pingTimeout: 1500 },
      { port: 5406, priority: 5, pingInterval: 300, pingTimeout: 600 },
    ],
  })
  expect(lacking && checkRunnable(lacking).map(one => one.message)).toEqual([
    'link 1 is not used: not every node has an address on it',
  ])
})
