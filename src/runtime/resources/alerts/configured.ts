import { emptyContext } from '../../../../gen/policy/values.ts'
import { readBoolean, readTimeout } from '../../../formats/cib/data-types.ts'
import { childrenOf, type Element, within } from '../../../formats/cib/xml.ts'
import type { Document } from '../../../policy/document.ts'
import { textsOf } from '../../../policy/parameters.ts'
import type { AlertEvent } from './events.ts'

/** An alert agent with one of its recipients. It is called once for each event that it selects. */
export interface Alert {
  readonly id: string
  readonly path: string
  readonly recipient: string | undefined
  /** Milliseconds. */
  readonly timeout: number
  readonly timestampFormat: string
  /** Instance attributes, which the agent gets under their own names. */
  readonly environment: ReadonlyMap<string, string>
  readonly selects: (event: AlertEvent) => boolean
}

const defaultTimeoutMs = 30_000
const maxTimerMs = 2 ** 31 - 1

/** The `alerts` of a CIB. The attributes of a recipient override those of its alert. */
export function alertsOf(document: Document): readonly Alert[] {
  return childrenOf(within(document.configuration, 'alerts'), 'alert').flatMap(alert => {
    const recipients = childrenOf(alert, 'recipient')
    return (recipients.length > 0 ? recipients : [undefined]).flatMap(recipient => {
      const both = (name: string) => [alert, recipient].flatMap(one => [...textsOf(document, one, name, emptyContext)])
      const pairs = both('meta_attributes')
      if (pairs.some(([name, value]) => name === 'enabled' && readBoolean(value) === false)) return []
      const meta = new Map(pairs)
      const timeout = readTimeout(meta.get('timeout') ?? '') ?? 0
      return {
        id: alert.attributes.id ?? '',
        path: alert.attributes.path ?? '',
        recipient: recipient?.attributes.value,
        timeout: timeout > 0 ? Math.min(timeout, maxTimerMs) : defaultTimeoutMs,
        timestampFormat: meta.get('timestamp-format') ?? '%H:%M:%S.%06N',
        environment: new Map(both('instance_attributes')),
        selects: (event: AlertEvent) => selects(within(alert, 'select'), event),
      }
    })
  })
}

const selectors = {
  node: 'select_nodes',
  fencing: 'select_fencing',
  resource: 'select_resources',
  attribute: 'select_attributes',
} as const

/** Attribute events are sent only to alerts that select them explicitly. */
function selects(select: Element | undefined, event: AlertEvent): boolean {
  if (!select?.children.length) return event.kind !== 'attribute'
  const selector = within(select, selectors[event.kind])
  const names = childrenOf(selector, 'attribute').map(one => one.attributes.name)
  return selector !== undefined && (names.length === 0 || names.some(name => name === event.attribute_name))
}
