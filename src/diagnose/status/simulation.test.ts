import { expect, test } from 'vitest'
import { troublesIn } from './status.ts'

const said = (text: string) => troublesIn([{ file: 'status', text }]).map(one => `${one.severity}: ${one.meaning}`)

const output = (nodes: string, plan: string) => `Current cluster status:
  * Node List:
${nodes}
  * Full List of Resources:
    * web\t(ocf:heartbeat:apache):\t Stopped

Transition Summary:
${plan}

Executing Cluster Transition:
  * Resource action: web start on alpha

Revised Cluster Status:
  * Node List:
    * Online: [ alpha ]
    * OFFLINE: [ beta ]
  * Full List of Resources:
    * web\t(ocf:heartbeat:apache):\t Started alpha
`

test('the status after a simulated transition is not taken for the present one', () => {
  const nodes = '    * Node beta: UNCLEAN (offline)\n    * Online: [ alpha ]'
  const entries = said(output(nodes, "  * Fence (reboot) beta 'node is unclean'\n  * Start      web   ( alpha )"))
  expect(entries).toEqual([
    expect.stringMatching(/^error: beta is unclean/),
    expect.stringMatching(/^open: Stopped.*waiting for the fencing/),
    'open: The scheduler plans to fence beta: "node is unclean".',
    'note: The scheduler plans to start web.',
  ])
})

test('a blocked start explains a stopped resource', () => {
  const entries = said(output('    * Online: [ alpha beta ]', '  * Start  web  ( alpha )  due to no quorum (blocked)'))
  expect(entries[0]).toMatch(/^open: Stopped.*The start of web is blocked, due to no quorum\.$/)
})

test('an output after the simulation is read', () => {
  const later = '[root@alpha ~]# crm_mon -1\nCurrent DC: alpha - partition WITHOUT quorum\nOnline: [ alpha ]'
  expect(said(output('    * Online: [ alpha beta ]', '') + later)[0]).toMatch(/^error: .*quorum/)
})

test('the output of another tool after the simulation is read without its prompt', () => {
  const votes = 'Quorum information\nQuorate: No\nExpected votes: 3\nTotal votes: 1\nQuorum: 2 Activity blocked'
  expect(said(output('    * Online: [ alpha beta ]', '') + votes)[0]).toMatch(/^error: No quorum/)
})

test('the plan of an earlier simulation is not the present one', () => {
  const earlier = output('    * Online: [ alpha beta ]', '  * Start  web  ( alpha )  due to no quorum (blocked)')
  const later = 'Current cluster status:\nOnline: [ alpha beta ]\n web (ocf:heartbeat:apache): Started alpha\n'
  expect(said(earlier + later)).toEqual([])
})
