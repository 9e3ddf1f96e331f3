import type { Wordings } from '../fact.ts'
import { cibChanges } from './pacemaker-cib.ts'
import { fencingLines } from './pacemaker-fencing.ts'
import { line } from './pacemaker-line.ts'

/** The other nodes also log these lines if only the controller of a node has ended. */
const ofController = { name: 'pacemaker-controld' }

/** The messages of Pacemaker 1.1, 2 and 3. */
export const pacemaker: Wordings = {
  programs: /^(?:pacemaker.*|lrmd|crmd|pengine|stonith-ng|stonithd|attrd|cib)$/,
  lines: [
    line(
      'operation-timeout',
      /(?:Resource agent )?<operation>(?::\d+ -|\[\d+\]) timed out after (?<span>\d[\w.]*s|\d\w*m)\b/,
    ),
    line('operation-timeout', /<resource> <action> \(call \d+, PID \d+\) could not be executed: Timed [Oo]ut/),
    line(
      undefined,
      /(?:LRM o|O)peration \S+_monitor_0\b.* not running|Result of probe operation .*: (?:7 \()?[Nn]ot running/,
    ),
    line('operation-timeout', /<operation> process \(PID \d+\) timed out/),
    line('operation-timeout', /Operation <operation>: Timed Out \(node=<node>.*timeout=(?<span>\d+ms)/),
    line('operation-timeout', /LRM operation <operation> \(\d+\) Timed Out \(timeout=(?<span>\d+ms)/),
    line('operation-done', /LRM operation <resource>_(?<action>start|stop|promote|demote)_0 \(.*\) ok$/),
    line('operation-failed', /LRM operation <operation> \(.*confirmed=\w+\) <failure>$/),
    line(
      'operation-done',
      /Result of (?<action>start|stop|promote|demote) operation for <resource> on <node>: (?:0 \()?(?:ok|OK)\b/,
    ),
    line('operation-done', /Operation <resource>_migrate_from_0: ok \(node=<node>/, {
      action: 'start',
      name: 'migration',
    }),
    line('operation-done', /Result of migrate_from operation for <resource> on <node>: (?:0 \()?(?:ok|OK)\b/, {
      action: 'start',
      name: 'migration',
    }),
    line('operation-done', /Operation <resource>_(?<action>start|stop|promote|demote)_0: ok \(node=<node>/),
    line(
      'operation-timeout',
      /Result of <action> operation for <resource> on <node>: Timed [Oo]ut(?: after (?<span>\w+[sm])(?: |$))?/,
    ),
    line(
      'running',
      /Result of (?:monitor|probe) operation for <resource> on <node>: (?:\d \()?(?:ok|OK|(?<value>master|[Pp]romoted))\)?$/,
    ),
    line('running', /Operation <resource>_monitor_[1-9]\d*: (?:ok|(?<value>master)) \(node=<node>/),
    line('running', /LRM operation <resource>_monitor_[1-9]\d* \(.*\) (?:ok|(?<value>master))$/),
    line(
      'operation-begun',
      /Initiating (?:(?!notify)\w+ operation|action \d+: (?!notify)\w+) <instance>_(?<action>(?:start|promote)(?=_)|monitor(?=_[1-9]))_\d+ (?:locally )?on <node>/,
    ),
    line(
      'operation-begun',
      /Requesting local execution of (?<action>start|promote) operation for <resource> on <node>/,
    ),
    line(
      'operation-begun',
      /Asking \S+ to execute <resource>(?<!_notify)_(?<action>(?:start|promote)(?=_)|monitor(?=_[1-9]))_\d+ on <node>/,
    ),
    line(
      'operation-begun',
      /(?:Initiating|Asking) .*? <resource>_(?<action>reload)(?:-agent)?_0 (?:locally )?on <node>/,
    ),
    // The DC's record of a result on another node.
    line(
      'operation-done',
      /Transition \d+ action \d+ \(<resource>_(?<action>start|stop|promote|demote)_0 on <node>\) confirmed: (?:ok|OK)$/,
    ),
    line(
      'operation-done',
      /Action <resource>_(?<action>start|stop|promote|demote)_0 \(\d+\) confirmed on <node> \(rc=0\)/,
    ),
    line('operation-failed', /Result of <action> operation for <resource> on <node>: <failure>$/),
    line('operation-failed', /Operation <operation> \(node=<node>, call=\d+, status=\d.*\) (?<reason>Error)$/),
    line('operation-failed', /Operation <operation>: <failure> \(node=<node>/),
    // The DC's view of a result. A probe that finds a resource running has not failed.
    line(
      'running',
      /Transition \d+ action \d+ \(<resource>_monitor_0 on <node>\): .* but got '(?:ok|OK|(?<value>master|[Pp]romoted))'/,
    ),
    line(undefined, /.*_monitor_0\b.*(?:vs\. rc: [078]\)|but got '(?:ok|OK|[Nn]ot running|master|[Pp]romoted)')/),
    line(
      'operation-failed',
      /Action \d+ \(<operation>\) on <node> failed \(target: \d+ vs\. rc: (?<value>[1-79]\d*)\)/,
    ),
    line('operation-failed', /Transition \d+ action \d+ \(<resource>_monitor_0 on <node>\): .* but got '<failure>'/, {
      action: 'probe',
    }),
    line('operation-failed', /Transition \d+ action \d+ \(<operation> on <node>\): expected '.*' but got '<failure>'/),
    line('operation-failed', /Updating failcount for <resource> on <node> after failed <action>: rc=(?<value>\d+)/),
    // The executor's own record. A monitor is left out, since it does not tell a probe from a recurring one.
    line(
      'operation-failed',
      /<resource> (?<action>start|stop|promote|demote) \(call \d+, PID \d+\) exited with status (?<value>[1-7])(?: \(|$)/,
    ),
    // A terminal may have cut off the closing bracket.
    line('agent-error', /<printed>ocf-exit-reason:(?<reason>.*?)(?: \])?$/),
    line('agent-error', /<operation>@<node> output \[ .*?ocf-exit-reason:(?<reason>.*?)(?:\\n| \]$|$)/),
    // A hyphen joins the node and the resource, and both may contain one. `completed` finds the right split.
    line('agent-error', /(?<value>[^\s-]+)-<operation>:\d+ \[ .*?ocf-exit-reason:(?<reason>.*?)(?:\\n| \]$|$)/),
    // Agents also print these messages on standard error when they succeed.
    line(undefined, /\S+?[: ](?:stderr:?|error output) \[ (?:.*(?:INFO|DEBUG|WARN|[Ww]arning|[Dd]eprecat)| *\]|\++ )/),
    // The shell and Perl carry on after these complaints about an agent's code.
    line(
      undefined,
      /<printed>.*(?:(?:integer expression|(?:unary|binary) operator) expected|Use of uninitialized|tput: |setlocale|Schema validation of)/,
    ),
    line('agent-output', /<printed>(?<reason>.+?)(?: \])?$/),
    // The controller repeats the output of a failed operation.
    line(
      'agent-output',
      /(?<value>[^\s-]+)-<operation>:\d+ \[ (?!.*(?:INFO|DEBUG|WARN|[Ww]arning|tput: ))(?<reason>[^\s\\].*?)(?:\\n| \]$|$)/,
    ),
    line(
      'agent-output',
      /<operation>@<node> output \[ (?!.*(?:INFO|DEBUG|WARN|[Ww]arning|tput: ))(?<reason>[^\s\\].*?)(?:\\n| \]$|$)/,
    ),
    line('agent-output', /RA output: \(<resource>:<action>:stderr\) (?!.*(?:INFO|DEBUG): )(?<reason>.*)/),
    line('fence-agent-error', /<device>:\d+ \[ (?:Failed: |ERROR: |Error: )(?<reason>.*?) \]$/),
    // A fence agent prints this after the line that has the cause.
    line(undefined, /(?:\w+: )?fence_\w+.*Please use '-h' for usage/),
    line(
      'fence-agent-error',
      /(?:\w+: )?(?<device>fence_\w+?)(?:_(?<action>list|monitor|status|reboot|off|on)_\d+(?:of\d+)?)?(?:\[\d+\] |:\d+ )(?:stderr: |error output )?\[ (?:.*ERROR:? +|Failed: |(?=Unable|Connection timed out))(?<reason>.*?) \]$/,
    ),
    // The frames of Python's traceback are indented. Its heading and its exception are not.
    line(undefined, /fence_\w+(?:\[\d+\])? (?:stderr:|error output) \[ (?: {2}|During handling of the above)/),
    line(
      'fence-agent-error',
      /(?<device>fence_\w+?)(?:_(?<action>list|monitor|status|reboot|off|on)_\d+(?:of\d+)?)?(?:\[\d+\])? (?:stderr:|error output) \[ (?!.*(?:INFO|DEBUG|WARN|[Ww]arning))(?<reason>\w.*?) \]$/,
    ),
    line('failure-on-record', /Processing failed op <operation> on <node>: (?<reason>.*?)(?: \(-?\d+\))?$/),
    line(
      'failure-on-record',
      /Processing failed (?:op )?<action> (?:for|of) <resource> on <node>: (?<reason>.*?)(?: \(\d+\))?$/,
    ),
    line(
      'failure-on-record',
      /Unexpected result \((?<reason>.*)\) was recorded for <action> of <resource> on <node> at (?:unknown time|(?<when>.*))/,
    ),
    line(
      'barred',
      /Preventing <resource> from re-?starting on <node>(?: because of hard failure \((?<reason>.*)\)|: operation \w+ failed '(?<value>[^']*)')/,
    ),
    line(
      'barred',
      /Preventing <resource> from re-?starting anywhere\W*(?:because of fatal failure \((?<reason>.*)\)|.*operation \w+ failed '(?<value>[^']*)')/,
      { node: 'any node' },
    ),
    line('failure-noted', /Setting last-failure-<resource>#<action>_\d+\[<node>\](?: in \S+)?: \S+ -> (?<when>\d+)/),
    line('failure-counted', /Setting <counter>\[<node>\](?: in \S+)?: \S+ -> <count>/),
    line('failure-counted', /Sent update \d+: <counter>=<count>/),
    line('failure-counted', /\+\+ .*<nvpair id="(?<node>status-\d+)-[^"]+" name="<counter>" value="<count>"/),
    line('failure-counted', /<resource> has failed <count> times? on <node>/),
    line('cleared', /Clearing failure of <resource> on <node> because (?<why>it expired)/),
    line('cleared', /Setting fail-count-<resource>(?:#\w+)?\[<node>\](?: in \S+)?: \S+ -> \(unset\)/),
    line(
      'failure-ignored',
      /Pretending (?:failed <action> \(.*\) of <resource> on <node> at|the failure of \S+ \(rc=\d+\) on \S+ succeeded)/,
    ),
    line('failure-ignored', /Treating probe result '(?<reason>[^']*)' for <resource> on <node> as 'not running'/),
    line(
      'given-up',
      /No further recovery can be attempted for <resource>(?:: | because )(?:<action> (?:action|on <node>) failed)?/,
      { value: 'blocked' },
    ),
    line('unplaceable', /(?!Resource )<resource> will not be started under current conditions/),
    line('unplaceable', /Resource (?<resource>[\w.@-]+) cannot run anywhere/),
    line('banned', /Forcing <resource> away from <node> after (?<value>\d+) failures \(max=(?<count>\d+)\)/),
    line('banned', /<resource> cannot run on <node> due to reaching migration threshold/),
    line(
      'active-twice',
      /(?:\S+ )?[Rr]esource (?:\w+::\w+:)?<resource> (?:\(\S+\) )?(?:is|might be|appears to be) active on (?<count>\d+) nodes(?: \((?<reason>waiting for an administrator))?/,
    ),
    // A side without quorum logs this for what runs on the other side, which may stop it.
    line(undefined, /(?:Actions: |\* )?Stop .* due to no quorum \(blocked\)$/),
    line(
      'blocked',
      /(?:Actions: |\* )?(?<action>Start|Stop|Move|Promote|Demote|Recover|Restart) +<resource>\s+\(.*?(?:\) +due to (?<reason>.*) \(blocked\)|\) +blocked| - blocked\))$/,
    ),
    line(
      'planned',
      /(?:Actions: |\* )?(?<action>Move|Migrate|Recover) +<instance>\s+\( *(?! *(?:Promoted|Unpromoted|Master|Slave|Started) ->)(?:[A-Z][a-z]+ )?<node> -> (?:[A-Z][a-z]+ )?<to>(?: [A-Z][a-z]+)? *\)(?: +due to (?<reason>.*))?/,
    ),
    line(
      'planned',
      /(?:Actions: |\* )?(?<action>Stop|Recover|Restart|Promote|Demote) +<instance>\s+\( *(?:\w+ -> \w+ +|[A-Z][a-z]+ +)?<node> *\)(?: +due to (?<reason>.*))?/,
    ),
    line('input-saved', /Calculated [Tt]ransition \d+.*[ /](?<name>pe-\w+-\d+\.bz2)/),
    line('input-saved', /Calculated transition (?<count>\d+)(?: \(with \w+\))?$/),
    line(
      'attribute',
      /Setting (?<name>standby|[\w-]*ping[\w-]*|ethmonitor-[\w.-]+|maintenance|#health[\w-]*|master-[\w.-]+)\[<node>\](?: in \S+)?: \S+ -> (?<value>\S+)/,
    ),
    ...cibChanges,
    line(
      'attribute',
      /Transition (?:\d+ )?aborted by (?<node>nodes-\d+)-\w+ doing \w+ (?<name>standby|maintenance)=(?<value>\w+)/,
    ),
    line(
      'attribute',
      /Transition (?:\d+ )?aborted by \S+ doing \w+ (?<name>maintenance-mode|stop-all-resources|stonith-enabled)=(?<value>\w+)/,
      { node: 'the cluster' },
    ),
    line(
      'attribute',
      /Transition (?:\d+ )?aborted by <resource>-meta_attributes-\S+ doing \w+ (?<name>target-role|is-managed)=(?<value>\w+)/,
    ),
    line('attribute', /Transition (?:\d+ )?aborted by \S+ doing \w+ (?<name>standby)=(?<value>\w+)/, {
      node: 'a node',
    }),
    line(
      'attribute',
      /Transition (?:\d+ )?aborted by deletion of nvpair\[@id='(?<node>nodes-\d+)-(?<name>standby|maintenance)'/,
      { value: 'removed' },
    ),
    line('attribute', /Transition (?:\d+ )?aborted by deletion of nvpair\[@id='(?!num-)[\w.-]+-(?<name>standby)'/, {
      node: 'a node',
      value: 'removed',
    }),
    line('attribute', /Transition aborted by \S+, (?<name>standby|pingd)=(?<value>\w+)/, { node: 'a node' }),
    line('attribute', /Sending flush op to all hosts for: (?<name>pingd|master-[\w.-]+)(?::\d+)? \((?<value>-?\w+)\)/),
    line('configured', /Transition (?:\d+ )?aborted by .*?(?<name>drbd-fence-by-handler-[\w.-]*\w)/),
    line('configured', /Transition (?:\d+ )?aborted by .*?(?<name>cli-(?:ban|prefer)-[\w.-]*\w)/),
    line('configured', /Transition (?:\d+ )?aborted.*(?:Configuration|Non-status) change/),
    // Pacemaker 3 logs no more than this at the level notice if pcs or crmsh has replaced the configuration.
    line('configured', /Populating nodes and starting an election after \S+ event triggered by/),
    line('configured', /Cluster Recheck Timer (?:\(I_PE_CALC\) )?just popped/, { reason: 'timer' }),
    line('node-shutdown', /Scheduling (?:Node <node> for shutdown)/),
    line('node-shutdown', /Scheduling shutdown of node <node>/),
    line('node-shutdown', /(?:Actions: |\* )Shutdown <node>$/),
    line('node-shutdown', /Setting shutdown\[<node>\](?: in \S+)?: \S+ -> [1-9]/),
    line('node-shutdown', /Update \d+ for shutdown\[<node>\]=[1-9]/),
    line('node-shutdown', /<node> requested shutdown of its remote connection/),
    line('node-shutdown', /Creating shutdown request for <node>/),
    line('node-shutdown', /do_shutdown of (?:peer )?<node> (?:\(op \d+\) )?is complete/),
    line('node-lost', /Our (?:DC|peer on the DC) (?:node )?\(<node>\) (?:left the cluster|is dead)/, ofController),
    line('node-lost', /(?:Stonith|Fencing)\/shutdown of (?:node )?<node> (?:not matched|was not expected)/, {
      ...ofController,
      why: 'unexpectedly',
    }),
    line('remote-lost', /(?:Lost connection to Pacemaker Remote node|Unexpected disconnect on remote-node) <node>/),
    line('inquorate', /Fencing and resource management disabled due to lack of quorum|We do not have quorum - fencing/),
    // The controller logs this only when it starts.
    line('inquorate', /No quorum$/, { action: 'start' }),
    line('inquorate', /Cannot fence unclean nodes until quorum|Unclean nodes will not be fenced until quorum/),
    line(
      'unfenceable',
      /(?:Cluster node|Remote node|Node) <node> is unclean(?:(?::| because) (?<reason>.*)| but cannot be fenced)/,
    ),
    line('unfenceable', /Node <node> is unclean!/),
    line('unmanaged', /No fencing will be done until there are resources to manage/),
    line('no-fencing', /Resource start-up disabled since no (?:STONITH|fencing) resources/),
    line('corosync-lost', /Lost connection to Corosync|Exiting immediately after losing connection to cluster layer/),
    line('corosync-lost', /Local node was evicted from group|Receiving message body failed: \(2\) Library error/),
    line('corosync-lost', /(?:AIS|Corosync) connection (?:terminated|failed)/),
    line('corosync-regained', /Cluster reconnect succeeded/),
    line('corosync-lost', /Connection to the CPG API failed|Lost connection to (?:the )?cluster layer/),
    line(
      'corosync-absent',
      /Could not connect to (?:Corosync C(?:MAP|FG)|(?:the )?Cluster (?:Configuration Database|Process Group) API|the CPG API)/,
    ),
    line(
      'daemon-died',
      /(?:Managed process \d+ \()?(?<name>pacemaker-\w+|crmd|pengine|lrmd|cib|attrd|stonith-ng)(?:\[\d+\]|\)) (?<reason>terminated with signal \d+|dumped core)/,
    ),
    line(
      'daemon-died',
      /(?:Child process|The) (?<name>[\w-]+) (?:process \(\d+\) )?(?<reason>terminated with signal \d+)/,
    ),
    line(
      'daemon-died',
      /(?:Child process|The) (?<name>[\w-]+) (?:process )?\(\d+\) (?<reason>exited: .* \((?!0\)|100\))\d+\))/,
    ),
    line('node-lost', /(?:\w+: )?Node <node>(?:\[(?<value>\d+)\] -)? state is now lost/),
    line('corosync-lost', /Connection to the Quorum API failed|Evicted from CPG membership|Corosync connection lost/),
    line(
      'panic',
      /(?:Panicking the system directly|Signaling sbd(?:[[(]\d+[\])])? to panic the system): (?<reason>.+)/,
      {
        name: 'Pacemaker',
      },
    ),
    line('daemon-died', /(?:Subdaemon )?(?<name>pacemaker-\w+)\[\d+\] is unresponsive to (?:IPC|ipc) .*killed/, {
      reason: 'did not respond, and was killed',
    }),
    line('cannot-start', /(?<reason>Nodes \d+ and \d+ share the same name '.*'): shutting down/, {
      name: 'Pacemaker',
      value: 'the nodelist in corosync.conf',
    }),
    line('blocked', /Stopping <resource> until <node> can be unfenced/, {
      action: 'Run',
      reason: 'the pending unfencing of its node',
    }),
    line('remote-lost', /Remote connection to <node> unexpectedly dropped/),
    line(
      'timeouts-misfit',
      /Shutting down: (?<name>\w+-watchdog-timeout) configured \((?<value>\w+)\) but SBD not active/,
      { reason: 'is set while sbd does not run, so Pacemaker shuts down' },
    ),
    line('quorum-lost', /(?:Membership \d+: q|Q)uorum lost/),
    line('inquorate', /(?:Membership \d+: q|Q)uorum still lost/),
    line('quorum-gained', /(?:Membership \d+: q|Q)uorum acquired/),
    line('load', /(?:High|Extreme) (?<name>\w+ load) detected: (?<value>\d+(?:\.\d)?)/),
    ...fencingLines,
    line(
      'cluster-shutdown',
      /(?:Shutting cluster down because|Pacemaker child process .* no longer wishes to be respawned)/,
    ),
    line('cluster-shutdown', /Shutting down and staying down|The \S+ process \(\d+\) can no longer be respawned/),
    line('timeouts-misfit', /Shutting down: (?<name>\w+-watchdog-timeout) \((?<value>\w+)\) too short/, {
      reason: 'is shorter than SBD_WATCHDOG_TIMEOUT, so Pacemaker shuts down',
    }),
    line('daemon-started', /Starting (?<name>Pacemaker) \d/),
    line(
      'daemon-started',
      /Respawning (?:failed child process: |cluster-based subdaemon:? |subdaemon )?(?<name>[\w-]+)(?: subdaemon)?(?: after|$)/,
    ),
    line(
      'daemon-died',
      /(?:Subdaemon )?(?<name>pacemaker-\w+|crmd|pengine|lrmd|cib|attrd|stonith-ng)\[\d+\] (?<reason>exited with status (?!0|10[02])\d+ \(.*\))/,
    ),
    line('cannot-start', /Rejecting join-\d+ request from node <node> because feature set \S+ is incompatible/, {
      name: 'Pacemaker',
      reason: 'the DC refuses it, because its version is older than that of the DC',
      value: '`pacemakerd --features` on all nodes, and upgrade the oldest',
    }),
    line('node-joined', /(?:\w+: )?Node <node>(?:\[\d+\] -)? state is now member/),
    line('node-joined', /Node return implies stonith of <node> /),
    line('node-joined', /Announcing (?:Pacemaker Remote|pacemaker_remote) node <node>/),
    line('cannot-start', /Corosync quorum is not configured/, {
      name: 'Pacemaker',
      reason: 'corosync has no quorum provider',
      value: 'the section `quorum` of corosync.conf, with `muster check`',
    }),
    // Warnings and errors that come with every start, or that only repeat another line.
    line(
      undefined,
      /Connection to (?:\S+ IPC failed|stonith-ng closed)|Could not get executable for PID \d+: No such file/,
    ),
    line(undefined, /Continuing but NOT using CIB from .*: No such file or directory/),
    line(undefined, /Calculated [Tt]ransition|Transition \d+ \(Complete|Could not sync CIB from .*Update was older/),
    line(
      undefined,
      /(?:No on-disk digest|Could not verify cluster configuration file|Cluster configuration not found|Primary configuration corrupt|Continuing with an empty)/,
    ),
    line(
      undefined,
      /(?:FSA: )?Input I_(?!ERROR|TERMINATE|FAIL)|Blind faith|Either configure some|NOTE: Clusters with|(?:See|For more information, see) /,
    ),
    line(
      undefined,
      /.*(?:is unrunnable|is unclean$|is implicit (?:after|because)|[Cc]ould not notify client|notification of client|is deprecated|was believed offline|complete CIB registration +[12] times)/,
    ),
    line(
      undefined,
      /\S+ has \d+ pending|(?:\S+ )?[Ss]tderr:? \[ *\]|Action \d+ \(\S+\) on \S+ failed \(target: \d+ vs\. rc: [08]\)/,
    ),
  ],
}

/** All daemons log the signal, but only pacemakerd receives it from outside. */
export const pacemakerd: Wordings = {
  programs: /^pacemakerd$/,
  lines: [
    [
      'node-shutdown',
      /^(?:Caught 'Terminated' signal|Invoking handler for signal 15|Shutting down in response to IPC request)/,
    ],
  ],
}
