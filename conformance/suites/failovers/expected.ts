/** The diagnosis that `muster conform` must give for a fault, on either stack. Patterns apply to the text with single blanks. */
export interface Expected {
  /** The answer from the logs of all nodes. */
  readonly answer: RegExp
  /** The same for Pacemaker's system logs, where those have less than its own log. */
  readonly fromSyslog?: RegExp
  /** The same for Muster, where its logs cannot tell the fault from another. */
  readonly ofMuster?: RegExp
  /** The pattern for the first answer from one node's log, if there is an answer. */
  readonly partly: RegExp
  /** Must not match the output for any choice of logs. */
  readonly never?: RegExp
  readonly roles: readonly string[]
  /** The reported outage must be about as long as the observer saw this resource down. */
  readonly outage?: 'nginx' | 'db'
}

const recovered = '.* Yes, as of \\S+ (?=.*db was started on op[12])(?=.*vip and web were started on op[12])'
const fenced = (why: string): RegExp => new RegExp(`^op3 was fenced by op[12]\\. ${why}${recovered}`)
const moved = (why: string): RegExp =>
  new RegExp(`^The cluster decided to move vip from op3 to op[12].*${why}.* Yes, as of .*web`)
const left = 'Because op[12] lost contact with op3'
const silent = fenced(`${left}.* lost power`)
const lost =
  /^op3 was fenced by op[12]\. (?:(?:Most likely b|B)ecause op[12] lost contact with op3|Muster recognises no cause)/
const or = (one: RegExp, other: RegExp): RegExp => new RegExp(`${one.source}|${other.source}`)
const alone = /^op3 (?:lost|had no) quorum/
const network = /were partitioned|network to it failed|points to the network|ring1_addr/
const partitioned = /were partitioned|points to the network/
const all = ['trigger', 'decision', 'fencing', 'recovery', 'outage']
const unfenced = ['trigger', 'decision', 'recovery', 'outage']
const planned = ['decision', 'recovery', 'outage']
const move = /^The cluster decided to move vip from op3 to op[12]/

export const expected: Readonly<Record<string, Expected>> = {
  'power-loss': { answer: silent, partly: lost, never: partitioned, roles: all, outage: 'nginx' },
  partition: {
    answer: fenced(`${left}.* kept running.* points to the network`),
    partly: or(lost, alone),
    never: /crashed or hung|lost power/,
    roles: all,
  },
  killed: {
    answer: fenced(`${left}.* corosync had ended there`),
    ofMuster: silent,
    partly: or(lost, /^Pacemaker on op3 lost its connection to corosync/),
    never: partitioned,
    roles: all,
  },
  frozen: {
    answer: fenced(`(?:It had joined again [^.]*\\. )?${left}.* not scheduled`),
    partly: or(lost, /op3 .*(?:not scheduled|was fenced by)/),
    never: partitioned,
    roles: all,
  },
  'service-crash': {
    answer: /^The monitor of web on op3 failed with "not running"\..*: web was started on op3\./,
    partly: /^The monitor of web on op3 (?:had )?failed/,
    never: /fenc/,
    roles: unfenced,
    outage: 'nginx',
  },
  'failing-monitor': {
    answer: /^The monitor of db on op3 failed with .* migration threshold.*no reply on port 5432.* started on op[12]\./,
    partly: /^The monitor of db on op3 (?:had )?failed/,
    never: /fenc|: db was started on op3/,
    roles: unfenced,
    outage: 'db',
  },
  'failing-start': {
    answer:
      /the start of db on op3 failed with .* migration threshold.* on op3.*data directory is missing.* started on op[12]\./,
    partly: /the start of db on op3 (?:had )?failed/,
    never: /fenc|: db was started on op3/,
    roles: unfenced,
    outage: 'db',
  },
  'hanging-stop': {
    answer: fenced('Because .*the stop of db on op3 timed out after 8 s'),
    partly:
      /^op3 was (?:to be )?fenced.*ecause .*the stop of db on op3 (?:timed out|(?:had )?failed)|the stop of db on op3 timed out after 8 s\. After a failed stop the cluster by default fences/,
    never: network,
    roles: all,
    outage: 'db',
  },
  standby: {
    answer: moved('standby'),
    fromSyslog: moved('recognises no cause'),
    partly: or(move, /^standby of op3 was set to on/),
    never: /fenc|failed/,
    roles: planned,
    outage: 'nginx',
  },
  move: {
    answer: moved('cli-prefer-site'),
    fromSyslog: moved('recognises no cause'),
    partly: or(move, /^The constraint cli-prefer-site was created by a move/),
    never: /fenc|failed/,
    roles: planned,
    outage: 'nginx',
  },
  shutdown: {
    answer: moved('op3 (?:was asked to shut|is shutting) down'),
    partly: or(move, /^op3 was asked to shut down/),
    never: or(network, /fenc|crash/),
    roles: planned,
    outage: 'nginx',
  },
  'operator-fences': {
    answer: fenced('(?:stonith_admin|The operator on op1) asked for it'),
    partly:
      /^op3 was (?:to be )?fenced.* (?:stonith_admin|The operator on op1) asked for it|^op3 was to be fenced\. Muster recognises no cause/,
    never: network,
    roles: ['fencing', 'recovery', 'outage'],
    outage: 'nginx',
  },
  'failing-device': {
    answer: new RegExp(`^op3 was to be fenced, but the device power failed to fence op3.* ${left}.* not recovered`),
    partly: /^op3 was to be fenced.* power failed to fence op3/,
    never: /op3 was fenced|no fence device could/,
    roles: ['trigger', 'decision', 'fencing'],
  },
  'quorum-loss': {
    answer: /^op3 lost quorum\. Then the cluster decided to stop \w+ on op3.* lost contact with op1 and op2/,
    partly: alone,
    never: /was fenced|were partitioned/,
    roles: ['trigger', 'decision'],
  },
}
