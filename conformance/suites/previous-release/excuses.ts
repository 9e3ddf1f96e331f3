/**
 * The tests of the previous release that may fail. Each expects a result that was wrong, depends on nothing that users see,
 * or meets a change for which the changelog has a step.
 */
export const excuses: readonly (readonly [name: RegExp, reason: string])[] = [
  [/^module cluster\//, "It uses the controller's modules, which are internal, or is built on a model that does."],
  [
    /^module (?:satellite\/(?:models\/reports|scenarios\/resources)|ticket\/(?:models\/(?:sites|sites-controller|contracts\/members|convergence|deep|late-messages|latency|manual|member-storms|registry|registry-assumptions|registry-floating|release|site-outages)|scenarios\/(?:fresh-answers|late-messages|members)))$/,
    "It is built on the controller's models.",
  ],
  [
    /^module (?:totem\/scenarios\/link-rules|satellite\/(?:models\/(?:bench|contracts\/connections|lone-parent|returns)|scenarios\/(?:commands|exchanges|lost-history|replay-buffer|satellite|sessions)))$/,
    'It names a declaration that served only peers before 0.7.0, or is built on a model that does.',
  ],
  [
    /^module groups\/scenarios\/view-filter$/,
    'It reads the functions that stood for former variables of `ViewFilter`.',
  ],
  [
    / in votequorum\/scenarios\/(?:devices|exchanges|histories|outcomes)$|^scenario "(?:a delisted node stays until it is fenced|a member joins, commits, recovers for four visits)/,
    'Its model expects the default of a setting, and now gets the deployed value.',
  ],
  [
    /^scenario "(?:a registry's owner times|an owner that has moved|a grant waits for a silent|boothd (?:waits|follows)|a revoke waits for the stop|a higher bidder|a floating member is silent).* in ticket\/scenarios\/(?:election|handover)-rules$/,
    'It expects the times of a lease without the wait for the stop, or without the allowance for slewed clocks.',
  ],
  [/^scenario "a manual grant lasts through a restart/, 'A manual grant now waits for the answers of all sites.'],
  [
    /^src\/cli\/(?:commands\/grammar\.test\.ts: .* what muster |resources\/(?:admission|lifetimes|operating|resources)\.test|quorum\.test|node\/untrusted\.test|run\/run\.test\.ts: (?:.* is misuse|a finding ends)|setup\/setup\.test\.ts: (?:"--|adding|the first CIB|a change that|a pair with|satellites))/,
    'It types a form of a command that the changelog lists as removed.',
  ],
  [
    /^src\/cli\/(?:satellite\.test\.ts: a refused drain|cluster\/verdicts\.test\.ts: the script begins)/,
    'It calls an internal function whose arguments have changed.',
  ],
  [
    /^src\/cli\/check\/verdicts\.test\.ts: a (?:runtime error is|replayed counterexample|model says which)/,
    'Its model expects the default of a setting in place of the deployed value, or exit 0 from the replay of a violation.',
  ],
  [
    /^src\/cli\/(?:fmt\.test\.ts: .*layout of earlier releases|check\/verdicts\.test\.ts: the evidence measures operands|resources\/configure\/deleting\.test\.ts: during a rolling upgrade)/,
    'It is about a release before 0.7.0.',
  ],
  [
    /^src\/cli\/evidence\.test\.ts: .*none by a count of states/,
    'A mutant that no check reaches is now called that, and no longer equivalent.',
  ],
  [
    /^src\/cli\/resources\/configure\/(?:configure\.test\.ts: a new resource is checked|deleting\.test\.ts: a deletion precedes|holds\.test\.ts: (?:what agents and hooks|a text that was cut off))/,
    'It makes a change that now needs `--force` or `--allow-delete`.',
  ],
  [
    /^src\/cli\/resources\/configure\/deleting\.test\.ts: a deletion whose stop fails/,
    'The status now exits with 1 for a blocked resource.',
  ],
  [
    /^src\/cli\/setup\/setup\.test\.ts: only a pair gets/,
    "A pair's fence device now has a delay by default, so the advice is gone.",
  ],
  [/^src\/cli\/test\/project\.test\.ts: a scenario that leaves/, 'A violated invariant now fails a scenario.'],
  [
    /^tickets-live: (?:failover_owner|revoke_arbitrator|booth|geostore|clock_steps|mutations|handler_site)$/,
    'Its members stand beside boothd or in its place, which now needs `--booth-protocol`.',
  ],
  [/^tickets-live: members_reload_tickets$/, 'It expects the refusal of an `acquire-after` of 0, which is now safe.'],
  [
    /^(?:tickets-live: replication_pacemaker|sites: (?:member_moves|shutdown|pause|reboot|node_dies|cut_while_busy)|listeners: metrics)$/,
    'It starts a ticket member with `--cib`.',
  ],
  [
    /^(?:satellites: move, drain|agents: pcs\/|installed: (?:takeover|watchdog_partition|defaults)\/|resources: (?:a group is moved|the promoted role is moved by|a failure shows|a restart (?:and a new|that is abandoned|by command)|a node (?:dies during its restart|is fenced by command|without quorum refuses)|an export is valid|changes that are made|another user may not))/,
    'It types a form of a command that the changelog lists as removed or changed.',
  ],
  [/^installed: status_page\//, "It expects the earlier order of the page's columns."],
  [
    /^planted: (?:datagrams_delivered_twice|stop_never_runs|failed_fencing_succeeds)$/,
    'It patches a line of the source that has changed.',
  ],
]
