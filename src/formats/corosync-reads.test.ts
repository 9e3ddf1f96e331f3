import { describe, expect, test } from 'vitest'
import { readCorosyncConf } from './corosync-conf.ts'

const node = (id: number, more = '') =>
  `  node {\n    ring0_addr: 10.0.0.${id}\n    nodeid: ${id}\n    name: n${id}\n${more}  }\n`
const file = (totem: string, nodes = node(1) + node(2), rest = '') =>
  `totem {\n  version: 2\n  cluster_name: shop\n${totem}\n}\nnodelist {\n${nodes}}\nquorum {\n  provider: corosync_votequorum\n}\n${rest}`
const logging = (line: string) => file('transport: udpu', undefined, `logging {\n${line}\n}\n`)
const links = (id: number) => node(id, `    ring1_addr: 10.0.1.${id}\n`)

/** The first error, as `code: hint`; or the first warning if the file is accepted. */
function said(text: string): string {
  const { conf, diagnostics } = readCorosyncConf(text, 'c.conf')
  const [first] = conf ? diagnostics : diagnostics.filter(one => one.severity === 'error')
  return `${conf ? 'accepted' : 'refused'}${first ? ` ${first.code}: ${first.hint}` : ''}`
}

// The suite `corosync-conf` asks corosync itself.
describe('a file is read as corosync reads it', () => {
  test.each([
    [
      'udpu with encryption',
      file('transport: udpu\nsecauth: on'),
      'CF024: write transport: knet, or remove the crypto settings',
    ],
    [
      'two links over udpu',
      file('transport: udpu', links(1) + links(2)),
      'CF024: write transport: knet, or remove the ring1_addr lines',
    ],
    ['links that not all nodes have', file('', links(1) + node(2)), 'CF024: add ring1_addr: … to the node'],
    ['a link without nodes', file('interface {\nlinknumber: 1\nmcastport: 5\n}'), 'CF024: remove the section'],
    [
      'a number above 16 bits over knet',
      file('', node(1) + node(2).replace('nodeid: 2', 'nodeid: 70000')),
      'CF010: write nodeid: 2',
    ],
    [
      'both kinds of addresses',
      file('', node(1) + node(2).replace('10.0.0.2', 'fd00::2')),
      'CF024: all nodes need the same address family in ring0_addr',
    ],
    ['IPv4 where IPv6 is expected', file('ip_version: ipv6'), 'CF024: write ip_version: ipv4'],
    ['no version', file('').replace('version: 2', ''), 'CF023: write version: 2'],
    ['a cipher without a hash', file('crypto_cipher: aes256'), 'CF023: write crypto_hash: sha256'],
    [
      'a no-break space before a key',
      file('\u00a0token: 1000'),
      'CF006: a name must not contain whitespace, including no-break spaces',
    ],
    ['a switch in words', file('').replace('provider', 'two_node: yes\nprovider'), 'CF010: write two_node: 1'],
    [
      'a comment behind a number',
      file('token: 1000 # a second'),
      'CF010: write token: 1000; comments must be on lines of their own',
    ],
    ['seconds', file('token: 10s'), 'CF010: write token: 10000'],
    ['an option of logging', logging('debug: yes'), 'CF011: did you mean on?'],
    ['a subsystem without a name', logging('logger_subsys {\ndebug: on\n}'), 'CF023: add subsys: …'],
  ])('refused: %s', (_, text, expected) => expect(said(text)).toBe(`refused ${expected}`))

  test.each([
    ['secauth in other words', file('secauth: yes'), 'CF011: did you mean on?'],
    ['a version of the file', file('config_version: 12'), ''],
    ['on and off in logging', logging('to_stderr: off\nto_logfile: on'), ''],
    ['a section with a colon', file('').replace('quorum {', 'quorum: {'), ''],
    ['quotes', file('').replace('shop', '"shop"'), 'CF025: write cluster_name: shop'],
    ['an option in the wrong section', file('two_node: 1'), 'CF008: it belongs in quorum'],
    [
      'ringnumber',
      file('interface {\nringnumber: 1\nmcastport: 5407\n}'),
      'CF020: remove the section, or write linknumber: 1 where nodes have a ring1_addr',
    ],
    ['a timer that is 0', file('token: 0'), 'CF020: undefined'],
  ])('accepted: %s', (_, text, expected) => expect(said(text)).toBe(`accepted ${expected}`.trim()))

  test('encryption over udpu is for nodes of Muster alone', () => {
    const text = file('transport: udpu\ncrypto_cipher: aes256')
    expect(readCorosyncConf(text, 'c.conf', 'Muster').conf?.totem).toMatchObject({ encrypted: true, cipher: 'aes256' })
  })
  test('requirements of corosync alone do not stop Muster nodes from starting', () => {
    const text = `${file('transport: udpu').replace('version: 2\n', '')}logging {\nsyslog_facility: nowhere\n}\n`
    expect(text).not.toContain('version')
    expect(readCorosyncConf(text, 'c.conf').conf).toBeUndefined()
    const { conf, diagnostics } = readCorosyncConf(text, 'c.conf', 'Muster')
    expect(conf?.nodes.length).toBeGreaterThan(0)
    expect(diagnostics.map(one => one.severity)).toEqual(expect.arrayContaining(['warning', 'warning']))
  })
  test('of several sections about link 0 the last port counts', () => {
    const port = (number: number, more = '') => `interface {\n${more}mcastport: ${number}\n}\n`
    const text = file(
      port(5410) + port(5411, 'ringnumber: 1\n') + port(0, 'linknumber: 0\n').replace('mcastport: 0', ''),
    )
    expect(readCorosyncConf(text, 'c.conf').conf?.totem.port).toBe(5411)
  })
})
