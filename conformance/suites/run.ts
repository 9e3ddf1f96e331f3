import { existsSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import pc from 'picocolors'
import type { Unpacked } from '../../src/testing/archives.ts'
import { agents } from './agents/suite.ts'
import { boothConf } from './booth/conf-suite.ts'
import { ticketsLive } from './booth/live-suite.ts'
import { knetCaptures } from './captures/knet-suite.ts'
import { captures } from './captures/suite.ts'
import { runInChild } from './child-process.ts'
import { cibSchema } from './cib-schema/suite.ts'
import { pcsCommands } from './cib-texts/pcs-commands.ts'
import { cibRoundTrip } from './cib-texts/round-trip-suite.ts'
import { cibTexts } from './cib-texts/suite.ts'
import { commandLine } from './command-line/suite.ts'
import { corosyncConf } from './conf/suite.ts'
import { corosyncIpc } from './corosync-ipc/suite.ts'
import { openCorpus, outsideFolder } from './corpus.ts'
import { cts } from './cts/suite.ts'
import { debianIncidents } from './debian-incidents/suite.ts'
import { explain } from './explain/suite.ts'
import { explanations } from './explanations/suite.ts'
import { failovers, failoversLive } from './failovers/suite.ts'
import { findings } from './findings/suite.ts'
import { guests } from './guests/suite.ts'
import { histories, historiesLive, injected, injectedLive } from './injected/suite.ts'
import { installed } from './installed/suite.ts'
import { listenersLive } from './listeners/suite.ts'
import { knetLive } from './live/knet-suite.ts'
import { live } from './live/suite.ts'
import { logs } from './logs/suite.ts'
import { mpi } from './mpi/suite.ts'
import { oracle } from './oracle/suite.ts'
import { missingData } from './outside-data.ts'
import { pacemakerOutputs } from './pacemaker-outputs/suite.ts'
import { drawnFaults } from './planted/drawn-suite.ts'
import { planted } from './planted/suite.ts'
import { policyRandom } from './policy/random-suite.ts'
import { policyScenarios } from './policy/scenarios-suite.ts'
import { policy } from './policy/suite.ts'
import { policyTables } from './policy/tables-suite.ts'
import { incidents } from './posted/incidents-suite.ts'
import { postedLogs } from './posted/suite.ts'
import { programs } from './programs/suite.ts'
import { project } from './project/suite.ts'
import { quorumCaptures } from './quorum/captures-suite.ts'
import { quorumLogs, quorumTable, vqsim } from './quorum/suites.ts'
import { quorumLive } from './quorum-live/suite.ts'
import { quorumOptions } from './quorum-options/suite.ts'
import { resourcesLive, resourcesOnSatellites } from './resources/suite.ts'
import { rpm } from './rpm/suite.ts'
import { runtime } from './runtime/suite.ts'
import { satelliteResources } from './satellite-resources/suite.ts'
import { satellitesLive } from './satellites/suite.ts'
import { UnknownScenario } from './selection.ts'
import { sequences, sequencesLive } from './sequences/suite.ts'
import { cannotRun } from './services/lab-suite.ts'
import { services } from './services/suite.ts'
import { simulationMutants } from './simulation/mutants-suite.ts'
import { simulation, simulationGate } from './simulation/suite.ts'
import { sites } from './sites/suite.ts'
import { soak } from './soak/suite.ts'
import { spin } from './spin/suite.ts'
import { type SuiteOptions, type SuiteResult, skipped } from './suite.ts'
import { survival } from './survival/suite.ts'
import { timelines } from './timelines/suite.ts'
import { tlaReferences } from './tla/references.ts'
import { tla } from './tla/suite.ts'
import { toolStates } from './tool-states/suite.ts'
import { recordTraces, traces } from './traces/suite.ts'
import { correctRuns } from './verdicts/correct-runs.ts'
import { faultyRuns } from './verdicts/faulty-runs.ts'
import { viewer } from './viewer/suite.ts'
import { views } from './views/suite.ts'
import { wire } from './wire/suite.ts'

/** The conformance suites, by name. They compare Muster with other programs and with the recordings of its own nodes. */
export const suites: Readonly<Record<string, (options: SuiteOptions) => Promise<SuiteResult>>> = {
  'quorum-table': quorumTable,
  'quorum-logs': quorumLogs,
  'quorum-captures': quorumCaptures,
  vqsim,
  traces,
  programs,
  'command-line': commandLine,
  'corosync-conf': corosyncConf,
  'booth-conf': boothConf,
  'tickets-live': ticketsLive,
  sites,
  spin,
  mpi,
  viewer,
  project,
  tla,
  'tla-references': tlaReferences,
  wire,
  live,
  'knet-live': knetLive,
  findings,
  'quorum-live': quorumLive,
  'quorum-options': quorumOptions,
  captures,
  explain,
  'knet-captures': knetCaptures,
  logs,
  'posted-logs': postedLogs,
  incidents,
  'debian-incidents': debianIncidents,
  'pacemaker-outputs': pacemakerOutputs,
  failovers,
  'failovers-live': failoversLive,
  timelines,
  injected,
  'injected-live': injectedLive,
  histories,
  'histories-live': historiesLive,
  sequences,
  'sequences-live': sequencesLive,
  policy,
  survival,
  simulation,
  'simulation-gate': simulationGate,
  'simulation-mutants': simulationMutants,
  verdicts: correctRuns,
  'verdicts-mutants': faultyRuns,
  explanations,
  'policy-random': policyRandom,
  'policy-tables': policyTables,
  'tool-states': toolStates,
  'policy-scenarios': policyScenarios,
  'cib-texts': cibTexts,
  'pcs-commands': pcsCommands,
  'cib-round-trip': cibRoundTrip,
  'cib-schema': cibSchema,
  satellites: satellitesLive,
  'satellite-resources': satelliteResources,
  resources: resourcesLive,
  'resources-on-satellites': resourcesOnSatellites,
  views,
  services,
  oracle,
  agents,
  installed,
  guests,
  rpm,
  soak,
  cts,
  'corosync-ipc': corosyncIpc,
  listeners: listenersLive,
  runtime,
  planted,
  'planted-drawn': drawnFaults,
}

/** These suites run daemons and measure time, so they run one at a time. All others only compute. */
const daemons = [
  'tickets-live',
  'sites',
  'live',
  'knet-live',
  'findings',
  'quorum-live',
  'quorum-options',
  'satellites',
  'satellite-resources',
  'resources',
  'resources-on-satellites',
  'views',
  'services',
  'oracle',
  'failovers-live',
  'timelines',
  'injected-live',
  'histories-live',
  'sequences-live',
  'agents',
  'installed',
  'guests',
  'rpm',
  'soak',
  'cts',
  'corosync-ipc',
  'listeners',
  'planted',
  'planted-drawn',
  'tool-states',
]

/** These suites need a machine image or take long, and run only when they are named. */
const byNameOnly = [
  ...['guests', 'oracle', 'injected-live', 'histories-live', 'sequences-live', 'soak', 'cib-round-trip'],
  ...['resources-on-satellites', 'views', 'cts', 'rpm'],
  ...['logs', 'explain', 'debian-incidents', 'failovers', 'injected', 'histories', 'sequences'],
  ...['verdicts-mutants', 'explanations', 'planted-drawn', 'policy-scenarios', 'tool-states', 'pcs-commands'],
]

/** An ordinary change rarely breaks these suites, so CI leaves them to the check before a release. */
const beforeRelease = [
  ...['tickets-live', 'knet-live', 'findings', 'quorum-live', 'quorum-options', 'failovers-live', 'timelines'],
  ...['satellites', 'satellite-resources', 'agents', 'corosync-ipc', 'listeners', 'planted'],
  ...['project', 'mpi', 'viewer', 'survival', 'simulation-gate', 'verdicts', 'policy-random'],
]

export interface Options {
  /** The folder with outside data. */
  readonly corpus?: string
  /** Only suites that run daemons, or only the others. */
  readonly daemons?: boolean
  /** Only the suites that CI leaves to the check before a release, or only the others. */
  readonly release?: boolean
  /** If given, any other suite fails where it would be skipped. Outside data is required only if its folder is there. */
  readonly maySkip?: readonly string[] | undefined
  readonly json?: boolean
  readonly record?: boolean
  readonly write: (text: string) => void
}

/** Runs the named suites, or all. Exit codes: 0 if all scenarios match, 1 if one differs, 4 for misuse. */
export async function run(names: readonly string[], options: Options): Promise<number> {
  const unknown = names.filter(name => !Object.hasOwn(suites, name))
  if (unknown.length > 0) {
    options.write(`no suite ${unknown.join(', ')}; there are ${Object.keys(suites).join(', ')}\n`)
    return 4
  }
  if (options.record) {
    options.write(`${(await recordTraces()).map(name => `recorded traces/${name}`).join('\n')}\n`)
    return 0
  }
  const outside = outsideFolder(options.corpus)
  if (outside !== undefined && !existsSync(outside)) {
    options.write(`${outside} is not there\n`)
    return 4
  }
  const chosen = Object.keys(suites).filter(
    name =>
      (names.length === 0 ? !byNameOnly.includes(name) : names.includes(name)) &&
      (options.daemons === undefined || options.daemons === daemons.includes(name)) &&
      (options.release === undefined || options.release === beforeRelease.includes(name)),
  )
  const results = (await resultsOf(chosen, outside)).map(one => failingIfRequired(one, options.maySkip, outside))
  options.write(
    options.json ? `${JSON.stringify({ version: 1, suites: results }, null, 2)}\n` : results.map(report).join(''),
  )
  const failed = results.filter(one => one.failures.length > 0)
  if (failed.length > 0 && results.length > 1 && !options.json) options.write(recapOf(failed))
  return failed.length > 0 ? 1 : 0
}

/** Repeats the beginning of each failure, so that the end of a long report shows what failed. */
function recapOf(failed: readonly SuiteResult[]): string {
  const lines = failed.flatMap(({ suite, failures }) =>
    failures
      .slice(0, 3)
      .flatMap(({ name, lines }) => [`${suite}: ${name}`, ...lines.slice(0, 20).map(one => `  ${one}`)]),
  )
  return `\nFailed:\n${lines.join('\n')}\n`
}

/**
 * A suite that lacks its peer or its data is normally skipped. With `maySkip`, as in CI, it fails unless it is listed. The folder with
 * outside data may be absent even then, but not incomplete.
 */
function failingIfRequired(
  result: SuiteResult,
  maySkip: readonly string[] | undefined,
  outside: string | undefined,
): SuiteResult {
  const { skipped, ...rest } = result
  if (maySkip === undefined || maySkip.includes(result.suite) || result.failures.length > 0) return result
  const missing = missingData(result.suite, outside)
  if (outside === undefined && (skipped === undefined || missing.some(one => one.isNeeded))) return result
  const lines = skipped === undefined ? missing.map(({ name }) => `${outside} lacks ${name}`) : [skipped]
  if (lines.length === 0) return result
  return { ...rest, played: rest.played + 1, failures: [{ name: 'it must not be skipped here', lines }] }
}

/** Returns results in the order of `names`. With two processors, the suites that compute run in parallel to those with daemons. */
async function resultsOf(names: readonly string[], outside: string | undefined): Promise<readonly SuiteResult[]> {
  const waiting = names.filter(name => daemons.includes(name))
  const computing = names.filter(name => !daemons.includes(name))
  if (waiting.length === 0 || computing.length === 0 || availableParallelism() < 2) return runSerially(names, outside)
  const [waited, computed] = await Promise.all([runSerially(waiting, outside), runInChild(computing, outside)])
  const found = new Map([...waiting, ...computing].map((name, i) => [name, [...waited, ...computed][i] as SuiteResult]))
  return names.map(name => found.get(name) as SuiteResult)
}

async function runSerially(names: readonly string[], outside: string | undefined): Promise<readonly SuiteResult[]> {
  const results: SuiteResult[] = []
  let unpacked: Unpacked | undefined
  const options: SuiteOptions = {
    // Most suites read no corpus, so it is unpacked at its first use.
    get corpus(): string {
      unpacked ??= openCorpus(outside)
      return unpacked.folder
    },
  }
  try {
    for (const name of names) {
      const started = performance.now()
      results.push(await runSuite(name, options, outside))
      if (process.env.MUSTER_TIMED) console.error(`took ${Math.round((performance.now() - started) / 1000)} s: ${name}`)
    }
  } finally {
    unpacked?.remove()
  }
  return results
}

async function runSuite(suite: string, options: SuiteOptions, outside: string | undefined): Promise<SuiteResult> {
  const missing = missingData(suite, outside)
  const needed = missing.find(one => one.isNeeded)
  if (needed) return skipped(suite, `${needed.name}: ${needed.reason}`)
  const result = await (suites[suite] as (typeof suites)[string])(options).catch(error => refusal(suite, error))
  if (result.played === 0 && result.skipped === undefined && result.failures.length === 0)
    return cannotRun(suite, 'it has found no scenario')
  return { ...result, leftOut: [...result.leftOut, ...missing.map(({ name, reason }) => ({ name, reason }))] }
}

function refusal(suite: string, error: unknown): SuiteResult {
  if (error instanceof UnknownScenario) return cannotRun(suite, error.message)
  const { code, path: file } = error as NodeJS.ErrnoException
  const inCorpus = code === 'ENOENT' && /\/muster-data-\w+\/(.*)/.exec(file ?? '')?.[1]
  if (inCorpus) return cannotRun(suite, `the data lacks ${inCorpus}: see conformance/corpus/README.md`)
  throw error
}

function report({
  suite,
  matched,
  played,
  pinned = played,
  looks,
  failures,
  leftOut,
  told,
  skipped,
}: SuiteResult): string {
  if (skipped !== undefined) return `${pc.yellow('skipped')} ${suite}: ${skipped}\n`
  const head = matched >= pinned && failures.length === 0 ? pc.green('matched') : pc.red('differs')
  const lines = [`${head} ${suite}: ${matched} of ${played} scenarios, ${looks} comparisons`]
  for (const line of told ?? []) lines.push(`  ${line}`)
  for (const { name, lines: differences } of failures)
    lines.push(`  ${name}`, ...differences.map(line => `    ${line}`))
  for (const { name, reason } of leftOut) lines.push(`  left out: ${name}: ${reason}`)
  return `${lines.join('\n')}\n`
}
