/* A worker process of `muster simulate cluster --workers`. */

import { serve } from '../../explore-runner/process-pool.ts'
import { runLineage } from '../../simulate/cluster/simulate.ts'
import { campaignOf, type SimulationJob } from './campaign.ts'

/** All jobs of a process belong to one campaign. */
let campaign: ReturnType<typeof campaignOf> | undefined

serve(async ({ data, lineage }: SimulationJob) => {
  campaign ??= campaignOf(data)
  return runLineage(await campaign, lineage)
})
