/** Patterns for the first five lines of an answer, joined by single blanks. */
export interface Expected {
  /** The answer from the logs of all nodes. */
  readonly logs: RegExp
  /** The answer from the log of each node of Muster alone. */
  readonly eachOfMuster?: RegExp
  /** The answer from each form of Pacemaker's last status. */
  readonly status: RegExp
  /** Must not match for any choice of logs, not even for that of one node. */
  readonly never?: RegExp
}

const noQuorum = /^What: The partition of op1 has no quorum(?!.*No fence device)/
const cannotStart = /^What: The start of db on op\d failed.*data directory is missing.* Over: No/
const offline = /op3 is offline/
const trouble = /lost (?:quorum|contact)|fenced|on op\d failed/
const allStopped = (over: string): RegExp =>
  new RegExp(`^What: No (?:definite )?fault.* op1, op2 and op3 were asked to shut down.* Over: ${over}`)

export const expected: Readonly<Record<string, Expected>> = {
  'fencing-then-no-quorum': {
    logs: /^What: [^.]*op1 lost quorum.* lost contact with op2.* Over: No .* Also: .*op3 was fenced/,
    status: noQuorum,
    never: /op2 was fenced/,
  },
  'fencing-then-quorum-returns': {
    logs: /^What: [^.]*op3 was fenced.* Over: Yes.* Also: .*op1 lost quorum\. That ended/,
    status: offline,
  },
  'fencing-then-failed-start': {
    logs: /^What: [^.]*the start of db on op\d failed.*data directory is missing.* Over: No .* Also: .*op3 was fenced/,
    status: cannotStart,
  },
  'fencing-then-standby': {
    logs: /^What: [^.]*op3 was fenced.* Over: Yes.*web were started on op2.* Also: .*move vip from op2 to op1/,
    status: /op2 is in standby/,
  },
  'partition-then-fenced-by-hand': {
    logs: /^What: [^.]*op3 was fenced.* Why: [^.]*asked for it.* Also: .*op3 was fenced by op\d\. That ended/,
    status: offline,
    never: /asked for it.*(?:CPU load|Also: No other)/,
  },
  'failed-fencing-then-confirmed': {
    logs: /^What: [^.]*An operator confirmed.*power switch does not answer.* Over: Yes.* Also: No other/,
    status: /^What: Possibly wrong: Fencing \(reboot\) of op3 failed.*fence device may still not work/,
    never: /op3 was fenced|attempt succeeded|cause or its effect/,
  },
  'crash-then-futile-cleanup': {
    logs: /^What: [^.]*start of db on op3 failed.*data directory is missing.* Over: Yes.*db was started on op[12].* Do: .*cleanup/,
    status: /start of db on op3 failed.* Over: In part/,
    never: /Over: Yes[^.]*db was started on op3/,
  },
  'failed-start-then-power-loss': {
    logs: /^What: [^.]*op3 was fenced.* shows db running on any node.* Also: .*start of db on op3 failed(?!.*That ended)/,
    status: cannotStart,
  },
  'wrong-parameter': {
    logs: /^What: [^.]*start of web on op3 failed.*missing\.conf.*parameters of web were changed.* Over: No /,
    status: /^What: The start of web on op3 failed.*missing\.conf/,
    never: /missing\.conf.*CPU load/,
  },
  'cluster-stop': { logs: allStopped('No '), status: /^What: Pacemaker does not run/, never: trouble },
  'cluster-restart': { logs: allStopped('Yes'), status: /^What: Muster recognises nothing wrong/, never: trouble },
  'two-shutdowns': {
    logs: /^What: [^.]*op1 lost quorum.*op2 was asked to shut down.* Over: No /,
    status: noQuorum,
    never: /lost contact|fenced/,
  },
  'shutdown-then-power-loss': {
    logs: /^What: [^.]*op1 lost quorum.*op3 had been shut down before.*log of op2 breaks off.* Over: No /,
    status: noQuorum,
    never: /points to the network/,
  },
  'bans-then-power-loss': {
    logs: /^What: [^.]*op3 was fenced.* Over: In part.*(?:no other node for db|no node on which db may run)/,
    status: /Stopped, and not shown as disabled: db\./,
  },
  'split-brain': {
    logs: /^What: [^.]*were started on op[12].* still running on op3.*partitioned.* Over: No .*enable fencing/,
    status: offline,
    never: /Over: Yes|fenced/,
  },
  'split-brain-then-healed': {
    logs: /^What: [^.]*were started on op[12].* still running on op3.* Over: Yes(?!.*on 2 nodes\. (?!That ended))/,
    status: /^What: Muster recognises nothing wrong/,
  },
  'standby-by-failure': {
    logs: /^What: [^.]*monitor of db on op3 failed.* Over: Yes.*db was started on op[12]/,
    eachOfMuster: /op3 in standby until a cleanup.* Do: .*muster resource cleanup db/,
    status: /^What: op3 is in standby because an action failed/,
  },
  'blocked-by-failure': {
    logs: /^What: [^.]*monitor of db on op3 failed.* Over: No /,
    eachOfMuster: /monitor of db on op3 failed.*blocked.* Do: .*muster resource cleanup db/,
    status: /^What: [^.]*it is blocked/,
  },
  'blocked-on-two-nodes': {
    logs: /^What: [^.]*db may be active on 2 nodes.*multiple-active=block.* Over: No /,
    eachOfMuster: /db may be active on 2 nodes/,
    status: /^What: db is blocked on op\d and op\d/,
  },
  'red-health': {
    logs: /^What: [^.]*#health-disk of op3 was (?:set to )?red.*move vip from op3.* Over: No /,
    eachOfMuster: /#health-disk of op3 was red/,
    status: /health of op3 is red/,
  },
}
