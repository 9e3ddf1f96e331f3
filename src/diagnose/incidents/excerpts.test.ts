import { expect, test } from 'vitest'
import { answersTo, diagnosed, journal } from '../testing/diagnosed.ts'

const crash = (time, name) =>
  `${time} kernel ${name}[412]: segfault at 0 ip 00007f00 sp 00007ffd error 6 in libshared.so.0[7f00+9000]`

test.each(['corosync', 'pacemakerd', 'pacemaker-contr', 'crmd', 'pmxcfs', 'sbd', 'dlm_controld'])(
  'a crash of %s that only the kernel logs is a fault',
  async name => {
    const { answers } = await diagnosed([journal(crash('00:00', name))])
    expect(answers).toMatchObject([{ severity: 'fault', text: expect.stringContaining(`${name} on alpha crashed`) }])
  },
)

test('a daemon whose name the kernel has shortened is back when it is respawned', async () => {
  const log = `${crash('00:00', 'pacemaker-contr')}
    00:01 pacemakerd notice: Respawning subdaemon pacemaker-controld after unexpected exit`
  expect((await diagnosed([journal(log)])).answers).toMatchObject([{ ended: true }])
})

test.each(['corosync', 'pacemakerd'])('a crash of %s with other programs is not blamed on it', async name => {
  const [answer] = await answersTo(journal(`${crash('00:00', 'nginx')}\n${crash('00:01', name)}`))
  expect(answer).toContain('nginx crashed at that time too')
  expect(answer).not.toContain('bug of the program')
})

test('pmxcfs may fail to connect while corosync starts', async () => {
  const start = '00:00 corosync [MAIN  ] Corosync Cluster Engine 3.1.7 starting up'
  const refused = time => `${time} pmxcfs [quorum] crit: quorum_initialize failed: 2`
  const gravest = async (...lines) => (await diagnosed([journal(lines.join('\n'))])).answers[0].severity
  expect(await gravest(start, refused('00:00'))).toBe('possible')
  expect(await gravest(start, refused('00:00'), refused('00:30'))).toBe('fault')
  expect(await gravest(start, refused('00:30'))).toBe('fault')
})

test.each([
  [
    `00:00 pacemaker-controld notice: Requesting fencing (reboot) of node beta
     00:20 pacemaker-controld info: Fencing update 31 for beta: complete`,
    /^beta was fenced/,
  ],
  [
    '00:00 pacemaker-controld error: Corosync quorum is not configured',
    /^Pacemaker on alpha could not start: corosync has no quorum provider(?!.*Usually)/,
  ],
  [
    `00:00 pacemaker-controld notice: Result of monitor operation for web-site on alpha: 7 (not running)
     00:00 pacemaker-controld notice: alpha-web-site_monitor_5000:12 [ The PID file is missing.\\nSee the manual.\\n ]`,
    /^The monitor of web-site on alpha failed .* said "The PID file is missing"/,
  ],
  [
    '00:00 Shop(shop) WARNING: The query timed out after 30 s',
    /a warning that Muster does not know.* "The query timed out/,
  ],
  ['00:00 kernel block drbd0: Split-Brain detected but unr', /split brain/],
])('%s', async (log, expected) => {
  expect(await answersTo(journal(log))).toEqual([expect.stringMatching(expected)])
})

test("an agent's unknown warning is harmless if the start then succeeds, or if it names no failure", async () => {
  const log = `00:00 Shop(shop) WARNING: The first query failed
    00:05 pacemaker-controld notice: Result of start operation for shop on alpha: ok
    30:00 Shop(shop) WARNING: The parameter port will be renamed`
  expect((await diagnosed([journal(log)])).answers.map(one => one.severity)).toEqual(['note'])
})

test('the output of an operation that has not failed is no incident', async () => {
  expect(await answersTo(journal('00:00 crmd notice: alpha-db_monitor_5000:12 [ ready\\n ]'))).toEqual([])
})

