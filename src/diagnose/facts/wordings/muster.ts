import type { DecisionCause, Stated, Wording, Wordings } from '../fact.ts'

/** In a pattern, `<node>` and the like stand for a name that is captured as that detail. */
function line(kind: Wording[0], pattern: RegExp, fixed: Wording[2] = {}): Wording {
  const source = pattern.source
    .replace('<resource>', String.raw`(?<resource>[\w.-]+)(?::(?<instance>\d+))?`)
    .replace(/(?<!\(\?)<(node|by|to|device|action)>/g, String.raw`(?<$1>[\w.-]+)`)
  return [kind, new RegExp(`^${source}$`), fixed]
}

const setting = '(?<name>maintenance(?:-mode)?|standby|stop-all-resources)(?: of resource <resource>| of <node>)?'

/** The messages of Muster's own daemon. The suites `failovers-live` and `injected` and `runtime/node/logs.test.ts` check them against its logs. */
export const muster: Wordings = {
  programs: /^muster$/,
  lines: [
    line('operation-done', /(?<action>start|stop|promote|demote) of <resource> done/),
    line(
      'operation-timeout',
      /(?:on <node>, )?<action> of <resource> failed with .*? took longer than (?<span>\d+ ms).*/,
    ),
    line('operation-failed', /(?:on <node>, )?<action> of <resource> failed with \d+ \((?<reason>[\w ]+\): .*)/),
    line('operation-failed', /(?:on <node>, )?<action> of <resource> failed with \d+ \((?<reason>[\w ]+)\)/),
    line('operation-failed', /(?:on <node>, )?<resource> does not run any more(?:: (?<why>.*))?/, {
      action: 'monitor',
      reason: 'not running',
    }),
    line(
      'operation-failed',
      /(?:on <node>, )?the (?<action>monitor) of <resource> (?<reason>found it (?:promoted|running, unpromoted)).*/,
    ),
    line('operation-done', /migrate_from of <resource> done/, { action: 'start', name: 'migration' }),
    line('running', /the monitor of <resource> succeeds again/),
    line('running', /<resource> runs here(?:, (?<value>promoted))?/, { name: 'probe' }),
    line('cleared', /<resource> does not run here/, { name: 'probe' }),
    line('cleared', /the fail count of <resource> on <node> was cleared/),
    line('attribute', new RegExp(`${setting} is now (?<value>on|off)`), { node: 'the cluster' }),
    line('attribute', new RegExp(`${setting} is (?<value>on)`), { node: 'the cluster', action: 'found' }),
    line('attribute', /nothing (?:else )?is in maintenance or standby/),
    line('attribute', /(?<name>#health\S*) of <node> is (?<value>red|no longer red)/, { action: 'found' }),
    line('active-twice', /<resource> is (?<reason>blocked) on .*: it is active on (?<count>\d+) nodes/),
    line('given-up', /<resource> is (?<value>blocked) on <node> until a cleanup/),
    line('agent-type', /<resource> is a fence device/, { name: 'stonith' }),
    line('failure-ignored', /the failure of <resource> is ignored/),
    line('foreign-packets', /cannot authenticate the packets from (?<value>\S+): .*/, {
      reason: 'that it cannot authenticate, as when the sender has another authkey or other crypto settings',
    }),
    line('banned', /<resource> has reached its migration threshold(?: of (?<count>\d+))? on <node>/),
    line('fence-wanted', /decided to fence <node>(?:: (?<reason>.*))?/),
    ...['Move', 'Migrate', 'Recover'].map(action =>
      line(
        'planned',
        new RegExp(`decided to ${action.toLowerCase()} <resource> from <node> to <to>(?:: (?<why>.*))?`),
        { action },
      ),
    ),
    line('planned', /decided to restart <resource> on <node>: (?<reason>resource definition change)/, {
      action: 'Restart',
    }),
    ...['Stop', 'Recover', 'Restart', 'Promote', 'Demote'].map(action =>
      line('planned', new RegExp(`decided to ${action.toLowerCase()} <resource> on <node>(?:: (?<why>.*))?`), {
        action,
      }),
    ),
    line('operation-begun', /decided to (?<action>start) <resource> on <node>/),
    line('unplaced', /no other node can run <resource>: (?<why>.*)/),
    line('stopped', /stopped/),
    // The reason of any other decision may mention a failure, but is no error.
    line(undefined, /decided to .*/),
    line('configured', /CIB changed: .*/),
    line('node-shutdown', /shutting down after the resources have stopped.*/),
    line('node-shutdown', /<node> has asked to shut down/),
    line('node-shutdown', /(?<node>node \d+) is shut down by an operator/, { client: 'an administrator' }),
    line('started', /(?:started for the \w+ time, on|process start \d+ on) .*/),
    line('daemon-died', /(?:\S+: )?(?<reason>halted: .*)/, { name: 'Muster' }),
    line('daemon-died', /(?<reason>killed by node .*)/, { name: 'Muster' }),
    line('reload-failed', /reload rejected: (?<reason>.*)/),
    line('node-joined', /<node> \(node (?<value>\d+)\) has joined/),
    line('node-lost', /<node> \(node (?<value>\d+)\) has left/),
    line('link-down', /link (?<name>\d+) to (?<node>node \d+) is down/),
    line('link-up', /link (?<name>\d+) to (?<node>node \d+) is up/),
    line('contact-lost', /gathering: token lost in operational/),
    line('reformed', /formed ring \S+ with [\d ]+/),
    line('stalled', /the daemon was not scheduled, or was busy, for (?<span>\d+ ms)/),
    line(
      'save-slow',
      /saving the state in (?<name>.+) (?:took|has taken) (?<span>[\d.]+ s)(?<value> so far)?: the disk is slow/,
    ),
    line('clock-stepped', /the clock was stepped by (?<value>[+-]\d+) s/),
    line(
      'plan-failed',
      /the plan has failed(?:: (?<reason>.*)| on (?<name>.*))\. Nothing starts until a plan succeeds/,
    ),
    line('plan-succeeded', /a plan has succeeded again/),
    line('waits-for-all', /not quorate: .*; wait_for_all waits for (?<name>.*)/),
    line('quorum-lost', /not quorate: .*/),
    line('quorum-gained', /quorate: .*/),
    line('fence-requested', /(?<client>the operator on \S+) requests fencing \(\w+\) of <node>/),
    // The line on the decision has the exact reason.
    line('fence-requested', /(?:reboot|off|poweroff) of <node> by (?<name>[\w.-]+), since on-fail, .*/),
    // This precedes the call of the device. A request with the detail `device` would stand for its success.
    line('fence-requested', /(?:reboot|off|poweroff) of <node> by (?<name>[\w.-]+)(?:, since (?<why>.+))?/),
    line('fence-delayed', /fencing of <node> waits (?<span>\d+ s): <device>/),
    line('fence-awaited', /waiting (?<span>[\d.]+ s) for the watchdog of <node> to reset it/),
    line('no-device', /no fence device or level is configured for <node>/),
    line('device-failed', /<device> could not fence <node>(?:: (?<reason>.*))?/, { reason: 'no reason given' }),
    line('fence-failed', /Fencing of <node> failed on .*/),
    line('fenced', /<node> is fenced/),
    line('fenced', /<node> is assumed to have been reset by its watchdog/, { by: 'its watchdog' }),
    line('fenced', /<by> has fenced <node>/),
    line('fenced', /the operator on \S+ confirms that <node> is off/, { by: 'a human' }),
    line('unfenced', /<node> is unfenced/),
    line('fenced-alive', /this (?:node|satellite) was reported as fenced and still runs.*/, { by: 'another node' }),
    line('self-reset', /watchdog \S+ resets this machine within [^:]+: (?<why>.*)/),
    line('agent-error', /<resource> [a-z_-]+: (?:.*? )?ERROR: (?<reason>.*)/),
    // An agent's other output, and notes on the configuration and on membership changes.
    line(
      undefined,
      /(?:[\w.:-]+ (?:start|stop|monitor|promote|demote|notify|reboot|off|on): |gathering: |\S+\.xml:\d|[\w-]+ is ignored: ).*/,
    ),
  ],
}

const causes: readonly (readonly [DecisionCause, RegExp])[] = [
  ['dependency-unplaced', /is placed nowhere/],
  ['shutdown', / is shutting down$/],
  ['standby', / is in standby$/],
  ['on-fail-standby', /\(on-fail=standby\)$/],
  ['on-fail-stop', /on-fail says/],
  ['active-twice', /^it is active on /],
  ['no-quorum', /no quorum/],
  ['command', /left by a move or ban|or ban command/],
  ['disabled', /target-role/],
  ['deleted', /^it is no longer configured$/],
  ['dependency', /^required /],
  ['failure', /fail count|has failed/],
]

/** Parses the reason that the daemon has logged for a decision. */
export function decisionDetails(why: string): Pick<Stated, 'cause' | 'count'> {
  const [cause] = causes.find(([, pattern]) => pattern.test(why)) ?? []
  return { ...(cause && { cause }), ...(cause === 'active-twice' && { count: `${why.split(' and ').length}` }) }
}
