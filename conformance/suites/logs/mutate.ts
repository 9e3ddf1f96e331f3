import type { Random } from '../../../src/core/random.ts'
import { readRing, ringName } from '../../../src/runtime/ring/ring-name.ts'
import { conflictingCommit, otherMembers } from './mutate-rings.ts'
import {
  changed,
  linesMatching,
  listIn,
  type Mutated,
  type Mutation,
  type NodeLine,
  type Recorded,
} from './recorded.ts'

/** A mutation; `coarse` is set if its fault is also detectable in a log without `debug`. */
interface Kind {
  readonly make: Mutation
  readonly coarse: boolean
}

/** The mutations by name. Each injects one fault and changes nothing else, so that a single property has to detect it. */
export const mutations: Readonly<Record<string, Kind>> = {
  'ring sequence lowered': { make: lowerRing, coarse: true },
  'representative exchanged': { make: otherRep, coarse: true },
  'a member left out': { make: memberLeftOut, coarse: true },
  'one who joined left out': { make: formedWithout('joined'), coarse: true },
  'one who left left out': { make: formedWithout('left'), coarse: true },
  'members that others do not have': { make: otherMembers, coarse: true },
  'a failure of who is there': { make: otherFailure, coarse: true },
  'verdict flipped': { make: flipVerdict, coarse: true },
  'verdict not told': { make: withoutVerdict, coarse: true },
  'verdict with other members': { make: otherView, coarse: true },
  'joined otherwise than synchronised': { make: otherJoined, coarse: false },
  'phase skipped': { make: skipPhase, coarse: false },
  'two phases swapped': { make: swapPhases, coarse: false },
  'cause of another phase': { make: otherCause, coarse: false },
  'another ring of its own before': { make: otherPrevious, coarse: false },
  'commit token of two minds': { make: conflictingCommit, coarse: false },
  'another place in the commit token': { make: otherPosition, coarse: false },
  'ring sequence starts over': { make: startsOver, coarse: false },
}

const formedLine = /^A new membership \(/

function pickOne<T>(random: Random, items: readonly T[]): T | undefined {
  return items.length === 0 ? undefined : random.pick(items)
}

/** Replaces the message of one line, which itself reveals the fault. */
function replaced(recorded: Recorded, one: NodeLine, said: string): Mutated {
  return { logs: changed(recorded, [[one, said]]), shown: [{ node: one.node, line: one.line + 1 }] }
}

function nextOf(all: readonly NodeLine[], { node, line }: NodeLine): NodeLine | undefined {
  return all.find(one => one.node === node && one.line > line)
}
function lastOf(all: readonly NodeLine[], { node, line }: NodeLine): NodeLine | undefined {
  return all.findLast(one => one.node === node && one.line < line)
}
function without(said: string, id: number): string {
  const rest = listIn(said).filter(one => one !== id)
  return said.replace(/\[\d+\]:.*$/, `[${rest.length}]:${rest.map(one => ` ${one}`).join('')}`)
}
function formedSeq({ said }: NodeLine): number {
  return readRing(/\((\S+)\)/.exec(said)?.[1] ?? '')?.seq ?? 0
}

function lowerRing(recorded: Recorded, random: Random): Mutated | undefined {
  const all = linesMatching(recorded, formedLine)
  const one = pickOne(
    random,
    all.filter(entry => lastOf(all, entry)),
  )
  const before = one && lastOf(all, one)
  if (!one || !before) return undefined
  const seq = random.between(1, formedSeq(before))
  return replaced(recorded, one, one.said.replace(/\.[0-9a-f]+\)/, `.${seq.toString(16)})`))
}

function otherRep(recorded: Recorded, random: Random): Mutated | undefined {
  const synced = linesMatching(recorded, /^Sync members/)
  const one = pickOne(
    random,
    linesMatching(recorded, formedLine).filter(entry => listIn(lastOf(synced, entry)?.said ?? '').length > 1),
  )
  if (!one) return undefined
  const rep = random.pick(listIn(lastOf(synced, one)?.said ?? '').slice(1))
  return replaced(recorded, one, one.said.replace(/\(\S+\)/, `(${ringName({ rep, seq: formedSeq(one) })})`))
}

