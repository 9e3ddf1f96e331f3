import { expect, test } from 'vitest'
import { readCorosyncConf } from '../../formats/corosync-conf.ts'
import { ambiguousFamily, resolveAddresses } from './resolve.ts'

async function lookup(name: string) {
  const found = { a: ['192.0.2.1', '2001:db8::1'], b: ['2001:db8::2', '192.0.2.2'], old: ['192.0.2.3'] }[name]
  if (!found) throw Object.assign(new Error('getaddrinfo'), { code: 'ENOTFOUND' })
  return found.map(address => ({ address }))
}

async function resolved(totem: string, ...names: string[]) {
  const nodes = names.map((name, i) => `node {\nring0_addr: ${name}\nnodeid: ${i + 1}\n}\n`).join('')
  const { conf } = readCorosyncConf(`totem {\nversion: 2\n${totem}\n}\nnodelist {\n${nodes}}\n`, 'conf', 'Muster')
  return [...(await resolveAddresses(conf?.nodes ?? [], conf?.families ?? [], lookup)).values()]
}

test.each(['knet', 'udpu'])(
  'over %s, ip_version selects the family, whatever the resolver lists first',
  async transport => {
    const using = (option: string) => resolved(`transport: ${transport}\n${option}`, 'a', 'b')
    for (const option of ['ip_version: ipv4', 'ip_version: ipv4-6'])
      expect(await using(option)).toEqual(['192.0.2.1', '192.0.2.2'])
    for (const option of ['ip_version: ipv6', '']) expect(await using(option)).toEqual(['2001:db8::1', '2001:db8::2'])
  },
)

test('all nodes of a link get one family, or the error names the node', async () => {
  for (const other of ['old', '192.0.2.3']) expect(await resolved('', 'b', other)).toEqual(['192.0.2.2', '192.0.2.3'])
  await expect(resolved('ip_version: ipv6', 'a', 'old')).rejects.toThrow('node 2 (old) has no IPv6 address')
  await expect(resolved('', 'a', 'typo')).rejects.toThrow('the name typo of node 2 does not resolve (ENOTFOUND)')
})

test.each([
  [['a', 'b'], [6, 4], 6],
  [['a', 'b'], [4], 4],
  [['a', 'old'], [6, 4], undefined],
  [['a', '192.0.2.3'], [6, 4], undefined],
])('of the names %j in the families %j, the ambiguous one is %s', async (names, families, family) => {
  const nodes = names.map((address, i) => ({ id: i + 1, address }))
  expect(await ambiguousFamily(nodes, await resolveAddresses(nodes, families, lookup), lookup)).toBe(family)
})
