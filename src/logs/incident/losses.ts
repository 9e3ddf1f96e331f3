import type { NodeId } from '../../core/machine.ts'
import { duration } from '../duration.ts'
import type { Statement } from '../told.ts'
import type { Chapter, Part } from './chapter.ts'
import type { Sign } from './episodes.ts'
import { linksDown, patience, signs, toldBy } from './signs.ts'
import { capital, nodes } from './words.ts'

/** Explains why nodes left a ring, from their own logs if possible, and otherwise from those of their peers. */
export function losses({ parts, fenced }: Chapter, chapters: readonly Chapter[], place: number): Statement[] {
  const later = chapters.slice(place + 1)
  const lost = [...new Set(parts.flatMap(({ episode }) => episode.left))]
    .filter(id => !fenced.has(id))
    .sort((a, b) => a - b)
  const [asked, others] = split(lost, id => signOfShutdown(parts, id) !== undefined)
  const statements = asked.map(
    (id): Statement => ({
      text: `Node ${id} was shut down by an administrator. Nothing failed.`,
      told: toldBy(signOfShutdown(parts, id)),
    }),
  )
  statements.push(...fenced.values())
  // A lost node's own log is the best evidence.
  const known = others.map(id => ({ id, own: ownAccount(parts, id, chapters) }))
  for (const { own } of known) if (own) statements.push({ text: own.text, told: own.told })
  const told = new Set(known.flatMap(({ id, own }) => (own ? [id, ...own.also] : [])))
  const rest = others.filter(id => !told.has(id))
  if (rest.length === 0) return statements
  const found = whyLost(parts, rest, later)
  return [...statements, { text: `${found.text}${returned(parts, rest, later)}`, told: found.told }]
}

function split(ids: readonly NodeId[], wanted: (id: NodeId) => boolean): [NodeId[], NodeId[]] {
  return [ids.filter(wanted), ids.filter(id => !wanted(id))]
}

function signOfShutdown(parts: readonly Part[], id: NodeId): Sign | undefined {
  return parts.flatMap(part => signs(part, 'shut down')).find(one => one.what.node === id)
}

/** `also` lists the nodes that the statement explains as well. It is empty except for a partition. */
type Account = Statement & { readonly also: readonly NodeId[] }

/** Whether a lost node's own log shows that it crashed, hung or was stopped. */
export function hostFailed({ parts }: Chapter, id: NodeId, chapters: readonly Chapter[]): boolean {
  return ownAccount(parts, id, chapters)?.also.length === 0
}

/** Explains the loss of a node from that node's own log. */
function ownAccount(parts: readonly Part[], id: NodeId, chapters: readonly Chapter[]): Account | undefined {
  const here = parts.find(({ episode }) => episode.left.includes(id))
  const together = here?.previous?.ring?.name
  const before = chapters
    .find(({ ring }) => ring !== undefined && ring === together)
    ?.parts.find(({ node }) => node === id)
  if (!here || !before) return undefined
  const told = [...(here.episode.ring ? [here.episode.ring.told] : [])]
  const after = before.next
  const [started] = after ? signs(after, 'started') : []
  const ended = after && [...signs(after, 'stopped'), ...signs(after, 'shut down')][0]
  // The log ends here, possibly after a few more symptoms.
  const ends = !after || (!after.episode.ring && !after.next && !started && !ended)
  if (ends && before.outlived)
    return {
      text: `Corosync on node ${id} crashed or was killed, while the host kept running.`,
      told: [...told, before.outlived],
      also: [],
    }
  if (!after || ends)
    return {
      text: `Node ${id} was lost, and its own log ends there: it crashed or hung.`,
      told: [...told, ...(before.episode.end ? [before.episode.end] : [])],
      also: [],
    }
  if (ended) return { text: `Node ${id} was stopped: nothing failed.`, told: toldBy(ended), also: [] }
  if (started)
    return {
      text: `Node ${id} crashed: its log ends abruptly, and then corosync restarts there.`,
      told: [...told, ...toldBy(started)],
      also: [],
    }
  // A node that was stalled finds the others gone when it runs again.
  const [stalled, whose] =
    [after, here].flatMap(part => signs(part, 'stalled').map(sign => [sign, part.node] as const))[0] ?? []
  if (stalled)
    return {
      text: `Node ${whose} was not scheduled for ${duration(stalled.what.ms)}: the cause is load or a paused virtual machine, not the network.`,
      told: toldBy(stalled),
      also: [],
    }
  const [ours, theirs] = [here.episode.members, after.episode.members]
  if (!after.episode.left.includes(here.node) || !ours || !theirs) return undefined
  const sides = [ours, theirs].sort((a, b) => (a[0] ?? 0) - (b[0] ?? 0)).map(nodes)
  return {
    text: `${capital(sides.join(' and '))} were partitioned and all kept running: the network failed, not a host.`,
    told: [...told, ...(after.episode.ring ? [after.episode.ring.told] : [])],
    also: theirs,
  }
}

