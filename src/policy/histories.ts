import type { History, OpHistoryEntry, ParameterChange } from '../../gen/policy/cib.ts'
import { isNegativeProbe } from '../../gen/policy/unpack/history.ts'
import { List } from '../core/value.ts'
import { readNumber } from '../formats/cib/data-types.ts'
import { childrenOf, type Element, eachChild, within } from '../formats/cib/xml.ts'
import type { Compare } from './parameters.ts'
import { make } from './records.ts'

/** The operation history of each resource on a node. */
export function historiesOf(state: Element, compare: Compare, negativeProbes: NegativeProbes): List<History> {
  const all: History[] = []
  for (const element of eachChild(within(state, 'lrm', 'lrm_resources'))) {
    if (element.name !== 'lrm_resource') continue
    const history = historyOf(element, compare)
    all.push(isNegativeProbe(history.outcomes) ? shared(history, negativeProbes) : history)
  }
  return new List(all)
}

/** Histories that hold only a negative probe, by resource name. Nodes usually have equal ones, which then share one record. */
export type NegativeProbes = Map<string, History>

/** Reuses an equivalent record. Call ids are ignored, since they only order the operations of one history and this has just one. */
function shared(history: History, negativeProbes: NegativeProbes): History {
  const known = negativeProbes.get(history.name)
  const agent = known?.class === history.class && known.provider === history.provider && known.type === history.type
  if (agent && known.number === history.number && known.outcomes.at(0)?.changed === history.outcomes.at(0)?.changed)
    return known
  negativeProbes.set(history.name, history)
  return history
}

function historyOf(element: Element, compare: Compare): History {
  const { id = '', class: standard = '', provider = '', type = '' } = element.attributes
  const instance = id.includes(':') ? /^(.*):(\d+)$/.exec(id) : null
  const name = instance?.[1] ?? id
  const outcomes = inOrder(childrenOf(element, 'lrm_rsc_op')).map(one =>
    outcomeOf(one, probedAsStopped(one) ? 'Same' : compare(name, one)),
  )
  return make.history({
    name,
    number: readNumber(instance?.[2] ?? ''),
    class: standard,
    provider,
    type,
    outcomes: new List(outcomes),
    changedSinceStart: null,
    cleanedUp: false,
  })
}

/** Whether the operation is a probe that found the resource stopped. Such a probe has no parameters to compare. */
function probedAsStopped({ attributes: a }: Element): boolean {
  return a['rc-code'] === '7' && a.interval === '0' && a.operation === 'monitor' && !isLastFailure(a)
}

function isLastFailure({ id }: Element['attributes']): boolean {
  return id?.endsWith('_last_failure_0') === true
}

function outcomeOf({ attributes: a }: Element, parameters: ParameterChange): OpHistoryEntry {
  const number = (text: string | undefined, otherwise: number) => readNumber(text ?? '') ?? otherwise
  // ACTION:TRANSITION:EXPECTED:COORDINATOR
  const expected = /^[^:]*:[^:]*:([^:]*)/.exec(a['transition-key'] ?? '')?.[1]
  return make.outcome({
    task: a.operation ?? '',
    interval: number(a.interval, 0),
    status: number(a['op-status'], -2),
    code: number(a['rc-code'], 1),
    expected: number(expected, -1),
    call: number(a['call-id'], -1),
    changed: readNumber(a['last-rc-change'] ?? ''),
    latest: isLastFailure(a),
    source: a.migrate_source ?? null,
    target: a.migrate_target ?? null,
    parameters,
  })
}

/** Sorts operations oldest first: by call id, then by time. Pending operations have no call id, and are ordered by transition. */
function inOrder(operations: readonly Element[]): readonly Element[] {
  return operations.length < 2 ? operations : operations.toReversed().sort(byAge)
}

function byAge({ attributes: a }: Element, { attributes: b }: Element): number {
  const call = (text: string | undefined) => readNumber(text ?? '') ?? -1
  const [x, y] = [call(a['call-id']), call(b['call-id'])]
  if (x === -1 && y === -1) return 0
  if (x >= 0 && y >= 0) return x - y || call(a['last-rc-change']) - call(b['last-rc-change'])
  const [left, right] = [transitionOf(a), transitionOf(b)]
  if (left.by === right.by && left.number !== right.number) return left.number - right.number
  return x === -1 ? 1 : -1
}

/** `STATUS:CODE;ACTION:TRANSITION:EXPECTED:COORDINATOR`. */
function transitionOf(attributes: Element['attributes']): { number: number; by: string } {
  const [, number = '', , by = ''] = attributes['transition-magic']?.split(';')[1]?.split(':') ?? []
  return { number: readNumber(number) ?? -1, by }
}
