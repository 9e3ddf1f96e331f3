import { type Action, promoted } from '../../../gen/policy/state.ts'
import { emptyContext, type RuleContext } from '../../../gen/policy/values.ts'
import { readBoolean, readMs, readRole } from '../../formats/cib/data-types.ts'
import { readInstant } from '../../formats/cib/dates.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import type { Decision } from '../decide.ts'
import { resolvedChildren } from '../document.ts'
import { hostAt, lineage, resourceAt } from '../lookup.ts'
import { textsOf } from '../parameters.ts'

/** Values by name, in their original case. The scheduler has them only in lower case. */
export type Values = Readonly<Record<string, string | undefined>>

type Cluster = Pick<Decision, 'work' | 'input'>
/** The fields of an action that its configuration depends on. */
type Call = Pick<Action, 'resource' | 'host'> & { readonly key: { readonly interval: number } }

const defaultTimeout = 20_000

function valuesIn({ input }: Cluster, element: Element | undefined, sets: string, about: RuleContext): Values {
  return Object.fromEntries(textsOf(input.document, element, sets, about))
}

/** The XML of a resource, or `undefined` for an orphan. */
export function elementOf({ work, input }: Cluster, resource: number): Element | undefined {
  return input.resources[resourceAt(work, resource).entry]?.element
}

/** The agent's parameters. Those of the operation override the resource's, which override its parents'. */
export function parametersOf(cluster: Cluster, { resource, host, key }: Call, operation: string): Values {
  const { work } = cluster
  if (resource === null || resourceAt(work, resource).sort !== 'Primitive') return {}
  const about =
    host === null ? emptyContext : ({ ...emptyContext, attributes: hostAt(work, host).attributes } as RuleContext)
  const holders = [
    definitionOf(operationsOf(cluster, resource), operation, key.interval),
    ...lineage(work, resource).map(id => elementOf(cluster, id)),
  ]
  const all: Values = Object.assign(
    {},
    ...holders.reverse().map(one => valuesIn(cluster, one, 'instance_attributes', about)),
  )
  const { container } = resourceAt(work, resource)
  if (all.addr !== '#uname' || container === null) return all
  // A container without an address is reached at the node that it runs on.
  const { place, active } = resourceAt(work, container)
  const at = place ?? active.at(0)
  return at === undefined ? all : { ...all, addr: hostAt(work, at).name }
}

/** The meta-attributes of an operation with its defaults, times in ms. */
export function settingsOf(
  cluster: Cluster,
  { resource, key: { interval } }: Call,
  operation: string,
  parameters: Values,
): Values {
  if (resource === null) return {}
  const { class: standard = '', provider = '', type = '' } = elementOf(cluster, resource)?.attributes ?? {}
  const about = { ...emptyContext, class: standard, provider, type, operation, interval } as RuleContext
  const operations = operationsOf(cluster, resource)
  const definition = definitionOf(operations, operation, interval)
  const defaults = within(cluster.input.document.configuration, 'op_defaults')
  const own: Values = { ...valuesIn(cluster, definition, 'meta_attributes', about), ...definition?.attributes }
  const all = { ...valuesIn(cluster, defaults, 'meta_attributes', about), ...own }
  const monitors = monitorsIn(operations)
  const probes = operation === 'monitor' && interval === 0
  const ofDevice =
    standard === 'stonith' && (probes || operation === 'start') ? parameters.pcmk_monitor_timeout : undefined
  const timeout =
    readMs(ofDevice ?? own.timeout ?? (probes ? monitors[0]?.timeout : undefined) ?? all.timeout ?? '') ?? 0
  return {
    ...all,
    id: undefined,
    interval: interval > 0 ? String(interval) : undefined,
    timeout: String(timeout > 0 ? timeout : defaultTimeout),
    'start-delay': delayOf(all, interval, cluster.input.cib.now)?.toString(),
    'on-fail': onFailOf(all, operation, monitors),
  }
}

function operationsOf(cluster: Cluster, resource: number): readonly Element[] {
  return childrenOf(resolvedChildren(cluster.input.document, elementOf(cluster, resource), 'operations')[0], 'op')
}

const intervalOf = (values: Values) => readMs(values.interval ?? '') ?? 0

function definitionOf(operations: readonly Element[], name: string, interval: number): Element | undefined {
  const exact = operations.find(({ attributes }) => attributes.name === name && intervalOf(attributes) === interval)
  return exact ?? (name.startsWith('migrate_') ? definitionOf(operations, 'migrate', 0) : undefined)
}

/** The enabled recurring monitors, the most frequent first. */
function monitorsIn(operations: readonly Element[]): readonly Values[] {
  return operations
    .map(one => one.attributes)
    .filter(one => one.name === 'monitor' && intervalOf(one) > 0 && readBoolean(one.enabled ?? '') !== false)
    .sort((a, b) => intervalOf(a) - intervalOf(b))
}

/** The start delay. With `interval-origin`, an operation waits until a whole number of intervals has passed since then. */
function delayOf(
  { 'start-delay': delay, 'interval-origin': origin }: Values,
  interval: number,
  now: number,
): number | undefined {
  if (delay !== undefined) return Math.max(0, readMs(delay) ?? 0)
  const since = origin === undefined || interval === 0 ? undefined : readInstant(origin)
  return since === undefined ? undefined : ((((since - now) * 1000) % interval) + interval) % interval
}

/** The effective `on-fail`. A value that is invalid for the operation is dropped, and demote defaults to that of the promoted monitor. */
function onFailOf(
  { 'on-fail': given, role }: Values,
  operation: string,
  monitors: readonly Values[],
): string | undefined {
  if (given === undefined && operation === 'demote')
    return monitors.findLast(one => readRole(one.role) === promoted && (one['on-fail'] ?? 'demote') !== 'demote')?.[
      'on-fail'
    ]
  if (given === 'demote') return operation === 'promote' || readRole(role) === promoted ? given : undefined
  return operation === 'stop' && (given === 'stop' || given === 'standby') ? undefined : given
}
