import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { conform } from '../../../conformance/checker/traces/conform.ts'
import { exitCodes, type Judgement } from '../../../conformance/checker/traces/judgement.ts'
import { linkRelease } from '../../../conformance/checker/traces/linked-release.ts'
import { report } from '../../../conformance/checker/traces/report.ts'
import { loadCorosyncConf, renderDiagnostics } from '../../advise/corosync/file.ts'
import type { Diagnostic } from '../../core/diagnostic.ts'
import { shellWord } from '../../core/shell.ts'
import { printVerbatim } from '../../formats/cib/verbatim.ts'
import { type Element, readVerbatim } from '../../formats/cib/xml.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import { readText } from '../../formats/input/files.ts'
import { type ClusterRun, type ClusterOptions as RunOptions, runProcesses } from '../../launch/cluster.ts'
import { Timeout } from '../../launch/processes.ts'
import { withTestAgents } from '../../launch/test-agents.ts'
import { verdictText } from '../../launch/verdict.ts'
import { makeTrustedFolder } from '../../os/trust.ts'
import { standingLabels } from '../../report/views-text.ts'
import { ignoredOptions } from '../../runtime/control/configure.ts'
import type { ViewStatus } from '../../runtime/groups/view-status.ts'
import { groupNameError } from '../../runtime/protocol/request.ts'
import { journalName } from '../../runtime/resources/agents/trial-journal.ts'
import { printFaults, randomFaults, readFaults, type ScriptedFault } from '../../simulate/fault-script.ts'
import { longestViewGroup } from '../../spec-loader/externs/view-messages.ts'
import { loadSpecs, shippedFolder } from '../../spec-loader/load.ts'
import { loadCib, membersOf } from '../shared/load-cib.ts'
import { viewMembers } from './view-members.ts'

export interface ClusterOptions {
  readonly config: string
  /** A fault script. By default the faults are generated from the seed. */
  readonly faultScript?: string
  readonly seed?: number
  /** In seconds; the default for random faults is 20. */
  readonly duration?: number
  /** It must be new, empty, or left by an earlier run, whose files are replaced. The default is a new temporary folder. */
  readonly directory?: string
  /** A group with views, which gets one member process on each node. */
  readonly views?: string
  /** The CIB file whose resources the nodes run. */
  readonly cib?: string
  /** The nodes call the agents and alerts that the CIB names, instead of the test agents. */
  readonly realAgents?: boolean
  /** The time limit for starting a node, in milliseconds; the default is 30 s. */
  readonly startLimit?: number
  /** The time limit for the recovery after the script, in milliseconds. */
  readonly recoveryLimit?: number
  readonly json?: boolean
}

/** The result of a run, or the reason why there was none. */
type ClusterResult =
  /** `why` is the text for the user: the rendered diagnostics, or the problem with the folder. */
  | { readonly kind: 'refused'; readonly diagnostics: readonly Diagnostic[]; readonly why: string }
  /** A node did not start or answer in time, so nothing was checked. */
  | { readonly kind: 'timeout'; readonly directory: string; readonly repeat: string; readonly why: string }
  | {
      readonly kind: 'ran'
      readonly directory: string
      readonly seed: number
      readonly faults: readonly ScriptedFault[]
      /** The command that repeats the run. The network and the clocks are real, so its result may differ. */
      readonly repeat: string
      readonly run: ClusterRun
      readonly judgement: Judgement
    }

const misuse = 4

/** Exit codes: 0 no check failed, 1 the traces, the journal or the recovery are wrong or a node exited unexpectedly, 2 undetermined or timed out, 4 misuse. */
export async function run(options: ClusterOptions): Promise<number> {
  const result = await runCluster(options, line => process.stderr.write(`${line}\n`))
  if (options.json) process.stdout.write(`${JSON.stringify({ version: 1, ...result }, null, 2)}\n`)
  if (result.kind === 'refused') {
    process.stderr.write(result.why)
    return misuse
  }
  if (result.kind === 'timeout') {
    process.stderr.write(result.why)
    return exitCodes.undetermined
  }
  if (!options.json) process.stdout.write(printResult(result))
  return exitCode(result)
}

function exitCode(result: ClusterResult & { readonly kind: 'ran' }): number {
  const { surprises, journal, recovery } = result.run
  const isViolated = [journal, recovery].some(one => one?.verdict === 'violated')
  return surprises.length > 0 || isViolated ? 1 : exitCodes[result.judgement.judgement]
}

