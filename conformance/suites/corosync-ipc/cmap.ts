import { writeFileSync } from 'node:fs'
import { section } from '../../../src/formats/print-conf.ts'
import { addressOf } from '../../lab/bridge.ts'
import type { Host } from '../../lab/hosts/host.ts'
import { Twins } from './compare.ts'
import { type Conf, confOf } from './conf.ts'
import type { Ring } from './ring.ts'
import type { Open, Scenario } from './scenario.ts'

/** Every key that is not the same on both, with the reason. */
const differing: readonly (readonly [keys: RegExp, reason: string])[] = [
  [/^(internal_configuration|runtime\.services)\./, "corosync's service engines and their counters"],
  [/^resources\.(system\.|watchdog_timeout)/, "corosync's mon and wd services, which Muster does not have"],
  [/^runtime\.(blackbox\.|force_gather)/, 'triggers that Muster does not have'],
  [/^runtime\.votequorum\.atb_type \(u32\) = 0/, 'corosync adds it at the first reconfiguration without a tie-breaker'],
  [/^runtime\.members\.[^1]\.config_version/, "Muster does not exchange it; it knows only the local node's"],
]

/** corosync deletes both in a reload, since the file does not have them, and then adds the first again. Muster keeps them. */
const churned = /^(nodelist\.local_node_pos|totem\.interface\.\d\.bindnetaddr)/

/** Muster has them only over knet, and derives them from the token in force; corosync, from the one before the last reload. */
const pings = /^runtime\.config\.totem\.interface\./

function without(...more: readonly RegExp[]): (text: string) => string {
  const patterns = [...differing.map(([keys]) => keys), ...more]
  const differs = (line: string) => patterns.some(keys => keys.test(line.replace(/^\w+> /, '')))
  return text =>
    text
      .split('\n')
      .filter(line => !differs(line))
      .join('\n')
      // A loaded machine may lose a ring; cmap_members checks the count.
      .replace(/(join_count \(u32\) =) \d+/g, '$1 N')
}

const conf: Conf = {
  links: 2,
  totem: { config_version: 7, max_messages: 20, knet_compression_level: -1, unknown_option: 5 },
  quorum: { two_node: 1 },
  more: [
    section('totem', {}, section('interface', { linknumber: 1, mcastport: 5500, knet_link_priority: 3 })),
    section('logging', {}, section('logger_subsys', { subsys: 'QDEVICE', debug: 'off' })),
    section('logging', {}, section('logging_daemon', { name: 'other', subsys: 'ONE', debug: 'on' })),
    section('uidgid', { uid: 'daemon', gid: 7001 }),
    section('custom', { port: 1 }, section('inner', { text: 'two words' })),
  ].join(''),
}

/** One line for each call of corosync-cmapctl. */
const calls = `-s -- t.i8 i8 -128
-s t.u8 u8 255
-s -- t.i16 i16 -32768
-s t.u16 u16 65535
-s -- t.i32 i32 -2147483648
-s t.u32 u32 4294967295
-s -- t.i64 i64 -9223372036854775808
-s t.u64 u64 18446744073709551615
-s t.flt flt 1.5
-s -- t.dbl dbl -2.25
-s t.str str 'grüß dich'
-s t.empty str ''
-s t.bin bin /run/lab/bytes
-s t.u8 u8 255
-s t.u16 str other
-s t/a:b-C u8 1
t.
-b t.b t/
-g t.u32 t.missing t.str
-q -g t.str
-g t.missing
-d t.i8 t.missing
-D t.u
-D nothing.
-p /run/lab/keys
t.
-s ab u8 1
-s 'a b' u8 1
-s ${'k'.repeat(255)} u8 1
-s ${'k'.repeat(256)} u8 1
-s large.one str "$(printf %016384d 0)"
-s large.two str "$(printf %016385d 0)"
kk large.
-s totem.cluster_name str other
-s nodelist.node.1.quorum_votes u32 2
-s runtime.config.totem.token u32 1
-s uidgid.config.uid.5 u8 1
-s quorum.wait_for_all u8 0
-s config.reload_in_progress u8 1
-d nodelist.node.1.name
-D system.
-m stats -s stats.srp.mcast_rx u64 0
-m stats -g stats.knet.node2.link1.connected stats.missing
-C all`

/** A script that prints the output of a cmap tracker while `script` runs, up to the key `last`. */
function tracked(option: string, script: string, last: string): string {
  return `: > /var/log/tracked
seen() { for i in $(seq 1200); do grep -q "$1" /var/log/tracked && return; sleep 0.05; done; }
(seen '> ${last}'; echo q) | stdbuf -oL corosync-cmapctl ${option} >> /var/log/tracked &
seen finish
${script}
wait; cat /var/log/tracked`
}

