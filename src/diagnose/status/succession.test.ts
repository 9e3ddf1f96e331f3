import { expect, test } from 'vitest'
import { splitAmong, troublesIn, verdictOf } from './status.ts'

const texts = (...all: string[]) => all.map((text, i) => ({ file: `${i}`, text }))
const verdict = (...all: string[]) => verdictOf(troublesIn(texts(...all)))

function status(minute: number, dc: string, nodes: string, db?: string, cluster = 'prod'): string {
  const heading = `Cluster name: ${cluster}\nCurrent DC: ${dc}\nLast updated: Tue Mar 12 10:${minute}:00 2024\n${nodes}\n`
  return db ? `${heading} db (ocf::heartbeat:mysql): ${db}\n` : heading
}

const quorate = (node: string) => `${node} - partition with quorum`
const pair = 'Online: [ alpha beta ]'
const failed = status(10, quorate('alpha'), pair, 'FAILED alpha')

test.each([
  ['other nodes', status(20, quorate('x'), 'Online: [ x y ]', 'Started x')],
  ['another name', status(20, quorate('alpha'), pair, 'Started alpha', 'spare')],
  ['no resources', status(20, quorate('alpha'), pair)],
])('a later status with %s ends no failure', (_, later) => {
  expect([verdict(failed + later), verdict(failed, later)]).toEqual(['violated', 'violated'])
})

test('a later status of the same cluster ends a failure, also under another DC', () => {
  const later = status(20, quorate('beta'), pair, 'Started beta')
  expect([verdict(failed + later), verdict(later, failed)]).toEqual(['holds', 'holds'])
})

test('a node without a DC is not well because the others have one', () => {
  const cutOff = status(10, 'NONE', 'OFFLINE: [ alpha beta ]', 'Stopped')
  const others = status(20, quorate('beta'), 'Online: [ beta ]\nOFFLINE: [ alpha ]', 'Started beta')
  expect(verdict(cutOff + others)).toBe('violated')
  expect(verdict(cutOff + status(20, quorate('beta'), pair, 'Started beta'))).toBe('holds')
})

test('the sides of a split are found in separate files', () => {
  expect(splitAmong(texts(side(10, 'alpha', 'beta'), side(10, 'beta', 'alpha')))).toMatchObject([{ severity: 'error' }])
})

const votes = (minute: number, total: number, member: string) =>
  `Date: Tue Mar 12 10:${minute}:00 2024\nNode ID: 1\nQuorate: ${total > 1 ? 'Yes' : 'No'}\nExpected votes: 3\nTotal votes: ${total}\nQuorum: 2\n1 1 ${member} (local)\n`
const manager = (minute: number, node: string, state: string) =>
  `quorum OK\nmaster ${node} (active, Tue Mar 12 10:${minute}:00 2024)\nservice vm:100 (${node}, ${state})\n`
const links = (address: string, state: string) =>
  `Local node ID 1, transport knet\nLINK ID 0\naddr = ${address}\nnodeid: 2: ${state}\n`
const replica = (host: string, peer: string, state: string) =>
  `root@${host}:~# drbdadm status\nr0 role:Primary\n  disk:UpToDate\n  ${peer} ${state}\n`
const connected = 'role:Secondary\n    peer-disk:UpToDate'

test.each([
  ['votes', votes(10, 1, 'alpha'), votes(20, 3, 'alpha'), votes(20, 3, 'other')],
  ['ha-manager', manager(10, 'alpha', 'error'), manager(20, 'alpha', 'started'), manager(20, 'other', 'started')],
  ['links', links('10.0.0.1', 'disconnected'), links('10.0.0.1', 'connected'), links('10.9.0.1', 'connected')],
  [
    'DRBD',
    replica('alpha', 'beta', 'connection:StandAlone'),
    replica('alpha', 'beta', connected),
    replica('other', 'further', connected),
  ],
])('a fault of the %s is ended by its own cluster only', (_, fault, own, foreign) => {
  expect([verdict(fault + own), verdict(fault + foreign), verdict(fault, foreign)]).toEqual([
    'holds',
    'violated',
    'violated',
  ])
})

test('a lack of quorum may be over if another tool shows quorum with all nodes after it', () => {
  const whole = status(20, quorate('beta'), pair, 'Started beta')
  expect([verdict(votes(10, 1, 'alpha'), whole), verdict(whole, votes(30, 1, 'alpha'))]).toEqual([
    'incomplete',
    'violated',
  ])
})

