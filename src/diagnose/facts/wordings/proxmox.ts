import type { Wordings } from '../fact.ts'

/** Other services of Proxmox VE notice a lack of quorum when they write to /etc/pve. A backup loads the network and the storage. */
export const proxmoxServices: Wordings = {
  programs: /^(?:pve[\w-]+|pct|qm|vzdump)$/,
  lines: [
    ['inquorate', /no quorum(?:[!?]| - unable)/],
    ['backup', /^(?:INFO: )?(?:starting new backup job|Starting Backup of VM (?<name>\d+))/],
  ],
}

export const proxmox: Wordings = {
  programs: /^(?:pmxcfs|pve-ha-[lc]rm|watchdog-mux)$/,
  lines: [
    ['quorum-lost', /^node lost quorum/],
    ['quorum-gained', /^node has quorum|^status change wait_for_quorum => slave/],
    ['inquorate', /^received write while not quorate/],
    // A retry takes 0.1 s, and the count is logged also after a success.
    ['cannot-send', /^cpg_(?:send_message|join) (?:retry|retried \d\d|failed)/],
    // "start cluster connection" is no such sign, since it precedes the attempt.
    ['corosync-regained', /^all data is up to date/],
    ['corosync-absent', /^(?:quorum|cmap|cpg)_initialize failed/],
    ['corosync-lost', /^(?:quorum|cmap|cpg)_dispatch failed/],
    [
      'cannot-start',
      /^unable to open watchdog socket/,
      { name: 'the HA manager', reason: 'watchdog-mux does not run', value: 'journalctl -u watchdog-mux' },
    ],
    [
      'cannot-start',
      /^watchdog open: Device or resource busy/,
      {
        name: 'watchdog-mux',
        reason: 'the watchdog device is busy, so something else holds it',
        value: '`fuser -v /dev/watchdog*` on the host',
      },
    ],
    [
      'cannot-start',
      /^watchdog open: (?<reason>.*)/,
      { name: 'watchdog-mux', value: 'lsmod, and /etc/default/pve-ha-manager' },
    ],
    [
      'cannot-start',
      /^watchdog active - unable to restart/,
      {
        name: 'watchdog-mux',
        reason: 'an earlier one ended while it had clients',
        value: 'journalctl -u watchdog-mux',
      },
    ],
    [
      'cannot-start',
      /^Unable to (?:resolve node name|get local IP address)/,
      { name: 'pmxcfs', reason: 'its host name resolves to no address, or only to loopback', value: '/etc/hosts' },
    ],
    [
      'cannot-start',
      /^memdb_open failed/,
      {
        name: 'pmxcfs',
        reason: 'its database cannot be opened',
        value: '/var/lib/pve-cluster/config.db, and its disk',
      },
    ],
    [
      'storage-error',
      /^(?:commit transaction|sqlite3_step) failed: database or disk is full/,
      { device: '/var/lib/pve-cluster', reason: 'no space left' },
    ],
    ['daemon-started', /^Watchdog driver '/, { name: 'watchdog-mux' }],
    ['daemon-started', /^resolved node name '/, { name: 'pmxcfs' }],
    ['watchdog-armed', /^watchdog active$|^successfully acquired lock|^status change \w+ => (?:active|master)$/],
    ['loop-slow', /^loop t(?:ake|ook) too long \((?<span>\d+ s)/],
    // The manager logs this about another node's lock when it fences that node a second time.
    [undefined, /^lost lock 'ha_agent_\S+ - can't get cfs lock/],
    ['lock-lost', /^lost lock '(?<name>\w[\w.-]*)/],
    ['lock-lost', /^status change \w+ => lost_(?:agent|manager)_lock/],
    ['watchdog-starved', /^client (?:\(PID \d+\) )?watchdog is about to expire/],
    [
      'watchdog-starved',
      /^exit watchdog-mux with active connections/,
      { reason: 'stayed armed when watchdog-mux exited' },
    ],
    ['fence-wanted', /^node needs? to be fenced\b/],
    [
      'planned',
      /^moving service '(?<resource>[^']+)' back to '(?<to>[^']+)', (?<why>node came back from maintenance)/,
      { node: 'its node', action: 'Move' },
    ],
    [
      'node-shutdown',
      /^(?:shutdown|reboot) LRM, stop all/,
      { why: 'HA stops its guests without freezing them, so other nodes recover them if it stays away' },
    ],
    [
      'node-shutdown',
      /^(?:shutdown|reboot) LRM, stop and freeze/,
      { why: 'HA stops and freezes its guests, so they wait for its return' },
    ],
    ['node-shutdown', /^(?:shutdown|reboot) LRM, /],
    ['watchdog-fed', /^client (?:\(PID \d+\) )?watchdog was updated before expiring|^watchdog closed \(disabled\)/],
    ['watchdog-expired', /^(?:client (?:\(PID \d+\) )?watchdog expired|watchdog expired - disable watchdog updates)/],
    [
      'self-reset',
      /^client (?:\(PID \d+\) )?did not stop watchdog/,
      { why: 'an HA service ended without closing the watchdog' },
    ],
    ['node-lost', /^node '(?<node>[^']+)': state changed from '(?:online|maintenance)' => 'unknown'/],
    ['node-joined', /^node '(?<node>[^']+)': state changed from '(?:unknown|fence|gone)' => 'online'/],
    ['attribute', /^node '(?<node>[^']+)': state changed from '\w+' => '(?<name>maintenance)'/, { value: 'true' }],
    ['attribute', /^node '(?<node>[^']+)': state changed from '(?<name>maintenance)' => 'online'/, { value: 'false' }],
    [
      'fence-wanted',
      /^node '(?<node>[^']+)': state changed from 'unknown' => 'fence'/,
      { reason: 'it had left the cluster and stayed away' },
    ],
    ['fence-wanted', /^node '(?<node>[^']+)': state changed from '\w+' => 'fence'/],
    ['fenced', /^fencing: acknowledged - got agent lock for node '(?<node>[^']+)'/],
    [
      'planned',
      /^recover service '(?<resource>[^']+)' from fenced node '(?<node>[^']+)' to node '(?<to>[^']+)'/,
      { action: 'Recover' },
    ],
    [
      'planned',
      /^recover service '(?<resource>[^']+)' to previous failed and fenced node '(?<node>[^']+)'/,
      { action: 'Recover' },
    ],
    [
      'planned',
      /^(?<action>migrate|relocate) service '(?<resource>[^']+)' to node '(?<to>[^']+)'/,
      { node: 'its node' },
    ],
    [
      'operation-begun',
      /^service '(?<resource>[^']+)': state changed from '(?:migrate|relocate)' to 'started' +\(node = (?<node>[^)]+)\)/,
      { action: 'migrate' },
    ],
    ['node-removed', /^node '(?<node>[^']+)': state changed from '\w+' => 'gone'/],
    ['commanded', /^got crm command: (?<value>(?:migrate|relocate|stop|enable-node-maintenance) .*)/],
    ['commanded', /^(?<value>auto rebalance - .*)/],
    ['node-shutdown', /^got shutdown request with shutdown policy(?: '(?<name>\w+)')?/],
    [
      'blocked',
      /^recovering service '(?<resource>[^']+)' from fenced node '(?<node>[^']+)' failed, no recovery node/,
      { action: 'Recover', reason: 'the lack of an online node that its HA group or rules allow' },
    ],
    ['given-up', /^service '(?<resource>[^']+)': state changed from '\w+' to 'error'/, { value: 'error' }],
    ['given-up', /^service (?<resource>\S+) is in an error state/, { value: 'error' }],
    ['cleared', /^service '(?<resource>[^']+)': state changed from '(?<value>error)' to /],
    ['operation-failed', /^service (?<resource>\S+) not moved \(migration error\)/, { action: 'migration' }],
    [
      'agent-error',
      /^<\S+> end task UPID:\S*:(?:qmigrate|vzmigrate|(?:qm|vz)(?:start|stop|shutdown)):(?<name>\d+):\S+ (?!OK$|WARNINGS)(?<reason>.*)/,
    ],
    ['operation-done', /^service status (?<resource>\S+) started/, { action: 'start' }],
    ['operation-done', /^service status (?<resource>\S+) stopped/, { action: 'stop' }],
    [
      'operation-done',
      /^relocation policy successful for '(?<resource>[^']+)' on node '(?<node>[^']+)'/,
      { action: 'start' },
    ],
    ['operation-failed', /^unable to (?<action>start|stop)(?: stop)? service (?<resource>\w+:\d+)/],
    ['operation-failed', /^service '(?<resource>[^']+)' (?:- )?(?<action>stop|migration) failed/, { node: 'its node' }],
    ['operation-failed', /^starting service (?<resource>\S+) on node '(?<node>[^']+)' failed/, { action: 'start' }],
    ['clock-behind', /^RRD update error .* using time (?<value>\d{1,11}) when last update time is (?<count>\d{1,11}) /],
    // pmxcfs logs these until corosync has started, and rrdcached's other errors concern only graphs.
    [
      undefined,
      /^can't initialize service|^RRDC? update error|^recovery policy for service|^(?:cpg_leave|\w+_finalize) failed|^leaving CPG group/,
    ],
  ],
}
