import { loadCorosyncConf, renderDiagnostics } from '../../advise/corosync/file.ts'
import { shellWord } from '../../core/shell.ts'
import { availabilityLines, counterexampleLines, tallyText } from '../../report/cluster-simulation.ts'
import { ignoredOptions } from '../../runtime/control/configure.ts'
import { ConfigurationError } from '../../simulate/cluster/daemons.ts'
import { runSchedule } from '../../simulate/cluster/run.ts'
import type { Setup } from '../../simulate/cluster/setup.ts'
import { type Campaign, drawTrial } from '../../simulate/cluster/simulate.ts'
import { loadCib, membersOf } from '../shared/load-cib.ts'
import { type CampaignData, campaignOf } from './campaign.ts'
import type { ClusterOptions } from './cluster.ts'
import { superviseCampaign } from './supervised-campaign.ts'

interface SimulateOptions extends Partial<Omit<ClusterOptions, 'faultScript' | 'directory' | 'views'>> {
  readonly runs?: number
  readonly mutant?: string
  readonly faultyScheduler?: boolean
  readonly steer?: boolean
  readonly variant?: string
  readonly logs?: boolean
  readonly workers?: number
}

const longestDuration = 86_400

/** Runs `muster simulate cluster`. Exit codes: 0 no seed violates a property, 1 a seed does, 2 interrupted, 4 misuse. */
export async function run(options: SimulateOptions): Promise<number> {
  try {
    return await simulate(options)
  } catch (error) {
    if (!(error instanceof ConfigurationError)) throw error
    process.stderr.write(`muster simulate cluster: ${error.message}\n`)
    return 4
  }
}

async function simulate(options: SimulateOptions): Promise<number> {
  const { seed = Date.now() % 1_000_000, runs = 100, duration = 60 } = options
  if (runs < 1) throw new ConfigurationError('--runs must be at least 1')
  if (duration > longestDuration) throw new ConfigurationError(`--duration must be at most ${longestDuration}`)
  const { steer: steered } = options
  if (steered && (options.variant !== undefined || options.logs))
    throw new ConfigurationError('--steer cannot be combined with --variant or --logs')
  const variant = variantOf(options)
  const data: CampaignData = {
    steered,
    duration: 1000 * duration,
    setup: await setupOf(options),
    mutant: options.mutant,
    proposals: options.faultyScheduler,
  }
  const campaign = { ...(await campaignOf(data)), seed, runs, variant }
  const result = await superviseCampaign(campaign, data, options.workers ?? 1)
  const { found, interrupted } = result
  const flags = (['config', 'cib', 'duration', 'mutant'] as const).filter(flag => options[flag] !== undefined)
  const command = [
    'muster simulate cluster',
    ...(options.faultyScheduler ? ['--faulty-scheduler'] : []),
    ...flags.map(flag => `--${flag} ${shellWord(String(options[flag]))}`),
  ].join(' ')
  const lines = options.json
    ? [JSON.stringify({ version: 1, kind: 'simulated', seed, ...result }, null, 2)]
    : [
        ...(options.logs && (found || !interrupted)
          ? await logsOf(campaign, found?.seed ?? seed + result.runs - 1, found?.log)
          : []),
        tallyText(seed, result),
        ...availabilityLines(result),
        ...(found ? counterexampleLines(found, command) : ['no violation']),
        ...(interrupted
          ? [
              `interrupted after ${result.runs} of ${runs} runs${steered ? '' : `: continue with --seed ${seed + result.runs}`}`,
            ]
          : []),
      ]
  process.stdout.write(`${lines.join('\n')}\n`)
  if (found) return 1
  return interrupted ? 2 : 0
}

/** A generated CIB is printed before the logs. A user's CIB is not, since it may hold secrets. */
async function logsOf(campaign: Campaign, seed: number, known: readonly string[] | undefined): Promise<string[]> {
  const trial = drawTrial(campaign, seed, campaign.variant)
  const lines = campaign.setup ? [] : trial.setup.sites.map(one => one.cib)
  if (!known) await runSchedule(trial, trial.faults, line => lines.push(line))
  return lines.concat(known ?? [])
}

function variantOf({ variant }: SimulateOptions): number[] | undefined {
  if (variant !== undefined && !/^\d{1,6}(\.\d{1,6}){0,99}$/.test(variant))
    throw new ConfigurationError('--variant must be up to 100 numbers with dots between them, such as 3.1.2')
  return variant?.split('.').map(Number)
}

async function setupOf({ config, cib }: SimulateOptions): Promise<Setup | undefined> {
  if (config === undefined && cib === undefined) return undefined
  if (config === undefined || cib === undefined)
    throw new ConfigurationError('a simulation takes both --config and --cib, or neither for random clusters')
  const { conf, diagnostics, text } = await loadCorosyncConf(config, 'Muster')
  process.stderr.write(renderDiagnostics([...diagnostics, ...(conf ? ignoredOptions(conf) : [])], config, text))
  if (!conf) throw new ConfigurationError(`nodes cannot run ${config}`)
  const loaded = await loadCib(cib, membersOf(conf))
  process.stderr.write(loaded.findings)
  if (!loaded.cluster) throw new ConfigurationError(`nodes cannot run ${cib}`)
  return {
    sites: [{ conf, cib: loaded.text, switches: new Map() }],
    agentsScore: true,
    summary: `${config} with ${cib}`,
  }
}
