import * as fs from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { muster } from '../../testing/muster.ts'

const [conf, key, cib] = ['etc/corosync/corosync.conf', 'etc/corosync/authkey', 'etc/muster/cib.xml']
const three = 'a=192.0.2.1 b=192.0.2.2 c=192.0.2.3'

function machine(files: Record<string, string | Buffer> = {}) {
  const root = fs.mkdtempSync(path.join(tmpdir(), 'muster-setup-'))
  onTestFinished(() => fs.rmSync(root, { recursive: true }))
  const at = (file: string) => path.join(root, file)
  for (const [file, text] of Object.entries(files)) {
    fs.mkdirSync(path.dirname(at(file)), { recursive: true })
    fs.writeFileSync(at(file), text)
  }
  return {
    at,
    read: (file: string) => fs.readFileSync(at(file), 'latin1'),
    files: () =>
      fs.readdirSync(root, { recursive: true, encoding: 'utf8' }).filter(one => fs.lstatSync(at(one)).isFile()),
    setup: (line: string) => muster('setup', ...line.split(' ').filter(Boolean), '--root', root),
  }
}

test('a new cluster gets an encrypted ring, a private key, and a CIB that lacks only a fence device', async () => {
  const { setup, read, at } = machine()
  const { status, stdout } = await setup(`--name shop ${three}`)
  expect(status).toBe(0)
  expect(stdout).toContain('keeps quorum without any 1 of its 3 nodes')
  expect(stdout).toContain('It still needs a fence device')
  expect(stdout).toContain('ssh root@192.0.2.3 systemctl enable --now muster')
  expect(read(conf)).toMatch(/cluster_name: shop\n[\s\S]*crypto_cipher: aes256/)
  expect([read(key).length, fs.statSync(at(key)).mode & 0o777]).toEqual([256, 0o600])
  const { configurations, cibs, cluster } = JSON.parse((await muster('check', at(conf), at(cib), '--json')).stdout)
  expect([configurations[0].findings, cluster.findings]).toEqual([[], []])
  expect(cibs[0].findings.map((one: { property: string }) => one.property)).toEqual(['fenced'])
})

test('only a pair gets two_node, and is told what that relies on', async () => {
  const [pair, four] = [machine(), machine()]
  expect((await pair.setup('a=192.0.2.1 b=192.0.2.2')).stdout).toContain('only fencing protects')
  expect((await four.setup(`${three} d=192.0.2.4`)).stdout).toContain('split 2|2: both lose quorum')
  expect([pair, four].map(one => one.read(conf).includes('two_node: 1'))).toEqual([true, false])
  expect(pair.read(key)).not.toBe(four.read(key))
})

test.each([conf, key, cib])('an existing %s stops all writing, and --force keeps a backup of it', async file => {
  const { setup, read, files } = machine({ [file]: 'mine' })
  expect(await setup(three)).toMatchObject({ status: 1, stderr: expect.stringContaining(`${file} exists`) })
  expect([files(), read(file)]).toEqual([[file], 'mine'])
  expect((await setup(`${three} --force`)).status).toBe(0)
  expect(files().sort()).toEqual([conf, key, cib, `${file}.~1~`].sort())
  expect(read(`${file}.~1~`)).toBe('mine')
})

test('nothing is written by a dry run, or if one of the files cannot be', async () => {
  const [dry, blocked] = [machine(), machine({ 'etc/muster': 'a file' })]
  expect((await dry.setup(`${three} --dry-run`)).stdout).toMatch(/ring0_addr: 192.0.2.3[\s\S]*<cib[\s\S]*Dry run/)
  expect((await blocked.setup(`${three} --force`)).status).toBe(4)
  expect([dry.files(), blocked.files()]).toEqual([[], ['etc/muster']])
})

