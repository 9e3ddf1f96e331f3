import { close } from '../../explore/model/close.ts'
import type { ClosedModel } from '../../explore/model/closed.ts'
import { hasKernel } from '../../explore/packed/features.ts'
import { resumeNotes } from '../../explore/results/checkpoint.ts'
import { single } from '../../explore/spread/ranks.ts'
import { pagedLog } from '../../explore/spread/saved.ts'
import { isLive } from '../../lang/temporal.ts'
import type { TModel } from '../../lang/typed.ts'
import type { Source } from '../../spec-loader/load.ts'
import type { Resumed } from '../checkpoint-file.ts'
import { defaultMemoryLimit, endAll } from '../drive.ts'
import type { Explorable } from '../earlier-checkpoint.ts'
import { type CheckLimits, exploreModel, type ModelResult, refusal, refusedBy, unmetOf } from '../explore-models.ts'
import type { Leader } from './leader.ts'
import { type Searched, type SearchJob, searchTask } from './search-task.ts'

type Search = (job: SearchJob, others: SearchJob) => Promise<Searched>

/** Returns a distributed `exploreModel`. Without a leader, it resumes a distributed checkpoint in this process alone. */
export function spreadExplorer(
  leader: Leader | undefined,
  { program, sources, machineOf }: Explorable,
  resumed: Resumed | undefined,
): (model: TModel, limits: CheckLimits) => Promise<ModelResult> {
  let search: Search | undefined
  return async (model, limits) => {
    const closed = close(model, program, machineOf)
    const refused = refusedBy(model, closed, resumed?.checkpoint)
    if (refused.length > 0) return refusal(closed, refused)
    const what = obstacleOf(closed, limits)
    if (what !== undefined) {
      if (resumed && 'parts' in resumed) return refusal(closed, [`a multi-rank checkpoint cannot be used with ${what}`])
      leader?.alone(`${model.name}: ${what}`)
      return exploreModel(model, program, machineOf, { ...limits, ...(resumed && { resumed }) })
    }
    if (!search && (limits.workers ?? 1) > 1)
      process.stderr.write('muster: --workers is ignored: a rank is one thread\n')
    search ??= await (leader ? leader.together(searchTask, sources) : localSearch(sources))
    const found = await search(...jobsOf({ model: model.name, limits }, resumed))
    if ('refused' in found) return refusal(closed, [found.refused])
    return {
      ...found,
      closed,
      unmet: unmetOf(model, found.report),
      refused: [],
      notes: resumeNotes(resumed?.checkpoint),
    }
  }
}

/** The reference engine assigns ids while it expands, so ranks would disagree on them. Liveness needs the whole graph. */
function obstacleOf(model: ClosedModel, { search, symmetry, partialOrder, engine }: CheckLimits): string | undefined {
  if (search === 'depth') return '--search depth'
  if (symmetry) return '--symmetry'
  if (partialOrder) return '--partial-order'
  if (engine === 'reference') return '--engine reference'
  if (model.properties.some(isLive)) return 'liveness'
  if (model.properties.some(one => one.abstract)) return 'refinement'
  if (model.world.transport === 'views') return 'a world of views'
  return hasKernel(model) ? undefined : 'a world that needs the reference engine'
}

/** Returns the jobs of rank 0 and of the others. The others receive their share of a single-process log once the search starts. */
function jobsOf(job: SearchJob, resume: Resumed | undefined): [SearchJob, SearchJob] {
  if (!resume || 'parts' in resume || resume.checkpoint.engine.engine === 'reference') {
    const same = { ...job, ...(resume && { resume }) }
    return [same, same]
  }
  const { checkpoint, log } = resume
  const { pages, part } = pagedLog(log, checkpoint.engine.layout, checkpoint.search.parent)
  return [
    { ...job, resume: { checkpoint, pages, parts: [part] } },
    { ...job, resume: { checkpoint, pages, parts: [] } },
  ]
}

async function localSearch(sources: readonly Source[]): Promise<Search> {
  const work = await searchTask.prepare(sources, { ranks: single, memoryShares: [defaultMemoryLimit()] })
  return job => {
    process.once('SIGINT', endAll)
    return work(job, () => false).finally(() => process.off('SIGINT', endAll))
  }
}