const cmapctl = (lines: string) =>
  lines.replace(/^.+$/gm, (line, at) => `echo "# ${at}"; corosync-cmapctl ${line} || echo "exit $?"`)
const asUser = (uid: number, gid: number) =>
  `setpriv --reuid ${uid} --regid ${gid} --clear-groups corosync-cmapctl -g totem.cluster_name`

async function keysAndCalls(twins: Twins): Promise<void> {
  const listed = await twins.same(1, 'corosync-cmapctl -b', without(), 30)
  twins.muster.expect('the keys are listed', listed.includes('runtime.members.2.status (str) = joined'))
  await twins.both(({ lab }) => {
    lab.write('bytes', 'a\0b\n\u007f')
    lab.write('keys', '# a comment\nt.one u32 1\n^t.flt\n^^t.i\nt.two str two\n')
  })
  const script = `${cmapctl(calls)}\ncorosync-cmapctl -s t.last u8 1`
  await twins.same(1, tracked('-b -T t.', script, 't.last'))
  await twins.same(1, tracked('-t t.on', cmapctl('-s t.one u8 2\n-s t.on u8 3'), 't.on '))
  const [theirs, ours] = await twins.both(ring => ring.sh(ring.first, "corosync-cmapctl -m stats | sed 's/ =.*//'"))
  const invented = ours.split('\n').filter(line => !theirs.split('\n').includes(line))
  twins.muster.expect(`corosync has these statistics too: ${invented}`, invented.length === 0)
  await twins.muster.prints(twins.muster.first, 'corosync-cmapctl -m stats stats.srp.orf', /rx \(u64\) = [1-9]/)
}

async function access(twins: Twins): Promise<void> {
  const expect = async (script: string, admitted: boolean) => {
    const printed = await twins.same(1, script)
    twins.muster.expect(`${script}: ${printed}`, printed.includes(admitted ? '= lab' : 'CS_ERR_ACCESS'))
  }
  await expect(asUser(7000, 7000), false)
  await expect(asUser(1, 7000), true)
  await expect(asUser(7000, 7001), true)
  await expect(`corosync-cmapctl -s uidgid.uid.7000 u32 1; ${asUser(7000, 7000)}`, false)
  await expect(`corosync-cmapctl -s uidgid.gid.7000 u8 1; ${asUser(7000, 7000)}`, true)
  await expect(`corosync-cmapctl -d uidgid.gid.7000; ${asUser(7000, 7000)}`, false)
}

async function actingWrites(twins: Twins): Promise<void> {
  const votes =
    'corosync-quorumtool -s | grep -i "expected\\|^Quor[a-z]*:"; corosync-cmapctl quorum. runtime.votequorum.'
  const after = async (lines: string, script: string, pattern: RegExp) => {
    await twins.same(1, cmapctl(lines))
    await twins.muster.prints(twins.muster.first, script, pattern)
    await twins.same(1, script, without(pings), 30)
  }
  await after('-s totem.token u32 7000', 'corosync-cmapctl runtime.config.totem.', /consensus \(u32\) = 8400/)
  await after('-s quorum.two_node u8 0\n-s quorum.expected_votes u32 5', votes, /Quorate: +No/)
  await twins.same(2, votes, without(), 30)
  await after('-d quorum.expected_votes\n-s quorum.two_node u8 1', votes, /Highest expected: 2/)
}

async function reload(twins: Twins): Promise<void> {
  const more = section('uidgid', { gid: 'daemon' }) + section('logging', { debug: 'off' })
  const links = section('totem', {}, section('interface', { linknumber: 1, mcastport: 5500 }))
  await twins.both(ring => {
    ring.configure({ ...conf, totem: { config_version: 8, cluster_name: 'other', join: 60 }, more: more + links })
    writeFileSync(ring.first.disk('corosync/uidgid.d/one'), section('uidgid', { uid: 7002 }))
  })
  const script = tracked("-T ''", 'corosync-cfgtool -R', 'config.reload_in_progress (u8) = 0')
  // The version travels around corosync's ring before its key changes.
  await twins.same(1, script, without(churned, pings, /^runtime\.members\.1\.config_version/))
  await twins.same(1, 'corosync-cmapctl', without(churned, pings), 30)
  await twins.same(1, `${asUser(7002, 7002)}; ${asUser(7000, 7001)}`)
}

