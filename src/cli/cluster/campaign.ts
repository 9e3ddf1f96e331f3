import { predict } from '../../advise/cib/dry-run/predict.ts'
import { compileBriefly } from '../../policy/compile-briefly.ts'
import { ConfigurationError, type Spec } from '../../simulate/cluster/daemons.ts'
import type { Campaign } from '../../simulate/cluster/simulate.ts'
import { mutatedSpec, shippedSpec, simulatedMutants } from '../../simulate/cluster/spec.ts'
import type { Lineage } from '../../simulate/cluster/steering.ts'

/** What determines the runs of a campaign, in a form that can be sent to a worker. */
export interface CampaignData extends Pick<Campaign, 'setup' | 'steered' | 'duration' | 'proposals'> {
  readonly mutant: string | undefined
}

export interface SimulationJob {
  readonly data: CampaignData
  readonly lineage: Lineage
}

export async function campaignOf({ mutant, ...data }: CampaignData): Promise<Omit<Campaign, 'seed' | 'runs'>> {
  compileBriefly()
  return { ...data, predict, spec: await specOf(mutant) }
}

async function specOf(mutant: string | undefined): Promise<Spec> {
  if (mutant === undefined) return shippedSpec()
  const all = await simulatedMutants()
  const found = all.find(one => one.name === mutant)
  if (!found) throw new ConfigurationError(`no mutant ${mutant}; there are ${all.map(one => one.name).join(', ')}`)
  return mutatedSpec(found)
}
