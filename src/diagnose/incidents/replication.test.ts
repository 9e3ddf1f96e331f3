import { expect, test } from 'vitest'
import { answersTo, diagnosed, journal } from '../testing/diagnosed.ts'

const loss = '00:00 kernel drbd r0 beta: conn( Connected -> NetworkFailure )'
const firstAnswer = async (...lines: string[]) => (await answersTo(journal(lines.join('\n'))))[0]

test('a new connection to the same peer ends its loss', async () => {
  const answer = await firstAnswer(loss, '00:09 kernel drbd r0 beta: conn( Connecting -> Connected )')
  expect(answer).toMatch(/Yes, as of 10:00:09: drbd r0 on alpha connected to its peer beta/)
})

test.each([
  ['a change of state that DRBD refused', 'drbd r0 beta: Failed: conn( Connecting -> Connected )'],
  ['a connection to another peer', 'drbd r0 gamma: conn( Connecting -> Connected )'],
  ['a connection of a resource that was lost later', 'drbd r1 beta: conn( Connecting -> Connected )'],
])('%s does not end the loss of a peer', async (_, line) => {
  const answer = await firstAnswer(loss, loss.replace('r0', 'r1'), `00:09 kernel ${line}`)
  expect(answer).toMatch(/^drbd r0 on alpha lost its peer beta.*No recognised line shows an end/)
})

test('a peer that stays lost is an incident of its own when another has come back', async () => {
  const lines = [loss, loss.replace('beta', 'gamma'), '00:09 kernel drbd r0 beta: conn( Connecting -> Connected )']
  expect(await answersTo(journal(lines.join('\n')))).toEqual([
    expect.stringMatching(/lost its peer gamma.*No recognised line shows an end/),
    expect.stringMatching(/lost its peer beta.*Yes, as of/),
  ])
})

test('a status that does not list a lost peer does not end its loss', async () => {
  const text = 'r0 role:Primary\n  disk:UpToDate\n  gamma role:Secondary\n    peer-disk:UpToDate'
  const { answers } = await diagnosed([journal(loss)], { statuses: [{ file: 'status', text }] })
  expect(answers[0]?.ended).toBe(false)
})

test('the fencing of one node does not end the wait of dlm for another', async () => {
  const result = (node: number, code: number) =>
    `00:0${node} dlm_controld 87 fence result ${node} pid 9 result ${code} exit status`
  expect(await firstAnswer(result(2, 1), result(3, 0))).toMatch(/No recognised line shows an end/)
})

test('a handshake that fails is no loss, and the name of a peer may begin like that of a device', async () => {
  const answer = await firstAnswer('00:00 kernel drbd r0 drbd9-b: conn( Connecting -> BrokenPipe )')
  expect(answer).toMatch(/^drbd r0 on alpha could not connect to its peer drbd9-b/)
})

test("in DRBD 8.4 a device's connection ends the loss of the resource whose handshake preceded it", async () => {
  const lines = (greeted: string) => [
    '00:00 kernel drbd r1: conn( Connected -> NetworkFailure )',
    `03:00 kernel drbd ${greeted}: conn( WFConnection -> WFReportParams )`,
    '03:00 kernel block drbd0: conn( WFReportParams -> WFBitMapS )',
  ]
  expect(await firstAnswer(...lines('r1'))).toMatch(/Yes, as of 10:03:00: drbd r1 on alpha connected/)
  expect(await firstAnswer(...lines('r0'))).toMatch(/No recognised line shows an end/)
})

test.each([
  ['Connected ro:Primary/Secondary ds:UpToDate/UpToDate', true],
  ['StandAlone ro:Primary/Unknown ds:UpToDate/DUnknown', false],
])('a status with %s ends a split brain: %s', async (state, ended) => {
  const log = journal('00:00 kernel block drbd0: Split-Brain detected but unresolved, dropping connection!')
  const { answers } = await diagnosed([log], { statuses: [{ file: 'status', text: ` 0: cs:${state} C r-----` }] })
  expect(answers[0]).toMatchObject({ text: expect.stringMatching(/split brain/), ended })
})

test('a fencing ends the wait of dlm', async () => {
  const lines = [
    '00:00 dlm_controld 81 web wait for fencing',
    '00:06 dlm_controld 87 fence result 2 pid 9 result 0 exit status',
  ]
  expect(await firstAnswer(...lines)).toMatch(/Yes, as of 10:00:06: dlm on alpha was told that node 2 had been fenced/)
})

const failedDisk = '00:00 kernel block drbd0: Local IO failed in drbd_request_endio. Detaching...'
const silentServer = '00:00 kernel nfs: server 10.0.0.9 not responding, still trying'

test.each([
  [failedDisk, 'block drbd0: conn( SyncTarget -> Connected ) disk( Inconsistent -> UpToDate )'],
  [failedDisk.replace('block', 'drbd r0/0'), 'drbd r0/0 drbd0: disk( Inconsistent -> UpToDate )'],
  [silentServer, 'nfs: server 10.0.0.9 OK'],
  ['00:00 kernel device-mapper: multipath: Failing path 8:16.', 'device-mapper: multipath: Reinstating path 8:16.'],
])('the trouble of "%s" ends with "%s"', async (trouble, end) => {
  expect(await firstAnswer(trouble, `05:00 kernel ${end}`)).toMatch(/Yes, as of 10:05:00: the storage /)
})

test.each([
  ['another device', [failedDisk], 'block drbd1: disk( Inconsistent -> UpToDate )'],
  ['the disk of the peer', [failedDisk], 'block drbd0: pdsk( Inconsistent -> UpToDate )'],
  ['one of two servers', [silentServer, silentServer.replace('0.9', '0.8')], 'nfs: server 10.0.0.9 OK'],
])('the return of %s does not end the trouble with the storage', async (_, troubles, end) => {
  expect(await firstAnswer(...troubles, `05:00 kernel ${end}`)).toMatch(/No recognised line marks its end/)
})

test('a status that is StandAlone cites the refusal that DRBD has logged', async () => {
  const text = ' 0: cs:StandAlone ro:Primary/Unknown ds:UpToDate/DUnknown   r-----'
  const log = journal('00:00 kernel drbd r0: bind before listen failed, err = -99')
  const { answers } = await diagnosed([log], { statuses: [{ file: 'status', text }] })
  expect(answers[0]?.text).toMatch(/is StandAlone.* Most likely because .*bind before listen failed/)
})
