import { json, repeated, setExitCode, Verb } from './verb.ts'

/** The short options are those of crm_simulate, so that a script can call either program. */
export const policy: Verb = new Verb(
  'policy [cib]',
  'compute placement and actions for a CIB, like crm_simulate',
  'muster policy cib.xml --why database',
  'muster policy --why database',
)
  .option('--why <resource>', 'explain its placement, or why it is stopped')
  .option('--html <file>', 'draw nodes, resources and actions on one page')
  .option(...json)
  .option('-x, --xml-file <cib>', 'read the CIB from this file')
  .option('-p, --xml-pipe', 'read the CIB from standard input')
  .option('-L, --live-check', "read the CIB of the local node, or else Pacemaker's with cibadmin")
  .option('--state <folder>', 'read the CIB of this running node; without any CIB, of the local one')
  .option('-R, --run', 'print the status and the transition, as crm_simulate does')
  .option('-S, --simulate', 'also simulate the transition and print the resulting status')
  .option('-s, --show-scores', 'print the assignment scores')
  .option('-Q, --quiet', 'omit the status and the summary')
  .option('-u, --node-up <node>', 'simulate the node coming online, adding it if it is new', repeated)
  .option('-d, --node-down <node>', 'simulate a clean shutdown of the node', repeated)
  .option('-f, --node-fail <node>', 'simulate a failure of the node', repeated)
  .option('-i, --op-inject <result>', 'inject an operation result, such as web_monitor_10000@alpha=7', repeated)
  .option('-F, --op-fail <result>', 'fail an action of the transition with this result; implies --simulate', repeated)
  .option('-g, --ticket-grant <ticket>', 'simulate granting the ticket', repeated)
  .option('-r, --ticket-revoke <ticket>', 'simulate revoking the ticket', repeated)
  .option('-b, --ticket-standby <ticket>', 'simulate putting the ticket in standby', repeated)
  .option('-e, --ticket-activate <ticket>', 'simulate activating the ticket', repeated)
  .option('-q, --quorum <boolean>', 'whether the cluster has quorum')
  .option('-w, --watchdog <boolean>', 'whether the cluster has a watchdog')
  .option('-t, --set-datetime <time>', 'evaluate rules at this time, such as 2026-05-07T12:30Z')
  .option('-I, --save-input <file>', 'write the input CIB')
  .option('-O, --save-output <file>', 'write the CIB that results from --simulate')
  .option('-G, --save-graph <file>', 'write the transition graph as XML')
  .option('-D, --save-dotfile <file>', 'write the transition graph as DOT')
  .action(async (cib, options) => setExitCode((await import('../policy/policy.ts')).run(cib, options)))
