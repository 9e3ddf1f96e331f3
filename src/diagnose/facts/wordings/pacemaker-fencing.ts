import type { Wording } from '../fact.ts'
import { line } from './pacemaker-line.ts'

/** The messages of Pacemaker about fencing and unfencing. */
export const fencingLines: readonly Wording[] = [
  line('agent-type', /Added '<resource>' to (?:the )?device list/, { name: 'stonith:device' }),
  line(
    'fence-agent-error',
    /Assuming <device> cannot fence \S+ (?:because |\()(?<reason>(?<action>list|status) (?:could.*|returned [\w -]+))/,
  ),
  // The scheduler withdraws this within the same decision if it can connect from another node.
  line('remote-lost', /Remote node <node> will be fenced.*\(fencing will be revoked/),
  line('fence-wanted', /(?:Cluster node|Remote node|Node) <node> will be fenced(?::| because) (?<reason>.*)/),
  line('fence-wanted', /(?:Actions: |\* )Fence \((?:reboot|off)\) <node> '(?<reason>.*)'/),
  line('fence-wanted', /Scheduling [Nn]ode <node> for (?:STONITH|fencing)/),
  line('fence-wanted', /Setting terminate\[<node>\](?: in \S+)?: \S+ -> (?:true|yes|1)$/, {
    reason: 'termination was requested',
  }),
  // The request had already ended, and the late result may be a success.
  line(undefined, /Operation .*: Result arrived too late/),
  line('unfenced', /Operation '?on'? (?:of|targeting) <node> (?:by|on) .*: OK/),
  line('unfenced', /<node> was (?:successfully )?unfenced by/),
  line(
    'unfence-failed',
    /Unfencing of <node> by \S+ failed(?: \(|: )(?<reason>.*?)(?:\) with exit status \d+| \(-?\d+\))$/,
  ),
  // The action `on` gives a node access to storage again.
  line('unfence-failed', /Operation '?on'? (?:of|targeting) <node> .*: (?<reason>(?:Error|No|Time|Generic).*)/),
  line(undefined, /.*(?:\(on\)|'on'|(?:Operation|Executing|Delaying) on )/),
  line('fence-requested', /Executing (?:reboot|off|poweroff) fencing operation \(\d+\) on <node>/),
  line('fence-requested', /Requesting (?:peer )?fencing \(\w+\) (?:of|targeting) (?:node )?<node>/),
  line('fence-requested', /Initiating remote operation (?:reboot|off) for <node>/),
  line('fence-requested', /Requesting that \S+ perform '(?:reboot|off)' action targeting <node>/),
  line('fence-requested', /Client <client> wants to fence \(\w+\) <node>/),
  // A mere query, such as `stonith_admin --list`, logs this with the action `off`.
  line('fence-requested', /\S+ (?:is (?:not )?eligible to|can(?: ?not)?) fence \(reboot\) <node>/),
  line('fence-delayed', /Delaying '?\w+'? action targeting <node> (?:on|using) <device> for (?<span>\d+m?s)/),
  line('fence-awaited', /Waiting (?<span>\d[\w.]*) for <node> to self-fence/),
  line('fenced', /Self-fencing \(\w+\) by <node> for <client> assumed complete/, { by: 'its own watchdog' }),
  line('fenced', /Received manual confirmation that <node> (?:is|has been) fenced/, { by: 'a human' }),
  line(
    'device-failed',
    /Operation '(?:reboot|off)' targeting <node> using <device> (?<reason>could not be executed.*)/,
  ),
  line('no-device', /Couldn't find anyone to fence (?:\(\w+\) )?<node>/),
  // The node that runs the agent logs only this until the next ring has formed. The fencing may need more devices.
  line(
    'fence-requested',
    /Operation '(?:reboot|off)' \[\d+\] .*?(?:targeting|for host) <node> (?:using|with device) <device> returned:? 0\b/,
  ),
  // The controller logs this after an unfencing too. `completed` retains it only where a fencing is open.
  line('fence-passed', /(?:Stonith|Fence) operation \d+ for <node> passed/),
  line('fence-passed', /Fencing update \d+ for <node>: complete/),
  line(undefined, /Operation '\w+' \[\d+\].* returned:? 0\b/),
  line(
    'fence-agent-error',
    /Operation '(?:monitor|list|status)' \[\d+\] (?:using|for device) <device> (?<reason>(?:could not be executed|returned).*)/,
  ),
  line(
    'device-failed',
    /Operation '(?:reboot|off)' \[\d+\] .*?(?:targeting|for host) <node> (?:using|with device) <device> (?<reason>.*)/,
  ),
  line(
    'fenced',
    /Operation '?(?:reboot|off|poweroff)'? (?:of|targeting) <node> (?:by|on) (?:unknown node|(?<by>a human|\S+)) for <client>(?: \(merged\))?: (?:OK|complete)/,
  ),
  line(
    'no-device',
    /Operation '?(?:reboot|off)'? (?:of|targeting) <node> (?:.*?\bfor (?=\S+@)<client>:)?.*(?:No such device|No fence device)/,
  ),
  line(
    'fence-failed',
    /Operation '?(?:reboot|off)'? (?:of|targeting) <node> (?:(?:by|on) .*? )?for <client>: (?!OK|complete)(?<reason>[A-Z][a-z].*?)(?: \(complete\))?$/,
  ),
  line('fenced', /Peer <node> was terminated \(\w+\) by (?<by>a human|the cluster|\S+) (?:on behalf of <client>:)?/),
  line(
    'no-device',
    /Peer <node> was not terminated (?:.*? on behalf of <client>:)?.*(?:No such device|No fence device)/,
  ),
  line('fence-failed', /Peer <node> was not terminated .*?: (?<reason>.*?)(?: \(ref=.*)?$/),
  line('fence-failed', /(?:Stonith|Fence) operation \d+ for <node> failed(?: \(|: )(?<reason>[^()]*?)(?:\)| \()/),
  line('fence-given-up', /Too many failures \((?<count>\d+)\) to fence <node>/),
  line('fence-given-up', /Too many failures to fence <node> \((?<count>\d+)\)/),
  line('fenced-alive', /We were all?egedly just fenced by <by>/),
]
