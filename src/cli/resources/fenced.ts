import type { FencingEvent } from '../../runtime/resources/fencing/fence-history.ts'
import type { Ask } from '../shared/live.ts'

/** Returns a function that lists the nodes fenced since this call. The status would miss a node that has rejoined. */
export async function watchFencing(node: Ask): Promise<() => Promise<readonly string[]>> {
  const fencings = async () =>
    (await node<{ readonly events: readonly FencingEvent[] }>({ do: 'fence-history' })).events.filter(
      one => one.status === 'success' && one.action !== 'on' && one.via !== 'confirmation',
    )
  const lacking = (some: readonly FencingEvent[], others: readonly FencingEvent[]): FencingEvent[] =>
    some.filter(one => !others.some(other => other.target === one.target && other.at === one.at))
  const began = Date.now()
  const before = await fencings()
  return async () => {
    const after = await fencings()
    // A node that leaves the CIB loses its name in the history.
    const renamed = new Set(lacking(before, after).map(one => one.at))
    // A daemon starts without a history, and learns of earlier fencings when it joins. Only then do other nodes' clocks matter.
    const recent = lacking(after, before).filter(one => before.length > 0 || Date.parse(one.at ?? '') >= began)
    return [...new Set(recent.flatMap(one => (renamed.has(one.at) ? [] : one.target)))]
  }
}

export const fencedText = (name: string): string => `${name} was fenced meanwhile (muster fence history)`
