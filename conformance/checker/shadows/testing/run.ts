import { Evs, type EvsConfig, type EvsState } from '../../../../gen/totem/evs.ts'
import type { Body } from '../../../../gen/totem/types.ts'
import type { Context, Input, Named, NodeId } from '../../../../src/core/machine.ts'
import { random } from '../../../../src/core/random.ts'
import { List, rec, setOf } from '../../../../src/core/value.ts'
import type { Datagram } from '../../../../src/formats/pcap.ts'
import { evsCodec } from '../../../../src/runtime/ring/codec.ts'
import { queueing, synchronised } from '../shadow.ts'

export interface RunOptions {
  readonly seed: number
  readonly nodes: number
  readonly steps: number
  /** The percentage of datagrams that are lost, and the chance in percent that an idle node may lose the token. */
  readonly lost: number
  readonly tokensLost: number
  /** The number of steps in a thousand that kill a node, which restarts soon afterwards. */
  readonly killed?: number
  /** The nodes behave as Muster does, not as corosync. */
  readonly ours?: boolean
  /** A node is isolated before it is killed, and so ends on a single-node ring. */
  readonly cutOff?: boolean
}

interface Running {
  readonly context: Context<EvsConfig>
  state: EvsState
  readonly inbox: { readonly message: Named; readonly from: NodeId }[]
  /** The step at which the node restarts. */
  back: number
  /** Its messages reach no other node. */
  alone: boolean
}

const endpoint = (node: NodeId) => ({ address: `10.0.0.${node}`, port: 5405 })

/** Simulates a ring, and captures it as a router would: each datagram inbound and, unless it is lost, outbound. */
export function captureOf({
  seed,
  nodes,
  steps,
  lost,
  tokensLost,
  killed = 0,
  ours = false,
  cutOff = false,
}: RunOptions): Datagram[] {
  const draw = random(seed)
  const codec = evsCodec(Evs)
  const ids = Array.from({ length: nodes }, (_, i) => i + 1)
  const datagrams: Datagram[] = []
  const running = new Map<NodeId, Running>()

  function take(self: NodeId, one: Running, input: Input): void {
    const { state, effects } = Evs.step(one.context, one.state, input)
    one.state = state
    for (const effect of effects) if (effect.kind === 'send') for (const to of effect.to) send(self, to, effect.message)
  }

  function send(self: NodeId, to: NodeId, message: Named): void {
    if (to !== self) {
      if (running.get(self)?.alone) return
      const made = codec.encode(message, self)
      if ('unsendable' in made) throw new Error(made.unsendable)
      put(self, to, made.bytes, 'in')
      if (draw.chance(lost / 100)) return
      put(self, to, made.bytes, 'out')
    }
    running.get(to)?.inbox.push({ message, from: self })
  }

  function put(from: NodeId, to: NodeId, payload: Uint8Array, direction: 'in' | 'out'): void {
    const index = datagrams.length
    datagrams.push({ time: index, index, direction, from: endpoint(from), to: endpoint(to), payload })
  }

  /** No message is in flight, so an application sends one or a timer fires. */
  function wake(self: NodeId, one: Running): void {
    const { state } = one
    const timers = [...state.armed].filter(({ kind }) => kind !== 'tokenLost' || draw.chance(tokensLost / 100))
    if (state.phase === 'Operational' && draw.chance(0.4))
      take(self, one, state.waiting && draw.chance(0.3) ? synchronised(state) : queueing(state, body(datagrams.length)))
    else if (timers.length > 0) take(self, one, { kind: 'timer', timer: draw.pick(timers) })
  }

  function cut(self: NodeId, one: Running): void {
    one.alone = true
    one.inbox.length = 0
    for (let i = 0; i < 30; i++) {
      const next = one.inbox.shift()
      const timer = [...one.state.armed].find(({ kind }) => kind === 'tokenLost' || kind === 'consensusLost')
      if (next) take(self, one, { kind: 'message', ...next })
      else if (timer) take(self, one, { kind: 'timer', timer })
    }
    one.alone = false
  }

  /** The node loses its volatile state, and the messages that arrive before it restarts. */
  function die(one: Running, now: number): void {
    const { stored } = one.state
    one.state = { ...(Evs.initial(one.context) as EvsState), stored }
    one.back = now + draw.between(1, 60)
  }

  for (const self of ids) {
    const made = Evs.configure(self, { peers: setOf(ids), reserve: 0, answersStaleJoins: !ours })
    if ('refused' in made) throw new Error(made.refused.join())
    const context = { self, config: made.config }
    running.set(self, { context, state: Evs.initial(context), inbox: [], back: 0, alone: false })
  }
  for (const [self, one] of running) take(self, one, { kind: 'start' })
  for (let i = 0; i < steps; i++) {
    for (const [self, one] of running)
      if (one.back === i && i > 0) {
        one.inbox.length = 0
        take(self, one, { kind: 'start' })
      }
    const up = [...running].filter(([, { back }]) => back <= i)
    if (killed > 0 && up.length > 1 && draw.chance(killed / 1000)) {
      const [node, dying] = draw.pick(up)
      if (cutOff) cut(node, dying)
      die(dying, i)
      continue
    }
    const busy = up.filter(([, { inbox }]) => inbox.length > 0)
    const [self, one] = draw.pick(busy.length > 0 ? busy : up)
    const next = one.inbox.shift()
    if (next) take(self, one, { kind: 'message', ...next })
    else wake(self, one)
  }
  return datagrams
}

function body(id: number): Body {
  return rec({ kind: 'Packet', pieces: new List([`message ${id}`]), goesOn: 0, continues: 0 }) as unknown as Body
}
