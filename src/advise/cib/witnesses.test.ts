import { expect, test } from 'vitest'
import { checkedText } from './testing/checked.ts'

const dummies = (...ids) => ids.map(id => `primitive ${id} Dummy op monitor interval=10\n`).join('')
const disk = `primitive disk ocf:linbit:drbd params drbd_resource=r0\nms disks disk
primitive files Filesystem params device=/dev/drbd0 directory=/srv\norder o Mandatory: disks:promote files:start\n`
const stores = `${dummies('catalog', 'left', 'right', 'index')}rsc_defaults resource-stickiness=100
colocation c inf: index catalog\norder set Mandatory: catalog [ left right ] index\n`

async function said(property, text, faults = 0) {
  const { findings } = await checkedText(text, { faults })
  return findings.flatMap(one => (one.property === property ? one.meaning : [])).join()
}

test('a chain through a clone keeps a file system with the promoted disk', async () => {
  const chain = `${disk}${dummies('address')}clone addresses address\ncolocation c inf: addresses files disks:Promoted`
  expect(await said('hasStorage', chain)).toBe('')
})

test('a clone that both run with does not keep them together', async () => {
  const common = `${disk}${dummies('address')}clone addresses address\ncolocation c inf: files addresses
colocation d inf: disks:Promoted addresses`
  expect(await said('hasStorage', common)).toContain('nothing keeps it on the same node')
})

test.each(['property maintenance-mode=true', 'rsc_defaults target-role=Stopped', 'node 2: b attributes standby=on'])(
  '%s hides no missing colocation',
  async line => {
    expect(await said('hasStorage', disk + line)).toContain('nothing keeps it on the same node')
  },
)

test('a set with require-all=false orders its neighbours', async () => {
  expect(await said('ordered', stores)).toBe('')
  expect(await said('undisturbed', stores, 1)).toMatch(/(?:left|right) restart/)
})

test('an order of the stops alone is an order', async () => {
  const pair = `${dummies('base', 'top')}colocation c inf: top base\n`
  expect(await said('ordered', pair)).toContain('in any order')
  expect(await said('ordered', `${pair}order o Mandatory: top:stop base:stop symmetrical=false`)).toBe('')
})

test('resources that their locations keep on one node are not said to run apart', async () => {
  const pair = `${dummies('base', 'top')}order o Mandatory: base top\n`
  expect(await said('together', pair)).toContain('does not colocate')
  expect(await said('together', `${pair}location l base -inf: b\nlocation m top -inf: b`)).toBe('')
})

test('an operation that is never called has a finding, unless agents declare it', async () => {
  const withOperation = name => said('known', `primitive web Dummy op ${name} timeout=60s`)
  expect(await withOperation('defaults')).toContain('never called')
  expect(await withOperation('migrate-to')).toContain('never called')
  expect(await withOperation('restart')).toBe('')
})
