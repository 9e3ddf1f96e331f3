import type { AgentMetadata } from '../../../formats/cib/agent-metadata.ts'
import { readMs, readRole } from '../../../formats/cib/data-types.ts'
import { element, updating } from '../../../formats/cib/verbatim.ts'
import type { Element } from '../../../formats/cib/xml.ts'

type Action = AgentMetadata['actions'][number]

const scheduled = /^(?:start|stop|monitor|promote|demote|notify|migrate_to|migrate_from|reload-agent)$/

/** Services have no metadata. Their timeout exceeds the 90 s after which systemd ends a start or stop itself. */
const ofServices: readonly Action[] = ['start', 'stop', 'monitor'].map(name => ({ name, timeout: '100s' }))

/**
 * Adds the operations that an agent suggests, and a monitor in any case. An operation that the primitive has already only gets a missing
 * timeout, or a monitor its missing interval. `promoted` is the name of that role in the CIB's schema.
 */
export function withSuggestedOperations(
  primitive: Element,
  metadata: AgentMetadata | undefined,
  promoted: string,
): Element {
  const suggested = suggestionsIn(metadata?.actions ?? ofServices, promoted)
  return updating(primitive, ['operations'], operations => {
    const own = operations.children.map(op => completed(op, suggested))
    const added = suggested.filter(one => !own.some(op => op.attributes.name === one.name))
    return { ...operations, children: [...own, ...added.map(one => element('op', one))] }
  })
}

function completed(op: Element, suggested: readonly Action[]): Element {
  const named = suggested.filter(one => one.name === op.attributes.name)
  const { timeout, interval } = named.find(one => readRole(one.role) === readRole(op.attributes.role)) ?? named[0] ?? {}
  const recurring = interval && op.attributes.interval === '0s' && { interval }
  return { ...op, attributes: { ...(timeout && { timeout }), ...op.attributes, ...recurring } }
}

function suggestionsIn(actions: readonly Action[], promoted: string): Action[] {
  const usable = actions.filter(({ name = '', depth }) => scheduled.test(name) && !Number(depth))
  const monitors = usable.filter(one => one.name === 'monitor')
  const isPromoted = ({ role }: Action): boolean => readRole(role) === readRole('Promoted')
  // A monitor without a role covers both a started and an unpromoted instance.
  const plain = monitors.find(one => !isPromoted(one)) ?? {}
  const ofPromoted = monitors.find(isPromoted) ?? (usable.some(one => one.name === 'promote') && plain)
  const secondsOf = ({ interval = '' }: Action): number => Math.ceil((readMs(interval) || 60_000) / 1000)
  const monitor = ({ timeout }: Action, seconds: number): Action => ({
    name: 'monitor',
    interval: `${seconds}s`,
    ...(timeout && { timeout }),
  })
  // Two monitors of one resource need different intervals.
  const distinct = (one: Action): number => secondsOf(one) + Number(secondsOf(one) === secondsOf(plain))
  const others = new Map(
    usable.flatMap(({ name = '', timeout }) => (name !== 'monitor' && timeout ? [[name, timeout]] : [])),
  )
  return [
    monitor(plain, secondsOf(plain)),
    ...(ofPromoted ? [{ ...monitor(ofPromoted, distinct(ofPromoted)), role: promoted }] : []),
    ...[...others].map(([name, timeout]) => ({ name, interval: '0s', timeout })),
  ]
}
