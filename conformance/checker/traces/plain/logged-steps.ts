import type { Named, NodeId } from '../../../../src/core/machine.ts'
import { rec } from '../../../../src/core/value.ts'
import type { Step } from '../history/history.ts'
import { type Entry, member, Problem, reading } from './entries.ts'
import { folded, named, namedIn, nodeIn } from './values.ts'
import { type Given, givenIn, meanings, unambiguous, type Vocabulary } from './vocabulary.ts'

/** A message to one node, or without `to` a signal. */
export interface Output {
  readonly message: Named
  readonly to?: NodeId
}

/** The lines of one step: an input, and what its node wrote before its next input. */
export interface Turn {
  readonly entry: Entry
  readonly act: Step['act']
  readonly outputs: readonly (Output & { readonly entry: Entry })[]
  /** Of each field the last word. */
  readonly state: readonly (Given & { readonly entry: Entry })[]
  /** The node may have died before the step was over. */
  readonly last: boolean
}

const follows = (entry: Entry | undefined) =>
  entry?.event === 'send' || entry?.event === 'emit' || entry?.event === 'state'

/** The steps in the lines of one node. `spoken` has the folded names of all specs. */
export function* turnsOf(entries: readonly Entry[], words: Vocabulary, spoken: ReadonlySet<string>): Generator<Turn> {
  let running = false
  for (let from = 0, to = 1; from < entries.length; from = to++) {
    const entry = entries[from] as Entry
    if (!running && entry.event !== 'start')
      throw new Problem(entry, `node ${entry.node} is not running here: each incarnation begins with the event "start"`)
    running = entry.event !== 'stop' && entry.event !== 'crash'
    while (running && follows(entries[to])) to++
    const lines = entries.slice(from, to)
    const act = reading(entry, () => actOf(entry, words))
    const outputs = lines.flatMap(one =>
      reading(one, () => outputsOf(one, words, spoken)).map(made => ({ ...made, entry: one })),
    )
    const told = lines.flatMap(one =>
      reading(one, () => givenIn(one, 'state', words)).map(made => ({ ...made, entry: one })),
    )
    const state = [...new Map(told.map(one => [one.field, one])).values()]
    const next = entries[to]?.event ?? 'crash'
    yield { entry, act, outputs, state, last: next === 'start' || next === 'crash' }
  }
}

function actOf(entry: Entry, words: Vocabulary): Step['act'] {
  const { event, name, mapping } = entry
  if (event === 'stop' || event === 'crash') return event
  if (event !== 'receive' && event !== 'signal' && event !== 'timer') return { input: { kind: 'start' } }
  const all = meanings(words[event], name, `${words.stack.name} handles no ${event === 'receive' ? 'message' : event}`)
  const value = namedIn(all[0].thing, member(entry, 'fields'), mapping)
  if (event === 'signal') return { input: { kind: 'signal', signal: value } }
  if (event === 'timer')
    return { input: { kind: 'timer', timer: value }, machine: unambiguous(all, words.stack).machine }
  return { input: { kind: 'message', message: value, from: nodeIn(member(entry, 'from'), mapping, 'from') } }
}

function outputsOf(entry: Entry, words: Vocabulary, spoken: ReadonlySet<string>): Output[] {
  const { event, name, mapping } = entry
  if (event !== 'send' && event !== 'emit') return []
  // What only other machines say is a wrong output; what no machine says may be a wrong name.
  const foreign = !named(words[event], name) && spoken.has(folded(name))
  const shape = () => meanings(words[event], name, `${words.stack.name} ${event}s no`)[0].thing
  const message = foreign ? rec({ kind: name }) : namedIn(shape(), member(entry, 'fields'), mapping)
  if (event === 'emit') return [{ message }]
  return [member(entry, 'to')].flat().map(to => ({ message, to: nodeIn(to, mapping, 'to') }))
}
