import { cpSync } from 'node:fs'
import path from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { expect, test } from 'vitest'
import type { Named } from '../../core/machine.ts'
import { type Random, random } from '../../core/random.ts'
import { explore } from '../../explore/search/search.ts'
import { closedOf } from '../../explore/testing/closed-of.ts'
import { folderWith } from '../../spec-loader/testing/folder.ts'
import { seed, usually } from '../../testing/random.ts'
import type { App, AppNode } from './app.ts'
import { activate, type Linked, loadModel, nodeOf } from './model.ts'
import { Incarnation } from './run-node.ts'

/** Two nodes whose handlers save, emit and send in a random order. Each message is answered at most once. */
function protocol(r: Random): string {
  const body = (send: string, length: number) =>
    Array.from({ length }, (_, i) =>
      r.pick([
        'count := count + 1',
        'count := count + 1',
        `emit Seen(n: 10 * count + ${i})`,
        `emit Seen(n: 10 * fresh + ${i})`,
        send,
      ]),
    ).join('\n')
  return `message Data(hops: int)
    signal Go  signal Noted  signal Seen(n: int)
    machine Peer {
      config { peers: set<Node> }
      durable { count: int = 0  noted: int = 0  started: bool = false }
      state { fresh: int = 0 }
      on start { if started { ${body('send Data(hops: 1) to config.peers - { self }', 2)} }  started := true }
      on Go { ${body('', 2)}  for i in 1 .. 2 { send Data(hops: 0) to config.peers - { self } } }
      on Data(hops) from peer { fresh := fresh + 1  emit Seen(n: count)  ${body('', 2)}  if hops == 0 and fresh == 1 { send Data(hops: 1) to peer } }
      on Noted { noted := 100 * noted + count + 1 }
    }
    stack Peers = Peer
    monitor Application {
      state { seen: map<Node, list<int>> = { 1: [], 2: [] } }
      on Seen(n) at node { seen[node] := append(seen[node], n) }
    }
    model Pair { nodes 2 of Peers { peers: nodes } world { links datagram } }`
}

interface Letter {
  readonly from: number
  readonly to: number
  readonly message: Named
}

/** The real runtime with real files. One process is killed just before its nth hand-over or send, and started again. */
class Cluster {
  readonly seen = new Map<number, number[]>([1, 2].map(id => [id, []]))
  readonly #lives = new Map<number, { readonly life: Incarnation; readonly node: AppNode }>()
  readonly #model: Linked
  readonly #root: string
  readonly #r: Random
  readonly #victim: number
  #flight: Letter[] = []
  #effectsLeft: number
  #answersLeft: number
  #killed: 'not yet' | 'down' | 'restarted' = 'not yet'
  #lossesLeft = 1

  constructor(model: Linked, root: string, r: Random) {
    this.#model = model
    this.#root = root
    this.#r = r
    this.#victim = r.pick([1, 2, 2])
    this.#effectsLeft = r.between(0, 3)
    this.#answersLeft = r.between(0, 2)
  }

  /** Returns a condition on a model's state that describes how the run ended. */
  async run(): Promise<string> {
    for (const id of [1, 2]) this.#start(id, 'first')
    this.#lives.get(1)?.node.signal({ kind: 'Go' })
    do {
      await setImmediate()
      if (this.#killed === 'down' && (this.#flight.length === 0 || this.#r.chance(0.5))) this.#restart()
      else this.#deliverBurst()
      await setImmediate()
    } while (this.#flight.length > 0 || this.#killed === 'down')
    return [...this.#lives]
      .map(([id, { node }]) => {
        const { count, noted, fresh } = node.state('Peer') as unknown as Record<string, number>
        const state = `${id}.up and ${id}.count == ${count} and ${id}.noted == ${noted} and ${id}.fresh == ${fresh}`
        return `${state} and Application.seen[${id}] == [${this.seen.get(id)}]`
      })
      .join(' and ')
  }

  #start(id: number, folder: 'first' | 'second'): void {
    const survives = () => {
      if (id !== this.#victim || folder === 'second') return true
      if (this.#effectsLeft-- === 0) this.#kill()
      return this.#killed === 'not yet'
    }
    const send = (to: number, message: Named) => void (survives() && this.#flight.push({ from: id, to, message }))
    const app: App = node =>
      node.on('Seen', signal => {
        if (!survives()) return
        this.seen.get(id)?.push(signal.n as number)
        if (id === this.#victim && this.#answersLeft-- > 0) node.signal({ kind: 'Noted' })
      })
    const state = path.join(this.#root, folder)
    const life = new Incarnation(
      this.#model,
      nodeOf(this.#model, id),
      { send, close: async () => {} },
      { node: id, state },
    )
    this.#lives.set(id, { life, node: life.start(app) })
  }

  /** The next incarnation finds the disk as it is now. Nothing that the old one does from now on is seen. */
  #kill(): void {
    cpSync(path.join(this.#root, 'first'), path.join(this.#root, 'second'), { recursive: true })
    this.#killed = 'down'
  }

  #restart(): void {
    this.#killed = 'restarted'
    this.#start(this.#victim, 'second')
  }

  /** Several messages in one turn of the event loop, as one read of a socket brings them. */
  #deliverBurst(): void {
    for (const { from, to, message } of this.#flight.splice(0, this.#r.between(1, 3)))
      if (this.#lossesLeft > 0 && this.#r.chance(0.1)) this.#lossesLeft--
      else this.#lives.get(to)?.life.deliver(from, message)
  }
}

function isReachable(text: string, { seen }: Cluster, end: string, faults: string): boolean {
  const prefix = (id: number) =>
    `Application.seen[${id}] == take([${seen.get(id)?.concat(-1)}], size(Application.seen[${id}]))`
  const { findings } = explore(
    closedOf(`${text}
      model Observed of Pair {
        world { links datagram, lossy <= 1  ${faults}  operator Go at 1 <= 1  operator Noted <= 2 }
        monitors Application
        within observed: ${prefix(1)} and ${prefix(2)}
        always different: not (${end} and size(inFlight(Data)) == 0)
      }`),
  )
  return findings.some(one => one.property === 'different')
}

test('what an application sees of a killed node is a behaviour of the model with `kills`', async () => {
  let beyondCrashes = 0
  for (let i = 0; i < usually(25); i++) {
    const r = random(seed).fork(i)
    const text = protocol(r)
    const root = folderWith({ 'spec/pair.mu': text })
    const cluster = new Cluster(activate(await loadModel('Pair', { spec: path.join(root, 'spec') })), root, r)
    const end = await cluster.run()
    expect(isReachable(text, cluster, end, 'kills <= 1'), `${text}\n${end}`).toBe(true)
    if (beyondCrashes === 0 && !isReachable(text, cluster, end, 'crashes <= 1 restarts reboots <= 1 faults <= 4'))
      beyondCrashes++
  }
  // Otherwise the runs would not show what `kills` adds.
  expect(beyondCrashes).toBe(1)
})