function whyLost(parts: readonly Part[], lost: readonly NodeId[], later: readonly Chapter[]): Statement {
  const who = capital(nodes(lost))
  const ring = parts.flatMap(({ episode }) => episode.ring?.told ?? [])
  if (parts.some(({ episode }) => episode.failed && !lost.some(id => episode.failed?.includes(id))))
    return {
      text: `${who} sent a leave message: corosync was stopped there, or the host shut down cleanly.`,
      told: ring,
    }
  const stalled = parts.flatMap(part => signs(part, 'stalled').map(sign => ({ part, sign })))[0]
  if (stalled)
    return {
      text: `${who} left the ring after ${stalled.part.self} itself stalled: corosync was not scheduled there for ${duration(stalled.sign.what.ms)}. The cause is load or a paused virtual machine, not the network.`,
      told: toldBy(stalled.sign),
    }
  const cut = parts.flatMap(part => cutOff(part, lost))[0]
  if (cut) return cut
  const deaf = parts.flatMap(part => signs(part, 'deaf'))[0]
  if (deaf) return { text: `${who} left because a packet was never received.`, told: toldBy(deaf) }
  const late = parts.flatMap(part => [...signs(part, 'late'), ...signs(part, 'lost')])[0]
  const after = downAfter(parts, lost, later)
  const it = lost.length === 1 ? 'it' : 'them'
  const stopped = late ? `${who} stopped forwarding the token` : `${who} left`
  if (after.length > 0)
    return {
      text: `${stopped}, and the links to ${it} went down right after: the network to ${it} failed, or the host${lost.length === 1 ? '' : 's'}.`,
      told: toldBy(late, ...after),
    }
  if (late && parts.some(({ tellsLinks }) => tellsLinks))
    return {
      text: `${stopped}, and no link to ${it} is logged as down: a hung host or corosync is more likely than a network failure.`,
      told: toldBy(late),
    }
  if (late)
    return {
      text: `${stopped}. This log does not show whether the host or the network failed: it has no link messages.`,
      told: toldBy(late),
    }
  return { text: `This log does not show why ${nodes(lost)} left: it has no earlier lines.`, told: ring }
}

/** Finds the links that went down just after the ring formed. Totem may detect a dead host before knet does. */
function downAfter(parts: readonly Part[], lost: readonly NodeId[], later: readonly Chapter[]): Sign[] {
  return parts.flatMap(({ node, episode }) => {
    const next = later.flatMap(one => one.parts).find(one => one.node === node)
    const since = episode.ring?.told.at
    if (!next) return []
    return signs(next, 'link').filter(
      ({ what, first }) =>
        !what.up &&
        lost.includes(what.node) &&
        (since === undefined || first.at === undefined || first.at - since < patience),
    )
  })
}

/** Reports the links that went down before the token was missed. A link that fails after a node has left is not the cause. */
export function cutOff(part: Part, lost: readonly NodeId[]): Statement[] {
  const down = linksDown(part)
  const mine = down.filter(({ what }) => lost.includes(what.node))
  const [first] = mine
  const own = signs(part, 'interface').find(({ what }) => !what.up)
  if (own) return [{ text: `${capital(part.self)} lost its own network interface.`, told: toldBy(own) }]
  if (!first) return []
  const late = [...signs(part, 'late'), ...signs(part, 'lost')][0]
  const ahead =
    late?.first.at !== undefined && first.first.at !== undefined ? late.first.at - first.first.at : undefined
  const when =
    ahead !== undefined && ahead > 0 ? ` ${duration(ahead)} before the token timeout` : ' before the token timeout'
  const links = [...new Set(mine.map(({ what }) => what.link))]
  const which = links.length === 1 ? 'The link' : links.length === 2 ? 'Both links' : `All ${links.length} links`
  const alone = part.episode.members?.length === 1 && lost.length > 1
  const where = alone
    ? `most likely the network of ${part.self} itself`
    : `the network to ${lost.length === 1 ? 'it' : 'them'}, or the host${lost.length === 1 ? '' : 's'}, not load on this node`
  return [{ text: `${which} to ${nodes(lost)} went down${late ? when : ''}: ${where}.`, told: toldBy(...mine, late) }]
}

function returned(parts: readonly Part[], lost: readonly NodeId[], later: readonly Chapter[]): string {
  const same = parts.find(({ episode }) => lost.every(id => episode.joined.includes(id)))
  if (same) return ' It was back on the same ring.'
  const gone = parts[0]?.episode.ring?.told ?? parts[0]?.episode.end
  for (const { parts: next } of later)
    for (const { episode, node } of next) {
      if (node !== parts[0]?.node || !lost.every(id => episode.joined.includes(id))) continue
      const back = episode.ring?.told ?? episode.end
      const after =
        back?.at !== undefined && gone?.at !== undefined
          ? back.at > gone.at
            ? ` after ${duration(back.at - gone.at)}`
            : ' at once'
          : ''
      return ` ${lost.length === 1 ? 'It was' : 'They were'} back${after}.`
    }
  return ''
}
