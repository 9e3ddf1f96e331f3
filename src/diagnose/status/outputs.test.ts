import { expect, test } from 'vitest'
import { placementText, troublesIn } from './status.ts'

const read = (...texts) => troublesIn(texts.map((text, i) => ({ file: `status${i}`, text })))
const said = (...texts) =>
  read(...texts)
    .map(({ severity, meaning, next = '' }) => `${severity}: ${meaning} ${next}`)
    .join('\n')

const dc = 'Current DC: alpha (version 2.1.5) - partition with quorum\n'
const fence = '  * fence (stonith:fence_xvm): Started alpha\n'
const pair = `${dc}Online: [ alpha beta ]\nFull List of Resources:\n${fence}`
const failed = (key, node, result = "'error' (1)", rest = "status='complete', exitreason=''") =>
  `  * ${key} on ${node} ${result}: call=7, ${rest}\n`
const votes = ({ node = 1, time = '10:00:00', total = 1, expected = 2, needed = 2 }) => `Date: Tue Mar  3 ${time} 2026
Quorum provider: corosync_votequorum
Nodes: ${total}
Node ID: 0x0000000${node}
Ring ID: 1.4
Quorate: ${total >= needed ? 'Yes' : 'No'}
Expected votes: ${expected}
Total votes: ${total}
Quorum: ${needed}
`
const unit = (name, state) => `Loaded: loaded (/lib/systemd/system/${name}.service; enabled)\n Active: ${state}`

