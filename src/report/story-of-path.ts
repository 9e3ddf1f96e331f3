import { showField } from '../explore/model/difference.ts'
import type { Finding } from '../explore/results/report.ts'
import { changesOf, textOf } from '../explore/results/step-text.ts'
import type { Locals, Outcome } from '../explore/state/locals.ts'
import { actionKinds } from '../explore/world/actions.ts'
import type { Space } from '../explore/world/space.ts'
import { PathMessages, type Post } from './path-messages.ts'
import type { NodeSnapshot, Story, StoryStep } from './story.ts'

/** Replays the path of a counterexample and records it as a story. */
export function storyOfPath(space: Space, finding: Finding): Story {
  const { parts, model } = space
  space.begin()
  let state: Int32Array = space.next.slice()
  const start = parts.locals.map((one, i) => snapshotOf(one, state[i] as number))
  const messages = new PathMessages(parts)
  messages.follow(-1, undefined, messages.postsIn(state), state)
  const steps: StoryStep[] = []
  for (const [at, wanted] of finding.path.entries()) {
    let step: StoryStep | undefined
    let next = state
    let action = 0
    space.expand(state, (kind, node, arg, outcome) => {
      if (action++ !== wanted) return
      next = outcome?.breach === undefined ? space.next.slice() : state
      const name = nameOf(space, kind, arg)
      const taken = {
        action: wanted,
        kind,
        node,
        arg,
        next,
        ...(outcome?.chosen !== undefined && { chosen: outcome.chosen }),
      }
      const input = takingActions.has(name) ? { to: node, input: arg, isLost: name === 'lose' } : undefined
      const posts = name === 'initial' ? messages.postsIn(next) : postsOf(space, name, state, node, outcome)
      const why = outcome?.why === undefined ? '' : ` (${outcome.why})`
      const breach = outcome?.breach === undefined ? '' : `: ${outcome.breach}`
      step = {
        kind: name,
        ...(networkActions.has(name) ? {} : { at: node }),
        text: `${textOf(parts, state, taken)}${why}${breach}`,
        changes: changesOf(parts, state, next),
        ...messages.follow(at, input, posts, next),
        pictures: parts.locals.flatMap((one, i) =>
          next[i] === state[i] ? [] : [{ node: i, ...snapshotOf(one, next[i] as number) }],
        ),
        network: networkOf(space, next),
      }
    })
    parts.monitors.take()
    if (!step) break
    steps.push(step)
    state = next
  }
  const { property, text, loop, witness, missingFairness } = finding
  const remarks = [
    ...(loop === undefined ? [] : [`The steps from ${loop + 1} on repeat for ever.`]),
    ...(witness ? [`It is false for ${witness}.`] : []),
    ...(missingFairness ? [`Missing fairness, if a real node has it: ${missingFairness.join(', or ')}.`] : []),
  ]
  const nodes = model.nodes.map(one => one.self)
  return {
    title: model.name,
    property,
    text,
    remarks,
    nodes,
    steps,
    start,
    undelivered: messages.undelivered(),
    ...(loop !== undefined && { loop }),
  }
}

const networkActions = new Set(['split', 'heal', 'cut', 'mend', 'tick'])
/** The argument of these is an input of their node. */
const takingActions = new Set(['deliver', 'deliverAndKeep', 'lose', 'crashWithin'])

/** The messages that a node's step has sent. A world of views has no links, and the action of a start has no outcome. */
function postsOf({ parts }: Space, name: string, state: Int32Array, node: number, given: Outcome | undefined): Post[] {
  if (parts.inboxes.length === 0 || given?.breach !== undefined) return []
  const local = parts.locals[node] as Locals
  const before = state[node] as number
  const isStart = name === 'restart' || name === 'reboot'
  const { posts = [] } =
    (isStart ? local.take(name === 'reboot' ? local.crashed(before) : before, parts.start[node] as number) : given) ??
    {}
  return posts.flatMap((to, i) => (i % 2 === 0 ? { to, input: posts[i + 1] as number } : []))
}

/** The kind of a story step. A scheduled action takes the kind of the schedule's entry. */
function nameOf({ model }: Space, kind: number, arg: number): string {
  const name = actionKinds[kind] as string
  if (name === 'drop') return 'lose'
  const act = name === 'scheduled' ? model.schedule[arg]?.kind : undefined
  return act === 'run' ? 'operator' : (act ?? name)
}

function snapshotOf(locals: Locals, local: number): NodeSnapshot {
  const { up, state } = locals.states.at(local)
  const { machines } = locals.node.stack
  const fields = machines.flatMap((machine, m) =>
    Object.entries(state[m] as object)
      .filter(([name]) => name !== 'phase')
      .map(([name, value]) => showField(machine, name, value))
      .map(([name, text]) => [machines.length > 1 ? `${machine.name}.${name}` : name, text] as const),
  )
  const phase = state.find(one => one.phase !== undefined)?.phase ?? ''
  return { up, phase, fields: Object.fromEntries(fields) }
}

function networkOf({ parts }: Space, state: Int32Array): string {
  const { blocks, cuts, paused } = parts.world.at(state[parts.surroundingsAt] as number)
  const id = (i: number) => parts.model.nodes[i]?.self
  const names = [...new Set(blocks)]
  const members = (block: number) => blocks.flatMap((of, i) => (of === block ? [id(i)] : [])).join(', ')
  const split = names.length > 1 ? names.map(block => `{${members(block)}}`).join(' ') : ''
  const links = cuts.map(link => `${id(Math.floor(link / parts.n))} ↛ ${id(link % parts.n)}`)
  const pauses = paused.map(node => `${id(node)} paused`)
  return [split, ...links, ...pauses].filter(one => one !== '').join(', ')
}
