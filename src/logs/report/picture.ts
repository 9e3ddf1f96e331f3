import type { NodeId } from '../../core/machine.ts'
import type { NodeSnapshot, Story, StoryStep } from '../../report/story.ts'
import type { Diagnosis } from '../diagnosis.ts'
import type { LoggedEvent } from '../incidents/events.ts'

/** More lanes do not fit on a screen. */
const mostLanes = 40

/** Draws an incident as a space-time diagram, with a lane for each node that a log mentions. */
export function pictureOf(title: string, { tellers, events, answers }: Diagnosis): Story {
  const telling = new Set(tellers.map(({ node }) => node))
  const all = [...new Set([...telling, ...events.flatMap(({ members = [] }) => members)])].sort((a, b) => a - b)
  const nodes = all.length > mostLanes ? all.filter(id => telling.has(id)).slice(0, mostLanes) : all
  const start = nodes.map((): NodeSnapshot => ({ up: true, phase: '', fields: {} }))
  /** The last membership that each node has logged. */
  const rings = new Map<NodeId, readonly NodeId[]>()
  const quorate = new Map<NodeId, boolean>()
  const begin = events.map(one => one.at).find(at => at !== undefined) ?? 0

  function step(event: LoggedEvent): StoryStep {
    const { members, by, text, at } = event
    const changed: (NodeSnapshot & { node: number })[] = []
    const set = (id: NodeId, picture: NodeSnapshot) => {
      const node = nodes.indexOf(id)
      if (node >= 0) changed.push({ node, ...picture })
    }
    if (members) {
      if (event.quorate !== undefined) for (const id of members) quorate.set(id, event.quorate)
      const fields = { members: members.join(' ') }
      for (const id of members) set(id, { up: true, phase: phaseOf(quorate.get(id)), fields })
      for (const id of by) rings.set(id, members)
      // For a node without a log, it is only known whether another node has it in its ring.
      const heard = new Set([...rings.values()].flat())
      for (const id of event.left ?? [])
        if (!heard.has(id) && !telling.has(id)) set(id, { up: false, phase: '', fields: {} })
    }
    const first = nodes.indexOf(by[0] ?? -1)
    const place = { ...(first >= 0 && by.length === 1 && { at: first }), ...(at !== undefined && { time: at - begin }) }
    const kind = members ? 'deliver' : 'operator'
    return { kind, text, changes: [], sends: [], pictures: changed, network: '', ...place }
  }
  return { title, text: answers[0]?.text ?? '', nodes, start, steps: events.map(step) }
}

function phaseOf(quorate: boolean | undefined): string {
  return quorate === undefined ? 'on a ring' : quorate ? 'quorum' : 'no quorum'
}