test.each([
  [
    'equal failures are one problem, with the usual cause for their agent',
    [
      `${pair}  * data (ocf:heartbeat:Filesystem): Stopped\n${failed('data_start_0', 'alpha')}${failed('data_start_0', 'beta')}`,
    ],
    /^error: The start of data on alpha .* beta too\), and it is stopped\. The start mounts .* -r data$/,
  ],
  [
    'a result that names its cause gets no usual one',
    [
      `${pair}  * data (ocf:heartbeat:Filesystem): Stopped\n${failed('data_monitor_0', 'alpha', "'not installed' (5)")}`,
    ],
    /^error: The probe of data (?!.*sually).*is missing on that node/,
  ],
  [
    'an error of the system in an exit reason is explained',
    [
      `${pair}  * app (ocf:shop:app): Stopped\n${failed('app_start_0', 'alpha', undefined, "exitreason='ssh: Host key verification failed'")}`,
    ],
    /ssh does not know the other host's key/,
  ],
  [
    'a failure counts as present if no resource is active, and a cut field is not quoted',
    [`${dc}Online: [ alpha ]\nNo active resources\n${failed('db_start_0', 'alpha', undefined, 'status=compl')}`],
    /^error: The start of db on alpha failed with "error", and it is stopped/,
  ],
  [
    'a failed instance of a clone is missing from a list of active resources',
    [`${pair}  * Clone Set: dbs [db] (promotable):\n    * Promoted: [ alpha ]\n${failed('db_start_0', 'beta')}`],
    /^error: .*its instance there stays stopped/,
  ],
  [
    'an ignored failure may last',
    [`${pair}  * web (ocf:heartbeat:apache): Started alpha (failure ignored)\n${failed('web_monitor_5000', 'alpha')}`],
    /^open: .*on-fail=ignore/,
  ],
  ['a failed action that is cut off', [`${pair}Failed Actions:\n* db_start_0 on`], /^open: The start of db has failed/],
  [
    'a primitive on two nodes',
    [`${pair}  * data (ocf:heartbeat:Filesystem): Started [ alpha beta ]`],
    /^open: data is no clone, but is shown on alpha and beta/,
  ],
  ['a fence device on two nodes', [`${pair}  * power (stonith:fence_ipmilan): Started [ alpha beta ]`], /^$/],
  [
    'an orphan',
    [`${pair}  * old (ocf:heartbeat:Dummy): ORPHANED Started beta`],
    /^open: Active, but no longer configured: old/,
  ],
  [
    'a probe that is shown only in the list',
    [`${pair}  * Clone Set: pings [ping]:\n    * Started: [ alpha ]\n    * Stopped (not installed): [ beta ]`],
    /^open: The probe of ping on beta returned "not installed"/,
  ],
  [
    'a bundle without a promoted replica',
    [
      `${pair}  * Container bundle set: db-bundle [db:1]:\n    * db-bundle-0 (ocf:heartbeat:galera): Unpromoted alpha\n    * db-bundle-1 (ocf:heartbeat:galera): Stopped`,
    ],
    /^open: No instance of db-bundle is promoted.*\n.*these are stopped: db-bundle-1/,
  ],
  [
    'stop-all-resources',
    [
      `${dc}*** Resource management is DISABLED ***\nThe cluster will keep all resources stopped\nOnline: [ alpha ]\n  * web (ocf:heartbeat:apache): Stopped`,
    ],
    /^(?![\s\S]*maintenance)open: Stopped.* stop-all-resources is set/,
  ],
  [
    'a revoked ticket',
    [`${pair}  * web (ocf:heartbeat:apache): Stopped\nTickets:\n  * shop: revoked`],
    /^open: .*a ticket that this site/,
  ],
  [
    'a node that is listed twice',
    [`${dc}Node alpha (77): UNCLEAN (offline)\nOnline: [ alpha beta ]`],
    /^error: alpha is listed twice/,
  ],
  [
    'a fencing that was tried comes before the lack of quorum',
    [
      `${dc.replace('with', 'WITHOUT')}Node beta: UNCLEAN (offline)\nOnline: [ alpha ]\n${fence}* reboot of beta failed: delegate=alpha`,
    ],
    /^error: beta is unclean.* Its fencing was tried/,
  ],
  [
    'an unclean remote node',
    [`${pair}RemoteNode far: UNCLEAN (offline)`],
    /^error: far is unclean.* The connection to this remote/,
  ],
  ['a DC that calls itself unclean is no split', [`${dc}Node alpha: UNCLEAN (offline)`], /^error: alpha is unclean/],
  [
    'a resource on an offline node',
    [`${pair}Node gamma: OFFLINE (maintenance)\n  * web (ocf:heartbeat:apache): Started gamma (maintenance)`],
    /^open: gamma is offline, but is still shown with web/,
  ],
  [
    'a warning of pcs that the list contradicts',
    [`No stonith devices and stonith-enabled is not false\n${pair}`],
    /^note: pcs warns/,
  ],
  [
    'dlm without fencing',
    [`${pair}  * dlm (ocf:pacemaker:controld): Stopped\n${failed('dlm_start_0', 'alpha', "'not configured' (6)")}`],
    /dlm needs working fencing/,
  ],
  [
    'a blocked instance on another node than the failed stop',
    [
      `${pair}  * Clone Set: datas [data]:\n    * data (ocf:heartbeat:Filesystem): FAILED beta (blocked)\n    * Started: [ alpha ]\n${failed('data_stop_0', 'alpha')}`,
    ],
    /^error: data is blocked on beta/,
  ],
  [
    'the state of another unit',
    [`${unit('pacemaker', 'active (running)')}\n${unit('db@main', 'failed')}`],
    /^note: The unit pacemaker is running\.$/,
  ],
  [
    'a unit that was restarted',
    [`${unit('corosync', 'failed')}\n${unit('corosync', 'active (running)')}`],
    /^note: The unit corosync is running\.$/,
  ],
  [
    'an output of votes behind an excerpt',
    [`Expected votes: 3\nTotal votes: 3\nQuorum: 2\nFlags: Quorate\n${votes({})}`],
    /^error: No quorum.* 1 of 2 .*\nnote: Quorate: 3 of 3/,
  ],
  [
    'a primary that may have lost its disk',
    [
      'r0 role:Primary\n  disk:Diskless\n  oak role:Secondary\n    peer-disk:UpToDate\n  elm role:Secondary\n    peer-disk:UpToDate',
    ],
    /^open: .* is Diskless/,
  ],
  [
    'a resource of DRBD without its disk',
    ['r0 role:Primary\n  disk:UpToDate\nr1 role:Secondary\n  oak connection:StandAlone'],
    /^error: DRBD resource r1 .*StandAlone/,
  ],
  [
    'a list of nodes that is cut off',
    [`${dc.replace('with', 'WITHOUT')}2 nodes configured\nOnline: [ alpha ]\nOFFL`],
    /Too many nodes are missing/,
  ],
  [
    '--brief',
    [`${pair}  * 1/2 (ocf:heartbeat:IPaddr2): Active alpha`],
    /^open: This output does not name the resources/,
  ],
  ['two votes', [votes({})], /^error: No quorum.*\/etc\/pve is read-only.*third vote.* pvecm expected 1$/],
  ['two nodes that are each alone', [votes({}), votes({ node: 2 })], /^error: Nodes 1 and 2 are each alone/],
  [
    'quorum that a later output has by fewer expected votes',
    [votes({ time: '10:05:00', expected: 1, needed: 1 }), votes({})],
    /^open: Node 1 had no quorum.* lowered to 1[^\n]*\nnote: Quorate[^\n]*$/,
  ],
  ['fields in one line', ['Expected votes: 2   Total votes: 2   Quorum: 2   Quorate: Yes'], /^note: Quorate: 2 of 2/],
  ['votes that are cut off', ['Expected votes: 3'], /^open: The output of the votes is incomplete/],
  [
    'a dead manager on a member',
    [votes({ total: 3, expected: 3 }), 'lrm oak (old timestamp - dead?, Mon)'],
    /^error: .*corosync misses no vote.*pve-ha-lrm does not run there/,
  ],
  [
    'rows of links that are numbered from 0',
    [
      'Local node ID 1\nLINK ID 1\n node 0: link enabled:0  link connected:1\n node 1: link enabled:1  link connected:1',
    ],
    /^note: "enabled:0"[^\n]*\nnote: Node 1 is connected[^\n]*$/,
  ],
  [
    'a member on loopback',
    ['runtime.totem.pg.mrp.srp.members.1.ip (str) = r(0) ip(127.0.1.1)'],
    /^error: corosync is bound to the loopback/,
  ],
  ['a failed unit', [unit('sbd', 'failed (Result: timeout)')], /^error: The unit sbd has failed/],
  [
    'a stop that hangs',
    [unit('pacemaker', 'deactivating (stop-sigterm) since Mon; 9min ago')],
    /^error: .*began to stop 9min ago/,
  ],
  ['a stop that has just begun', [unit('pacemaker', 'deactivating (stop-sigterm) since Mon; 3s ago')], /^$/],
  [
    'a short msgwait',
    ['Timeout (watchdog) : 15\nTimeout (msgwait)  : 10'],
    /^error: .*may still run when it is taken for fenced/,
  ],
  ['a long msgwait', ['Timeout (watchdog) : 60\nTimeout (msgwait)  : 120'], /^open: .*stonith-timeout/],
])('%s', (_, texts, expected) => {
  expect(said(...texts).trim()).toMatch(expected)
})