test.each([
  ['', 'name the nodes'],
  ['alpha', 'is not NAME=ADDRESS'],
  ['192.0.2.1=alpha', 'is not a host name'],
  ['a{=192.0.2.1', 'is not a host name'],
  ['a=192.0.2.1\n}', 'neither an IP address nor a host name'],
  ['a=192.0.2.1/24', 'omit the prefix length'],
  ['a=192.0.2.010', 'would be read as 192.0.2.8'],
  ['a=0.0.0.0', 'not a unicast address'],
  ['a=ff15::1', 'not a unicast address'],
  ['a=192.0.2.1 A=192.0.2.2', 'there is already a node a'],
  ['a=2001:db8::1 b=2001:DB8:0::1', 'already an address of a'],
  ['a=192.0.2.1,192.0.2.1', 'the same address on two links'],
  ['a=127.0.1.1 b=192.0.2.2', 'one is a loopback address'],
  ['a=192.0.2.1,198.51.100.1 b=192.0.2.2', 'one address for each link'],
  ['a=192.0.2.1 b=2001:db8::2', 'on the same link is IPv4'],
  ['--name a:b a=192.0.2.1', "the cluster's name"],
  ['add a=192.0.2.1 b=192.0.2.2', 'too many arguments'],
  ['remove a', 'run this on a node'],
])('%j is refused', async (line, why) => {
  const { setup, files } = machine()
  expect(await setup(line)).toMatchObject({ status: 4, stderr: expect.stringContaining(why) })
  expect(files()).toEqual([])
})

const nodeText = (name: string, id: number) =>
  `\n\tnode {\n\t\tname: ${name}\n\t\tnodeid: ${id}\n\t\tring0_addr: 192.0.2.${id}\n\t\tring2_addr: 198.51.100.${id}\n\t}\n`
const handwritten = (version: number, quorum: string, nodes: string) =>
  Buffer.from(
    `# Gr\xfc\xdfe\ntotem {\n\tversion: 2\n\tconfig_version:  ${version}\n\t# slow switch\n\ttoken: 9000\n}\nnodelist {\n${nodes}\t# end\n}\nquorum {\n\tprovider: corosync_votequorum\n${quorum}}`.replaceAll(
      '\n',
      '\r\n',
    ),
    'latin1',
  )

test('adding and removing keep comments, other settings, line ends, encoding and mode', async () => {
  const [a, b, c] = [nodeText('a', 1), nodeText('b', 5), nodeText('c', 6)]
  const { setup, read, at } = machine({ [conf]: handwritten(9, '\ttwo_node: 1\n\texpected_votes: 2\n', a + b) })
  fs.chmodSync(at(conf), 0o640)
  expect((await setup('add c=192.0.2.6,198.51.100.6')).status).toBe(0)
  expect(read(conf)).toBe(handwritten(10, '\texpected_votes: 3\n', `\tdynamic: 1\n${a}${b}${c}`).toString('latin1'))
  expect((await setup('remove B')).status).toBe(0)
  expect(read(conf)).toBe(
    handwritten(11, '\ttwo_node: 1\n\texpected_votes: 2\n', `\tdynamic: 1\n${a}${c}`).toString('latin1'),
  )
  expect(fs.statSync(at(conf)).mode & 0o777).toBe(0o640)
})

test('the first CIB follows the nodes and keeps its comments, and the key stays', async () => {
  const { setup, read, at } = machine()
  await setup(three)
  const commented = read(cib).replace('<resources/>', '<!-- soon -->\n    <resources/>')
  fs.writeFileSync(at(cib), commented)
  const before = read(key)
  await setup('add d=192.0.2.4')
  expect(read(cib)).toContain('<node id="4" uname="d"/>')
  await setup('remove d')
  expect([read(cib), read(key)]).toEqual([commented, before])
  expect(await setup('remove cc')).toMatchObject({
    status: 0,
    stdout: expect.stringContaining('No change: the files have no node or satellite'),
  })
})

test('the id of a removed node or satellite is not given out again', async () => {
  const { setup, read } = machine()
  await setup(three)
  const lines = ['remove c', 'add d=192.0.2.4', 'remove d', 'add e=192.0.2.5']
  for (const line of [...lines, 'add --satellite s=192.0.2.8', 'remove s', 'add --satellite t=192.0.2.9'])
    expect((await setup(line)).status).toBe(0)
  expect(read(conf).match(/(?<= nodeid: )\d+/g)).toEqual(['1', '2', '5', '102'])
})

