/*
 * Checks the transitions in Pacemaker's logs: the policy engine recomputes each from its `pe-input` file, and `compare` finds the
 * differences in the planned actions, the initiated actions and their order.
 */

import type { LoggedTransition, TransitionLog } from '../../../src/diagnose/transitions.ts'
import { readNumber } from '../../../src/formats/cib/data-types.ts'
import { childrenOf, type Element, within } from '../../../src/formats/cib/xml.ts'
import { inputName } from '../../../src/formats/input/series.ts'
import { type Decision, decide } from '../../../src/policy/decide.ts'
import { type Difference, differences } from './compare.ts'

type Judgement = 'accepted' | 'rejected' | 'undetermined'

export interface CheckedTransition {
  readonly number: number
  readonly input: string
  /** The log file and line that report its calculation. */
  readonly file: string
  readonly line: number
  readonly judgement: Judgement
  readonly planned: readonly string[]
  readonly initiated: readonly string[]
  /** False where it was aborted, or the log does not have its end. */
  readonly completed: boolean
  readonly differences: readonly Difference[]
}

export interface CheckedSeries {
  readonly judgement: Judgement
  readonly transitions: readonly CheckedTransition[]
  /** The checks that were skipped, with reasons. */
  readonly notes: readonly string[]
}

/** A logged transition that names an input. */
interface Replayable {
  readonly logged: LoggedTransition
  /** The input was saved when the log says. */
  readonly inTime: boolean
  readonly run: () => { readonly decision: Decision; readonly differences: readonly Difference[] }
}

/** Compares the logged transitions of one input with the policy engine's result for that input. */
export function checkTransitions(input: string, root: Element, log: TransitionLog): readonly CheckedTransition[] {
  return replaysOf(input, root, log).map(({ logged: one, inTime, run }) => {
    const found = run().differences
    const doubt = { line: one.line, text: `${input} was saved at another time: it may have been overwritten since` }
    const all = found.length === 0 || inTime ? found : [doubt, ...found].map(each => ({ ...each, certain: false }))
    return {
      number: one.number,
      input,
      file: one.file,
      line: one.line,
      judgement: worstOf(all.map(({ certain }) => (certain ? 'rejected' : 'undetermined'))),
      planned: [...one.planned.keys()],
      initiated: [...one.initiated.keys()],
      completed: one.completed !== undefined,
      differences: all,
    }
  })
}

/** The transitions of a log that were calculated from this input. */
export function replaysOf(input: string, root: Element, log: TransitionLog): readonly Replayable[] {
  const saved = readNumber(root.attributes['execution-date'] ?? '')
  const name = inputName(input)
  const named = log.transitions.filter(one => one.input === name && mayBeOf(one.host, root))
  // The numbers of input files wrap around after some thousands.
  const firsts = named.filter(one => !one.repeats)
  const first = firsts.findLast(one => isAt(one, saved)) ?? firsts.at(-1)
  if (!first) return []
  const seen = isMasked(within(root, 'configuration') ?? root) ? root : withSecrets(root)
  return named
    .filter(one => (one.repeats ?? one) === first)
    .map(logged => ({
      logged,
      inTime: isAt(first, saved),
      run: () => {
        const now = (saved ?? writtenAt(root)) + Math.max(0, (logged.at ?? 0) - (first.at ?? 0))
        const decision = decide({ ...seen, attributes: { ...root.attributes, 'execution-date': String(now) } }, now)
        return { decision, differences: differences(logged, log, decision) }
      },
    }))
}

/** crm_report replaces passwords with stars. */
function isMasked({ attributes, children }: Element): boolean {
  return /^\*{4,}$/.test(attributes.value ?? '') || children.some(isMasked)
}

/** Removes the secure digests. A simulation uses them to ignore a changed secret, which may have been masked; the daemon does not. */
function withSecrets(element: Element): Element {
  const { 'op-secure-digest': _, ...attributes } = element.attributes
  return element.name === 'configuration'
    ? element
    : { ...element, attributes, children: element.children.map(withSecrets) }
}

function writtenAt({ attributes }: Element): number {
  return Date.parse(`${attributes['cib-last-written']} UTC`) / 1000 || 0
}

/** Each node numbers its own inputs, which it saves while it is the DC. */
function mayBeOf(host: string | undefined, root: Element): boolean {
  const nodes = childrenOf(within(root, 'configuration', 'nodes'), 'node').filter(
    one => one.attributes.uname?.split('.')[0] === host?.split('.')[0],
  )
  return nodes.length === 0 || nodes.some(one => one.attributes.id === root.attributes['dc-uuid'])
}

/** A log has no time zone, but zones differ by multiples of 15 minutes. The scheduler may take some seconds. */
function isAt({ at }: LoggedTransition, saved: number | null): boolean {
  return at === undefined || saved === null || (((at - saved + 2) % 900) + 900) % 900 < 60
}

function worstOf(all: readonly Judgement[]): Judgement {
  return all.includes('rejected') ? 'rejected' : all.includes('undetermined') ? 'undetermined' : 'accepted'
}

export function seriesOf(
  inputs: readonly string[],
  logs: readonly TransitionLog[],
  judged: readonly CheckedTransition[],
): CheckedSeries {
  const used = new Set(judged.map(one => one.input))
  const unused = inputs.filter(one => !used.has(one))
  const without = logs.reduce((sum, log) => sum + log.others + log.transitions.length, 0) - judged.length
  const notes = [
    unused.length > 0 && `inputs that the log does not name: ${unused.length}, such as ${unused[0]}`,
    without > 0 && `transitions whose input was not given: ${without}`,
    judged.length > 0 && !logs.some(log => log.plans) && 'scheduled actions: the log has no scheduler summary',
    judged.length > 0 && !logs.some(log => log.initiates) && 'executed actions: the log has no controller actions',
  ]
  return {
    judgement: judged.length === 0 ? 'undetermined' : worstOf(judged.map(one => one.judgement)),
    transitions: judged.toSorted((a, b) => (a.file === b.file ? a.line - b.line : a.file < b.file ? -1 : 1)),
    notes: notes.filter(one => one !== false),
  }
}
