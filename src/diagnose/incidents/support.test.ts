import { expect, test } from 'vitest'
import { reportDiagnosis } from '../report/text.ts'
import { troublesIn } from '../status/status.ts'
import { diagnosed, journal } from '../testing/diagnosed.ts'

const ring = '00:09 corosync [TOTEM ] A new membership (1.8) was formed. Members'
const failedStart = '00:10 crmd notice: Result of start operation for db on alpha: 1 (unknown error)'
const drbd = (time: string, name: string, change: string) => `${time} kernel drbd ${name} beta: conn( ${change} )`

// Each row has a log, what its report says, and a statement that the log does not support.
test.each([
  [
    `00:00 systemd Reached target Shutdown.\n00:05 corosync [QUORUM] This node is within the primary component and will provide service.`,
    /nothing wrong/,
    /orderly shutdown/,
  ],
  ['00:00 systemd Reached target shutdown.target - System Shutdown.', /began an orderly shutdown/, /no reaction/],
  ['00:00 systemd Stopping The Proxmox VE cluster filesystem...', /stop the cluster filesystem/, /asked to shut down/],
  [`00:05 lrmd warning: the pool is odd\n${failedStart}`, /^Why: .*recognises no cause.*"the pool is odd"/m, /show no/],
  [`${failedStart}\n01:00 crmd warning: db is odd`, /^Over: .*Later.*"db is odd"/m, /do not show/],
  [`${failedStart}\n01:00 crmd warning: db2 is odd`, /^Over: {2}No recognised line/m, /Later/],
  ['00:00 crmd notice: Node beta state is now lost', /also after an orderly stop/, /network failed/],
  ['00:00 boothd-site info: tk (Lead/2/50): revoking ticket', /No fault was recognised/, /No definite/],
  ['00:00 boothd-site warning: tk (Lead/2/50): not enough answers to our request', /too few members/, /no member/],
  [
    '00:00 pengine notice: * Stop dlm:1 ( beta ) due to node availability',
    /no node for this instance/,
    /No node was left/,
  ],
  [
    '00:00 pengine notice: * Stop web ( beta ) due to colocation with db',
    /constraint or a group ties web to db/,
    /depends on/,
  ],
  [
    '00:00 pgsql(db) ERROR: no data\n00:02 crmd notice: Result of stop operation for db on alpha: 0 (ok)',
    /^Over: {2}After that, db was stopped/m,
    /Yes/,
  ],
  [
    `${drbd('00:00', 'one', 'Connected -> NetworkFailure')}\n${drbd('00:05', 'two', 'Connecting -> Connected')}`,
    /drbd one on alpha lost its peer/,
    /Yes/,
  ],
  [
    '00:00 pacemakerd notice: Respawning failed child process: crmd\n00:05 pengine warning: Fencing and resource management disabled due to lack of quorum',
    /alpha had no quorum/,
    /alpha started/,
  ],
  [
    `00:00 corosync [TOTEM ] Token has not been received in 750 ms\n${ring}`,
    /had no token/,
    /longer than the token timeout/,
  ],
  [`00:00 kernel lpfc 0000:04:00.0: 0:1305 Link Down Event x2 received\n${failedStart}`, /start of db/, /interface/],
  ['00:00 fence_ipmilan Failed: Timed out waiting to power OFF', /power_timeout/, /out of reach/],
])('%s', async (log, said, unsupported) => {
  const report = reportDiagnosis(await diagnosed([journal(log)]), false)
  expect(report).toMatch(said)
  expect(report).not.toMatch(unsupported)
})

const heading = 'Current DC: alpha (version 2.1.5) - partition with quorum\n'
const failed = (node: string) => `* db_start_0 on ${node} 'error' (1): call=4, status='complete', exec=9ms\n`

test.each([
  [
    `${heading}Node beta: UNCLEAN (offline)\nOnline: [ alpha ]\n* db (ocf:heartbeat:pgsql): Started beta (UNCLEAN)\n${failed('alpha')}`,
    /start of db on alpha failed/,
    /runs on beta/,
  ],
  [
    `${heading}Online: [ alpha beta ]\n* db (ocf:heartbeat:pgsql): Stopped\n${failed('alpha')}${failed('beta')}`,
    /^The start of db on alpha failed with "error" \(and failed on beta too\)/,
    /and failed on alpha/,
  ],
  ['* reboot of beta failed: delegate=alpha', /does not show it as unclean/, /is not unclean/],
  [
    'Quorate: Yes\nExpected votes: 3\nTotal votes: 2\nQuorum: 2\nFlags: Quorate LastManStanding',
    /only 2 of 3/,
    /ends quorum/,
  ],
  [' 0: cs:Connected ro:Secondary/Secondary ds:Inconsistent/Inconsistent', /Unless it is forced/, /until it is synch/],
])('%s', (text, said, unsupported) => {
  const meanings = troublesIn([{ file: 'status', text }]).map(one => one.meaning)
  expect(meanings.join('\n')).toMatch(said)
  expect(meanings.join('\n')).not.toMatch(unsupported)
})

test('the failure of a past task is not said to last', async () => {
  const statuses = [{ file: 'task', text: 'TASK ERROR: start failed' }]
  expect(reportDiagnosis(await diagnosed([], { statuses }), false)).toMatch(/^Over: {2}The output of one run/m)
})
