import type { Command } from 'commander'

const repeated = (text: string, before: readonly string[] = []) => [...before, text]

/** Those with a letter are crm_simulate's, so that a script can call either. */
export function withPolicyOptions(verb: Command): Command {
  return verb
    .option('--why <resource>', 'say what decides where it runs, or why it does not')
    .option('--html <file>', 'draw nodes, resources and actions on one page')
    .option('--json', 'print JSON')
    .option('-x, --xml-file <cib>', 'read the CIB from this file')
    .option('-p, --xml-pipe', 'read the CIB from standard input')
    .option('-L, --live-check', 'read the CIB of the Pacemaker cluster here, through cibadmin')
    .option('-R, --run', 'print the status and the transition, as crm_simulate does')
    .option('-S, --simulate', 'also the actions in their order, and the status after them')
    .option('-s, --show-scores', 'the scores by which resources were assigned')
    .option('-Q, --quiet', 'no status and no summary')
    .option('-u, --node-up <node>', 'the node comes online, or joins as a new one', repeated)
    .option('-d, --node-down <node>', 'the node has left cleanly', repeated)
    .option('-f, --node-fail <node>', 'the node is lost', repeated)
    .option('-i, --op-inject <result>', 'an operation has ended so, as web_monitor_10000@alpha=7', repeated)
    .option('-F, --op-fail <result>', 'an action of the transition fails so; implies --simulate', repeated)
    .option('-g, --ticket-grant <ticket>', 'the ticket is granted', repeated)
    .option('-r, --ticket-revoke <ticket>', 'the ticket is revoked', repeated)
    .option('-b, --ticket-standby <ticket>', 'the ticket is put on standby', repeated)
    .option('-e, --ticket-activate <ticket>', 'the ticket is taken off standby', repeated)
    .option('-q, --quorum <boolean>', 'whether the cluster has quorum')
    .option('-w, --watchdog <boolean>', 'whether the cluster has a watchdog')
    .option('-t, --set-datetime <time>', 'decide as if it were then, as 2026-05-07T12:30Z')
    .option('-I, --save-input <file>', 'write the CIB that was decided about')
    .option('-O, --save-output <file>', 'write the CIB as --simulate leaves it')
    .option('-G, --save-graph <file>', 'write the transition graph as XML')
    .option('-D, --save-dotfile <file>', 'write the transition graph as DOT')
}