/** A node that starts alone waits for the other until wait_for_all is cancelled. The other then joins, leaves and joins again. */
async function departure(open: Open): Promise<void> {
  const twins = await Twins.open(open, 2, { conf: { quorum: { two_node: 1 } } })
  const members = (pattern: RegExp) =>
    twins.both(ring => ring.prints(ring.first, 'corosync-cmapctl runtime.members.2', pattern))
  await twins.both(ring => ring.stop(ring.last))
  await members(/= left/)
  await twins.both(ring => ring.stop(ring.first))
  await twins.both(ring => ring.start(ring.first))
  await twins.both(ring => ring.prints(ring.first, 'corosync-quorumtool -s', /Quorate: +No[\s\S]*WaitForAll/))
  await twins.same(1, cmapctl('-s quorum.cancel_wait_for_all u8 1\nquorum.cancel'))
  await twins.both(ring => ring.prints(ring.first, 'corosync-quorumtool -s', /Quorate: +Yes/))
  await twins.both(ring => ring.start(ring.last))
  await members(/= joined/)
  await twins.both(ring => ring.stop(ring.last))
  await members(/= left/)
  await twins.both(ring => ring.start(ring.last))
  await members(/join_count \(u32\) = 2\n.*= joined/)
}

async function tools(open: Open): Promise<void> {
  const twins = await Twins.open(open, 2, { conf })
  for (const part of [keysAndCalls, access, actingWrites, reload]) await part(twins)
}

/** The options that bring keys of their own, over udpu. */
async function options(open: Open): Promise<void> {
  const quorum = { auto_tie_breaker: 1, auto_tie_breaker_node: 'highest', last_man_standing: 1, wait_for_all: 1 }
  const twins = await Twins.open(open, 2, { conf: { transport: 'udpu', quorum } })
  await twins.same(1, 'corosync-cmapctl', without(pings), 30)
}

async function dynamicNodelist(open: Open): Promise<void> {
  const ring = await open({
    hosts: ['muster', 'muster', 'muster'],
    conf: confOf({ nodes: [1, 2, 3] }).replace('nodelist {', 'nodelist {\n  dynamic: 1'),
    cib: { resources: [] },
  })
  const [pair, third] = [ring.hosts.slice(0, 2), ring.last]
  const on = async (hosts: readonly Host[], ...lines: readonly string[]) => {
    for (const host of hosts)
      ring.expect(`${lines} succeeds`, !/exit|Error/.test(await ring.sh(host, cmapctl(lines.join('\n')))))
  }
  await ring.idle()
  await ring.prints(ring.first, cmapctl('-s nodelist.node.2.nodeid u32 4'), /CS_ERR_INVALID_PARAM/, 0)
  await ring.prints(ring.first, cmapctl('-d nodelist.node.0.nodeid'), /CS_ERR_ACCESS/, 0)
  await ring.stop(third)
  await ring.formed(pair)
  await on([ring.first], '-D nodelist.node.2.')
  await ring.until('op1 waits for op2', () => ring.first.log('muster.log').includes('nodelist of some members only'))
  await inCib(ring, 'op1 op2 op3')
  await on([ring.host(2)], '-D nodelist.node.2.')
  await inCib(ring, 'op1 op2')
  await ring.prints(ring.first, 'corosync-quorumtool -s', /Expected votes: +2\n/)

  const keys = ['name str op3', 'nodeid u32 3', `ring0_addr str ${addressOf(3)}`]
  await on(pair, ...keys.map(key => `-s nodelist.node.2.${key}`))
  await inCib(ring, 'op1 op2')
  await ring.start(third)
  await ring.formed()
  await inCib(ring, 'op1 op2 op3')
  await on(ring.hosts, '-s nodelist.node.0.quorum_votes u32 3')
  await ring.prints(third, 'corosync-quorumtool -s', /Expected votes: +5\n[\s\S]*Total votes: +5/)
}

async function inCib(ring: Ring, names: string): Promise<void> {
  const script = `muster cib export --state /var/lib/muster --no-status | sed -n 's/.*<node .*uname="\\([^"]*\\)".*/\\1/p' | xargs`
  await ring.prints(ring.first, script, new RegExp(`^${names}\\s*$`))
}

export const cmap: readonly Scenario[] = [
  { name: 'cmap_tools', run: tools },
  { name: 'cmap_nodelist', nightly: true, run: dynamicNodelist },
  { name: 'cmap_options', nightly: true, run: options },
  { name: 'cmap_members', nightly: true, run: departure },
]
