import type { Wording, Wordings } from '../entry.ts'

/** In a pattern, `<node>` and the like stand for a name that is captured as that detail. */
function line(kind: Wording[0], pattern: RegExp, fixed: Wording[2] = {}): Wording {
  const source = pattern.source
    .replace('<resource>', String.raw`(?<resource>[\w.-]+)(?::\d+)?`)
    .replace(/(?<!\(\?)<(node|by|to|device|action)>/g, String.raw`(?<$1>[\w.-]+)`)
  return [kind, new RegExp(`^${source}$`), fixed]
}

/** The messages of Muster's own daemon. The suite `failovers-live` and `decisions.test.ts` check them against its logs. */
export const muster: Wordings = {
  programs: /^muster$/,
  lines: [
    line('operation-done', /(?<action>start|stop|promote|demote) of <resource> done/),
    line(
      'operation-timeout',
      /(?:on <node>, )?<action> of <resource> failed with .*? took longer than (?<span>\d+ ms).*/,
    ),
    line('operation-failed', /(?:on <node>, )?<action> of <resource> failed with \d+ \([\w ]+\): (?<reason>.*)/),
    line('operation-failed', /(?:on <node>, )?<action> of <resource> failed with \d+ \((?<reason>[\w ]+)\)/),
    line('operation-failed', /(?:on <node>, )?<resource> does not run any more(?:: (?<reason>.*))?/, {
      action: 'monitor',
      reason: 'not running',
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
    ...['Stop', 'Recover', 'Restart', 'Promote', 'Demote'].map(action =>
      line('planned', new RegExp(`decided to ${action.toLowerCase()} <resource> on <node>(?:: (?<why>.*))?`), {
        action,
      }),
    ),
    line('daemon-died', /(?:\S+: )?(?<reason>halted: .*)/, { name: 'Muster' }),
    line('configured', /CIB changed: .*/),
    line('node-shutdown', /shutting down after the resources have stopped.*/),
    line('node-id', /<node> \(node (?<value>\d+)\) has joined/),
    line('node-lost', /<node> \(node (?<value>\d+)\) has left/),
    line('contact-lost', /link \d+ to node (?<value>\d+) is down/),
    line('contact-lost', /gathering: token lost in operational/),
    line('stalled', /the daemon was not scheduled, or was busy, for (?<span>\d+ ms)/),
    line('quorum-lost', /not quorate: .*/),
    line('quorum-gained', /quorate: .*/),
    line('fence-requested', /(?<client>the operator on \S+) requests fencing \(\w+\) of <node>/),
    line('fence-requested', /(?:reboot|off|poweroff) of <node> by <device>(?:, since .*)?/),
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
  ],
}
