import type { Told } from '../told.ts'
import type { Part } from './chapter.ts'
import type { Sign } from './episodes.ts'
import type { Happening } from './happenings.ts'

/** Events within this many milliseconds of a ring are attributed to it. Service synchronisation should take no longer. */
export const patience = 10_000

export type SignOf<K extends Happening['kind']> = Sign & { readonly what: Extract<Happening, { readonly kind: K }> }

export function signs<K extends Happening['kind']>({ episode }: Part, kind: K): SignOf<K>[] {
  return episode.signs.filter((one): one is SignOf<K> => one.what.kind === kind)
}

/** The links that were down when the token was missed, or else at the end of the episode. */
export function linksDown(part: Part): SignOf<'link'>[] {
  const all = signs(part, 'link')
  const [missed] = [...signs(part, 'late'), ...signs(part, 'lost')]
  const until = missed?.first.line ?? Number.POSITIVE_INFINITY
  return all.filter(down => {
    const up = all.find(({ what }) => what.up && what.node === down.what.node && what.link === down.what.link)
    return !down.what.up && !(up && up.last.line > down.last.line && up.last.line < until)
  })
}

export function toldBy(...some: readonly (Sign | undefined)[]): Told[] {
  return some.flatMap(one => (one ? [one.first] : []))
}