function memberLeftOut(recorded: Recorded, random: Random): Mutated | undefined {
  const one = pickOne(
    random,
    linesMatching(recorded, /^Sync members/).filter(({ said }) => listIn(said).length > 1),
  )
  if (!one) return undefined
  const id = random.pick(listIn(one.said).filter(member => member !== one.node))
  const made = replaced(recorded, one, without(one.said, id))
  if (linesMatching(recorded, /^position \[/).length > 0) return made
  // Without the commit token, only a later line can reveal the fault: the list of joined nodes, or the new membership.
  const [joined, formed] = [
    nextOf(linesMatching(recorded, /^Sync joined/), one),
    nextOf(linesMatching(recorded, formedLine), one),
  ]
  const shown = [joined, formed].flatMap(entry => (entry ? [{ node: entry.node, line: entry.line + 1 }] : []))
  return { ...made, shown }
}

function formedWithout(list: 'joined' | 'left'): Mutation {
  return (recorded, random) => {
    const part = new RegExp(` ${list}:((?: \\d+)+)`)
    const one = pickOne(
      random,
      linesMatching(recorded, formedLine).filter(({ said }) => part.test(said)),
    )
    if (!one) return undefined
    const ids = (part.exec(one.said)?.[1] ?? '').trim().split(' ')
    const out = random.pick(ids)
    const rest = ids.filter(id => id !== out)
    return replaced(recorded, one, one.said.replace(part, rest.length > 0 ? ` ${list}: ${rest.join(' ')}` : ''))
  }
}

function otherFailure(recorded: Recorded, random: Random): Mutated | undefined {
  const one = pickOne(random, linesMatching(recorded, /^Failed to receive the leave message/))
  return one && replaced(recorded, one, `Failed to receive the leave message. failed: ${one.node}`)
}

function flipVerdict(recorded: Recorded, random: Random): Mutated | undefined {
  const one = pickOne(random, linesMatching(recorded, /^This node is within the /))
  if (!one) return undefined
  const primary = one.said.includes(' non-primary ')
  return replaced(recorded, one, `This node is within the ${primary ? 'primary' : 'non-primary'} component`)
}

function withoutVerdict(recorded: Recorded, random: Random): Mutated | undefined {
  if (!recorded.plain) return undefined
  const verdicts = linesMatching(recorded, /^Members\[[1-9]/)
  const one = pickOne(random, linesMatching(recorded, /^This node is within the primary/))
  const next = one && nextOf(verdicts, one)
  if (!next) return undefined
  return { logs: changed(recorded, [[one, null]]), shown: [{ node: next.node, line: next.line }] }
}

function otherView(recorded: Recorded, random: Random): Mutated | undefined {
  const all = linesMatching(recorded, /^Members\[/).filter(({ said }) => listIn(said).length > 1)
  const one = pickOne(random, all)
  return one && replaced(recorded, one, without(one.said, random.pick(listIn(one.said))))
}

function otherJoined(recorded: Recorded, random: Random): Mutated | undefined {
  const one = pickOne(random, linesMatching(recorded, /^Sync joined/))
  return one && replaced(recorded, one, without(one.said, random.pick(listIn(one.said))))
}

function skipPhase(recorded: Recorded, random: Random): Mutated | undefined {
  const [phase, next] = random.pick([
    [/^entering COMMIT/, /^entering RECOVERY/],
    [/^entering RECOVERY/, /^Sync members/],
    [/^entering OPERATIONAL/, formedLine],
  ] as const)
  const follows = linesMatching(recorded, new RegExp(`${next.source}|^entering GATHER`))
  const candidates = linesMatching(recorded, phase).filter(one => next.test(nextOf(follows, one)?.said ?? ''))
  const one = pickOne(random, candidates)
  const shows = one && nextOf(follows, one)
  return shows && { logs: changed(recorded, [[one, null]]), shown: [{ node: shows.node, line: shows.line }] }
}

function swapPhases(recorded: Recorded, random: Random): Mutated | undefined {
  const phases = linesMatching(recorded, /^entering /)
  const candidates = phases.filter(one => /COMMIT/.test(one.said) && /RECOVERY/.test(nextOf(phases, one)?.said ?? ''))
  const first = pickOne(random, candidates)
  const second = first && nextOf(phases, first)
  if (!second) return undefined
  const swapped = [
    [first, second.said],
    [second, first.said],
  ] as const
  return { logs: changed(recorded, swapped), shown: [{ node: first.node, line: first.line + 1 }] }
}

function otherCause(recorded: Recorded, random: Random): Mutated | undefined {
  const one = pickOne(random, linesMatching(recorded, /^entering GATHER state from (0|2|3|7|8|9|10|12)\(/))
  if (!one) return undefined
  const gathering = /from (0|3|8|10)\(/.test(one.said)
  const cause = gathering
    ? random.pick(['12(join during operational state)', '13(join during commit state)', '6(failed to receive)'])
    : random.pick(['0(consensus timeout)', '4(The token was lost in the COMMIT state.)', '14(join during recovery)'])
  return replaced(recorded, one, `entering GATHER state from ${cause}.`)
}

function otherPrevious(recorded: Recorded, random: Random): Mutated | undefined {
  const previous = linesMatching(recorded, /^previous ringid/)
  const own = linesMatching(recorded, /^position \[/).filter(({ said, node }) => said.includes(`member ${node}:`))
  const one = pickOne(
    random,
    own.flatMap(entry => nextOf(previous, entry) ?? []),
  )
  return one && replaced(recorded, one, `previous ringid (${ringName({ rep: one.node, seq: 0 })})`)
}

function otherPosition(recorded: Recorded, random: Random): Mutated | undefined {
  const one = pickOne(random, linesMatching(recorded, /^position \[/))
  if (!one) return undefined
  return replaced(
    recorded,
    one,
    one.said.replace(/\[(\d+)\]/, (_, position) => `[${Number(position) + random.between(1, 3)}]`),
  )
}

function startsOver(recorded: Recorded, random: Random): Mutated | undefined {
  const all = linesMatching(recorded, /^Created or loaded sequence id/)
  const one = pickOne(
    random,
    all.filter(entry => lastOf(all, entry)),
  )
  return (
    one &&
    replaced(recorded, one, `Created or loaded sequence id ${ringName({ rep: one.node, seq: 1 })} for this ring.`)
  )
}
