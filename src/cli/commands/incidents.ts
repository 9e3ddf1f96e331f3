import { Option } from 'commander'
import { moment } from './moment.ts'
import { Noun } from './noun.ts'
import { json, repeated, setExitCode, spec, Verb } from './verb.ts'

export const conform: Verb = new Verb(
  'conform [files...]',
  'explain corosync logs; check logs, packet captures, traces and pe-input files against the specs',
  'journalctl -u corosync | muster conform -',
  'muster conform report.tar.bz2',
  'muster conform /var/lib/muster --since 2h',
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
  'draw traces, logs or a support archive as a timeline',
  'muster show traces/split-and-heal.accepted.jsonl --report html=run.html',
)
  .option('--report <format[=file]>', 'html, shiviz or mermaid; may be repeated', repeated, [])
  .addOption(
    new Option('--logs', 'draw the logs of an archive or folder that also has traces').conflicts([
      'recording',
      'allSteps',
    ]),
  )
  .option(...json)
  .optionsGroup('For traces:')
  .option('--since <time>', 'draw from this time or age on, such as 12h or "2027-01-05 23:10"', moment)
  .option('--until <time>', 'draw up to this time or age', moment)
  .option('--recording <name>', 'draw only this recording of a store, such as ticket.shop')
  .option('--all-steps', 'also draw the repeated steps of a store, such as the rotation of the token')
  .option('--spec <folder>', 'replay a store or a window with these specs')
  .action(async (files, options) => setExitCode((await import('../show.ts')).run(files, options)))

const states = [
  '--state <folder>',
  'a state folder; may be repeated (default: those of the installed daemons)',
  repeated,
] as const

const runRecheck: Verb = new Verb('run', 'check the new records, as muster-recheck.timer does', 'muster recheck run')
  .option(...states)
  .option(...json)
  .action(async options => setExitCode((await import('../recheck/recheck.ts')).run(options)))

export const recheck: Noun = new Noun('recheck', "check this machine's new traces, or clear a rejection", {
  otherwise: runRecheck,
  actions: [
    runRecheck,
    new Verb('clear', 'clear the rejections, and delete their evidence', 'muster recheck clear')
      .option(...states)
      .option(...json)
      .action(async options => setExitCode((await import('../recheck/recheck.ts')).clear(options))),
  ],
})

export const report: Verb = new Verb(
  'report',
  'collect the traces, logs, status and configuration of all nodes in one archive',
  'muster report --since 12h',
  'muster report --since "2027-01-05 23:00" --until "2027-01-06 01:00" --output night.tar.gz',
)
  .addOption(
    new Option('--since <time>', 'collect from this time or age on').argParser(moment).default(moment('12h'), '12h'),
  )
  .option('--until <time>', 'collect up to this time or age', moment)
  .option('--output <file>', 'the archive, or - for standard output (default: muster-report-TIME.tar.gz)')
  .option(
    '--node <[user@]host>',
    'collect this other machine; may be repeated (default: all of the configuration)',
    repeated,
  )
  .addOption(new Option('--local', 'collect only this machine').conflicts('node'))
  .option('--trace-secrets', 'also take traces of 0.7.0 and earlier, which have the messages of applications in clear')
  .option(...json)
  .optionsGroup('For other paths, on every machine:')
  .option(...states)
  .option('--config <file>', 'the corosync.conf or booth.conf; may be given for each', repeated)
  .option('--log <file>', 'take this log instead of the journal; may be repeated', repeated)
  .action(async options => setExitCode((await import('../report/report.ts')).run(options)))
