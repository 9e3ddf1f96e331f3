import type { LogLine } from '../../../formats/corosync-log.ts'
import type { Stated, Wordings } from '../fact.ts'
import { line } from './pacemaker-line.ts'

/** The messages that only Pacemaker 1.0 and the first releases of 1.1 have, with the executor of cluster-glue. */
export const earlyPacemaker: Wordings = {
  programs: /^(?:pacemakerd|lrmd|crmd|pengine|stonith-ng|stonithd|attrd|cib)$/,
  lines: [
    line(
      'operation-failed',
      /Managed <resource>:(?<action>start|stop|promote|demote) process \d+ exited with return code (?<value>[1-7])\b/,
    ),
    line('operation-timeout', /<resource>:<action> process \(PID \d+\) timed out/),
    line('operation-timeout', /operation <action>\[\d+\] on <resource> for client \d+: pid \d+ timed out/),
    line(
      'operation-timeout',
      /operation <action>\[\d+\] on \w+::[\w-]+::<resource> for client .*: pid \[\d+\] timed out/,
    ),
    line(undefined, /operation \w+\[\d+\] on \S+ for client \d+, its parameters: /),
    line('operation-timeout', /rsc_op \d+: <operation> on <node> timed out/),
    // This record does not name the action, like a fail count.
    line('failure-counted', /Processing failed op <resource>_last_failure_0 on <node>: (?<reason>.*?)(?: \(-?\d+\))?$/),
    line('barred', /Hard error - \S+ failed with rc=(?<value>\d+): Preventing <resource> from re-starting on <node>/),
    line('barred', /Hard error - \S+ failed with rc=(?<value>\d+): Preventing <resource> from re-starting anywhere/, {
      node: 'any node',
    }),
    line('planned', /(?<action>Move) resource <resource>\s+\([A-Z][a-z]+ <node> -> <to>\)/),
    line('planned', /(?<action>Stop|Recover|Restart) resource <resource>\s+\((?:[A-Z][a-z]+ )?<node>\)/),
    line('node-lost', /Node <node>: id=(?<value>\d+) state=lost \(new\)/),
    line('node-joined', /Node <node>: id=(?<value>\d+) state=member \(new\)/),
    line('node-lost', /status: <node> is now lost/),
    line('fence-wanted', /Node <node> will be fenced to recover from (?<reason>resource failure)/),
    line('fence-failed', /Peer <node> could not be terminated .*\): (?<reason>.*)/),
    line('fence-failed', /Stonith of <node> failed \(-?\d+\)/),
    line('no-device', /Query [\da-f-]{36} for <node> timed out/),
    line('corosync-lost', /Lost connection to OpenAIS service/),
    line('corosync-absent', /Connection to our AIS plugin \(\d+\) failed/),
    line('daemon-died', /Child process (?<name>[\w-]+) (?<reason>exited \(pid=\d+, rc=(?!0|100)\d+\))/),
    // These only repeat another line.
    line(undefined, /Transition \d+: (?:ERROR|WARNING)s found during PE processing|Marking node \S+ unclean/),
  ],
}

/** In corosync 1, only Pacemaker's plugin names the nodes that leave and join. */
export function pluginFactIn({ subsystem, said }: LogLine): Stated | undefined {
  const [, change, node, value] =
    (subsystem === 'pcmk' && /pcmk_peer_update: (lost|NEW): +([\w.-]+) (\d+)$/.exec(said)) || []
  if (!node || !value || node.startsWith('.')) return undefined
  return { kind: change === 'lost' ? 'node-lost' : 'node-joined', node, value }
}
