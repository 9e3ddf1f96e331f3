import pc from 'picocolors'
import { conform, type Selection } from '../../../conformance/checker/traces/conform.ts'
import type { Judgement } from '../../../conformance/checker/traces/judgement.ts'
import { linkRelease } from '../../../conformance/checker/traces/linked-release.ts'
import { hasUserMachine } from '../../../conformance/checker/traces/own.ts'
import { conformPlain } from '../../../conformance/checker/traces/plain/conform.ts'
import { type Mapping, parseMapping } from '../../../conformance/checker/traces/plain/mapping.ts'
import { conformAcrossReleases } from '../../../conformance/checker/traces/releases.ts'
import { chainsOf, firstHeaderOf } from '../../../conformance/checker/traces/segments.ts'
import { notProvided } from '../../core/external.ts'
import { isPlainTrace, isRecordedTrace } from '../../formats/input/detect.ts'
import { readText } from '../../formats/input/files.ts'
import { printDiagnostics } from '../../lang/print-diagnostic.ts'
import type { TProgram } from '../../lang/typed.ts'
import { SetupError } from '../../runtime/model/errors.ts'
import { provideExterns } from '../../runtime/model/externs.ts'
import { daemonStacks, loadDaemonSpecs } from '../../spec-loader/daemons.ts'
import {
  linkMachines,
  loadModels,
  loadSpecs,
  machinesOf,
  modelsOf,
  projectRoot,
  type Specs,
  shippedFolder,
} from '../../spec-loader/load.ts'
import type { Header } from '../../trace/format.ts'
import { readTrace } from '../../trace/read.ts'
import { importApp } from '../shared/load-app.ts'
import { keepHeapTight } from '../shared/tight-heap.ts'

export interface TraceOptions extends Selection {
  readonly model?: string | undefined
  /** A folder of specs to use instead of the project's or the shipped ones. */
  readonly spec?: string | undefined
  /** A file that maps the names in a program's traces to those of its spec. */
  readonly map?: string | undefined
  /** A module that exports `externs`. */
  readonly app?: string | undefined
  /** Nodes ran corosync between a stop and their next start. */
  readonly mixed?: boolean
}

/** Checks the traces of one run, which are plain or recorded by generated nodes. Returns an error text on misuse. */
export async function checkTraceFiles(
  files: readonly string[],
  options: TraceOptions = {},
): Promise<Judgement | string> {
  const mapping = options.map === undefined ? undefined : mappingIn(options.map)
  if (typeof mapping === 'string') return `muster: ${mapping}\n`
  const headers = chainsOf(files, options).flatMap(chain => firstHeaderOf(chain) ?? [])
  const unmarked = headers.length === 0 && projectRoot() !== undefined && !files.some(isRecordedTrace)
  const plain = mapping !== undefined || unmarked || files.some(isPlainTrace)
  const own = plain || (await ranOwnModel(headers))
  const program = programOf(await specsFor(headers, own, options))
  if (typeof program === 'string') return program
  const { model, spec, app, mixed = false } = options
  const refused = app === undefined ? undefined : await provideFrom(app, program)
  if (refused !== undefined) return `muster: ${refused}\n`
  // In a project, a trace of an earlier version of the spec is checked against the current version.
  const edited = own && spec === undefined ? editedSince(files, program) : []
  if (!plain && edited.length === 0) {
    const release = { ...(await linkRelease(program, model)), mixed }
    keepHeapTight()
    return unlessExtern(
      spec === undefined ? await conformAcrossReleases(files, release, options) : conform(files, release, options),
    )
  }
  if (options.since !== undefined || options.until !== undefined)
    return 'muster: --since and --until do not apply to plain traces, or to those of an edited spec\n'
  const judgement = conformPlain(files, { program, machineOf: await linkMachines(program), mapping, model })
  const notes = edited.map(
    name => `the recorded version of ${name}: the spec has changed, and the current version is used`,
  )
  return unlessExtern({ ...judgement, notes: [...judgement.notes, ...notes] })
}

/** A recheck or a report has several runs to check, and loading takes longer than most of them. */
let daemonSpecs: Promise<Specs> | undefined

function specsFor(headers: readonly Header[], own: boolean, { spec, model, app }: TraceOptions): Promise<Specs> {
  if (own || spec !== undefined) return loadSpecs(spec)
  const ofDaemons =
    headers.length > 0 && headers.every(one => one.model === undefined && daemonStacks.includes(one.stack))
  if (!ofDaemons || model !== undefined || app !== undefined) return loadSpecs(shippedFolder())
  daemonSpecs ??= loadDaemonSpecs()
  return daemonSpecs
}

async function provideFrom(app: string, program: TProgram): Promise<string | undefined> {
  try {
    provideExterns(program, (await importApp(app)).externs ?? {})
    return undefined
  } catch (error) {
    if (!(error instanceof SetupError)) throw error
    return error.message
  }
}

/** A step that cannot be replayed because an extern function is missing makes the verdict undetermined, not rejected. */
function unlessExtern(judgement: Judgement): Judgement {
  if (judgement.judgement !== 'rejected') return judgement
  const { rejection, ...rest } = judgement
  if (!rejection.why.includes(notProvided)) return judgement
  const why = `${rejection.file}:${rejection.line}: ${rejection.why}; --app FILE provides extern functions`
  return { ...rest, judgement: 'undetermined', reasons: [why], diagnostics: [] }
}

/** Returns the program, or its rendered diagnostics if it has errors. */
export function programOf({ program, sources, diagnostics }: Specs): TProgram | string {
  const texts = new Map(sources.map(source => [source.file, source.text]))
  return program ?? printDiagnostics(diagnostics, texts, { colour: pc.isColorSupported })
}

/** Whether the trace is of the project's model. Muster's own nodes and examples are checked against the shipped specs. */
async function ranOwnModel([header]: readonly Header[]): Promise<boolean> {
  if (!header || projectRoot() === undefined) return false
  if (header.model === undefined) return hasUserMachine(header.machines)
  const { program } = await loadSpecs()
  if (program && modelsOf(program).has(header.model)) return true
  const shipped = (await loadModels([header.model], shippedFolder())).program
  return !shipped || header.machines.some(({ name }) => !machinesOf(shipped).has(name))
}

function editedSince(files: readonly string[], program: TProgram): string[] {
  const known = machinesOf(program)
  const ran: Header['machines'][number][] = []
  for (const file of files)
    for (const line of readTrace(file)) if (line.kind === 'header') ran.push(...line.header.machines)
  return [...new Set(ran.filter(({ name, hash }) => (known.get(name)?.hash ?? hash) !== hash).map(one => one.name))]
}

function mappingIn(file: string): Mapping | string {
  try {
    return parseMapping(readText(file, 2 ** 20), file)
  } catch (error) {
    return `${file} cannot be read: ${(error as Error).message}`
  }
}
