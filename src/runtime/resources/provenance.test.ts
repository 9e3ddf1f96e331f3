import { expect, test } from 'vitest'
import { rightful } from '../../../gen/cluster/provenance.ts'
import { mapOf, rec, setOf } from '../../core/value.ts'

const own = { cluster: 'shop', holding: 'ChangedCib', fit: 'AtHome', firstCib: 'web', nodes: setOf([1, 2, 3]) }
const folders = {
  own,
  earlier: { ...own, fit: 'NoHome' },
  rekeyed: { ...own, fit: 'Moved' },
  copied: { ...own, fit: 'FarMoved' },
  refounded: { ...own, cluster: 'again', holding: 'FirstCibUsed' },
  blank: { ...own, cluster: 'new', holding: 'NoCib', fit: 'NoHome' },
  damaged: { ...own, cluster: 'newer', holding: 'LostCib', fit: 'NoHome' },
  twin: { ...own, cluster: 'staging', firstCib: 'other' },
  foreign: { ...own, cluster: 'staging', fit: 'FarMoved' },
  foreignEarlier: { ...own, cluster: 'staging', fit: 'NoHome' },
}

// A star marks a member of a running cluster.
test.each([
  ['earlier earlier', 3, [1, 2]],
  ['own* earlier', 3, [1, 2]],
  ['blank blank own', 3, [1, 2, 3]],
  ['refounded* refounded* own', 3, [1, 2, 3]],
  ['refounded* refounded* twin', 3, [1, 2]],
  ['own* twin twin', 3, [1]],
  ['own twin', 3, []],
  ['own own twin', 3, [1, 2]],
  ['own foreignEarlier', 3, [1]],
  ['own foreign foreign', 3, [1]],
  ['own* copied', 3, [1]],
  ['foreign foreign', 3, []],
  ['blank foreign', 2, [1]],
  ['blank blank foreign', 3, [1, 2]],
  ['blank rekeyed', 3, []],
  ['blank rekeyed rekeyed', 3, [2, 3]],
  ['copied copied copied', 3, [1, 2, 3]],
  ['rekeyed', 1, [1]],
  ['damaged', 1, []],
  ['damaged blank', 2, []],
  ['damaged foreign', 2, []],
  ['damaged own', 3, [2]],
])('of the folders "%s" in a cluster of %i, those of %j count', (ring, listed, counted) => {
  const words = ring.split(' ')
  const given = mapOf(words.map((word, i) => [i + 1, rec({ ...folders[word.replace('*', '')] })]))
  const established = setOf(words.flatMap((word, i) => (word.endsWith('*') ? i + 1 : [])))
  expect(rightful(given, established, listed).items).toEqual(counted)
})
