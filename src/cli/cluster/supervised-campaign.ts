import { openPool } from '../../explore-runner/process-pool.ts'
import { tallyText } from '../../report/cluster-simulation.ts'
import { type Campaign, simulateClusters } from '../../simulate/cluster/simulate.ts'
import type { CoveredRun, Lineage } from '../../simulate/cluster/steering.ts'
import type { CampaignData, SimulationJob } from './campaign.ts'

type Result = Awaited<ReturnType<typeof simulateClusters>> & { readonly interrupted?: true }

const signals = ['SIGINT', 'SIGTERM'] as const
/** Each report of progress is a whole line, so that a CI log shows it too. */
const progressMs = 15_000

/** Runs a campaign in this many processes, and shows its progress. The first signal ends it with its results so far. */
export async function superviseCampaign(campaign: Campaign, data: CampaignData, workers: number): Promise<Result> {
  const abort = new AbortController()
  const { signal } = abort
  const pool = openPool<SimulationJob, CoveredRun>({
    worker: new URL('./simulate-worker.js', import.meta.url),
    processes: Math.min(workers, campaign.runs),
    ended: () => signal.aborted,
  })
  const delegate = pool && (async (lineage: Lineage) => (await pool.submit({ data, lineage }))?.done)

  let state = `0 of ${campaign.runs} runs, from seed ${campaign.seed}`
  const began = performance.now()
  const show = (): void => void process.stderr.write(`${Math.round((performance.now() - began) / 1000)} s: ${state}\n`)
  const timer = setInterval(show, progressMs)
  const progress: Campaign['progress'] = (tally, found) => {
    const shrinking = found ? `; the last violates ${found.property}, and its schedule is being shrunk` : ''
    state = `${tally.runs} of ${campaign.runs} runs, ${tallyText(campaign.seed, tally)}${shrinking}`
    if (found) pool?.close()
  }

  function release(): void {
    for (const name of signals) process.off(name, interrupt)
    pool?.close()
  }
  function interrupt(): void {
    abort.abort()
    release()
  }
  for (const name of signals) process.on(name, interrupt)
  try {
    const result = await simulateClusters({ ...campaign, signal, delegate, progress })
    return signal.aborted ? { ...result, interrupted: true } : result
  } finally {
    clearInterval(timer)
    release()
  }
}
