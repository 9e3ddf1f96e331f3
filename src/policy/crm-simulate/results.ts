import { plus } from '../../../gen/policy/scores.ts'
import type { SchedulerState } from '../../../gen/policy/state.ts'
import { readNumber, readScore } from '../../formats/cib/data-types.ts'
import { digestOf } from '../../formats/cib/digest.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { ocf } from '../exit-codes.ts'
import { type Attributes, featureSet } from '../graph/attributes.ts'
import type { Values } from '../graph/configuration.ts'
import { type Primitive, startFailureIsFatal } from '../graph/graph-text.ts'
import { scoreText } from '../scores.ts'
import { append, type Draft, part, set, transientPair } from './draft.ts'

/** How an operation ended. */
export interface Result {
  /** The name under which the node may already have a history of the resource. */
  readonly resource: string
  readonly operation: string
  readonly interval: number
  readonly code: number
}

/** The other data that the executor records with a result. */
interface Details {
  readonly primitive: Primitive
  readonly expected: number
  readonly now: number
  readonly attributes: Attributes
}

/** The placeholder for the DC's UUID in transition keys. */
const coordinator = 'xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx'

/** Writes a result into the history of a node. */
export function record(
  draft: Draft,
  state: Element,
  result: Result,
  { primitive, expected, now, attributes }: Details,
): void {
  const { id, 'long-id': _, ...agent } = primitive
  const { operation, interval, code } = result
  const histories = part(part(state, 'lrm', state.attributes.id), 'lrm_resources')
  const history = draft.find(histories, result.resource) ?? draft.entry(histories, 'lrm_resource', id, agent)
  const call =
    1 + history.children.reduce((most, one) => Math.max(most, readNumber(one.attributes['call-id'] ?? '') ?? 0), 0)
  const transition = `${call}:-1:${expected}:${coordinator}`
  const values = {
    operation_key: `${id}_${operation}_${interval}`,
    operation,
    crm_feature_set: featureSet,
    'transition-key': transition,
    'transition-magic': `0:${code};${transition}`,
    on_node: state.attributes.uname,
    'call-id': String(call),
    'rc-code': String(code),
    'op-status': '0',
    interval: String(interval),
    'last-rc-change': String(now),
    ...digestAttributes(attributes),
  }
  for (const slot of slotsFor(result, expected)) {
    const known = history.children.find(one => one.attributes.id === `${id}_${slot}`)
    if (known) set(known, values)
    else append(history, 'lrm_rsc_op', { id: `${id}_${slot}`, ...values })
  }
}

/** The digest and migration attributes. Older digests in the same entry are removed, or they would look like changed parameters. */
function digestAttributes({ parameters, meta }: Attributes): Values {
  const digested = {
    ...parameters,
    id: undefined,
    pcmk_external_ip: undefined,
    CRM_meta_timeout: meta.interval && meta.timeout,
  }
  return {
    'op-digest': digestOf(
      new Map(Object.entries(digested).filter((pair): pair is [string, string] => pair[1] !== undefined)),
    ),
    'op-restart-digest': undefined,
    'op-secure-digest': undefined,
    migrate_source: meta.migrate_source,
    migrate_target: meta.migrate_target,
  }
}

/** A history keeps the last action, the last failure, and the last of each recurring action and step of a migration. */
function slotsFor({ operation, interval, code }: Result, expected: number): readonly string[] {
  const own = `${operation}_${interval}`
  if (operation.startsWith('migrate_')) return [own]
  if (code === expected) return [interval > 0 ? own : 'last_0']
  return interval > 0 ? ['last_failure_0'] : ['last_failure_0', 'last_0']
}

/** Updates the node's fail count and last-failure attributes, and returns a line for each. */
export function countFailure(
  work: SchedulerState,
  state: Element,
  { resource, operation, interval, code }: Result,
): readonly string[] {
  if (code === ocf.ok || (code === ocf.notRunning && interval === 0)) return []
  const { id } = state.attributes
  const pair = (what: string) => transientPair(state, `${what}-${resource}#${operation}_${interval}`)
  const [count, last] = [pair('fail-count'), pair('last-failure')]
  const fatal = operation === 'stop' || (operation === 'start' && startFailureIsFatal(work))
  set(count, { value: fatal ? 'INFINITY' : scoreText(plus(readScore(count.attributes.value ?? '') ?? 0, 1)) })
  set(last, { value: String(work.cib.now) })
  return [count, last].map(
    ({ attributes: { name, value } }) => `Injecting attribute ${name}=${value} into /node_state '${id}'`,
  )
}
