import { idsIn, type Message, type MessageKind } from '../../formats/corosync-messages.ts'
import { type Ring, second } from './fact.ts'

/** The lines about one ring, in the order in which corosync logs them. */
const stages: readonly MessageKind[] = ['syncMembers', 'syncJoined', 'syncLeft', 'formed', 'leaveMissed', 'members']

/**
 * Assembles the lines of one node about each ring. A line begins a new ring unless it comes later in `stages` than the last line of
 * the open one. The function returns the ring to which a message has added, if any.
 */
export function ringAssembler(): (message: Message, at: number) => Ring | undefined {
  let open: Ring = {}
  let reached = stages.length
  let openedAt = Number.NaN
  let previous = ''
  /** The beginning of a list that continues in the next line. */
  let begun: readonly number[] = []

  /** A truncated list does not give the membership. */
  function wholeList(count: number, ids: readonly number[]): readonly number[] | undefined {
    const whole = [ids, [...new Set([...begun, ...ids])]].find(one => one.length === count)
    begun = whole || begun.length + ids.length > count ? [] : [...begun, ...ids]
    return whole && sorted(whole)
  }

  function partOf({ kind, values: [first, ...rest] = [] }: Message): Ring | undefined {
    const [some = [], others = []] = rest.map(text => sorted(idsIn(text)))
    if (kind === 'formed' && first) return { id: first, joined: some, left: others }
    // corosync 1 and early 2 log this line last.
    if (kind === 'formedBare') return { ...(first && { id: first }), synced: true }
    if (kind === 'leaveMissed') return { failed: idsIn(first), left: sorted(idsIn(first)) }
    const list = wholeList(Number(first), some)
    if (!list) return undefined
    if (kind === 'members') return { members: list, synced: true }
    return kind === 'syncMembers' ? { members: list } : kind === 'syncJoined' ? { joined: list } : { left: list }
  }

  return (message, at) => {
    const { kind, values } = message
    if (kind === 'start') [open, reached] = [{}, stages.length]
    if (kind === 'synced') open.synced = true
    const stage = kind === 'formedBare' ? stages.length : stages.indexOf(kind)
    const text = `${kind} ${values} ${at}`
    const part = stage >= 0 && values && text !== previous ? partOf(message) : undefined
    if (!part) return undefined
    previous = text
    const isSoon = !(at - openedAt > 5 * second)
    // The members are logged again after the synchronisation, which may take long, and at each change of quorum.
    const continues =
      kind === 'members'
        ? open.members
          ? String(open.members) === String(part.members)
          : stage > reached && !open.synced
        : stage > reached && isSoon && !(part.id && open.id)
    if (!continues) [open, openedAt] = [{}, at]
    reached = stage
    return Object.assign(open, { ...part, ...open })
  }
}

function sorted(ids: readonly number[]): number[] {
  return ids.toSorted((a, b) => a - b)
}
