import { expect, test } from 'vitest'
import { troublesIn } from './status.ts'

const said = (...lines: string[]) =>
  troublesIn([{ file: 'shell', text: lines.join('\n') }]).map(one => `${one.severity}: ${one.meaning}`)
const list = (host: string) => `${host}:~ # sbd -d /dev/sdb list`
const [pending, cleared] = ['1\tbeta\treset\talpha', '1\tbeta\tclear']

test('a problem is past if the same command no longer shows it', () => {
  expect(said(list('alpha'), pending, list('alpha'), cleared)).toEqual([
    expect.stringMatching(/^note: The sbd slot.*That is past: the same command in line 3 no longer shows it\.$/),
  ])
})

test.each([
  ['on another host', [list('beta'), cleared]],
  ['whose output is cut off', [list('alpha')]],
  ['that still shows it', [list('alpha'), pending]],
])('a later run %s does not end a problem', (_, later) => {
  expect(said(list('alpha'), pending, ...later)).toEqual([expect.stringMatching(/^open: The sbd slot.*cleared\.$/)])
})

test('a problem is no longer certain after a command that may have repaired it', () => {
  const failure = ['[root@alpha ~]# pcs status', 'Error: cluster is not currently running on this node']
  expect(said(...failure)).toEqual([expect.stringMatching(/^error: /)])
  expect(said(...failure, '[root@alpha ~]# pcs cluster start')).toEqual([
    expect.stringMatching(/^open: .*The command in line 3 may have changed that\.$/),
  ])
})

const unclean = [
  '[root@alpha ~]# pcs status',
  'Current DC: alpha - partition with quorum',
  'Node beta: UNCLEAN (offline)',
]

test.each([
  ['an interrupted run', ['[root@alpha ~]# pcs status', '^C', '[root@alpha ~]# date']],
  ['the cleanup of a resource', ['[root@alpha ~]# pcs resource cleanup']],
  ['a command of DRBD', ['[root@alpha ~]# drbdadm adjust r0']],
])('%s leaves an unclean node an error', (_, later) => {
  expect(said(...unclean, ...later)).toEqual([expect.stringMatching(/^error: beta is unclean/)])
})

test.each([
  ['# ', '# '],
  ['[root@10.0.0.1 ~]# ', '[root@10.0.0.2 ~]# '],
])('the prompts %j and %j may be of different hosts', (first, second) => {
  const entries = said(`${first}sbd -d /dev/sdb list`, pending, `${second}sbd -d /dev/sdb list`, cleared)
  expect(entries).toEqual([expect.stringMatching(/^open: /)])
})

test.each([
  ['web', 'open'],
  ['--resource=web', 'open'],
  ['web2', 'error'],
])('after a cleanup of %s, the failure of web is of the severity %s', (name, severity) => {
  const status = ['[root@alpha ~]# pcs resource', '  * web (ocf:heartbeat:apache): FAILED alpha']
  const [entry] = said(...status, `[root@alpha ~]# pcs resource cleanup ${name}`)
  expect(entry).toMatch(new RegExp(`^${severity}: web has failed`))
})

test('of two statuses in one file, that with the later time is the present one', () => {
  const status = (day: number, state: string) =>
    `Last updated: Mon Feb ${day} 10:00:00 2021\nCurrent DC: alpha - partition with quorum\nOnline: [ alpha ]\n web (ocf::heartbeat:apache): ${state} alpha`
  expect(said(status(8, 'FAILED'), status(1, 'Started'))).toEqual([expect.stringMatching(/^error: web has failed/)])
  expect(said(status(8, 'Started'), status(1, 'FAILED'))).toEqual([expect.stringMatching(/^note: .*That is past/)])
})

test('a cluster that a command has stopped on that host is no fault', () => {
  const status = ['[root@alpha ~]# pcs status', 'Error: cluster is not currently running on this node']
  expect(said('[root@alpha ~]# pcs cluster stop', ...status)).toEqual([
    expect.stringMatching(/^note: .*The command in line 1 has stopped it\.$/),
  ])
  expect(said('[root@alpha ~]# pcs cluster stop beta', ...status)).toEqual([expect.stringMatching(/^error: /)])
  expect(said('[root@alpha ~]# pcs cluster stop', '[root@alpha ~]# pcs cluster start', ...status)).toEqual([
    expect.stringMatching(/^error: /),
  ])
})

test('a standby is past once the node is listed as online, and doubtful after a command that ends it', () => {
  const standby = [...unclean.slice(0, 2), 'Node beta: standby', '[root@alpha ~]# pcs node unstandby beta']
  expect(said(...standby)).toEqual([expect.stringMatching(/^note: beta is in standby.*may have changed that\.$/)])
  const nodes = ['[root@alpha ~]# pcs status nodes', 'Pacemaker Nodes:', ' Online: alpha beta', ' Standby:']
  expect(said(...standby, ...nodes)).toEqual([expect.stringMatching(/^note: beta is in standby.*That is past/)])
})

test('a fencing that is only pending is not said to have failed', () => {
  const pending = ['Pending Fencing Actions:', '  * reboot of beta pending: client=pacemaker-controld.1, origin=alpha']
  expect(said(...unclean, ...pending)[0]).toMatch(/^error: beta is unclean.*Its fencing is in progress\./)
})

test('a link on loopback is an error only if a status misses other nodes', () => {
  const ring = ['[root@alpha ~]# corosync-cfgtool -s', 'Local node ID 1', 'RING ID 0', '\tid\t= 127.0.0.1']
  expect(said(...ring)).toEqual([expect.stringMatching(/^open: corosync is bound to the loopback/)])
  expect(said(...unclean, ...ring)[0]).toMatch(/^error: corosync is bound to the loopback/)
})

test('a promotion by hand names an agent without promote, and the failures that the cluster has recorded', () => {
  const recorded = node => `warning: Unexpected result (error) was recorded for start of tank:0 on ${node} at Mar  2`
  const result = 'Operation force-promote for tank (ocf:heartbeat:ZFS) returned 3 (unimplemented feature)'
  const all = said('[root@elm ~]# pcs resource debug-promote tank --full', recorded('elm'), recorded('oak'), result)
  expect(all.join()).toContain('cannot be used in a promotable clone')
  expect(all.join()).toContain('the start of tank failed on elm and oak')
})
