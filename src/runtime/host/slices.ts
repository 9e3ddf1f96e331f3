/** The length of a time slice, in milliseconds. Work for satellites and clients then yields to the ring's sockets and timers. */
const sliceMs = 2
/** One in this many slices serves `traffic` first, so that adoptions do not starve established connections. */
const fairness = 8

type Task = () => void

/** Satellites without a parent are served first. Meanwhile messages for the others accumulate, and are then written in batches. */
export type Urgency = 'adoption' | 'traffic'

class Queue {
  #tasks: Task[] = []
  #next = 0

  get empty(): boolean {
    return this.#next === this.#tasks.length
  }

  add(task: Task): void {
    this.#tasks.push(task)
  }

  take(): Task | undefined {
    if (this.empty) return undefined
    const task = this.#tasks[this.#next++]
    if (2 * this.#next >= this.#tasks.length) [this.#tasks, this.#next] = [this.#tasks.slice(this.#next), 0]
    return task
  }
}

/** The queues are global, because the process has one event loop. */
const queues: Readonly<Record<Urgency, Queue>> = { adoption: new Queue(), traffic: new Queue() }
let scheduled = false
let slices = 0
let deadline = 0
/** The deadline for work that runs immediately, in this turn of the event loop. */
let turnDeadline: number | undefined

/** Queues a task behind others of its urgency. The event loop runs between slices, so that many tasks do not delay the token. */
export function inSlice(task: Task, urgency: Urgency = 'traffic'): void {
  queues[urgency].add(task)
  if (scheduled) return
  scheduled = true
  setImmediate(runSlice)
}

/** Whether the running task should queue the rest of its work. */
export function sliceIsOver(): boolean {
  return performance.now() >= deadline
}

/** Whether work may be done at once, rather than by `inSlice`. All callers share one slice in each turn of the event loop. */
export function turnHasTime(): boolean {
  if (turnDeadline !== undefined) return performance.now() < turnDeadline
  turnDeadline = performance.now() + sliceMs
  setImmediate(() => (turnDeadline = undefined))
  return true
}

/** `inSlice` for a handshake, which is asynchronous code. At most eight continuations follow one slice. */
export function nextSlice(): Promise<void> {
  return new Promise(resolve =>
    inSlice(() => {
      resolve()
      // The continuation runs after the slice, so an estimate of its cost is charged now.
      deadline -= sliceMs / 8
    }, 'adoption'),
  )
}

function runSlice(): void {
  const { adoption, traffic } = queues
  const [first, second] = ++slices % fairness === 0 ? [traffic, adoption] : [adoption, traffic]
  deadline = performance.now() + sliceMs
  try {
    do (first.take() ?? second.take())?.()
    while (!(first.empty && second.empty) && !sliceIsOver())
  } finally {
    scheduled = !(first.empty && second.empty)
    if (scheduled) setImmediate(runSlice)
  }
}