const side = (minute: number, own: string, other: string) =>
  status(minute, quorate(own), `Online: [ ${own} ]\nOFFLINE: [ ${other} ]`, `Started ${own}`)
const split = (minute: number) => side(minute, 'alpha', 'beta') + side(minute, 'beta', 'alpha')

test('a split that has healed does not hide the next one', () => {
  const healed = split(10) + status(20, quorate('beta'), pair, 'Started beta')
  expect([verdict(healed), verdict(healed + split(30))]).toEqual(['holds', 'violated'])
})

test('nodes that are each offline on another day need not be split', () => {
  const later = side(10, 'beta', 'alpha').replace('Mar 12', 'Mar 19')
  expect(splitAmong(texts(side(10, 'alpha', 'beta'), later))).toMatchObject([{ severity: 'open' }])
})

test('a list of the active resources does not end the failure of one that it omits', () => {
  const stopped = `${status(10, quorate('alpha'), pair, 'Stopped')}* db_start_0 on alpha 'unknown error' (1): call=2\n`
  const active = `${status(20, quorate('beta'), pair)}Active Resources:\n vip (ocf::heartbeat:IPaddr2): Started beta\n`
  expect([verdict(stopped + active), verdict(stopped, active)]).toEqual(['violated', 'violated'])
})

test('a guest that is starting, or is not listed, may still fail', () => {
  expect(verdict(manager(10, 'alpha', 'error'), manager(20, 'alpha', 'starting'))).toBe('incomplete')
  const run = (output: string) => `root@alpha:~# ha-manager status\n${output}`
  const cut = manager(20, 'alpha', 'started').replace('vm:100', 'vm:99')
  expect(verdict(run(manager(10, 'alpha', 'error')) + run(cut))).toBe('violated')
})

test('quorum with fewer expected votes does not end a lack of votes', () => {
  const run = (expected: number, quorate: string) =>
    `root@alpha:~# pvecm status\nQuorate: ${quorate}\nExpected votes: ${expected}\nTotal votes: 2\nQuorum: ${expected > 2 ? 3 : 2}\n`
  expect(verdict(run(5, 'No') + run(2, 'Yes'))).toBe('violated')
  const lowered = troublesIn(texts(`${run(5, 'No')}root@alpha:~# pvecm expected 2\n${run(2, 'Yes')}`))
  expect(lowered.map(({ meaning }) => meaning).join()).toMatch(/lowered to 2/)
})

test('the status of one resource of DRBD is not taken for that of another device', () => {
  const device = 'root@alpha:~# cat /proc/drbd\n 0: cs:StandAlone ro:Primary/Unknown ds:UpToDate/DUnknown r-----\n'
  expect(verdict(device + replica('alpha', 'beta', connected).replace('status', 'status r0'))).toBe('violated')
})

test('an output with quorum that is dated earlier casts no doubt', () => {
  expect(verdict(votes(30, 1, 'alpha'), status(20, quorate('beta'), pair, 'Started beta'))).toBe('violated')
})

test.each([
  ['Tue Mar 12 10:00:00 UTC 2024', 'Mon Mar 11 10:00:00 UTC 2024'],
  ['Tue Mar 12 10:00:00 +03 2024', 'Mon Mar 11 10:00:00 +03 2024'],
  ['Tue Mar 12 01:00:00 PM CET 2024', 'Tue Mar 12 11:00:00 AM CET 2024'],
  ['Tue 12 Mar 2024 01:00:00 PM CET', 'Tue 12 Mar 2024 12:30:00 PM CET'],
  ['2024-03-12T10:00:00+01:00', '2024-03-11T10:00:00+01:00'],
])('a healthy output that is dated before %s above it gives no verdict', (later, earlier) => {
  const outputs = (first: string, second: string) =>
    `${first}\n${replica('alpha', 'beta', 'connection:StandAlone')}${second}\n${replica('alpha', 'beta', connected)}`
  expect([verdict(outputs(later, earlier)), verdict(outputs(earlier, later))]).toEqual(['incomplete', 'holds'])
})

test('a guest that stays frozen after HA was armed again is reported', () => {
  const output = (minute: number, fencing: string) =>
    manager(minute, 'alpha', 'freeze').replace('service', `fencing ${fencing}\nservice`)
  expect(troublesIn(texts(output(10, 'disarmed')))).toHaveLength(1)
  expect(verdict(output(10, 'disarmed') + output(20, 'armed'))).toBe('incomplete')
})
