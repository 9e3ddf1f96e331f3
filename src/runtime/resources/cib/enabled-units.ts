import type { Cluster } from '../../../../gen/cluster/messages.ts'
import { lineage } from '../../../../gen/cluster/recovery.ts'
import { metadataCallFor } from '../actions/metadata.ts'
import { codes } from '../agents/operation.ts'
import { printable } from '../agents/results.ts'
import type { Executor } from '../agents/run.ts'

const timeout = 5_000

/** Finds the units that only `after` runs on a single node, and that systemd also starts at this node's boot. */
export async function enabledUnits(before: Cluster, after: Cluster, executor: Executor): Promise<string[]> {
  const known = new Set(singleUnits(before).map(one => one.type))
  const found: string[] = []
  for (const one of singleUnits(after).filter(({ type }) => !known.has(type))) {
    const call = { ...metadataCallFor(one), resource: `systemd:${one.type}`, task: 'validate-all', timeout }
    const { code, reason } = await executor.run(call)
    if (code === codes.notConfigured) found.push(printable(`${one.name}: ${reason}`))
  }
  return found
}

function singleUnits({ cib }: Cluster): Cluster['cib']['resources']['items'] {
  const isCloned = (at: number): boolean =>
    lineage(cib, at).items.some(outer => cib.resources.at(outer)?.sort === 'Clone')
  return cib.resources.items.filter((one, at) => ['systemd', 'service'].includes(one.class) && !isCloned(at))
}
