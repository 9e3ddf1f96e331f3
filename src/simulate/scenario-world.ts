import type { Named, NodeId } from '../core/machine.ts'
import type { NodeStep } from '../core/stack.ts'
import type { ClosedModel } from '../explore/model/closed.ts'
import type { Transmission } from './fault.ts'
import { Links } from './model/links.ts'
import { PropertyChecker } from './model/property-checker.ts'
import { createSim, type Sim, type SimOptions } from './sim.ts'

/** The seed is fixed, so ranged timers always draw the same delays. */
const seed = 1
const latency = 1
/** With this many messages in flight for each node, further ones are lost. Messages that multiply would otherwise fill the memory. */
const capacity = 1000

/** The nodes of a scenario on the links of their model, with its monitors and invariants. */
export class ScenarioWorld {
  readonly sim: Sim
  readonly links: Links
  readonly checker: PropertyChecker
  /** The next message that fits is lost. */
  toLose: ((one: Transmission) => boolean) | undefined
  /** A message has arrived that no node has sent. */
  forged = false
  readonly #model: ClosedModel
  #started = false

  constructor(model: ClosedModel, observe: (step: NodeStep) => void, record: SimOptions['record']) {
    const { world, nodes } = model
    this.#model = model
    this.sim = createSim({
      nodes,
      seed,
      linkRules: world,
      world: world.views ? { kind: 'views', signals: world.views } : { kind: 'carried', send: this.#send.bind(this) },
      ...(world.gone && { gone: world.gone.name }),
      ...(record && { record }),
      observe: (node, step) => {
        this.checker.step(node, step)
        observe(step)
      },
      onDown: node => {
        this.links.down(node, true)
        this.checker.crash(node)
      },
    })
    this.checker = new PropertyChecker(model, this.sim)
    this.links = new Links(
      model,
      this.sim,
      one => {
        if (!this.toLose?.(one)) return undefined
        this.toLose = undefined
        return { ...one, kind: 'lose' }
      },
      latency,
    )
    if (!(world.views && world.faults.restarts > 0)) for (const { self } of nodes) this.sim.start(self)
    this.#started = true
    this.checker.check()
  }

  /** Lets time pass, at most until `done`, and checks the state after each event. */
  run(ms: number, done: () => boolean = () => false): void {
    const { clock, halted } = this.sim
    clock.run(clock.now() + ms, () => {
      this.checker.check()
      return halted() !== undefined || done()
    })
  }

  reconnect(change: () => void): void {
    change()
    this.links.reconnected()
    this.sim.reconnected()
  }

  #send(from: NodeId, to: NodeId, message: Named): void {
    const { world, nodes } = this.#model
    if (world.transport === 'stream' && this.#started && !this.sim.up(to)) return
    if (this.links.inFlight.size < capacity * nodes.length) this.links.send(from, to, message)
  }
}
