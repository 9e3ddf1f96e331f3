import { describe, expect, test } from 'vitest'
import { key } from '../../core/value.ts'
import { clusterOf, withEncryptedSource } from './cluster.ts'
import { cib, clusterIn, members, meta, trial } from './testing/cib.ts'

const names = (text: string) => clusterIn(text).cib.nodes.items.map(one => one.name)
const found = (text: string) =>
  clusterOf(text, 'cib.xml', members).diagnostics.map(
    ({ code, file, span }) => `${code} ${file}:${span.line}:${span.column}`,
  )

describe('nodes of the ring', () => {
  test('are added where the CIB does not list them', () => {
    expect(names(cib(trial('web')))).toEqual(['alpha', 'beta'])
    expect(names(cib(trial('web')).replace('<nodes/>', ''))).toEqual(['alpha', 'beta'])
    expect(names(cib('', '<nodes><node id="7" uname="beta"/></nodes>'))).toEqual(['alpha', 'beta'])
  })
  test('are found by their ids or names, and an entry that the nodelist lacks is dropped', () => {
    const { hosts, cib: read } = clusterIn(
      cib('', '<nodes><node id="9" uname="other"/><node id="2" uname="b"/><node id="x" uname="alpha"/></nodes>'),
    )
    expect([...hosts].map(([id, at]) => [id, read.nodes.items[at]?.name])).toEqual([
      [1, 'alpha'],
      [2, 'beta'],
    ])
    expect(read.nodes.size).toBe(2)
  })
})

test('the cluster state in a file is dropped', () => {
  const state = `<status><node_state id="1" uname="alpha" in_ccm="true" crmd="online" join="member" expected="member">
    <transient_attributes id="1"><instance_attributes id="now"><nvpair id="s" name="standby" value="on"/>
    </instance_attributes></transient_attributes></node_state>
    <tickets><ticket_state id="shop" granted="true"/></tickets></status>`
  const text = cib(trial('web')).replace('</cib>', `${state}</cib>`)
  const { cib: read } = clusterIn(
    text.replace('<cib>', '<cib have-quorum="1" dc-uuid="1" execution-date="1767225600">'),
  )
  expect(read.nodes.items.map(({ peer, transient }) => [peer, transient.size])).toEqual([
    [null, 0],
    [null, 0],
  ])
  expect([read.tickets.size, read.quorate, read.coordinator, read.now]).toEqual([0, false, null, 0])
})

describe('a file that cannot be run is refused with a line and column', () => {
  test.each([
    ['<cib>\n  <configuration>\n  </cib>', 'CB001 cib.xml:3:'],
    ['', 'CB001 cib.xml:1:1'],
    ['<crm_mon/>', 'CB004 cib.xml:1:1'],
    ['<cib/>', 'CB004 cib.xml:1:1'],
  ])('%j', (text, place) => {
    expect(clusterOf(text, 'cib.xml', members).cluster).toBeUndefined()
    expect(found(text)[0]).toContain(place)
  })
  test('a CIB of more than 16 MiB', () => {
    const large = (mib: number) =>
      cib(Array.from({ length: mib }, (_, i) => `${trial(`r${i}`)}<!--${'x'.repeat(2 ** 20)}-->`).join(''))
    expect(found(large(1))).toEqual([])
    expect(found(large(16))).toEqual(['CB007 cib.xml:1:1'])
  })
})

test('the input of the machines contains no secret from any part of the CIB', () => {
  const set = (element: string) => meta({ password: 'hunter2', url: 'db://me:hunter2@host', rack: 'left' }, element)
  const nodes = `<nodes><node id="1" uname="alpha">${set('instance_attributes')}</node></nodes>`
  const text = cib(trial('web', set('meta_attributes') + meta({ unusual: 'hunter2' }, 'instance_attributes')), nodes)
  const given = key(withEncryptedSource(clusterIn(text)))
  expect(given).not.toContain('hunter2')
  expect(given).toContain('left')
})