test.each(['## moved to beta', '# was on beta', 'after the test'])('a remark names no node: %s', remark => {
  const text = `${pair}  * db (ocf:heartbeat:mysql): Started alpha ${remark}\nDaemon Status:`
  expect(said(text)).toBe('')
  expect(placementText([{ file: 'status', text }])).toBe('Running, by status: db on alpha.\n')
})

test('a heading that lost its line break is no part of the name of a node', () => {
  const text = `${pair}  * db (ocf:heartbeat:mysql): Started betaDaemon Status:\n  corosync: active/enabled`
  expect(placementText([{ file: 'status', text }])).toBe('Running, by status: db on beta.\n')
})

test('a missing fence device is inferred only from a whole list of resources', () => {
  const status = count =>
    `${dc}${count} resource instances configured\nOnline: [ alpha ]\n  * db (ocf:heartbeat:mysql): Stopped\n`
  expect(said(status(1))).toContain('No fence device is listed')
  expect(said(status(2))).toContain('A status does not show the cause')
})

test('a filtered output of the votes is not said to lack the total that it shows', () => {
  expect(said('Quorate: Yes\nTotal votes: 3')).toMatch(/^open: Quorate; the total of the votes is 3,/)
})

test('in a listing by node, the number of instances tells a clone from a primitive that runs twice', () => {
  const node = name => `* Node ${name}: online:\n  * Resources:\n    * db (ocf:heartbeat:mysql): Started\n`
  const status = count => `${dc}${count} resource instances configured\n${node('alpha')}${node('beta')}`
  expect(said(status(1))).toMatch(
    /^open: 2 resource instances are shown, but the configuration has 1\..* On several nodes: db\./,
  )
  expect(said(status(2))).toBe('')
})

