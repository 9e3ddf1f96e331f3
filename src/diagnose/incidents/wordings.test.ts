import { expect, test } from 'vitest'
import { answersTo, journal } from '../testing/diagnosed.ts'

const ring = (time: string, id: string, changes: string, members: string) =>
  `${time} corosync [TOTEM ] A new membership (${id}) was formed. Members${changes}
   ${time} corosync [QUORUM] Members[${members.split(' ').length}]: ${members}`
const alone = ring('00:00', '1.5', ' joined: 1', '1')
const unchanged = (...times: string[]) => times.map((time, i) => ring(time, `1.${10 + 4 * i}`, '', '1 2')).join('\n')
const linkDown = '00:00 corosync [KNET  ] link: host: 2 link: 0 is down'

test.each([
  ['a start without other nodes', alone, /^alpha started alone/],
  ['rings that change no member', unchanged('00:00', '00:05', '00:10'), /3 rings within 10 s.*flapping/],
  [
    'a stall in a ring that loses and regains unnamed nodes',
    `00:00 corosync [MAIN  ] Corosync main process was not scheduled for 9000.0 ms (threshold is 800.0 ms).
     ${ring('00:02', '1.11', ' joined: 2 3 left: 2 3', '1 2 3')}
     00:02 pacemaker-attrd notice: Node beta state is now lost
     00:02 pacemaker-attrd notice: Node gamma state is now lost`,
    /^alpha lost contact with beta and gamma.*because corosync on alpha was not scheduled/,
  ],
  [
    'a link that returns with only its MTU logged',
    `${linkDown}\n00:03 corosync [KNET  ] link: Resetting MTU for link 0 because host 2 joined`,
    /No loss of a node is logged.*Yes, as of 10:00:03/,
  ],
  [
    'a port of a bridge',
    `00:00 kernel vmbr0: port 1(eno1) entered disabled state\n${linkDown}`,
    /because the network interface eno1/,
  ],
  [
    'a reset by sbd, with a function name of one word',
    '00:00 sbd /dev/sdb: notice: servant: Received command reset from beta on disk /dev/sdb',
    /^alpha was fenced by beta through sbd/,
  ],
  [
    'a fencing in the log of its victim alone',
    `00:00 corosync [MAIN  ] Corosync main process was not scheduled for 9000.0 ms (threshold is 800.0 ms).
     00:02 sbd notice: Received command reset from beta on disk /dev/sdb`,
    /^alpha was fenced by beta through sbd\. Most likely because corosync on alpha was not scheduled/,
  ],
  [
    'a race of two fencings',
    `00:00 crmd notice: Requesting fencing (reboot) of node beta
     Jan 02 10:00:00 beta crmd[7]: notice: Requesting fencing (reboot) of node alpha
     00:03 crmd notice: Peer beta was terminated (reboot) by alpha on behalf of crmd.5: OK`.replace(/^ +/gm, ''),
    /^beta was fenced by alpha\. beta tried to fence alpha/,
  ],
  [
    'a reboot after a failed stop',
    '00:00 lrmd warning: fs_stop_0:55 - timed out after 60000ms\n-- Reboot --',
    /^alpha rebooted\. Most likely it was fenced.*the stop of fs on alpha timed out/,
  ],
  [
    'a loss of quorum at a reload',
    '00:00 corosync [CFG   ] Config reload requested by node 1\n00:00 pmxcfs [status] notice: node lost quorum',
    /^alpha lost quorum\. .*It came with a reload/,
  ],
  [
    "an agent's output in Pacemaker 1.1 and 2.0",
    String.raw`00:00 crmd notice: Result of start operation for web on alpha: 1 (unknown error)
     00:00 crmd notice: alpha-web_start_0:44 [ ocf-exit-reason:No status page.\n ]`,
    /The agent said "No status page"/,
  ],
  [
    "an agent's warning before a failure, and the takeover",
    `00:00 SAPHana(db) WARNING: RA: a call timed out
     00:01 crmd notice: Result of monitor operation for db on alpha: master (failed)
     00:02 pengine notice: * Promote db:1 ( Slave -> Master beta )`,
    /promote db on beta.*promoted instance broken.*warned "RA: a call timed out"/,
  ],
  [
    'a systemd unit that failed to start',
    '00:00 crmd notice: Result of start operation for web on alpha: not running (failed)',
    /\)"\. It was not running when the start ended/,
  ],
  [
    'a refusal by DRBD',
    `00:00 kernel block drbd0: State change failed: Multiple primaries not allowed by config
     00:00 crmd notice: Result of promote operation for data on alpha: 1 (unknown error)`,
    /^The promote of data.*while its peer is primary/,
  ],
  [
    'a daemon of Pacemaker 1.1 that exits',
    '00:00 pacemakerd error: The crmd process (22) exited: Generic Pacemaker error (201)',
    /^crmd on alpha exited/,
  ],
  [
    'a host name that pmxcfs cannot resolve',
    '00:00 pmxcfs [main] crit: Unable to get local IP address',
    /^pmxcfs on alpha could not start.*\/etc\/hosts/,
  ],
  [
    'a fencing that is reported after a loss, without its request',
    `00:00 crmd notice: Node beta state is now lost
     00:09 crmd notice: Peer beta was terminated (reboot) by alpha on behalf of pacema`,
    /^beta was fenced by alpha\. .*may be its cause or its effect/,
  ],
])('%s', async (_, log, answer) => expect((await answersTo(journal(log)))[0]).toMatch(answer))

test.each([
  ['a single node with quorum', `00:00 corosync [QUORUM] This node is within the primary component\n${alone}`],
  ['a start that other nodes follow', `${alone}\n${ring('00:04', '1.9', ' joined: 2', '1 2')}`],
  ['rings with the same members, minutes apart', unchanged('00:00', '05:00', '10:00')],
  ["an agent's warning alone", '00:00 IPaddr2(vip) WARNING: no route'],
])('%s is no incident', async (_, log) => expect(await answersTo(journal(log))).toEqual([]))

test.each(['Aug 21 2023 10:00:00', 'Mon Aug 21 10:00:00 2023', '21/08/2023 10:00:00'])(
  'a line may begin with %s',
  async time => {
    const log = `${time} alpha crmd[5]: notice: Peer beta was terminated (reboot) by alpha on behalf of crmd.5: OK`
    expect(await answersTo(log)).toEqual([expect.stringMatching(/^beta was fenced by alpha/)])
  },
)