/** Runs all nodes of a corosync.conf on this machine, injects faults, and checks the recorded traces against the specs. */
async function runCluster(options: ClusterOptions, progress: (line: string) => void): Promise<ClusterResult> {
  const { conf, diagnostics, text } = await loadCorosyncConf(options.config, 'Muster')
  const findings = renderDiagnostics([...diagnostics, ...(conf ? ignoredOptions(conf) : [])], options.config, text)
  if (!conf) return { kind: 'refused', diagnostics, why: findings }
  if (findings !== '') progress(findings.trimEnd())
  const wrong = options.views === undefined ? undefined : groupNameError(options.views, longestViewGroup)
  if (wrong !== undefined)
    return { kind: 'refused', diagnostics: [], why: `muster cluster: ${wrong.replace('"group"', '--views')}\n` }
  const seed = options.seed ?? Date.now() % 1_000_000
  const planned = plan(conf, options, seed)
  if (planned.refused) return { kind: 'refused', ...planned.refused }
  const cib = options.cib === undefined ? undefined : await loadCib(options.cib, membersOf(conf))
  if (cib && !cib.cluster) return { kind: 'refused', diagnostics: cib.diagnostics, why: cib.findings }
  const directory = prepareFolder(options.directory)
  if (typeof directory !== 'string')
    return { kind: 'refused', diagnostics: [], why: `muster cluster: ${directory.wrong}\n` }
  const trial = cib && (await trialCib(cib.text, directory, conf, options, progress))
  if (trial && !trial.cluster) return { kind: 'refused', diagnostics: trial.diagnostics, why: trial.findings }
  const repeat = repeatCommand(options, seed)
  progress(`reproduce: ${repeat}`)
  const ran = await runProcesses({
    conf,
    acts: planned.acts,
    seed,
    folder: directory,
    progress,
    ...(options.views !== undefined && withViews(options.views, progress)),
    ...(trial?.cluster && { cib: { file: path.join(directory, cibName), cluster: trial.cluster } }),
    ...(options.recoveryLimit !== undefined && { recoveryLimit: options.recoveryLimit }),
    ...(options.startLimit !== undefined && { startLimit: options.startLimit }),
  }).catch((error: unknown) => {
    if (error instanceof Timeout) return error
    throw error
  })
  if (ran instanceof Timeout) {
    const why = `muster cluster: ${ran.message}. The machine may be busy, or the node paused; nothing was checked\n`
    return { kind: 'timeout', directory, repeat, why }
  }
  const { program } = await loadSpecs(shippedFolder())
  if (!program) throw new Error('the specs have errors: muster check says which')
  const judgement = conform(ran.traces.filter(existsSync), await linkRelease(program))
  return { kind: 'ran', directory, seed, faults: planned.acts, repeat, run: ran, judgement }
}

const cibName = 'trial-cib.xml'

/** Writes the CIB that the nodes run into the folder of the run, and loads it. */
function trialCib(
  text: string,
  folder: string,
  conf: CorosyncConf,
  { realAgents }: ClusterOptions,
  progress: (line: string) => void,
): ReturnType<typeof loadCib> {
  const file = path.join(folder, cibName)
  const given = readVerbatim(text, file).root as Element
  const { root, replaced } = realAgents ? { root: given, replaced: [] } : withTestAgents(given)
  if (replaced.length > 0)
    progress(`test agents stand in for those of ${replaced.join(', ')}; --real-agents would call the real ones`)
  writeFileSync(file, printVerbatim(root), { mode: 0o600 })
  return loadCib(file, membersOf(conf))
}

function withViews(group: string, print: (line: string) => void): Pick<RunOptions, 'more' | 'beside'> {
  return { more: ['--views', group], beside: nodes => viewMembers({ group, nodes, print }).close }
}

interface Plan {
  readonly acts: readonly ScriptedFault[]
  readonly refused?: { readonly diagnostics: readonly Diagnostic[]; readonly why: string }
}