test('a resource on an unclean node is not said to run', () => {
  const text = `${pair}Node gamma: UNCLEAN (offline)\n  * web (ocf:heartbeat:apache): Started gamma\n  * db (ocf:heartbeat:mysql): Started beta`
  expect(placementText([{ file: 'status', text }])).toBe('Running, by status: db on beta.\n')
})

const ended = (name: string, state: string, status: number) =>
  `Loaded: loaded (/lib/systemd/system/${name}.service; enabled)\nActive: ${state}\nMain PID: 7 (code=exited, status=${status})`

test.each([
  [ended('pacemaker', 'inactive (dead)', 100), /^error: .*status 100.*told that it had been fenced/],
  [ended('corosync', 'failed (Result: exit-code)', 18), /^error: .*another corosync was already running/],
  [ended('corosync', 'active (running)', 0), /^note: The unit corosync is running/],
  ['dlm lockspaces\nname gfs\nnew status    wait fencing', /^error: A lockspace of dlm waits for fencing/],
  ['dlm lockspaces\nname gfs\nflags         0x00000004 kern_stop', /^open: A lockspace of dlm is stopped/],
  ['dlm lockspaces\nname gfs\nflags         0x00000000', /^note: A lockspace of dlm is working/],
])('the state of a unit or a lockspace is explained: %s', (text, entry) => {
  const entries = troublesIn([{ file: 'status', text }]).map(({ severity, meaning }) => `${severity}: ${meaning}`)
  expect(entries).toEqual([expect.stringMatching(entry)])
})

const held = site => `ticket: shop, leader: ${site}, expires: 2026-03-03 10:00:00`
const peer = (received, refused) =>
  `site         10.0.0.2, last recv: 2026-03-03 10:00:00\n\tSent pkts:9 error:0 resends:0\n\tRecv pkts:${received} error:0 authfail:${refused} invalid:0\n`

test.each([
  [[held('10.0.0.1'), held('10.0.0.1')], /^note: Ticket shop is held by 10.0.0.1\. $/],
  [['ticket: shop, leader: NONE [manual mode]'], /^note: No site holds ticket shop.*booth grant shop there$/],
  [
    [held('10.0.0.1'), 'ticket: shop, leader: none'],
    /^open: The outputs give ticket shop to 10.0.0.1 and no site\..*$/,
  ],
  [[`${held('10.0.0.1')} (commit pending until 2026-03-03 10:00:09)`], /^open: .* not in its CIB yet.*$/],
  [
    [
      `${held('10.0.0.1')}\n\nWARNING: The ticket shop is granted to multiple sites: 10.0.0.1, 10.0.0.2. Revoke the ticket from the faulty sites.`,
    ],
    /^error: Ticket shop is granted to several sites \(10.0.0.1, 10.0.0.2\).*$/,
  ],
  [
    [`WARNING: The ticket shop is granted to multiple sites: 10.0.0.1, 10.0.0.2. Revoke it.\n${held('10.0.0.1')}`],
    /^open: Ticket shop is granted to several sites.*this is over.*$/,
  ],
  [['shop\tgranted           (granted=true)'], /^note: Ticket shop is granted here\. $/],
  [['shop\trevoked          '], /^note: Ticket shop is revoked here.*$/],
  [[peer(9, 0)], /^note: boothd has received 9 packets from the site 10.0.0.2\. $/],
  [[peer(0, 0)], /^open: boothd has received nothing from the site 10.0.0.2.*$/],
  [[peer(9, 2)], /^open: 2 of 9 packets from the site 10.0.0.2 failed their authentication.*$/],
])('the outputs of booth are explained: %s', (texts, entry) => {
  expect(said(...texts)).toMatch(entry)
})

