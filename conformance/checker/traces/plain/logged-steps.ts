import type { Named, NodeId } from '../../../../src/core/machine.ts'
import { rec } from '../../../../src/core/value.ts'
import type { Step } from '../model-runs/history.ts'
import { type Entry, member, Problem, reading } from './entries.ts'
import { folded, named, namedIn, nodeIn } from './values.ts'
import { type LoggedField, loggedFields, lookUp, unambiguous, type Vocabulary } from './vocabulary.ts'

/** A message to one node, or without `to` a signal. */
export interface Output {
  readonly message: Named
  readonly to?: NodeId
}

/** The lines of one step: an input, and what its node wrote before its next input. */
export interface LoggedStep {
  readonly entry: Entry
  readonly action: Step['action']
  readonly outputs: readonly (Output & { readonly entry: Entry })[]
  /** The last logged value of each field. */
  readonly state: readonly (LoggedField & { readonly entry: Entry })[]
  /** The node may have crashed before it completed the step. */
  readonly last: boolean
}

const follows = (entry: Entry | undefined) =>
  entry?.event === 'send' || entry?.event === 'emit' || entry?.event === 'state'

/** Groups the lines of one node into steps. `specNames` holds the folded names of the messages and signals of all specs. */
export function* loggedStepsOf(
  entries: readonly Entry[],
  vocabulary: Vocabulary,
  specNames: ReadonlySet<string>,
): Generator<LoggedStep> {
  let running = false
  for (let from = 0, to = 1; from < entries.length; from = to++) {
    const entry = entries[from] as Entry
    if (!running && entry.event !== 'start')
      throw new Problem(entry, `node ${entry.node} is not running here: each incarnation begins with the event "start"`)
    running = entry.event !== 'stop' && entry.event !== 'crash'
    while (running && follows(entries[to])) to++
    const lines = entries.slice(from, to)
    const action = reading(entry, () => actionOf(entry, vocabulary))
    const outputs = lines.flatMap(one =>
      reading(one, () => outputsOf(one, vocabulary, specNames)).map(made => ({ ...made, entry: one })),
    )
    const logged = lines.flatMap(one =>
      reading(one, () => loggedFields(one, 'state', vocabulary)).map(made => ({ ...made, entry: one })),
    )
    const state = [...new Map(logged.map(one => [one.field, one])).values()]
    const next = entries[to]?.event ?? 'crash'
    yield { entry, action, outputs, state, last: next === 'start' || next === 'crash' }
  }
}

function actionOf(entry: Entry, vocabulary: Vocabulary): Step['action'] {
  const { event, name, mapping } = entry
  if (event === 'stop' || event === 'crash') return event
  if (event !== 'receive' && event !== 'signal' && event !== 'timer') return { input: { kind: 'start' } }
  const all = lookUp(
    vocabulary[event],
    name,
    `${vocabulary.stack.name} handles no ${event === 'receive' ? 'message' : event}`,
  )
  const value = namedIn(all[0].item, member(entry, 'fields'), mapping)
  if (event === 'signal') return { input: { kind: 'signal', signal: value } }
  if (event === 'timer')
    return { input: { kind: 'timer', timer: value }, machine: unambiguous(all, vocabulary.stack).machine }
  return { input: { kind: 'message', message: value, from: nodeIn(member(entry, 'from'), mapping, 'from') } }
}

function outputsOf(entry: Entry, vocabulary: Vocabulary, specNames: ReadonlySet<string>): Output[] {
  const { event, name, mapping } = entry
  if (event !== 'send' && event !== 'emit') return []
  // A name that belongs to another machine is a wrong output. A name that no machine has may be a misspelling.
  const foreign = !named(vocabulary[event], name) && specNames.has(folded(name))
  const shape = () => lookUp(vocabulary[event], name, `${vocabulary.stack.name} ${event}s no`)[0].item
  const message = foreign ? rec({ kind: name }) : namedIn(shape(), member(entry, 'fields'), mapping)
  if (event === 'emit') return [{ message }]
  return [member(entry, 'to')].flat().map(to => ({ message, to: nodeIn(to, mapping, 'to') }))
}