test('a task that is reported as hung minutes after a timeout may be related to it', async () => {
  const timeout = '00:00 lrmd warning: db_monitor_5000 process (PID 7) timed out'
  const answerTo = async time =>
    (await answersTo(journal(`${timeout}\n${time} kernel INFO: task jbd2:9 blocked for more than 120 seconds.`)))[0]
  expect(await answerTo('02:30')).toContain('Possibly related: jbd2')
  expect(await answerTo('09:00')).not.toContain('jbd2')
})

test.each(['', '\t', '> '])(
  'lines that a terminal broke within a name are joined behind the margin %j',
  async margin => {
    const lines = [
      'Jan  2 10:00:00 alpha pacemakerd[11]: notice: crm_update_peer_state: pcmk_quorum_notification: Node beta.example.org[2] - state is now lost (was member)',
      'Jan  2 10:00:00 alpha stonith-ng[12]: notice: remote_op_done: Operation poweroff of beta.example.org by gamma.example.org for crmd.13@alpha.1a2b: OK',
    ]
    const log = lines.flatMap(one => [margin + one.slice(0, 110), margin + one.slice(110)]).join('\n')
    expect((await answersTo(log))[0]).toMatch(/^beta.example.org was fenced by gamma.example.org\./)
  },
)

const dmesg = (...messages) => messages.map((one, i) => `[  ${100 + 10 * i}.000000] drbd data ${one}`).join('\n')
const [lost, connected] = ['beta: conn( Connected -> NetworkFailure )', 'beta: conn( Connecting -> Connected )']

test.each([
  [[lost, connected, lost], false],
  [[connected, lost, connected], true],
  [[lost, connected, lost, connected], true],
  [[lost, connected, 'beta: error receiving P_COMPRESSED_BITMAP, e: -5 l: 7!'], false],
])('the last of equal lines without a time of day decides whether a fault is over: %j', async (lines, ended) => {
  expect((await diagnosed([dmesg(...lines)])).answers[0]).toMatchObject({ severity: 'fault', ended })
})

test.each(['Mi Jan  2', '三 1月  2', 'mer. janv.  2'])('the date %s of dmesg -T is read', async date => {
  const line = `[${date} 10:00:00 2030] drbd data/0 drbd1: Split-Brain detected but unresolved, dropping connection!`
  expect((await answersTo(line))[0]).toContain('found a split brain')
})

test('a detached disk of DRBD is blamed on an I/O error only if one is logged', async () => {
  const detached = '00:01 kernel block drbd1: disk( Failed -> Diskless )'
  expect((await diagnosed([journal(detached)])).answers).toMatchObject([
    { severity: 'possible', text: expect.stringContaining('taken down on request') },
  ])
  const failed = `00:00 kernel block drbd1: Local IO failed in __req_mod. Detaching...\n${detached}`
  expect((await answersTo(journal(failed)))[0]).toContain('returned an I/O error')
})

test('an error of a guest is not called present if another status shows it started', async () => {
  const status = (file, state) => ({ file, text: `service vm:101 (alpha, ${state})\n` })
  const severityOf = async (...statuses) => (await diagnosed([], { statuses })).answers[0].severity
  expect(await severityOf(status('a', 'error'))).toBe('fault')
  expect(await severityOf(status('a', 'error'), status('b', 'started'))).toBe('possible')
})

test('a manager is not called dead if another status shows it active', async () => {
  const statuses = ['old timestamp - dead?', 'active'].map((state, i) => ({
    file: `${i}`,
    text: `lrm alpha (${state})\n`,
  }))
  expect((await diagnosed([], { statuses })).answers).toMatchObject([{ severity: 'possible' }])
})

test('a status of seconds later shows that an instance has recovered, and an earlier one does not', async () => {
  const status = (second, state) => ({
    file: `${second}`,
    text: `Last updated: Wed Jan  2 10:00:${second} 2030
Current DC: alpha - partition with quorum
Online: [ alpha beta ]
 web (ocf::heartbeat:apache): ${state} alpha
`,
  })
  const hasFault = async (...statuses) =>
    (await diagnosed([], { statuses })).answers.some(one => one.severity === 'fault')
  expect(await hasFault(status(10, 'FAILED'), status(20, 'Started'))).toBe(false)
  expect(await hasFault(status(20, 'FAILED'), status(10, 'Started'))).toBe(true)
})