test('a change that makes a split brain possible needs --force', async () => {
  const original = handwritten(1, '\twait_for_all: 0\n', nodeText('a', 1) + nodeText('b', 2) + nodeText('c', 3))
  const { setup, read } = machine({ [conf]: original })
  expect(await setup('remove c')).toMatchObject({ status: 1, stderr: expect.stringContaining('causes oneQuorate') })
  expect(read(conf)).toBe(original.toString('latin1'))
  expect((await setup('remove c --force')).status).toBe(0)
})

test('a pair with a tie-breaker gets no two_node', async () => {
  const nodes = nodeText('a', 1) + nodeText('b', 2) + nodeText('c', 3)
  const { setup, read } = machine({ [conf]: handwritten(1, '\tauto_tie_breaker: 1\n', nodes) })
  expect((await setup('remove c')).stdout).toContain('the side with node 1 keeps quorum')
  expect(read(conf)).not.toContain('two_node')
})

test('satellites are added and removed, and every other line of the file stays', async () => {
  const { setup, read, at } = machine()
  await setup(three)
  const [before, firstCib] = [read(conf), read(cib)]
  const inPlace = (words: string) => muster('setup', ...words.split(' '), '--root', at(''))
  const first = await inPlace('add --satellite s1=192.0.2.101')
  expect(first.stdout).toMatch(
    /restart muster\n.*root@192.0.2.101 systemctl enable --now muster-satellite\n.*muster satellite add s1/s,
  )
  const copied = (address: string) => first.stdout.match(new RegExp(`-cf - (.*) \\| ssh root@${address} `))?.[1]
  for (const address of ['192.0.2.1', '192.0.2.101'])
    expect(copied(address)).toBe('etc/corosync/corosync.conf etc/muster/satellite.key')
  expect(read('etc/muster/satellite.key')).not.toBe(read('etc/corosync/authkey'))
  expect((await inPlace('add --satellite s2=192.0.2.102')).stdout).toMatch(/Reload the nodes/)
  expect(read(conf)).toMatch(/nodeid: 101\n\s+name: s1\n\s+addr: 192.0.2.101\n.*nodeid: 102/s)
  expect(await inPlace('add --satellite S1=192.0.2.103')).toMatchObject({
    status: 4,
    stderr: expect.stringContaining('already a node s1'),
  })
  expect((await inPlace('remove s1')).stdout).toMatch(/disable --now muster-satellite\n.*muster satellite remove s1/s)
  await inPlace('remove s2')
  const unversioned = (text: string) => text.replace(/config_version: \d+/, '')
  expect([unversioned(read(conf)), read(cib)]).toEqual([
    `${unversioned(before)}\nsatellites {\n  highest_nodeid: 102\n  keyfile: /etc/muster/satellite.key\n}\n`,
    firstCib,
  ])
})

test.each([three, 'add d=192.0.2.4', 'add --satellite s=192.0.2.9', 'remove c'])(
  'setup %s can be repeated',
  async line => {
    const { setup, read, files } = machine()
    if (line !== three) await setup(three)
    expect(JSON.parse((await setup(`${line} --json`)).stdout).changed).toBe(true)
    const before = files().map(read)
    const { status, stdout } = await setup(`${line} --json`)
    expect([status, JSON.parse(stdout).changed, files().map(read)]).toEqual([0, false, before])
  },
)

test('a new cluster is refused beside an enabled corosync, until that is masked', async () => {
  const { setup, at } = machine({ 'etc/systemd/system/multi-user.target.wants/corosync.service': '' })
  expect(await setup(three)).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('mask --now corosync.service'),
  })
  fs.symlinkSync('/dev/null', at('etc/systemd/system/corosync.service'))
  expect((await setup(three)).status).toBe(0)
})

test('a new key is as private as the old one, and no other file changes', async () => {
  const { setup, read, at } = machine()
  await setup(three)
  const before = [conf, key].map(read)
  expect((await setup('key')).stdout).toContain('ssh root@192.0.2.3 muster reload')
  expect([read(conf), read(`${key}.~1~`)]).toEqual(before)
  expect([read(key) === before[1], read(key).length, fs.statSync(at(key)).mode & 0o777]).toEqual([false, 256, 0o600])
})
