import { duration } from '../duration.ts'
import { sameHost } from '../timeline/entry.ts'
import { within } from '../timeline/timeline.ts'
import type { Statement, Told } from '../told.ts'
import type { Chapter, Part } from './chapter.ts'
import type { Layers } from './layers.ts'
import { hostFailed } from './losses.ts'
import { signs } from './signs.ts'
import { clockOf, nodes } from './words.ts'

/** Recommends checks and configuration changes, as far as log lines support them. */
export function adviceFor(chapters: readonly Chapter[], { timeline, clock }: Layers): Statement[] {
  const parts = chapters.flatMap(({ parts: all, fenced }) =>
    // Neither a second link nor a longer timeout would have kept a node that was being fenced.
    all.filter(({ episode }) => fenced.size === 0 || !episode.left.every(id => fenced.has(id))),
  )
  const advice: Statement[] = []
  const say = (text: string, told: readonly Told[]) => void advice.push({ text, told })

  const stalled = parts.flatMap(part => signs(part, 'stalled')).sort((a, b) => b.what.ms - a.what.ms)[0]
  if (stalled)
    say(
      `Find out what stalled the host (backup, snapshot, migration, memory pressure). Until then a \`token\` of more than ${duration(stalled.what.ms)} would have tolerated it.`,
      [stalled.first],
    )
  // A second link does not help if the lost node has crashed.
  const crashed = (part: Part) => {
    const chapter = chapters.find(one => one.parts.includes(part))
    const until = clock(part.episode.ring?.told)
    const fatal = within(timeline, { kinds: ['panic', 'daemon-died', 'zeros'], from: until - 120_000, until })
    return (
      fatal.some(({ node, name = 'corosync' }) => name === 'corosync' && !sameHost(node, part.host)) ||
      part.episode.left.every(id => chapter && hostFailed(chapter, id, chapters))
    )
  }
  const cut = parts.filter(part => signs(part, 'unlinked').some(({ what }) => part.episode.left.includes(what.node)))
  const links = new Set(parts.flatMap(part => signs(part, 'link').map(({ what }) => what.link)))
  const first = cut.find(part => !crashed(part))
  if (first && links.size === 1)
    say(
      `Only link ${[...links][0]} appears in the log. A second one on another network (\`ring1_addr\`) would have kept ${nodes(first.episode.left)}, if only that network failed.`,
      [...signs(first, 'unlinked').map(one => one.first)],
    )
  const stuck = parts.flatMap(part => signs(part, 'repeated')).find(one => (one.same?.times ?? 0) > 4)
  const deaf = parts.flatMap(part => signs(part, 'deaf'))[0]
  const big = parts.flatMap(part => signs(part, 'too big'))[0]
  const size = big ?? deaf ?? stuck
  if (size)
    say('Test the path MTU (`ping -M do -s 1472 HOST`), and set `netmtu` to the size that gets through.', [size.first])
  const lost = parts.flatMap(({ episode }) => episode.left.filter(id => episode.failed?.includes(id)))
  const tellers = new Set(parts.map(({ node }) => node))
  const silent = [...new Set(lost)].filter(id => !tellers.has(id)).sort((a, b) => a - b)
  const when = parts.find(({ episode }) => episode.failed?.some(id => silent.includes(id)))?.episode.ring?.told
  if (silent.length > 0 && when && !stalled)
    say(
      `Read the log of ${nodes(silent)}${when.time ? ` around ${clockOf(when.time)}` : ''}: it shows whether the network or the host failed.`,
      [when],
    )
  const refused = parts.flatMap(part => signs(part, 'stopped')).find(({ what }) => what.why !== undefined)
  if (refused) say('`muster check corosync.conf` shows what corosync rejects, and on which line.', [refused.first])
  return advice
}
