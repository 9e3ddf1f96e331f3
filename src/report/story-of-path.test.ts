import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Input } from '../core/machine.ts'
import { initialState, nodeStep } from '../core/stack.ts'
import { showIn } from '../explore/model/difference.ts'
import { type Finding, noLimits } from '../explore/results/report.ts'
import { explore } from '../explore/search/search.ts'
import { closedOf } from '../explore/testing/closed-of.ts'
import { actionKinds, Space } from '../explore/world/space.ts'
import { seed, usually } from '../testing/random.ts'
import type { Arrow, Story } from './story.ts'
import { storyOfPath } from './story-of-path.ts'

/** Its nodes send equal messages again, also to themselves and at each start. */
const chatter = `
message Ping(hops: int)
signal Go(hops: int)
signal Broken(peer: Node)
machine Chatter {
  config { peers: set<Node> }
  durable { odd: bool = false }
  on start { send Ping(hops: 0) to config.peers - { self } }
  on Go(hops) { send Ping(hops) to config.peers }
  on Ping(hops) from peer {
    odd := not odd
    if hops > 0 { send Ping(hops: hops - 1) to peer }
  }
  on Broken { odd := not odd }
}
stack Chatters = Chatter`

const faults = 'crashes <= 2 restarts <= 2 reboots <= 1 partitions <= 1 cuts <= 1'
const worlds = [
  'links datagram, lossy <= 3',
  `links datagram, duplicating <= 3 ${faults}`,
  'links soup, duplicating',
  `links soup, duplicating ${faults}`,
  `links soup, lossy <= 2 ${faults}`,
  'links fifo, lossy <= 3',
  `links fifo, lossy <= 3 ${faults}`,
  `links stream, notice Broken ${faults}`,
]

const modelIn = (world: string) =>
  closedOf(`${chatter}
    model Chat {
      nodes 2 of Chatters { peers: nodes }
      world { ${world} operator Go(hops in { 1, 2 }) at any node <= 6 }
    }`)

type Message = Omit<Arrow, 'sent'>

/** Takes a path. The reducers, and not the checker's tables, say what each step receives and sends. The start is step -1. */
function walk(space: Space, choices: readonly number[]) {
  const { model, parts } = space
  const nameOf = (message): string => showIn(model.nodes[0].stack.machines, message)
  const sendsOf = (from: number, state, input: Input): Message[] =>
    nodeStep(model.nodes[from], state, input).effects.flatMap(({ effect }) =>
      effect.kind === 'send' ? [...effect.to].map(to => ({ from, to: to - 1, name: nameOf(effect.message) })) : [],
    )
  const startOf = (node: number): Message[] => sendsOf(node, initialState(model.nodes[node]), { kind: 'start' })
  const sends = new Map([[-1, model.nodes.flatMap((_, node) => startOf(node))]])
  const [path, takes] = [[] as number[], [] as (Message | undefined)[]]
  space.begin()
  let state = space.next.slice()
  for (const choice of choices) {
    const actions = []
    space.expand(state, (kind, node, arg) =>
      actions.push({ kind: actionKinds[kind], node, arg, next: space.next.slice() }),
    )
    if (actions.length === 0) break
    const { kind, node, arg, next } = actions[choice % actions.length]
    const { inputs, states } = parts.locals[node]
    const hasInput = /^(?:deliver|deliverAndKeep|lose|crashWithin)$/.test(kind)
    const input = hasInput ? inputs.at(arg).input : kind === 'operator' && model.operators[arg].input
    const isStep = input && kind !== 'lose' && kind !== 'crashWithin'
    const isStart = kind === 'restart' || kind === 'reboot'
    sends.set(path.length, isStart ? startOf(node) : isStep ? sendsOf(node, states.at(state[node]).state, input) : [])
    takes.push(input.kind === 'message' ? { from: input.from - 1, to: node, name: nameOf(input.message) } : undefined)
    path.push(choice % actions.length)
    state = next
  }
  return { path, sends, takes }
}

const textOf = ({ sent, from, to, name }: Arrow): string => `${name} from ${from} to ${to} in step ${sent}`

test.each(worlds)('the arrows of a diagram are exactly the messages of its path, with %s', async world => {
  const model = modelIn(world)
  await fc.assert(
    fc.property(fc.array(fc.nat(1000), { maxLength: 25, size: 'max' }), choices => {
      const space = new Space(model, () => {})
      const { path, sends, takes } = walk(space, choices)
      const { steps, undelivered } = storyOfPath(space, { property: '', text: '', path } as Finding)
      expect(steps.map(one => one.sends)).toEqual(path.map((_, i) => sends.get(i).map(({ from, ...one }) => one)))
      expect(steps.map(({ takes }) => takes && { from: takes.from, to: takes.to, name: takes.name })).toEqual(takes)
      const ended = steps.flatMap((one, i) => (one.takes ? { ...one.takes, i, isLost: one.kind === 'lose' } : []))
      for (const { sent, i } of ended) expect(sent).toBeLessThan(i)
      const drawn = [
        ...(world.includes('duplicating') ? new Set(ended.map(textOf)) : ended.map(textOf)),
        ...undelivered.map(textOf),
      ]
      const sent = [...sends].flatMap(([sent, all]) => all.map(one => textOf({ ...one, sent })))
      expect(drawn.sort()).toEqual(sent.sort())
      // On an ordered link, no message overtakes another.
      const queued = /fifo|stream/.test(world) ? ended.filter(one => !one.isLost) : []
      for (const link of Map.groupBy(queued, one => `${one.from} ${one.to}`).values())
        expect(link.map(one => one.sent)).toEqual(link.map(one => one.sent).sort((a, b) => a - b))
    }),
    { seed, numRuns: usually(60) },
  )
})

function counterexampleOf(property: string): Story {
  const model = closedOf(`${chatter}
    model Chat { nodes 2 of Chatters { peers: nodes } world { links soup, duplicating } ${property} }`)
  return storyOfPath(new Space(model, () => {}), explore(model, noLimits).findings[0])
}

test('a diagram has the values for which a property is false, and says which steps repeat', () => {
  expect(counterexampleOf('always even: forall n in nodes: not n.odd').remarks).toEqual(['It is false for n = 1.'])
  const { remarks, loop } = counterexampleOf('leadsTo rests: 1.odd ~> false')
  expect(remarks).toContain(`The steps from ${loop + 1} on repeat for ever.`)
})
