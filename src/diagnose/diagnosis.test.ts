import { describe, expect, test } from 'vitest'
import { reportDiagnosis } from './report/text.ts'
import { answersTo, diagnosed, journal } from './testing/diagnosed.ts'

const first = async (log: string) => (await answersTo(journal(log)))[0]
const failed = '01:00 pacemaker-controld notice: Result of monitor operation for db on alpha: error'

describe('an error with an unknown wording', () => {
  const error = 'postgres PANIC: could not write to file "pg_wal/xlogtemp.7": No space left on device'
  test('is quoted as a possible cause if it comes just before a failure', async () => {
    expect(await first(`00:55 ${error}\n${failed}`)).toMatch(
      /Possible cause, .*does not know: postgres .*No space left/,
    )
  })
  test.each([
    ['comes after it', `${failed}\n01:05 ${error}`],
    ['was logged long before too', `00:00 ${error}\n20:55 ${error}\n${failed.replace('01:00', '21:00')}`],
  ])('is no cause if it %s', async (_, log) => expect(await first(log)).not.toContain('No space'))
  test("of a cluster's daemon keeps a log from being called healthy", async () => {
    const report = reportDiagnosis(await diagnosed([journal('00:00 pacemaker-based crit: Something new broke')]), false)
    expect(report).toMatch(/^What: .*logged an error that Muster does not know.*\nWhy: .*"Something new broke"/)
  })
})

describe('a message is read whole', () => {
  const line =
    'Jan 02 10:00:00 alpha.example.org corosync[7]:  [MAIN  ] Corosync main process was not scheduled for 9000.5 ms (threshold is 800.0 ms).'
  test.each([
    ['wrapped and quoted by a mail program', line.replace(/(.{1,72})(?: |$)/g, '> $1\n')],
    ['broken within a word by a terminal', line.replace(/.{85}/g, '$&\n')],
    ['broken after its prefix', line.replace('  [MAIN', '\n[MAIN')],
    ['joined to the line before it', `${journal('00:00 systemd Started a session of the user backup.')} ${line}`],
  ])('%s', async (_, log) => {
    expect((await answersTo(log))[0]).toMatch(/^corosync on alpha.example.org was not scheduled for 900\d ms/)
  })
})

test('a fault that was cured is over, and needs no remedy', async () => {
  const log = '00:00 pengine error: Resource start-up disabled since no STONITH resources have been defined'
  expect(await first(log)).toContain('Configure a fence device')
  const cured = await first(`${log}\n12:00 crmd notice: Result of start operation for power on alpha: 0 (ok)`)
  expect(cured).toMatch(/Yes, as of 10:12:00: power was started on alpha\.$/)
})

test('a fault that was cured is not the cause of a later one', async () => {
  const down = '00:00 kernel igb eth1: NIC Link is Down'
  const lost = '01:00 corosync-qdevice Connect timeout'
  expect(await first(`${down}\n${lost}`)).toContain('because the network interface eth1')
  expect(await first(`${down}\n00:05 kernel igb eth1: NIC Link is Up\n${lost}`)).not.toContain('because')
})

test('a reset is doubted only if the host logs on without a boot', async () => {
  const expired = '00:00 watchdog-mux client watchdog expired - disable watchdog updates'
  const later = '01:30 pvestatd status update time (61.204 seconds)'
  expect(await first(`${expired}\n${later}`)).toContain('did not take effect')
  expect(await first(`${expired}\n-- Reboot --\n${later}`)).not.toContain('did not take effect')
  expect(await first(`${expired}\n${later.replace('01:30', '04:00')}`)).not.toContain('did not take effect')
})

