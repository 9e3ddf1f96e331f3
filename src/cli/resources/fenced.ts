import type { FencingEvent } from '../../runtime/resources/fence-history.ts'
import type { Ask } from '../shared/live.ts'

/** Returns a function that lists the nodes fenced since this call. The status would miss a node that has rejoined. */
export async function watchFencing(node: Ask): Promise<() => Promise<readonly string[]>> {
  const fencings = async () =>
    (await node<{ readonly events: readonly FencingEvent[] }>({ do: 'fence-history' })).events.filter(
      one => one.status === 'success' && one.action !== 'on' && one.via !== 'confirmation',
    )
  // The name is no part of the key, because a node that leaves the CIB loses it.
  const keyOf = ({ action, at }: FencingEvent): string => `${action} ${at}`
  const known = new Set((await fencings()).map(keyOf))
  return async () => [...new Set((await fencings()).flatMap(one => (known.has(keyOf(one)) ? [] : one.target)))]
}

export const fencedText = (name: string): string => `${name} was fenced meanwhile (muster fence history)`
