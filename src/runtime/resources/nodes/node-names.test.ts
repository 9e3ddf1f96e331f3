import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { misnamed, reconciled } from '../../../../gen/cluster/identity.ts'
import { mappingOf, withMapping } from '../../../../gen/cluster/messages.ts'
import { effective } from '../../../../gen/cluster/replication.ts'
import { mapOf, rec, setOf } from '../../../core/value.ts'
import { nodesOf } from '../../../policy/edits/tree.ts'
import { clusterOf, nameIn } from '../cluster.ts'
import { treeOf } from '../configuration.ts'
import { cib, trial } from '../testing/cib.ts'
import { namesOf, withNodesOf } from './node-names.ts'

const listed = text => text.split(' ').map(one => ({ id: Number(one.split('=')[0]), name: one.split('=')[1] }))
/** The id of an entry's attribute set shows where its attributes have gone. */
const entry = ({ id, name }, i) =>
  `<node id="${id}" uname="${name}"${id > 1000 ? ' type="remote"' : ''}><instance_attributes id="${name}-${i}"/></node>`
const compiled = (written, members, admission = {}) =>
  clusterOf(cib(trial('web'), `<nodes>${written.map(entry).join('')}</nodes>`), 'CIB', members, admission)
const shown = cluster =>
  nodesOf(withNodesOf(treeOf(cluster.source), cluster))
    .map(
      ({ attributes, children }) =>
        `${attributes.id}=${attributes.uname}(${children[0]?.attributes.id.split('-')[0] ?? ''})`,
    )
    .sort()
    .join(' ')

test.each([
  ['1=a 2=b', '1=a 2=b', '1=a(a) 2=b(b)', 0],
  ['1=a 2=c', '1=a 2=b 3=c', '1=a(a) 2=b() 3=c(c)', 1],
  ['1=a 2=b 3=old', '1=a 2=b 3=new', '1=a(a) 2=b(b) 3=new(old)', 1],
  ['1=a 2=b 3=c', '1=b 2=c', '1=b(b) 2=c(c)', 3],
  ['1=b 2=a', '1=a 2=b', '1=a(a) 2=b(b)', 2],
  ['1=B 2=x', '1=a 2=b', '1=a() 2=b(B)', 2],
  ['1=a 1=b', '1=a 2=b', '1=a(a) 2=b(b)', 1],
  ['1=a 2=a', '1=a 2=b', '1=a(a) 2=b()', 1],
])('the nodes %s under the nodelist %s become %s', (written, members, result, warnings) => {
  const { cluster, diagnostics } = compiled(listed(written), listed(members))
  expect(shown(cluster)).toBe(result)
  expect(diagnostics.filter(one => one.code === 'CB016')).toHaveLength(warnings)
})

test('a node with only an address keeps the name that the CIB gives its id', () => {
  const members = listed('1=10.0.0.1 2=10.0.0.2').map(one => ({ ...one, unnamed: true }))
  expect(shown(compiled(listed('1=a'), members).cluster)).toBe('1=a(a) 2=10.0.0.2()')
})

test('a satellite gets the name that corosync.conf gives it', () => {
  const { cluster } = compiled(listed('1=a 1001=old'), listed('1=a'), { satellites: listed('1001=s 1002=t') })
  expect(shown(cluster)).toBe('1001=s(old) 1=a(a)')
})

test('the export of a stored CIB follows each correction, with the attributes', () => {
  const under = (cluster, members) =>
    withMapping(cluster, reconciled(mappingOf(cluster), namesOf(listed(members)), setOf([])))
  const stored = rec({
    ...compiled(listed('1=a 2=c'), listed('1=a 2=c')).cluster,
    hosts: mapOf([
      [1, 0],
      [2, 1],
      [3, 1],
    ]),
  })
  const first = under(stored, '1=a 2=b 3=c')
  expect(shown(first)).toBe('1=a(a) 2=b() 3=c(c)')
  expect(shown(under(under(first, '1=a 2=b 3=z'), '1=a 2=c 3=z'))).toBe('1=a(a) 2=c() 3=z(c)')
})

test('whatever nodes a CIB has, each machine becomes one node with its own name', async () => {
  const node = fc.record({ id: fc.integer({ min: 1, max: 5 }), name: fc.constantFrom(...'abcdeA') })
  const clash = (a, b) => a.id === b.id || a.name.toLowerCase() === b.name.toLowerCase()
  await fc.assert(
    fc.property(
      fc.array(node, { maxLength: 5 }),
      fc.uniqueArray(node, { minLength: 1, comparator: clash }),
      (written, members) => {
        const { cluster } = compiled(written, members)
        expect(members.map(({ id }) => ({ id, name: nameIn(cluster, id) }))).toEqual(members)
        expect(cluster.cib.nodes.size).toBe(members.length)
        expect(clusterOf(cluster.source, 'CIB', members).diagnostics.filter(one => one.code === 'CB016')).toEqual([])
      },
    ),
  )
})

test('a node that a command has put in standby keeps its name', () => {
  const members = listed('1=a 2=b')
  const cluster = effective(rec({ cluster: compiled(members, members).cluster, standby: mapOf([[1, true]]) }))
  expect(misnamed(mappingOf(cluster), namesOf(listed('1=a 2=c'))).items).toEqual([2])
})
