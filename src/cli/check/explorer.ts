import { close } from '../../explore/model/close.ts'
import { type Resumed, readCheckpoint } from '../../explore-runner/checkpoint-file.ts'
import type { Explorable } from '../../explore-runner/earlier-checkpoint.ts'
import { type CheckLimits, exploreModel, type ModelResult, notResumed } from '../../explore-runner/explore-models.ts'
import type { Leader } from '../../explore-runner/mpi/leader.ts'
import { CheckpointTooLarge, resumeGuard } from '../../explore-runner/resume-guard.ts'
import type { TModel } from '../../lang/typed.ts'
import type { CheckOptions } from './options.ts'

export type Explorer = (model: TModel, limits: CheckLimits) => Promise<ModelResult>

/** Reads the checkpoint, if any, and chooses the specs and the kind of search. Returns a message if the file cannot be used. */
export async function prepareSearch(
  leader: Leader | undefined,
  current: Explorable,
  { resume, maxMemory }: Pick<CheckOptions, 'resume' | 'maxMemory'>,
): Promise<{ readonly explorable: Explorable; readonly explore: Explorer } | string> {
  const admit = resumeGuard(maxMemory)
  let resumed: Resumed | undefined
  try {
    resumed = resume === undefined ? undefined : readCheckpoint(resume, admit)
  } catch (error) {
    if (!(error instanceof CheckpointTooLarge)) return (error as Error).message
    return { explorable: current, explore: async model => stoppedBy(error, model, current) }
  }
  const explorable = resumed ? await resumedSpecs(resumed, current) : current
  if (leader || (resumed && 'parts' in resumed)) {
    const { spreadExplorer } = await import('../../explore-runner/mpi/spread-models.ts')
    return { explorable, explore: spreadExplorer(leader, explorable, resumed) }
  }
  const { program, machineOf } = explorable
  const from = resumed && { resumed, admit }
  const explore: Explorer = (model, limits) =>
    exploreModel(model, program, machineOf, { ...limits, ...from }).catch(error => stoppedBy(error, model, explorable))
  return { explorable, explore }
}

function stoppedBy(error: unknown, model: TModel, { program, machineOf }: Explorable): ModelResult {
  if (!(error instanceof CheckpointTooLarge)) throw error
  return notResumed(model, close(model, program, machineOf), error.message)
}

async function resumedSpecs({ checkpoint }: Resumed, current: Explorable): Promise<Explorable> {
  const earlier = await (await import('../../explore-runner/earlier-checkpoint.ts')).earlierModel(checkpoint, current)
  if (earlier)
    process.stderr.write(`muster: an earlier release wrote the checkpoint: resuming with ${earlier.models[0]?.file}\n`)
  return earlier ?? current
}
