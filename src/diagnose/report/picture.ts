import type { NodeId } from '../../core/machine.ts'
import type { NodeSnapshot, Story, StoryStep } from '../../report/story.ts'
import type { Diagnosis } from '../diagnosis.ts'
import type { LoggedEvent } from '../incidents/events.ts'

/** More lanes do not fit on a screen. */
const mostLanes = 40
const down: NodeSnapshot = { up: false, phase: '', fields: {} }

/** Draws an incident as a space-time diagram, with a lane for each node that a log mentions. */
export function pictureOf(title: string, { tellers, events, answers }: Diagnosis): Story {
  const telling = new Set(tellers.map(({ node }) => node))
  const all = [...new Set([...telling, ...events.flatMap(({ members = [] }) => members)])].sort((a, b) => a - b)
  const nodes = all.length > mostLanes ? all.filter(id => telling.has(id)).slice(0, mostLanes) : all
  const start = nodes.map((): NodeSnapshot => ({ up: true, phase: '', fields: {} }))
  /** The last membership that each node has logged. */
  const rings = new Map<NodeId, readonly NodeId[]>()
  const phases = new Map<NodeId, string>()
  const begin = events.map(one => one.at).find(at => at !== undefined) ?? 0

  /** Returns the new state of each node that a ring affects. */
  function changesOf({ members, left = [], by, quorate: hasQuorum }: LoggedEvent): StoryStep['pictures'] {
    if (!members) return []
    if (hasQuorum !== undefined) for (const id of members) phases.set(id, hasQuorum ? 'quorum' : 'no quorum')
    for (const id of by) rings.set(id, members)
    // For a node without a log, it is only known whether another node has it in its ring.
    const gone = left.filter(id => !telling.has(id) && ![...rings.values()].some(ring => ring.includes(id)))
    const fields = { members: members.join(' ') }
    const up = (id: NodeId) => ({ up: true, phase: phases.get(id) ?? 'on a ring', fields })
    return [...members, ...gone].map(id => ({ node: nodes.indexOf(id), ...(gone.includes(id) ? down : up(id)) }))
  }

  function step(event: LoggedEvent): StoryStep {
    const { members, by, text, at } = event
    const pictures = changesOf(event).filter(({ node }) => node >= 0)
    const first = nodes.indexOf(by[0] ?? -1)
    const place = { ...(first >= 0 && by.length === 1 && { at: first }), ...(at !== undefined && { time: at - begin }) }
    return { kind: members ? 'deliver' : 'operator', text, changes: [], sends: [], pictures, network: '', ...place }
  }
  return { title, text: answers[0]?.text ?? '', nodes, start, steps: events.map(step) }
}