test('failed actions that were saved apart belong to the status that shows their resource as stopped', () => {
  const entries = said(failed('web_start_0', 'alpha'), '  * web (ocf:heartbeat:apache): Stopped')
  expect(entries).toMatch(/^error: The start of web on alpha failed with "error", and it is stopped/)
})

test.each([
  ['n33', /^note: Link 0 is connected to every other node/],
  ['n13', /^open: Link 0 is not connected to 1 of the 3 nodes/],
  ['n?3', /^open: The state of link 0 is not understood/],
])('the brief status %s of a link is explained', (status, entry) => {
  expect(said(`Local node ID 1\nLINK ID 0\n\taddr\t= 10.0.0.1\n\tstatus\t= ${status}`)).toMatch(entry)
})

test('timeouts of the monitors of three resources point to their node, and those of two do not', () => {
  const timeouts = ['web', 'db', 'mail'].map(name =>
    failed(`${name}_monitor_10000`, 'alpha', "'error' (1)", "status='Timed Out', exitreason=''"),
  )
  expect(said(timeouts.join(''))).toMatch(/points to that node/)
  expect(said(timeouts.slice(1).join(''))).not.toMatch(/points to that node/)
})

test('the reason within the result of a manual run is quoted', () => {
  expect(
    said('Operation force-check for web (ocf:heartbeat:apache) returned 7 (not running: It is gone. Really.)'),
  ).toMatch(
    /^error: Run by hand, the check of web returned 7 \(not running\)\. The agent gave the reason "It is gone\. Really"\./,
  )
})

test('a DC that is shown as offline is reported', () => {
  expect(said(`${dc}Online: [ beta ]\nOFFLINE: [ alpha ]`)).toMatch(/^open: alpha is the DC, and is shown as offline/)
})

test('a repeated command begins a later output, also without a heading', () => {
  const output = state => `[root@alpha ~]# pcs resource\n  * web (ocf:heartbeat:apache): ${state} alpha\n`
  expect(said(output('FAILED') + output('Started'))).toBe('')
  expect(said(output('Started') + output('FAILED'))).toMatch(/^error: web has failed on alpha/)
})

test('nodes are not called unclean before the first election', () => {
  const entries = said('Current DC: NONE\nNode alpha: UNCLEAN (offline)\nNode beta: UNCLEAN (offline)')
  expect(entries).toMatch(/^error: No DC is elected[^\n]*$/)
})

test('a diskless primary with another peer has not failed to start', () => {
  const status =
    'r0 role:Primary\n  disk:Diskless\n  beta connection:StandAlone\n  gamma role:Secondary\n    peer-disk:UpToDate'
  expect(said(status)).toMatch(/is StandAlone and does not try to connect to beta\. Usually it refused/)
})

test('the placeholders of a poster are taken for names', () => {
  const status = 'Online: [ <VM1> @VM2@ ]\n  * web (ocf:heartbeat:apache): Started <VM1>'
  expect(placementText([{ file: 'status', text: status }])).toBe('Running, by status: web on VM1.\n')
})

test.each([
  ['finish: 54:20:04 speed: 1,300 (1,276) K/sec', /^note: A resync of DRBD runs at only 1,300 KiB\/s/],
  ['finish: 0:21:22 speed: 508,556 (505,064) K/sec', /^$/],
  ["Following resources have been moved and their move constraints are still in place: 'web'", /clear web$/],
])('the line %s is explained', (line, entry) => {
  expect(said(line)).toMatch(entry)
})
