import { expect, test } from 'vitest'
import { readCibOrText } from '../../formats/cib/read-cib-or-text.ts'
import { troublesIn } from './status.ts'

const found = text =>
  troublesIn([{ file: 'status', text }])
    .map(({ severity, topic = '', meaning }) => `${severity} ${topic}: ${meaning}`)
    .join('\n')

function xml({ options = '', node = '', resource = '', on = ['a'] }) {
  return `<pacemaker-result api-version="2.25" request="crm_mon --output-as=xml">
<summary><current_dc present="true" name="a" with_quorum="true"/><cluster_options ${options}/></summary>
<nodes><node name="a" online="true"/><node name="b" online="true" ${node}/></nodes>
<resources>
<resource id="db" resource_agent="ocf:heartbeat:pgsql" role="${on[0] ? 'Started' : 'Stopped'}" nodes_running_on="${on.length}" ${resource}>
${on.map(name => `<node name="${name}"/>`).join('\n')}
</resource></resources></pacemaker-result>`
}

test.each([
  [{}, /^$/],
  [{ on: ['a', 'b'] }, /^open : db is no clone, but is shown on a and b/],
  [{ resource: 'orphaned="true"' }, /^open : Active, but no longer configured: db/],
  [{ resource: 'target_role="stopped"', on: [] }, /^note inactive: Disabled/],
  [{ resource: 'locked_to="b"', on: [] }, /shutdown-lock holds/],
  [{ resource: 'pending="Stopping"' }, /^open : db is still stopping on a/],
  [{ node: 'health="yellow"' }, /^note : The health of b is yellow/],
  [{ node: 'health="red"' }, /^open : The health of b is red/],
  [{ node: 'standby="true" standby_onfail="true"' }, /^error : b is in standby because an action failed/],
  [{ options: 'stop-all-resources="true"', on: [] }, /stop-all-resources is set/],
])("crm_mon's XML with %j", (parts, expected) => {
  expect(found(xml(parts))).toMatch(expected)
})

const head = 'Current DC: a - partition with quorum\n'
const well = `${head}Online: [ a b ]\nFull list of resources:\nweb (ocf::heartbeat:nginx): Started a\n`
const withGuest = count => `${head}${count} resource instances configured\nOnline: [ a ]\nGuestOnline: [ g ]
Active Resources:\nvm (ocf::heartbeat:VirtualDomain): Started a`

test.each([
  ['the connection to a guest is not a stopped resource', withGuest(2), /^$/],
  ['a guest does not hide one', withGuest(3), /^open : Up to 1 of the configured/],
  [
    'a failure that was cleaned up is past',
    `${well}Failed Actions:\nweb_monitor_5000 on b 'not running' (7): call=4, status=complete, exec=0ms\n${well}`,
    /^note past: The monitor of web on b failed.* It runs on a in that output\. That is past/,
  ],
  [
    'a node that was offline is noted, but is no failure',
    well.replace('[ a b ]', '[ a ]\nOFFLINE: [ b ]') + well,
    /^note : b is offline\. That is past/,
  ],
  [
    'a later output shows the end of a resync',
    `0: cs:SyncSource ro:Primary/Secondary ds:UpToDate/Inconsistent C r-----
     [>....] sync'ed: 4.0% (96/100)M
     0: cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C r-----`,
    /status:3 shows both disks UpToDate/,
  ],
  [
    'a cluster that was stopped and started again had no fault',
    `[root@a ~]# pcs cluster stop\n[root@a ~]# pcs status\nError: cluster is not currently running on this node
[root@a ~]# pcs cluster start\n[root@a ~]# pcs status\n${well}`,
    /^note : Pacemaker does not run.*starts it again\.$/,
  ],
])('%s', (_, text, expected) => {
  expect(found(text)).toMatch(expected)
})

test('a constraint of a move is gone after `pcs resource clear`', () => {
  const status = `# pcs status\nFollowing resources have been moved and their move constraints are still in place: 'db'\n`
  expect(found(`${status}# pcs resource clear db`)).toMatch(/^note : The command in line 3 has removed/)
  expect(found(`${status}# pcs resource clear web`)).toMatch(/^note inactive: A move has left/)
})

test('an inactive unit is no fault while the cluster answers', () => {
  const status = 'Current DC: a (version 2.1.5) - partition with quorum\nOnline: [ a b ]\nDaemon Status:\n'
  expect(found(`${status}corosync: inactive/disabled`)).toMatch(/^note : The unit corosync is inactive/)
  expect(found(`${status}sbd: inactive/enabled`)).toMatch(/^open : systemd does not run sbd/)
})

const failedReboot = 'reboot of b by a for pacemaker-controld.7@a last failed at 2026-01-02 10:00:00Z'
const promotable = 'Clone Set: db-clone [db] (promotable):\n  '

test.each([
  [failedReboot, /^open : Fencing \(reboot\) of b failed/],
  [`${failedReboot} (a later attempt from a succeeded)`, /^note .*A later attempt succeeded/],
  [
    `${failedReboot}\nturning off of b by a human for stonith_admin.8@a successful at 2026-01-02 10:01:00Z`,
    /^open .*An operator then confirmed.*\nnote : An operator confirmed at/,
  ],
  ['reboot of b for pacemaker-controld.7@a last pending', /^error .* is pending/],
  ['db (ocf:heartbeat:pgsql): Starting a\nip (ocf:heartbeat:IPaddr2): Stopped', /still starting.*\n.*action of db/],
  [`${promotable}db (ocf:heartbeat:pgsql): Demoting a\n  Unpromoted: [ b ]`, /^open : db is still demoting.*$/],
  [`${promotable}Promoted: [ a ]\n  Stopped (Not installed): [ b ]`, /^open : The probe of db on b/],
  ['error: Resource start-up disabled since no fencing resources have been defined', /^error : Fencing is enabled/],
  ['PCSD Status:\nb: Unable to authenticate', /^note : pcs cannot use pcsd on b/],
  ['Stack: corosync (Pacemaker daemons are shutting down)', /^open : Pacemaker is shutting down/],
  ["Status of pacemakerd: 'Waiting for startup trigger from SBD'", /^open .*sbd has made contact/],
  ['*** Resource management is DISABLED ***\nThe cluster will keep all resources stopped', /stop-all-resources/],
])('both readers of a status understand %j', (lines, expected) => {
  expect(found(well + lines)).toMatch(expected)
  expect(readCibOrText(well + lines, 'status').diagnostics.filter(({ code }) => code === 'CB008')).toEqual([])
})

test('resources that are counted but not listed are a gap', () => {
  const { diagnostics } = readCibOrText(`${head}3 resource instances configured\nOnline: [ a b ]`, 'status')
  expect(diagnostics).toContainEqual(expect.objectContaining({ code: 'CB008' }))
})

test.each([
  ['lrm b (detected time drift!, Fri Jan  2 10:00:00 2026)', /^open .*in the future/],
  ['lrm b (lost_agent_lock, Fri Jan  2 10:00:00 2026)', /^error .*has lost its lock/],
  ['Heuristics result: Fail', /^open : The heuristics/],
])('%s', (line, expected) => {
  expect(found(line)).toMatch(expected)
})
