import { close } from '../../explore/model/close.ts'
import type { Progress, Report } from '../../explore/results/report.ts'
import { defaultSearchOptions } from '../../explore/search/search.ts'
import { type SpreadOptions, SpreadSearch, type Usage } from '../../explore/search/spread.ts'
import { type Collective, gatherItems, gatherNamed, RankLost, type Ranks, sum } from '../../explore/spread/ranks.ts'
import { maxOwners } from '../../explore/spread/route-text.ts'
import type { CheckpointHead, Part } from '../../explore/spread/saved.ts'
import type { TModel, TProgram } from '../../lang/typed.ts'
import { count, growthText } from '../../report/check-text.ts'
import { linkMachines, loadSources, modelsOf, type Source } from '../../spec-loader/load.ts'
import { type PartedCheckpoint, type Resumed, writeCheckpoint } from '../checkpoint-file.ts'
import { compileLate } from '../compile-late.ts'
import { drive, isEnding } from '../drive.ts'
import { type CheckLimits, limitsOf, saveEvery } from '../explore-models.ts'
import { readPart, writeParts } from './checkpoint-parts.ts'
import type { RankContext, Task } from './task.ts'

export interface SearchJob {
  readonly model: string
  readonly limits: Omit<CheckLimits, 'resumed' | 'watch'>
  readonly resume?: Resumed | (CheckpointHead & { readonly parts: readonly Part[] })
}

/** `cpuSeconds` is the sum over all ranks. */
export type Searched = { readonly report: Report; readonly cpuSeconds: number } | { readonly refused: string }

/** The planned maximum size of a shard. It leaves space below the 4 GiB limit for states to become wider. */
const shardBytes = 2.5 * 2 ** 30
/** The delays before the first progress line and between lines. A launcher's stderr is not a terminal. */
const [firstLineMs, nextLineMs] = [2000, 10_000]

/** The search of one model by all ranks. */
export const searchTask: Task<readonly Source[], SearchJob, Searched> = {
  name: 'search',
  prepare: async (sources, context) => {
    const program = (await loadSources(sources)).program as TProgram
    const machineOf = await linkMachines(program)
    return async ({ model: name, limits, resume }) => {
      const { ranks, memoryShares } = context
      const before = process.cpuUsage()
      const resumed = resume && 'file' in resume ? await drive(openParts(ranks, resume), () => {}) : resume
      if (typeof resumed === 'string') return { refused: resumed }
      const model = modelsOf(program).get(name) as TModel
      const options = { ...optionsOf(model, limits, context), ...(resumed && { resume: resumed }) }
      compileLate(options.expand)
      const maxMemory = limits.maxMemory ?? (memoryShares[ranks.rank] as number) / 2 ** 20
      const within = limitsOf({ ...limits, maxMemory }, { asked: isEnding, release: () => {} })
      const wanted = model.expect.violated.map(one => one.property)
      const search = new SpreadSearch(close(model, program, machineOf), within, wanted, options)
      const report = await runWithProgress(name, search, ranks)
      const { user, system } = process.cpuUsage(before)
      const own = (user + system) / 1e6
      return { report, cpuSeconds: search.lost ? own : await drive(total(ranks, own), () => {}) }
    }
  },
}

function optionsOf(model: TModel, limits: SearchJob['limits'], { ranks, memoryShares }: RankContext): SpreadOptions {
  const memory = limits.maxMemory === undefined ? Math.max(...memoryShares) : limits.maxMemory * 2 ** 20
  // A limit far above the available memory would only create many empty shards.
  const shards = Math.ceil(Math.min(memory, 2 * Math.max(...memoryShares)) / shardBytes)
  return {
    ranks,
    warm: defaultSearchOptions.warm,
    expected: model.expect.distinct ?? 0,
    shards: Math.max(1, Math.min(shards, Math.floor(maxOwners / ranks.size))),
    expand: limits.engine === 'javascript' ? 'javascript' : 'webassembly',
    ...(limits.checkpoint !== undefined && { keeper: checkpointerOf(ranks, limits.checkpoint) }),
  }
}

/** Assigns the parts of a checkpoint to the ranks round robin. Returns an error message if any rank cannot read one. */
function* openParts(ranks: Ranks, { file, parts, ...head }: PartedCheckpoint & { readonly file: string }) {
  const [own, errors]: [Part[], string[]] = [[], []]
  try {
    for (let i = ranks.rank; i < parts.length; i += ranks.size) own.push(readPart(file, parts[i] as string))
  } catch (error) {
    errors.push((error as Error).message)
  }
  return (yield* gatherItems(ranks, errors))[0] ?? { ...head, parts: own }
}

function checkpointerOf(ranks: Ranks, file: string): NonNullable<SpreadOptions['keeper']> {
  let last = Date.now()
  return {
    due: () => Date.now() - last > saveEvery,
    *keep(saved) {
      try {
        if ('part' in saved) yield* writeParts(ranks, file, saved)
        else if (ranks.rank === 0) writeCheckpoint(file, saved)
      } catch (error) {
        // A failed write, for example to a full disk, must not end the search.
        process.stderr.write(`muster: the checkpoint ${file} was not written: ${(error as Error).message}\n`)
        if (error instanceof RankLost) throw error
      }
      last = Date.now()
    },
  }
}

/** Runs a search while rank 0 prints its progress. */
async function runWithProgress(model: string, search: SpreadSearch, ranks: Ranks): Promise<Report> {
  const print = ({ depth, distinct, growing }: Pick<Progress, 'depth' | 'distinct' | 'growing'>) => {
    if (ranks.rank > 0 || ranks.size === 1) return
    const [grows] = growing?.() ?? []
    const states = `depth ${depth}, ${count(distinct)} distinct${grows ? `, new maximum: ${growthText(grows)}` : ''}`
    process.stderr.write(`${model} on ${ranks.size} ranks: ${states}, ${usageText(search.usage)}\n`)
  }
  let next = Date.now() + firstLineMs
  const report = await drive(search.run(), now => {
    if (Date.now() < next) return
    next = Date.now() + nextLineMs
    print(now)
  })
  print({ depth: report.depth, distinct: report.distinct })
  return report
}

function usageText({ fullest, sent }: Usage): string {
  const megabytes = (bytes: number) => `${count(Math.round(bytes / 2 ** 20))} MB`
  return `${megabytes(fullest)} at the fullest rank, ${megabytes(sent)} sent`
}

function* total(ranks: Ranks, seconds: number): Collective<number> {
  try {
    return sum((yield* gatherNamed(ranks, { seconds })).seconds)
  } catch (error) {
    if (error instanceof RankLost) return seconds
    throw error
  }
}
