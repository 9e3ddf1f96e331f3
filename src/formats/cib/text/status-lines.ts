/* The grammar of the status text of crm_mon, `pcs status` and `crm status`, for Pacemaker 1.1 to 3.0. */

import { identifier } from './words.ts'

const roles =
  'Started|Stopped|Starting|Stopping|Monitoring|Migrating|Promoting|Demoting|Master|Slave|Promoted|Unpromoted|FAILED'
const role = new RegExp(`^(?:${roles}|Masters|Slaves|ORPHANED)$`)

/** The line that shows stop-all-resources. */
export const keepsStopped = 'The cluster will keep all resources stopped'

/** The warning of pcs that fencing is enabled without a device. Newer versions print that of crm_verify. */
export const noDeviceWarning: RegExp =
  /no stonith devices and stonith-enabled is not false|^error: Resource start-up disabled since no \w+ resources/i

/** The exit codes of agents, by their names in a status. */
export const exitCodes: Readonly<Record<string, number>> = {
  'invalid parameter': 2,
  'unimplemented feature': 3,
  'insufficient privileges': 4,
  'not installed': 5,
  'not configured': 6,
  'not running': 7,
  promoted: 8,
  'promoted (failed)': 9,
}

/** Returns a parser for one kind of line. Each group of the pattern is a field, which is empty if it did not match. */
function line<const Field extends string>(
  pattern: RegExp,
  ...fields: readonly Field[]
): (text: string) => Readonly<Record<Field, string>> | undefined {
  return text => {
    const found = pattern.exec(text)
    return found
      ? (Object.fromEntries(fields.map((field, i) => [field, found[i + 1] ?? ''])) as Record<Field, string>)
      : undefined
  }
}

/** A parser for each kind of line. They take text without its bullet, and with single blanks. */
export const statusLine = {
  dc: line(/^Current DC: (\S+)(.*WITHOUT quorum)?/, 'name', 'inquorate'),
  nodeList: line(/^(Remote|Guest)?(Online|OFFLINE): \[([^\]]*)\]$/, 'type', 'state', 'nodes'),
  nodeState: line(
    /^(Remote|Guest)?Node:? (\S+)(?: \(\S+\))?: ((?:online|OFFLINE|standby|UNCLEAN|maintenance|pending).*)/,
    'type',
    'nodes',
    'state',
  ),
  /** The heading of a node's attributes or fail counts. The first attribute may be on the same line. */
  nodeHeading: line(
    /^Node:? (?!Attributes:|Utilization:)([\w.-]+)(?:@\S*)?(?: \(\S+\))?:(?: (\S+) : (\S+))?$/,
    'node',
    'name',
    'value',
  ),
  group: line(/^Resource Group: ([\w.-]+)(?::\d+)?(.*)/, 'id', 'remarks'),
  clone: line(/^(?:Clone|(Master)\/Slave) Set: ([\w.-]+)(?: \[(\S+)\])?(.*)/i, 'master', 'id', 'member', 'remarks'),
  bundle: line(
    /^(?:Container bundle|\w+ container)(?: set)?: ([\w.-]*)(?: \[(\S+)\])?(.*)/i,
    'id',
    'member',
    'remarks',
  ),
  /** The nodes on which the instances of a clone have one role. */
  instances: line(new RegExp(`^((?:${roles})s?)( \\([A-Za-z ]+\\))?: \\[(.*)\\]$`), 'role', 'remark', 'nodes'),
  /** A replica of a bundle has its address before the agent. */
  primitive: line(
    new RegExp(
      `^([\\w.-]+)(:\\d+)? (?:(?:\\([\\d.a-f:]+\\) )?\\((\\w+:\\S+)\\):? ?)?((?:\\([^()]*\\) )?(?:ORPHANED )?(?:${roles})\\b.*)`,
    ),
    'id',
    'instance',
    'agent',
    'state',
  ),
  /** A failed action by its operation key, with the interval in milliseconds. */
  failedKey: line(
    /^([\w.:-]+?)_(migrate_to|migrate_from|[a-z-]+)_(\d+) (?:on |\(node=)([\w.-]+|[@<][\w.-]+[@>])(.*)/,
    'id',
    'task',
    'interval',
    'node',
    'result',
  ),
  /** A failed action as a sentence, with an interval such as `1m30s`. */
  failedSentence: line(
    /^([\w.:-]+) (?:(\w+)-interval )?([a-z_-]+) on ([\w.-]+) ((?:returned '|could not be executed).*)/,
    'id',
    'interval',
    'task',
    'node',
    'result',
  ),
  failCount: line(/^(\S+): migration-threshold=(\S+)(?: fail-count=(\S+))?/, 'id', 'threshold', 'count'),
  ticket: line(/^(\S+?):? (granted|revoked)\b( \[standby\])?/, 'id', 'state', 'standby'),
  attribute: line(/^(\S+) : ?(.*?)(?: : Connectivity.*)?$/, 'name', 'value'),
} as const

/** Returns the node names in a text such as `Started node1 (1) guest@host (disabled)`. */
export function namesIn(text: string): string[] {
  return text
    .replace(/\([^()]*\)|@\S*/g, '')
    .split(/[ [\]]/)
    .filter(word => identifier.test(word) && !role.test(word))
}
