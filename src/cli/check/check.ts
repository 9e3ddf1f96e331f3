import { shellWord } from '../../core/shell.ts'
import { compileLate } from '../../explore-runner/compile-late.ts'
import type { Leader } from '../../explore-runner/mpi/leader.ts'
import { onRanks } from '../../explore-runner/mpi/on-ranks.ts'
import { isArchive, isFolder } from '../../formats/input/archive.ts'
import {
  forConform,
  hasLogLines,
  hasStatus,
  isMembership,
  notConfiguration,
  type TargetKind,
  targetKind,
} from '../../formats/input/detect.ts'
import { isSbd } from '../../formats/sbd.ts'
import { refuse } from '../shared/refuse.ts'
import { misuse } from '../shared/verdict-code.ts'
import type { CheckOptions } from './options.ts'

/** Tunes V8 only once the module and the parser are loaded, because the code caches of the bundle fit only the default flags. */
async function forSearch<T>(loading: Promise<T>): Promise<T> {
  const [module] = await Promise.all([loading, import('../../lang/parse.ts')])
  compileLate('webassembly')
  return module
}

function proofOptions({ searchOnly }: CheckOptions): { readonly proofWork?: number } {
  return searchOnly ? { proofWork: 0 } : {}
}

/**
 * `muster check`: classifies its targets, and passes models, configurations, status outputs and archives to the other files of this
 * folder. Without targets, `selection.ts` chooses the models.
 */
export function run(targets: readonly string[], options: CheckOptions): Promise<number> {
  const tasks = async () => [
    options.matrix
      ? (await import('../../advise/corosync/table-jobs.ts')).tableTask
      : (await import('../../explore-runner/mpi/search-task.ts')).searchTask,
  ]
  return onRanks(tasks, async leader => {
    const checking = (): Promise<number> => check(targets, options, leader)
    const code = await (options.report
      ? (await import('../shared/reporting.ts')).withFreshReports('muster check', options.report, targets, checking)
      : checking())
    const both = code === misuse ? undefined : targets.find(one => hasStatus(one) && hasLogLines(one))
    if (both !== undefined) process.stderr.write(`muster: ${both} also has log lines, which muster conform reads\n`)
    return code
  })
}

async function check(targets: readonly string[], options: CheckOptions, leader: Leader | undefined): Promise<number> {
  if (options.live || options.state !== undefined) {
    if (targets.length > 0) return refuse('--live and --state take no targets')
    leader?.alone('the check of a configuration')
    return (await forSearch(import('./cib.ts'))).run(['live CIB'], { ...options, live: true })
  }
  // An argument that looks like the name of a model is taken as one, even if a folder has that name.
  const archives = targets.filter(one => isArchive(one) || (isFolder(one) && !/^[A-Z][A-Za-z\d]*$/.test(one)))
  const statuses = targets.filter(isMembership)
  if (archives.length + statuses.length > 0) {
    leader?.alone('the check of a configuration')
    if (archives.length === targets.length)
      return (await import('./support.ts')).checkSupport(archives, options.json === true, (files, cases) =>
        check(files, { ...options, cases }, undefined),
      )
    if (archives.length > 0) return refuse(`${archives[0]} is a support archive: check it without other files`)
    if (options.report !== undefined) return refuse(`--report is not available for ${statuses[0]}; --json is`)
    return (await import('./status.ts')).checkStatus(targets, options.json === true)
  }
  for (const target of targets.filter(one => !/\.mu$/i.test(one))) {
    const kind = forConform(target)
    if (kind !== undefined) return refuse(`${target} is ${kind}: use muster conform ${shellWord(target)}`)
  }
  const sbd = targets.filter(isSbd)
  const kinds = targets.map(one => (sbd.includes(one) ? undefined : targetKind(one)))
  const of = (...wanted: readonly TargetKind[]): string[] =>
    targets.filter((_, i) => wanted.some(one => one === kinds[i]))
  const [files, names, confs] = [of('spec'), of('model'), of('cib', 'booth', 'corosync')]
  if (options.matrix || options.nodes !== undefined || options.candidates) {
    if (!options.matrix || targets.length > 0)
      return refuse('--matrix takes no targets; --nodes and --candidates require --matrix')
    return (await forSearch(import('./matrix.ts'))).run({ ...options, ...proofOptions(options) }, leader)
  }
  if (confs.length + sbd.length > 0) {
    if (files.length + names.length > 0) return refuse('configuration files and models must be checked separately')
    leader?.alone('the check of a configuration')
    return checkConfigurations({ confs, sbd, of }, options)
  }
  return (await forSearch(import('./models.ts'))).checkModels({ targets, files, names }, options, leader)
}

interface Configurations {
  /** All files but those of sbd, in the given order. */
  readonly confs: readonly string[]
  readonly sbd: readonly string[]
  readonly of: (...kinds: readonly TargetKind[]) => string[]
}

async function checkConfigurations({ confs, sbd, of }: Configurations, options: CheckOptions): Promise<number> {
  const hasBooth = of('booth').length > 0
  if (sbd.length + of('booth', 'corosync').length === 0)
    return (await forSearch(import('./cib.ts'))).run(confs, options)
  for (const file of of('booth', 'corosync')) {
    const kind = notConfiguration(file)
    if (kind !== undefined) return refuse(`${file} is ${kind}`)
  }
  if (!hasBooth && (sbd.length > 0 || of('cib').length > 0))
    return (await forSearch(import('./cluster.ts'))).run(
      { cibs: of('cib'), confs: of('corosync'), sbd },
      { ...options, ...proofOptions(options) },
    )
  if (sbd.length > 0) return refuse("a booth.conf and sbd's settings must be checked separately")
  if (hasBooth) return (await forSearch(import('./booth.ts'))).run(confs, options)
  return (await forSearch(import('./conf.ts'))).run(confs, { ...options, ...proofOptions(options) })
}