/** Reads the fault script, or generates faults from the seed. The ring recovers from a fault in about token + consensus. */
function plan(conf: CorosyncConf, { faultScript, duration: seconds }: ClusterOptions, seed: number): Plan {
  const nodes = conf.nodes.map(node => node.id)
  const { token, consensus } = conf.totem
  if (faultScript === undefined) {
    const duration = (seconds ?? 20) * 1000
    const quiet = Math.min(duration / 2, 3 * (token + consensus) + 1000)
    return { acts: randomFaults(nodes, { seed, duration, quiet, apart: token + consensus }) }
  }
  const script = readScript(faultScript)
  if (script.text === undefined) return { acts: [], refused: { diagnostics: [], why: script.why } }
  const { acts, diagnostics } = readFaults(script.text, faultScript, nodes)
  if (diagnostics.length > 0)
    return { acts, refused: { diagnostics, why: renderDiagnostics(diagnostics, faultScript, script.text) } }
  if (seconds === undefined) return { acts }
  const end = seconds * 1000
  return { acts: [...acts.filter(act => act.at < end), { at: end, kind: 'stop' }] }
}

function readScript(file: string): { readonly text: string } | { readonly text?: undefined; readonly why: string } {
  try {
    return { text: readText(file) }
  } catch (error) {
    return { why: `muster cluster: the fault script cannot be read: ${(error as Error).message}\n` }
  }
}

/** `    db: stable, view 5 of lineage 1.c/0 with 1 2 3, its process dirty` */
function viewLine({ group, phase, reason, view, standing }: ViewStatus): string {
  const state = reason === undefined ? phase : `${phase} (${reason})`
  const last = view ? `view ${view.generation} of lineage ${view.lineage} with ${view.members.join(' ')}` : 'no view'
  return `    ${group}: ${state}, ${last}, its process ${standingLabels[standing]}\n`
}

const markerFile = 'muster-cluster.txt'

/** Prepares the folder of a run. It removes the files of an earlier run, and refuses any other folder that is not empty. */
function prepareFolder(wanted: string | undefined): string | { readonly wrong: string } {
  const folder = wanted ?? mkdtempSync(path.join(tmpdir(), 'muster-'))
  try {
    makeTrustedFolder(folder)
  } catch (error) {
    return { wrong: (error as Error).message }
  }
  const found = readdirSync(folder)
  if (found.length > 0 && !found.includes(markerFile))
    return { wrong: `${wanted} is neither empty nor from an earlier run` }
  for (const name of found)
    if (/^node-[0-9]+(\.jsonl)?$/.test(name) || name === journalName)
      rmSync(path.join(folder, name), { recursive: true })
  writeFileSync(path.join(folder, markerFile), 'Left by muster cluster; the next run in this folder replaces it.\n')
  return folder
}

function repeatCommand(
  { config, faultScript, duration, views, cib, realAgents }: ClusterOptions,
  seed: number,
): string {
  const more = [
    cib === undefined ? '' : ` --cib ${shellWord(cib)}`,
    realAgents ? ' --real-agents' : '',
    views === undefined ? '' : ` --views ${shellWord(views)}`,
    faultScript === undefined ? '' : ` --fault-script ${shellWord(faultScript)}`,
    duration === undefined ? '' : ` --duration ${duration}`,
  ]
  return `muster cluster --config ${shellWord(config)} --seed ${seed}${more.join('')}`
}

function printResult(result: ClusterResult & { readonly kind: 'ran' }): string {
  const { run: ran, judgement } = result
  const nodes = ran.statuses.map(
    one =>
      `  node ${one.node}: ${one.phase}, ring ${one.ring ?? 'none'} with ${one.members?.join(' ') ?? 'no members'}, ` +
      `${one.quorate ? 'quorate' : 'not quorate'}, process start ${one.incarnation + 1}\n${(one.viewGroups ?? []).map(viewLine).join('')}`,
  )
  const faults = result.faults.length > 0 ? printFaults(result.faults).replace(/^/gm, '  ').trimEnd() : '  none'
  return [
    `faults:\n${faults}\n`,
    `at the end${ran.settled ? ', all together' : ''}:\n${nodes.join('')}`,
    ...(ran.resources?.resources ?? []).map(
      one => `  ${one.name} ${one.on.length === 0 ? 'is stopped' : `runs on ${one.on.join(' ')}`}\n`,
    ),
    ...ran.surprises.map(one => `${one}\n`),
    `recorded in ${result.directory}; reproduce: ${result.repeat}\n`,
    report(judgement),
    ran.journal ? verdictText("agents' journal", ran.journal) : '',
    verdictText('recovery', ran.recovery),
  ].join('')
}
