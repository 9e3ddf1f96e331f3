import { dryRun } from '../../advise/cib/dry-run/dry-run.ts'
import { WrongRequest } from '../../policy/wrong-request.ts'
import { Refusal } from '../../runtime/control/control.ts'
import type { Request } from '../../runtime/protocol/request.ts'
import type { Predict } from '../../simulate/cluster/dry-runs.ts'
import { cleanup, replacing, standby } from '../resources/actions.ts'
import type { Change } from '../resources/change.ts'
import { type Ask, liveCib } from '../shared/live.ts'

/** The `--dry-run` of `muster resources`, for the simulated operator. It prints nothing, and searches for no faults. */
export const predict: Predict = async (ask, request, now) => {
  const change = changeOf(request as Request)
  if (!change) return undefined
  const node = (async asked => ({ ...((await ask(asked)) as object), warnings: [] })) as Ask
  try {
    const live = await liveCib(node)
    return dryRun(live, await change.propose(node, live), now, () => true)
  } catch (error) {
    if (error instanceof Refusal || error instanceof WrongRequest) return undefined
    throw error
  }
}

function changeOf(request: Request): Change | undefined {
  if (request.do === 'resources-configure') return replacing(request.cib, line => line)
  if (request.do === 'resources-standby') return standby(request.node, request.on)
  if (request.do === 'resources-cleanup' && request.refresh === undefined)
    return cleanup(request.resource, request.node)
  return undefined
}
