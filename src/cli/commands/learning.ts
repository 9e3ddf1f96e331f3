import { json, setExitCode, Verb } from './verb.ts'

export const tour: Verb = new Verb(
  'tour',
  'demonstration: check the models, run a cluster with faults, check its traces',
  'muster tour',
)
  .option(...json)
  .action(async options => setExitCode((await import('../tour/tour.ts')).run(options)))

export const explain: Verb = new Verb('explain <code>', 'explain a diagnostic code', 'muster explain MU012').action(
  async code => setExitCode((await import('../explain.ts')).run(code)),
)
