type Task = () => void

/** After this many consecutive steps, inputs go first. An application that answers every signal would otherwise starve the network. */
const maxConsecutiveSteps = 16

/**
 * Keeps the effects of a running node in the order that `kills` models: the signals of a step reach the application, then its
 * messages leave, and only then is the next message or timer handled. Promises settle between any two signals, but the event
 * loop does not turn, so sockets are read no faster than steps are taken.
 */
export class EffectQueue {
  #effects: Task[] = []
  #done = 0
  readonly #inputs: Task[] = []
  /** The steps whose signals were queued since the queue was last empty. */
  #steps = 0
  #scheduled = false
  #yielding = false
  readonly #failed: (thrown: unknown) => void
  readonly #takeDeferred: () => boolean

  /** `failed` receives the errors of queued effects. `takeDeferred` handles one deferred message, and returns whether it could. */
  constructor(failed: (thrown: unknown) => void, takeDeferred: () => boolean = () => false) {
    this.#takeDeferred = takeDeferred
    this.#failed = failed
  }

  /** Queues the signals of one step. They are never delivered within the step, so that its caller can still subscribe to them. */
  handOver(signals: readonly Task[]): void {
    if (signals.length === 0) return
    for (const one of signals) this.#effects.push(one)
    this.#steps++
    this.#schedule()
  }

  send(task: Task): void {
    if (this.#done < this.#effects.length) this.#effects.push(task)
    else task()
  }

  /** Handles a message, a timer or a connection notice once the pending effects are done. */
  input(task: Task): void {
    if (this.#scheduled && !this.#yielding) this.#inputs.push(task)
    else {
      task()
      this.retry()
    }
  }

  /** Handles the deferred messages that a step has enabled. They wait for pending effects, but go before other inputs. */
  retry(): void {
    while (!this.#scheduled || this.#yielding) if (!this.#takeDeferred()) return
  }

  clear(): void {
    this.#effects = []
    this.#done = 0
    this.#inputs.length = 0
  }

  #schedule(): void {
    if (this.#scheduled) return
    this.#scheduled = true
    this.#afterPromises()
  }

  #afterPromises(): void {
    queueMicrotask(() => process.nextTick(() => this.#turn()))
  }

  #turn(): void {
    const effect = this.#effects[this.#done]
    if (effect && this.#steps > maxConsecutiveSteps) {
      this.#yield()
      return
    }
    if (effect) {
      this.#done++
      this.#perform(effect)
    } else {
      this.#effects = []
      this.#done = 0
      this.#steps = 0
      if (!this.#takeDeferred()) {
        const input = this.#inputs.shift()
        this.#scheduled = input !== undefined
        input?.()
      }
    }
    if (this.#scheduled) this.#afterPromises()
  }

  #perform(effect: Task): void {
    try {
      effect()
    } catch (error) {
      this.#failed(error)
    }
  }

  #yield(): void {
    this.#effects = this.#effects.slice(this.#done)
    this.#done = 0
    this.#yielding = true
    this.retry()
    for (const input of this.#inputs.splice(0)) this.input(input)
    setImmediate(() => {
      this.#yielding = false
      this.#steps = 0
      this.#turn()
    })
  }
}
