import { hasLeftCleanly } from '../../history/coverage.ts'
import type { Entry, Key, Period } from '../../history/entries.ts'
import type { History } from '../../history/history.ts'
import { latestAt, within } from '../../history/periods.ts'

/** A period of a node's trace in which its ring, its quorum and its parent do not change. */
export interface Standing extends Period {
  readonly ring: Entry<'ring'> | undefined
  readonly quorate: boolean
  /** It has left its ring, and no new ring has formed yet. */
  readonly isGathering: boolean
  readonly parent: Key | undefined
  readonly lost: ReadonlyMap<Key, { readonly since: number; readonly isClean: boolean }>
}

/** A ring reports its quorum a moment after it has formed. */
const settleMs = 500

export function standingsOf(history: History, key: Key): Standing[] {
  const losses = history.all('lost').filter(one => one.by === key)
  const kinds = ['ring', 'quorum', 'gathering', 'parent'] as const
  const changes = [...losses, ...kinds.flatMap((kind): readonly Entry[] => history.all(kind, key))].sort(
    (a, b) => a.at - b.at,
  )
  return history.all('traced', key).flatMap(({ at, until }) => {
    const parent = latestAt(history.all('parent', key), at)?.parent
    const all: Standing[] = [
      { from: at, until, ring: undefined, quorate: false, isGathering: false, parent, lost: new Map() },
    ]
    for (const entry of within(changes, at, until)) {
      const last = all.pop() as Standing
      const isLate = entry.kind === 'quorum' && entry.at - last.from < settleMs
      if (entry.at > last.from && !isLate) all.push({ ...last, until: entry.at })
      all.push({ ...last, from: isLate ? last.from : entry.at, ...changeOf(history, last, entry) })
    }
    return all
  })
}

function changeOf(history: History, last: Standing, entry: Entry): Partial<Standing> {
  if (entry.kind === 'quorum') return { quorate: entry.quorate }
  if (entry.kind === 'parent') return { parent: entry.parent }
  if (entry.kind === 'ring')
    return {
      ring: entry,
      isGathering: false,
      lost: new Map([...last.lost].filter(([one]) => !entry.members.includes(one))),
    }
  if (entry.kind !== 'lost') return { isGathering: true }
  return { lost: new Map(last.lost).set(entry.node, { since: entry.since, isClean: hasLeftCleanly(history, entry) }) }
}
