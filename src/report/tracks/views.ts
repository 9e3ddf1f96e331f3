import { hasLeftCleanly } from '../../history/coverage.ts'
import type { Entry, Key, Period } from '../../history/entries.ts'
import type { History } from '../../history/history.ts'
import { latestAt, within } from '../../history/periods.ts'

/** A period of a node's trace in which its ring, its quorum and its parent do not change. */
export interface Standing extends Period {
  readonly ring: Entry<'ring'> | undefined
  /** It is absent until the ring has decided. */
  readonly quorate: boolean | undefined
  /** It has left its ring, and no new ring has formed yet. */
  readonly isGathering: boolean
  readonly parent: Key | undefined
  readonly lost: ReadonlyMap<Key, { readonly since: number; readonly isClean: boolean }>
}

export function standingsOf(history: History, key: Key): Standing[] {
  const losses = history.all('lost').filter(one => one.by === key)
  const kinds = ['ring', 'quorum', 'gathering', 'parent'] as const
  // A decision that confirms the quorum of the previous ring has no entry of its own.
  const decisions = history.all('ring', key).flatMap(({ decided }) => {
    const last = decided === undefined ? undefined : latestAt(history.all('quorum', key), decided)
    return last && decided !== undefined ? { ...last, at: decided } : []
  })
  const changes = [...losses, ...kinds.flatMap((kind): readonly Entry[] => history.all(kind, key)), ...decisions].sort(
    (a, b) => a.at - b.at,
  )
  return history.all('traced', key).flatMap(({ at, until }) => {
    const parent = latestAt(history.all('parent', key), at)?.parent
    const all: Standing[] = [
      { from: at, until, ring: undefined, quorate: undefined, isGathering: false, parent, lost: new Map() },
    ]
    for (const entry of within(changes, at, until)) {
      const last = all.pop() as Standing
      if (entry.at > last.from) all.push({ ...last, until: entry.at })
      all.push({ ...last, from: entry.at, ...changeOf(history, last, entry) })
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
      quorate: undefined,
      isGathering: false,
      lost: new Map([...last.lost].filter(([one]) => !entry.members.includes(one))),
    }
  if (entry.kind !== 'lost') return { isGathering: true }
  return { lost: new Map(last.lost).set(entry.node, { since: entry.since, isClean: hasLeftCleanly(history, entry) }) }
}
