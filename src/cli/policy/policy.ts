import { writeFileSync } from 'node:fs'
import { masked } from '../../formats/cib/secrets.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import { compileBriefly } from '../../policy/compile-briefly.ts'
import type { Request, Simulation } from '../../policy/crm-simulate/simulate.ts'
import { actionsOf, type Decision, decide, dotText } from '../../policy/decide.ts'
import { dated } from '../../policy/effective-time.ts'
import { Intractable } from '../../policy/intractable.ts'
import { scoresText } from '../../policy/scores.ts'
import { changesOf, nodeChanges, summaryText } from '../../policy/summary.ts'
import { WrongRequest } from '../../policy/wrong-request.ts'
import { cibFrom, type Source } from './source.ts'

interface PolicyOptions extends Source, Request {
  readonly run?: boolean
  readonly quiet?: boolean
  readonly saveInput?: string
  readonly saveOutput?: string
  readonly saveGraph?: string
  readonly saveDotfile?: string
  readonly html?: string
  readonly why?: string
  readonly json?: boolean
}

const codes = { done: 0, invalid: 1, misuse: 4 }

/** These options need only the scheduler's decision. The simulation modules are loaded only for the other options. */
const decisionOptions: ReadonlySet<string> = new Set<keyof PolicyOptions>([
  'xmlFile',
  'xmlPipe',
  'liveCheck',
  'state',
  'setDatetime',
  'showScores',
  'quiet',
  'saveGraph',
  'saveDotfile',
  'why',
  'json',
])

/** Prints the transition for a CIB. Exit codes: 0 done, 1 the transition cannot complete, 4 an invalid CIB or option. */
export async function run(given: string | undefined, options: PolicyOptions): Promise<number> {
  try {
    const { name, root, findings } = await cibFrom(given, options)
    if (findings !== '') process.stderr.write(findings)
    if (!root) return codes.misuse
    if (lacksStatus(root) && !options.nodeUp)
      warn(`${name} has no status, so no node is online: add --node-up NODE for each node, and --quorum true`)
    compileBriefly()
    const now = Math.floor(Date.now() / 1000)
    if (!Object.keys(options).every(key => decisionOptions.has(key)))
      return await simulated(name, root, now, options.opFail ? { ...options, simulate: true } : options)
    await answer(decide(dated(root, options.setDatetime), now), options)
    return codes.done
  } catch (error) {
    if (!(error instanceof WrongRequest || error instanceof Intractable)) throw error
    warn(error.message)
    return codes.misuse
  }
}

/** Pacemaker's stored `cib.xml`, or one written by hand, lists nodes without saying that any of them is up. */
function lacksStatus(root: Element): boolean {
  return (
    childrenOf(within(root, 'configuration', 'nodes'), 'node').length > 0 &&
    childrenOf(within(root, 'status'), 'node_state').length === 0
  )
}

async function simulated(name: string, root: Element, now: number, options: PolicyOptions): Promise<number> {
  const { simulate, reportOf } = await import('../../policy/crm-simulate/simulate.ts')
  const { printXml } = await import('../../formats/cib/print-xml.ts')
  const simulation = simulate(root, now, options)
  const { decision, outcome } = simulation
  const input = decision.input.document.root
  await save(options.saveInput, () => printXml(input))
  await save(options.saveOutput, () => printXml(outcome?.root ?? input))
  await save(options.html, async () => (await import('../../policy/picture/page.ts')).pageOf(name, simulation))
  await answer(decision, options, options.run || options.simulate ? () => reportOf(simulation, options) : undefined)
  return reportProblems(simulation)
}

function reportProblems({ outcome }: Simulation): number {
  for (const spec of outcome?.unmet ?? []) warn(`--op-fail ${spec} had no effect: no such action was executed`)
  if (!outcome?.stuck) return codes.done
  warn(`the transition is invalid: ${outcome.stuck} of its actions can never run`)
  return codes.invalid
}

/** Saves the requested graphs and prints the decision. `report` replaces the short summary. */
async function answer(decision: Decision, options: PolicyOptions, report?: () => string): Promise<void> {
  await save(options.saveGraph, async () => (await import('../../policy/graph/graph-text.ts')).graphText(decision))
  await save(options.saveDotfile, () => dotText(decision))
  process.stdout.write(await textOf(decision, options, report))
}

async function textOf(
  decision: Decision,
  { why, json, quiet, showScores }: PolicyOptions,
  report?: () => string,
): Promise<string> {
  const jsonText = (fields: object) => `${JSON.stringify({ version: 1, ...fields }, null, 2)}\n`
  if (why !== undefined) {
    const { explanationsOf, explanationText } = await import('../../policy/why/explanation.ts')
    const placements = explanationsOf(decision, why)
    return json ? jsonText({ placements }) : placements.map(explanationText).join('\n')
  }
  if (json)
    return jsonText({ nodes: nodeChanges(decision), resources: changesOf(decision), actions: actionsOf(decision) })
  if (report && !quiet) return report()
  return (showScores ? scoresText(decision) : '') + (quiet ? '' : summaryText(decision))
}

async function save(file: string | undefined, make: () => string | Promise<string>): Promise<void> {
  if (file === undefined) return
  const text = await make()
  try {
    // Saved CIBs and graphs keep their passwords for other programs, so a file with secrets is readable only by its owner.
    writeFileSync(file, text, { mode: masked(text) === text ? 0o666 : 0o600 })
  } catch (error) {
    throw new WrongRequest(`${file} cannot be written: ${(error as Error).message}`)
  }
}

function warn(message: string): void {
  process.stderr.write(`muster policy: ${message}\n`)
}
