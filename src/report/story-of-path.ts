import { showField, showIn } from '../explore/model/difference.ts'
import type { Finding } from '../explore/results/report.ts'
import { changesOf, textOf } from '../explore/results/step-text.ts'
import type { Locals } from '../explore/state/locals.ts'
import { actionKinds } from '../explore/world/actions.ts'
import type { Space } from '../explore/world/space.ts'
import type { NodeSnapshot, Story, StoryStep } from './story.ts'

/** Replays the path of a counterexample and records it as a story. */
export function storyOfPath(space: Space, finding: Finding): Story {
  const { parts, model } = space
  space.begin()
  let state: Int32Array = space.next.slice()
  const start = parts.locals.map((one, i) => snapshotOf(one, state[i] as number))
  const inFlight = new InFlightMessages(space, state)
  const steps: StoryStep[] = []
  for (const [at, wanted] of finding.path.entries()) {
    let step: StoryStep | undefined
    let next = state
    let action = 0
    space.expand(state, (kind, node, arg, outcome) => {
      if (action++ !== wanted) return
      next = outcome?.breach === undefined ? space.next.slice() : state
      const name = nameOf(space, kind, arg)
      const taken = { action: wanted, kind, node, arg, next }
      const why = outcome?.why === undefined ? '' : ` (${outcome.why})`
      const breach = outcome?.breach === undefined ? '' : `: ${outcome.breach}`
      step = {
        kind: name,
        ...(networkActions.has(name) ? {} : { at: node }),
        text: `${textOf(parts, state, taken)}${why}${breach}`,
        changes: changesOf(parts, state, next),
        ...inFlight.follow(at, name, node, arg, next),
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
  const { property, text, loop } = finding
  const nodes = model.nodes.map(one => one.self)
  return {
    title: model.name,
    property,
    text,
    nodes,
    steps,
    start,
    undelivered: inFlight.undelivered(steps),
    ...(loop !== undefined && { loop }),
  }
}

const networkActions = new Set(['split', 'heal', 'cut', 'mend', 'tick'])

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

/** Tracks which step sent each message in flight. Equal messages are assumed to arrive in the order of sending. */
class InFlightMessages {
  readonly #space: Space
  #state: Int32Array
  readonly #sent = new Map<string, number[]>()
  readonly #all: NonNullable<StoryStep['takes']>[] = []

  constructor(space: Space, state: Int32Array) {
    this.#space = space
    this.#state = state
    for (const { to, input } of this.#newMessages(undefined, state)) this.#recordSend(to, input, -1)
  }

  follow(at: number, kind: string, node: number, arg: number, next: Int32Array): Pick<StoryStep, 'takes' | 'sends'> {
    const moves = kind === 'deliver' || kind === 'deliverAndKeep' || kind === 'lose'
    const taken = moves ? this.#take(node, arg, kind === 'deliverAndKeep') : undefined
    const sends = this.#newMessages(moves && kind !== 'deliverAndKeep' ? { to: node, input: arg } : undefined, next)
    for (const one of sends) this.#recordSend(one.to, one.input, at)
    const { inboxAt } = this.#space.parts
    if (['crash', 'crashWithin', 'leave'].includes(kind) && next[inboxAt + node] === 0) this.#forget(node)
    this.#state = next
    return {
      ...(taken && { takes: taken }),
      sends: sends.map(({ to, input }) => ({ to, name: this.#name(to, input) })),
    }
  }

  undelivered(steps: readonly StoryStep[]): NonNullable<Story['undelivered']> {
    const id = ({ sent, from, to, name }: NonNullable<StoryStep['takes']>) => `${sent} ${from} ${to} ${name}`
    const taken = new Set(steps.map(({ takes }) => takes && id(takes)))
    return this.#all.filter(one => !taken.has(id(one)))
  }

  #take(to: number, input: number, keep: boolean): StoryStep['takes'] {
    const known = this.#sent.get(`${to} ${input}`) ?? []
    const consumes = this.#space.model.world.duplicating !== Number.POSITIVE_INFINITY
    const sent = (keep || !consumes ? known[0] : known.shift()) ?? -1
    const from = (this.#space.parts.locals[to] as Locals).sender(input) - 1
    return { sent, from, to, name: this.#name(to, input) }
  }

  #recordSend(to: number, input: number, at: number): void {
    const from = (this.#space.parts.locals[to] as Locals).sender(input) - 1
    this.#all.push({ sent: at, from, to, name: this.#name(to, input) })
    this.#sent.set(`${to} ${input}`, [...(this.#sent.get(`${to} ${input}`) ?? []), at])
  }
  #forget(node: number): void {
    for (const name of this.#sent.keys()) if (name.startsWith(`${node} `)) this.#sent.delete(name)
  }

  #name(to: number, input: number): string {
    const { inputs, node } = this.#space.parts.locals[to] as Locals
    const one = inputs.at(input).input
    if (one.kind !== 'message' && one.kind !== 'signal') return one.kind
    return showIn(node.stack.machines, one.kind === 'message' ? one.message : one.signal)
  }

  /** The messages that are in flight in `next` but were not before. `removed` is the message that the step consumed. */
  #newMessages(removed: { to: number; input: number } | undefined, next: Int32Array): { to: number; input: number }[] {
    const { inboxes, inboxAt } = this.#space.parts
    return inboxes.flatMap((inbox, to) => {
      const at = inboxAt + to
      const inputs = (state: Int32Array) => inbox.contents(state[at] as number).map(letter => inbox.input(letter))
      const before = removed === undefined && this.#state === next ? [] : inputs(this.#state)
      if (removed?.to === to && before.includes(removed.input)) before.splice(before.indexOf(removed.input), 1)
      return inputs(next).flatMap(input => {
        const known = before.indexOf(input)
        if (known < 0) return [{ to, input }]
        before.splice(known, 1)
        return []
      })
    })
  }
}
