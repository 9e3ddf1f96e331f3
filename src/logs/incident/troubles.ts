import { sequenceOf } from '../../formats/corosync-messages.ts'
import { duration } from '../duration.ts'
import type { Statement } from '../told.ts'
import type { Chapter, Part } from './chapter.ts'
import { cutOff } from './losses.ts'
import { patience, signs, toldBy } from './signs.ts'
import { nodes } from './words.ts'

/** Diagnoses the problems other than the loss of a node. */
export function troubles({ parts }: Chapter): Statement[] {
  return parts.flatMap(part => [
    ...missedToken(part),
    ...packets(part),
    ...unsynchronised(part),
    ...restless(part),
    ...standstill(part),
    ...flapping(part),
    ...refused(part),
    ...signs(part, 'error').map(one => ({
      text: `Corosync on ${part.self} ${one.what.text}. ${one.what.cure}`,
      told: toldBy(one),
    })),
    ...signs(part, 'strange').map(one => ({
      text: 'A sender uses a different authkey, or belongs to another cluster on the same port.',
      told: toldBy(one),
    })),
  ])
}

/** Diagnoses a late or lost token when no line shows that a node left. */
function missedToken(part: Part): Statement[] {
  const { episode } = part
  const late = [...signs(part, 'late'), ...signs(part, 'lost')][0]
  if (!late || episode.left.length > 0) return []
  const down = signs(part, 'link').filter(({ what }) => !what.up)
  const [unlinked] = signs(part, 'unlinked')
  const lost = [...new Set([...down, ...(unlinked ? [unlinked] : [])].map(({ what }) => what.node))]
  if (lost.length > 0 && (!episode.ring || lost.some(id => episode.joined.includes(id))))
    return cutOff(part, lost).concat(
      down.length > 0 || !unlinked
        ? []
        : [
            {
              text: `There was no link to ${nodes(lost)} at the token timeout: the network to it failed, or the host.`,
              told: toldBy(unlinked, late),
            },
          ],
    )
  if (!episode.ring)
    return !part.next ? [{ text: 'The log ends before it shows which node was lost.', told: toldBy(late) }] : []
  if (episode.joined.length > 0 || !episode.members) return []
  if (episode.ring.name === undefined)
    return [
      {
        text: `The token was lost, and ${nodes(episode.members)} continued. This version of corosync does not log which node left, or why.`,
        told: toldBy(late),
      },
    ]
  return [
    {
      text: 'The token timed out, but no node left: the network or a host stalled for longer than the token timeout.',
      told: toldBy(late),
    },
  ]
}

/** Diagnoses a scheduling pause when no line shows that a node left. */
function standstill(part: Part): Statement[] {
  const [stalled] = signs(part, 'stalled')
  if (!stalled || part.episode.left.length > 0) return []
  return [
    {
      text: `For ${duration(stalled.what.ms)} corosync was not scheduled on ${part.self}: the cause is load or a paused virtual machine. Other nodes may have declared it failed.`,
      told: toldBy(stalled),
    },
  ]
}

function refused(part: Part): Statement[] {
  return signs(part, 'stopped').flatMap(one =>
    one.what.why === undefined
      ? []
      : [
          {
            text: `Corosync exited unexpectedly on ${part.self}: "${one.what.why.replace(/\.$/, '').slice(0, 200)}".`,
            told: toldBy(one),
          },
        ],
  )
}

function flapping(part: Part): Statement[] {
  return signs(part, 'link')
    .filter(({ what, count }) => !what.up && count > 1)
    .map(one => ({
      text: `Link ${one.what.link} to node ${one.what.node} is flapping: check the cable, the switch port and the latency.`,
      told: [one.first, one.last],
    }))
}

function packets(part: Part): Statement[] {
  const [again] = signs(part, 'repeated')
  const [deaf] = signs(part, 'deaf')
  if (deaf || (again?.same && again.same.times > 4))
    return [
      {
        text: `${again?.same ? `Packet ${again.same.packet}` : 'A packet'} never reached ${part.self}, while others did: the cause is its size (MTU) or a fault on the path, not load.`,
        told: toldBy(again, deaf),
      },
    ]
  if (!again || signs(part, 'lost').length > 0) return []
  return [
    {
      text: 'Packets were occasionally retransmitted and no node was lost: by itself that is harmless.',
      told: toldBy(again),
    },
  ]
}

function unsynchronised({ episode, previous, next }: Part): Statement[] {
  const { ring, ready, settled, end } = episode
  if (!ring?.name || ready || settled || next) return []
  // If the previous ring lacks these lines too, the excerpt has been filtered.
  if (previous?.ring && !previous.ready && !previous.settled && !episode.members) return []
  const waited = ring.told.at !== undefined && end?.at !== undefined ? end.at - ring.told.at : 0
  const how =
    waited > patience
      ? `for ${duration(waited)} "Completed service synchronization" does not follow: services hang`
      : 'the log ends before "Completed service synchronization": if that never comes, services hang'
  return [{ text: `The ring has formed, but ${how}, and everything above corosync is blocked.`, told: [ring.told] }]
}

/** Detects a flapping membership. The sequence rises by four per ring, so it also counts rings that the log omits. */
function restless({ episode, previous }: Part): Statement[] {
  const [from, to] = [previous?.ring, episode.ring]
  if (!from?.name || !to?.name || from.told.at === undefined || to.told.at === undefined) return []
  // A node that has just started takes over the sequence of the cluster that it joins.
  if ([previous, episode].some(one => one?.signs.some(({ what }) => what.kind === 'started'))) return []
  const rings = Math.floor((sequenceOf(to.name) - sequenceOf(from.name)) / 4)
  const took = to.told.at - from.told.at
  if (rings < 10 || took <= 0 || took / rings > 60_000) return []
  return [
    {
      text: `Within ${duration(took)} about ${rings} rings were formed in succession: the membership is flapping.`,
      told: [from.told, to.told],
    },
  ]
}