test('a status decides whether a failure is over, and a configuration names the nodes', async () => {
  const status = (state: string) => [{ file: 's', text: `Online: [ alpha ]\n * db (ocf:heartbeat:pgsql): ${state}` }]
  const over = async (state: string) =>
    (await diagnosed([journal(failed)], { statuses: status(state) })).answers[0]?.over[0]?.text
  expect([await over('Stopped'), await over('Started alpha')]).toEqual([
    'No: the status shows db as stopped.',
    'Yes, if the status is newer than the logs: the status shows db on alpha.',
  ])
  const configurations = [{ file: 'c', text: 'nodelist {\n node {\n name: beta\n nodeid: 2\n }\n}' }]
  const { answers } = await diagnosed([journal('00:00 corosync [KNET  ] link: host: 2 link: 0 is down')], {
    configurations,
  })
  expect(answers[0]?.text).toMatch(/^Link 0 from alpha to beta went down/)
})

test('repeated lines are one event, with their count', async () => {
  const loads = ['00:00', '00:30', '01:00'].map((time, i) => `${time} crmd notice: High CPU load detected: 2${i}.5`)
  const { events } = await diagnosed([journal(loads.join('\n'))])
  expect(events.map(({ text }) => text)).toEqual(['alpha had a high CPU load (20.5), at least 3 times until 10:01:00'])
})

test('a host without a link to the lost node does not blame a hang, unless the link returned', async () => {
  const unlinked = '00:00 corosync [KNET  ] host: host: 2 has no active links'
  const loss = `00:11 corosync [TOTEM ] A processor failed, forming new configuration.
    00:15 corosync [TOTEM ] A new membership (1.9) was formed. Members left: 2`
  expect(await first(`${unlinked}\n${loss}`)).toContain('No link to node 2 was left')
  const returned = await first(`${unlinked}\n00:02 corosync [KNET  ] rx: host: 2 link: 0 is up\n${loss}`)
  expect(returned).toContain('line shows whether the network or the host failed')
})

test("an unreadable disk of sbd is over when that disk's servant is healthy", async () => {
  const log = (servant: string) =>
    `00:00 sbd error: No longer found a valid header on /dev/sdb\n00:40 sbd notice: Servant ${servant} is healthy (age: 0)`
  expect(await first(log('/dev/sdb'))).toContain('Yes, as of 10:00:40')
  expect(await first(log('/dev/sdc'))).toContain('No recognised line shows an end')
})

test('a failure on record is no old one while the cluster recovers the resource', async () => {
  const decision = (time: string) => `${time} pengine warning: Processing failed monitor of db on alpha: not running
    ${time} pengine notice:  * Recover db ( alpha )`
  const answer = await first(['00:00', '00:01', '02:00'].map(decision).join('\n'))
  expect(answer).toContain('decided at least 2 times to recover it, last at 10:02:00')
  expect(answer).not.toContain('old failure')
})

test("corosync's exit status is explained from the line of systemd", async () => {
  expect(await first('00:00 systemd corosync.service: Main process exited, code=exited, status=21/n/a')).toMatch(
    /exited with status 21\. Status 21 means that it could not store its ring id/,
  )
})

test('an operation after a reboot shows that the cluster runs again', async () => {
  const started = '05:00 crmd notice: Result of start operation for db on alpha: ok'
  const { answers } = await diagnosed([journal(`${failed}\n-- Reboot --\n${started}`)])
  expect(answers.find(({ text }) => text.includes('rebooted'))?.ended).toBe(true)
})

test('an election that is won at the second try is no incident', async () => {
  const log = `00:00 boothd-site [info] t1 (Cndi/4/1000): nobody won elections, new elections
    00:01 boothd-site [info] t1 (Lead/4/9000): granted successfully here`
  expect(await answersTo(journal(log))).toEqual([])
})

test('a link that flaps at both ends is counted for both', async () => {
  const flaps = (peer: number, ...minutes: string[]) =>
    journal(
      minutes
        .flatMap(at => [
          `${at}:00 corosync [KNET  ] link: host: ${peer} link: 1 is down`,
          `${at}:02 corosync [KNET  ] rx: host: ${peer} link: 1 is up`,
        ])
        .join('\n'),
    )
  const [answer] = await answersTo(flaps(2, '07', '08'), flaps(1, '01', '02', '03').replaceAll('alpha', 'beta'))
  expect(answer).toMatch(/at least 2 times\. On beta, link 1 went down at least 3 times.*may fail again/)
})
