import type { Trouble } from './trouble.ts'
import { firstAndRest } from './trouble.ts'

/** Why the scheduler places a resource on no node, in sentences, by the name of the resource. `file` is the CIB. */
export type Placements = ReadonlyMap<string, { readonly file: string; readonly reason: string }>

/** Returns the first resource of each problem that lists stopped ones. */
export function stoppedIn(troubles: readonly Trouble[]): string[] {
  return troubles.flatMap(({ kind, names }) => (kind === 'stopped' && names?.[0]) || [])
}

/** Replaces the guess at why resources are stopped with the scheduler's reason. */
export function withPlacements(troubles: readonly Trouble[], placements: Placements): Trouble[] {
  return troubles.map(one => {
    const [resource = ''] = stoppedIn([one])
    const [list] = firstAndRest(one.meaning)
    const reason = placements.get(resource)?.reason
    const next =
      'unless that is intended, remove one of those obstacles; muster policy CIB --why RESOURCE shows the scores'
    return reason ? { ...one, meaning: `${reason} ${list}`, next } : one
  })
}
