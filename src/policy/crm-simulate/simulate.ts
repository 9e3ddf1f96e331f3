import type { Element } from '../../formats/cib/xml.ts'
import { type Decision, decide, decideOn } from '../decide.ts'
import { dated } from '../effective-time.ts'
import { inputOf } from '../input.ts'
import { scoresText } from '../scores.ts'
import { applyResults } from './apply-results.ts'
import type { Status } from './cluster-status.ts'
import { afterEvents, type Events, nodeNamed } from './events.ts'
import { type Executed, executionOf } from './execution.ts'
import { primitiveNamed, readOperationSpec } from './operation-spec.ts'
import { section } from './outline.ts'
import { statusOf, statusText, warningsOf } from './status.ts'
import { transitionSummary } from './transition-summary.ts'

/** The options of a simulation, named after crm_simulate's. */
export interface Request extends Events {
  readonly setDatetime?: string | undefined
  readonly opFail?: readonly string[]
  /** Whether to execute the transition, rather than only compute it. */
  readonly simulate?: boolean
  readonly showScores?: boolean
}

export interface Simulation {
  readonly before: Status
  /** Descriptions of the injected events. */
  readonly modifications: readonly string[]
  readonly decision: Decision
  /** Absent unless the transition was carried out. */
  readonly outcome?: Outcome
}

interface Outcome {
  readonly executed: readonly Executed[]
  readonly lines: readonly string[]
  readonly root: Element
  /** Requested failures of operations that did not happen. */
  readonly unmet: readonly string[]
  /** The number of actions that never ran although nothing failed, because they wait for each other. */
  readonly stuck: number
}

/** The output of `crm_simulate --simulate`. `now`, in seconds since 1970, applies if no other time is given. */
export function simulationText(root: Element, now: number, setDatetime?: string): string {
  const request = { simulate: true, setDatetime }
  return reportOf(simulate(root, now, request), request)
}

/** Throws `WrongRequest` if the request is malformed or names a node or resource that the CIB lacks. */
export function simulate(given: Element, now: number, request: Request): Simulation {
  const before = statusOf(inputOf(dated(given, request.setDatetime), now))
  const { root, lines: modifications } = afterEvents(before, request)
  const decision = modifications.length === 0 ? decideOn(before.input) : decide(root, now)
  return {
    before,
    modifications,
    decision,
    ...(request.simulate && { outcome: outcomeOf(decision, request.opFail ?? []) }),
  }
}

function outcomeOf(decision: Decision, opFail: readonly string[]): Outcome {
  const failures = opFail.map(readOperationSpec)
  for (const { resource, node } of failures) {
    primitiveNamed(decision.work, resource)
    nodeNamed(decision.input.nodes, node)
  }
  const executed = executionOf(decision, failures)
  const unmet = opFail.filter((_, at) => !executed.some(one => one.failure === failures[at]))
  const stuck = unmet.length < failures.length ? 0 : decision.synapses.size - executed.length
  return { executed, unmet, stuck, ...applyResults(decision, executed) }
}

/** Renders a simulation with crm_simulate's sections and wording, which scripts rely on. */
export function reportOf({ before, modifications, decision, outcome }: Simulation, request: Request): string {
  const time = timeLine(before, request)
  const sections = [...warningsOf(before), statusText('Current cluster status', before, { pending: true })]
  if (modifications.length > 0) sections.push(section('Performing Requested Modifications', modifications) + time)
  if (request.showScores) sections.push(section('Assignment Scores', scoresText(decision).split('\n').filter(Boolean)))
  sections.push(transitionSummary(decision))
  if (outcome) {
    const after = statusOf(inputOf(outcome.root, before.input.cib.now))
    sections.push(
      section('Executing Cluster Transition', outcome.lines) + time,
      statusText('Revised Cluster Status', after, { pending: false }),
    )
  }
  return time + sections.join('\n')
}

function timeLine({ input: { document } }: Status, { setDatetime }: Request): string {
  if (setDatetime !== undefined) return `Setting effective cluster time: ${setDatetime}\n`
  const date = new Date(document.now * 1000)
  if (Number(document.root.attributes['execution-date']) !== document.now || Number.isNaN(date.getTime())) return ''
  return `Using the original execution date of: ${date.toISOString().replace('T', ' ').replace('.000', '')}\n`
}
