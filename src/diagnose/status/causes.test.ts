import { expect, test } from 'vitest'
import { checkCib } from '../../advise/cib/check.ts'
import { cibText } from '../../advise/cib/report.ts'
import { readCibOrText } from '../../formats/cib/read-cib-or-text.ts'
import { plain } from '../../report/check-text.ts'
import { troublesIn } from './status.ts'

const stopped = `Current DC: alpha (version 2.1.5) - partition with quorum
Online: [ alpha beta ]
  * data (ocf:heartbeat:Filesystem): Stopped
  * web (ocf:heartbeat:apache): Stopped
`
const failed = (node: string) => `  * data_start_0 on ${node} 'error' (1): call=4, status='complete', exec=9ms\n`

function told(text: string): string {
  return troublesIn([{ file: 'status', text }])
    .map(one => one.meaning)
    .join('\n')
}

test('constraints are not suspected where failures keep a resource off every node', () => {
  expect(told(stopped + failed('alpha') + failed('beta'))).toMatch(
    /disabled: web\. That may follow from the failure of data/,
  )
  expect(told(stopped + failed('alpha'))).toMatch(
    /start of data on alpha .* not started on another node either, as when a constraint/,
  )
})

test('assumptions take one line, and with a present fault nothing is predicted from them', async () => {
  const report = async (text: string) => {
    const { root, diagnostics } = readCibOrText(text, 'status')
    if (!root) throw new Error('this is no status')
    const check = await checkCib('status', root, diagnostics, { faults: 1, now: 1_700_000_000 })
    return cibText({ ...check, now: troublesIn([{ file: 'status', text }]) }, plain)
  }
  const running = stopped.replace('Stopped', 'Started alpha')
  const healthy = await report(running.replace('Stopped', 'Started beta'))
  expect(healthy).toMatch(/without alpha: .*neither a fence device.*\n {2}assumed: no constraints.*\n$/s)
  expect(healthy.match(/note read/g)).toHaveLength(1)
  const troubled = await report(running + (failed('alpha') + failed('beta')).replaceAll('data', 'web'))
  expect(troubled).toMatch(/depends on its configuration/)
  expect(troubled).not.toMatch(/without alpha|note read|assumed:/)
})

test('only an infinite fail count points to a failed start or stop', () => {
  const counted = (count: string) =>
    told(`${stopped}Migration Summary:\n  * Node: beta:\n    * web: migration-threshold=3 fail-count=${count}`)
  expect(counted('1000000')).toMatch(/failed start or stop/)
  expect(counted('3')).toMatch(
    /threshold on beta, and may not run there until a cleanup or failure-timeout\. Its fail count there is 3/,
  )
})

test('a clone that does not run without quorum is put down to that', () => {
  const text = `Current DC: alpha (version 2.1.5) - partition WITHOUT quorum
Online: [ alpha ]
  * Clone Set: locks [dlm]:
    * Stopped: [ alpha ]`
  expect(told(text)).toMatch(/No instance of locks runs\. The lack of quorum/)
})
