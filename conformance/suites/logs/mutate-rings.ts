import type { NodeId } from '../../../src/core/machine.ts'
import type { Random } from '../../../src/core/random.ts'
import { changed, linesMatching, listIn, type Mutated, type NodeLine, type Recorded } from './recorded.ts'

/** A `previous ringid` line of a commit token. `ring` identifies the new ring and the member that the line describes. */
interface OfRing {
  readonly ring: string
  readonly entry: NodeLine
}

/**
 * Makes one node log a different previous ring for a member than the other nodes do. The second of the conflicting lines reveals the
 * fault, unless the node's own `Sync members` line does so earlier.
 */
export function conflictingCommit(recorded: Recorded, random: Random): Mutated | undefined {
  const all = entries(recorded)
  const candidates = all.filter(
    one => !one.ring.endsWith(` of ${one.entry.node}`) && all.some(two => two.ring === one.ring && two !== one),
  )
  const one = candidates.length > 0 ? random.pick(candidates) : undefined
  if (!one) return undefined
  const said = one.entry.said.replace(/\.([0-9a-f]+)\)/, (_, seq) => `.${(Number.parseInt(seq, 16) - 1).toString(16)})`)
  const others = all.filter(({ ring }) => ring === one.ring).map(({ entry }) => entry)
  const synced = linesMatching(recorded, /^Sync members/).find(
    ({ node, line }) => node === one.entry.node && line > one.entry.line,
  )
  return {
    logs: changed(recorded, [[one.entry, said]]),
    shown: [...others, ...(synced ? [synced] : [])].map(({ node, line }) => ({ node, line: line + 1 })),
  }
}

/** Finds the `previous ringid` lines, each with its ring and member. */
function entries(recorded: Recorded): OfRing[] {
  const result: OfRing[] = []
  let at: { node: NodeId; seq: string; rep: string; member: string } | undefined
  for (const entry of linesMatching(recorded, /^Storing new sequence id|^entering |^position \[|^previous ringid/)) {
    const { node, said } = entry
    const number = /(\w+):?$/.exec(said)?.[1] ?? ''
    if (said.startsWith('Storing')) at = { node, seq: number, rep: '', member: '' }
    else if (said.startsWith('entering GATHER') || at?.node !== node) at = undefined
    else if (said.startsWith('position [')) at = { ...at, rep: said.includes('[0]') ? number : at.rep, member: number }
    else if (said.startsWith('previous')) result.push({ ring: `${at.rep}.${at.seq} of ${at.member}`, entry })
  }
  return result
}

/** Makes one node consistently omit a member from a ring on which the other nodes have it. */
export function otherMembers(recorded: Recorded, random: Random): Mutated | undefined {
  const lines = linesMatching(recorded, /^Sync (members|joined)|^A new membership \(/)
  const rings = lines.flatMap((entry, i): { members: NodeLine; joined: NodeLine; formed: NodeLine }[] => {
    const [members, joined] = [lines[i - 2], lines[i - 1]]
    const formed =
      entry.said.startsWith('A new') && members?.said.startsWith('Sync m') && joined?.said.startsWith('Sync j')
    return formed && members && joined && members.node === entry.node ? [{ members, joined, formed: entry }] : []
  })
  const idOf = ({ said }: NodeLine) => /\([^)]*\)/.exec(said)?.[0]
  const candidates = rings.flatMap(ring => {
    const same = lines.filter(one => one.said.startsWith('A new') && idOf(one) === idOf(ring.formed))
    const out = listIn(ring.joined.said).filter(
      id => id !== listIn(ring.members.said)[0] && id !== ring.formed.node && ring.formed.said.includes(' joined:'),
    )
    return same.length > 1 && out.length > 0 ? [{ ...ring, same, out }] : []
  })
  // If the log has the commit token, the node's own log would already reveal the fault.
  if (candidates.length === 0 || linesMatching(recorded, /^position \[/).length > 0) return undefined
  const { members, joined, formed, same, out } = random.pick(candidates)
  const id = random.pick(out)
  const rest = (said: string) => listIn(said).filter(one => one !== id)
  const list = (name: string, ids: readonly number[]) => `${name}[${ids.length}]:${ids.map(one => ` ${one}`).join('')}`
  const came = rest(joined.said)
  const named = formed.said.replace(/ joined:((?: \d+)+)/, (_, ids: string) => {
    const kept = ids
      .trim()
      .split(' ')
      .filter(one => Number(one) !== id)
    return kept.length > 0 ? ` joined: ${kept.join(' ')}` : ''
  })
  const logs = changed(recorded, [
    [members, list('Sync members', rest(members.said))],
    [joined, came.length > 0 ? list('Sync joined', came) : null],
    [formed, named],
  ])
  const gone = came.length > 0 ? 0 : 1
  const shown = same.map(({ node, line }) => ({ node, line: line + 1 - (node === formed.node ? gone : 0) }))
  return { logs, shown }
}
