import { expect, test } from 'vitest'
import { troublesIn } from '../status/status.ts'
import { answersTo, diagnosed, journal, musterJournal } from '../testing/diagnosed.ts'

const of = (host: string, text: string) => journal(text).replaceAll(' alpha ', ` ${host} `)
const reported =
  "pacemaker-fenced notice: Operation 'reboot' targeting beta by alpha for pacemaker-controld.930@alpha: OK (complete)"
const fencing = journal(`
  15:16 pacemaker-controld notice: Node beta state is now lost
  15:16 pacemaker-schedulerd warning: Cluster node beta will be fenced: peer is no longer part of the cluster
  15:31 ${reported}`)
const idle = (...times: readonly string[]) =>
  times.map(time => `${time} systemd Started Session 4 of User root.\n`).join('')
const boot = '18:40 kernel Command line: ro\n'

test.each([
  [idle('15:01') + boot, /^beta was fenced.*breaks off/],
  [
    `${idle('15:01')}18:40 kernel [    0.000000] Booting Linux on physical CPU 0x0\n18:40 kernel Linux version 6.1`,
    /breaks off/,
  ],
  [idle('14:00', '15:01'), /breaks off/],
  [boot + idle('19:00'), /^beta was fenced.*was given, but has no recognised line/],
  [idle('15:01', '15:50', '16:20'), /^beta was still logging 49 s after the report that beta was fenced by alpha/],
  [idle('15:01', '25:00'), /^beta was still logging/],
  [idle('15:01', '16:20') + boot, /^beta was still logging/],
  [`${idle('15:01', '15:50')}15:51 systemd Reached target Local File Systems.\n${idle('16:20')}`, /^beta was fenced/],
  [idle('15:01', '15:32'), /^beta was fenced/],
  [`${idle('15:01')}16:00 kernel Linux version 6.1\n${idle('16:20')}`, /^beta was fenced/],
  [`${idle('15:01')}-- Reboot --\n${idle('16:20')}`, /^beta was fenced/],
  [`${idle('15:01')}[...]\n${idle('16:20')}`, /^beta was fenced/],
])('the log of a fenced node is used %#', async (log, expected) => {
  const answers = await answersTo(fencing, of('beta', log))
  expect(answers[0]).toMatch(expected)
  expect(answers[0]).not.toContain('Read the log of beta')
})

test('a node that outlives its fencing is found in a log of all hosts too', async () => {
  const merged = [of('beta', idle('15:01')), fencing, of('beta', idle('16:20')), journal(idle('17:00'))].join('\n')
  expect((await answersTo(merged))[0]).toMatch(/^beta was still logging/)
})

test('a host that boots is not the one that fenced meanwhile, though both are localhost', async () => {
  const [answer] = await answersTo(
    fencing.replaceAll(' alpha pace', ' localhost pace'),
    of('localhost', idle('15:01') + boot),
  )
  expect(answer).toContain('The log of beta breaks off')
})

test('a line that is wrapped at any column of its message names the whole node', async () => {
  const line = journal(`15:31 ${reported}`)
  for (let width = 72; width < line.length; width++)
    for (const end of ['', '  ']) {
      const { timeline } = await diagnosed([`${line.slice(0, width)}${end}\n${line.slice(width)}${end}`])
      expect(
        timeline.map(one => `${one.kind} ${one.node} ${one.by}`),
        `${width}`,
      ).toEqual(['fenced beta alpha'])
    }
})

test.each([
  ['$ sudo /usr/bin/corosync-qnetd -f -d', 'Something has failed', 'corosync-qnetd'],
  ['root@a:~# corosync-qdevice -f', 'Some client has failed', 'corosync-qdevice'],
  ['', "Can't open NSS DB directory (2): No such file or directory", 'corosync-qnetd'],
])('a daemon in the foreground is known by its command %j', async (command, message, program) => {
  const { timeline } = await diagnosed([`${command}\nMar 03 08:15:02 error   ${message}`])
  expect(timeline[0]?.program).toBe(program)
})

const primary = '00:00 g1 start of disk done\n00:02 g1 promote of disk done\n00:03 g1 start of fs done\n'
const secondary = `
  00:00 g2 start of disk done
  00:01 g2 decided to promote disk on g1
  00:01 g2 decided to start fs on g1
  11:00 g2 process start 2 on 192.0.2.2
  11:20 g2 quorate: 1 of 1 votes
  11:21 g2 decided to fence g1: it has not been seen
  11:40 g2 g1 is fenced
  11:41 g2 decided to start disk on g2
  11:47 g2 start of disk done`
const back =
  '18:00 g1 process start 2 on 192.0.2.1\n18:30 g1 start of disk done\n18:40 g1 promote of disk done\n18:49 g1 start of fs done'

test.each([
  [[secondary, primary + back], /Yes, as of 10:18:49: disk was promoted on g1, and fs was started on g1/],
  [[secondary, primary], /In part: .*No recognised line shows disk promoted, or fs running again/],
  [[secondary], /In part: .*disk promoted, or fs running/],
  [[secondary, `${primary}01:00 g1 stop of fs done\n01:01 g1 demote of disk done`], /Yes, as of 10:11:47/],
])('an outage is over when what ran before runs again in its role %#', async (logs, expected) => {
  expect((await answersTo(...logs.map(musterJournal)))[0]).toMatch(expected)
})

test.each([
  ['ocf:heartbeat:apache', "httpd -t\nAH00526: Syntax error on line 3 of /etc/a.conf:\nInvalid command 'Lisen'", true],
  ['systemd:haproxy', "haproxy -c -f a.cfg\n[ALERT] (7) : parsing [a.cfg:3] : unknown keyword 'Lisen'", true],
  [
    'systemd:nginx',
    'systemctl status nginx\n Active: failed (Result: exit-code)\nMar 03 08:15:10 a nginx[7]: [emerg] Lisen',
    true,
  ],
  ['systemd:nginx', 'nginx -t\nnginx: [warn] invalid Lisen is ignored', false],
  ['systemd:nginx', 'apt install Lisen\nE: Unable to locate package Lisen', false],
])('the error of a service is joined to its failure %#', (agent, run, isQuoted) => {
  const text = `[root@a ~]# pcs status\nOnline: [ a ]\n * web (${agent}): Stopped\n * web start on a returned 'error' at Tue Mar  3 08:15:10 2026\n[root@a ~]# ${run}`
  expect(/Possible cause.*Lisen/.test(`${troublesIn([{ file: 'status', text }])[0]?.meaning}`)).toBe(isQuoted)
})

test('under Pacemaker too, the start of an unpromoted instance ends no outage', async () => {
  const result = (time: string, action: string, node: string) =>
    `${time} pacemaker-controld notice: Result of ${action} operation for disk on ${node}: ok\n`
  const [answer] = await answersTo(
    `${fencing}\n${journal(result('15:40', 'start', 'alpha'))}`,
    of(
      'beta',
      result('00:00', 'promote', 'beta') + boot + result('24:00', 'start', 'beta') + result('24:09', 'promote', 'beta'),
    ),
  )
  expect(answer).toContain('Yes, as of 10:24:09: disk was promoted on beta')
})
