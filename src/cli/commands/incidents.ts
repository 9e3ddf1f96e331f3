import { moment } from './moment.ts'
import { json, repeated, setExitCode, spec, Verb } from './verb.ts'

export const conform: Verb = new Verb(
  'conform [files...]',
  'explain corosync logs; check logs, packet captures, traces and pe-input files against the specs',
  'journalctl -u corosync | muster conform -',
  'muster conform report.tar.bz2',
  'muster conform ring.pcap --authkey authkey',
)
  .option(...json)
  .option(...spec)
  .optionsGroup('For logs:')
  .option('--config <file>', 'the corosync.conf of logs, or the booth.conf of captures')
  .optionsGroup('For packet captures:')
  .option('--authkey <file>', 'key that decrypts knet traffic; may be repeated', repeated)
  .option('--explain', 'reproduce the packets step by step with the Totem spec')
  .optionsGroup('For traces:')
  .option('--since <time>', 'check from this time or age on, such as 12h or "2027-01-05 23:10"', moment)
  .option('--until <time>', 'check up to this time or age', moment)
  .option('--model <name>', 'check the properties of this model')
  .option('--mixed', 'nodes ran corosync at times; conform finds that out by itself, but needs longer')
  .option('--app <file>', "module that implements the spec's extern functions, as for run")
  .option('--map <file>', "mapping from the names in a program's plain traces to those of the spec")
  .option('--schema', 'print the JSON Schema of trace files')
  .action(async (files, options) => setExitCode((await import('../conform/conform.ts')).run(files, options)))

export const show: Verb = new Verb(
  'show <files...>',
  'draw traces, logs or a support archive, with a lane for each node',
  'muster show traces/split-and-heal.accepted.jsonl --report html=run.html',
)
  .option('--report <format[=file]>', 'html, shiviz or mermaid; may be repeated', repeated, [])
  .action(async (files, options) => setExitCode((await import('../show.ts')).run(files, options)))
