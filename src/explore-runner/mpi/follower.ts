import { setImmediate, setTimeout } from 'node:timers/promises'
import { endAll, interrupted, isEnding } from '../drive.ts'
import type { Mailbox } from './mailbox.ts'
import { type AnyTask, type Order, pollEvery, type RankContext, type Reply, type Work } from './task.ts'

/** The main loop of every rank except rank 0: it executes the orders of rank 0 until it receives `end`. */
export async function follow(
  mailbox: Mailbox<Reply, Order>,
  tasks: readonly AnyTask[],
  context: RankContext,
): Promise<void> {
  const orders: Order[] = []
  let stop: Extract<Order, { kind: 'stop' }> | undefined
  const poll = () => {
    for (const { message } of mailbox.take()) {
      if (message.kind === 'task') stop = undefined
      if (message.kind === 'stop') stop = message
      else orders.push(message)
      if (stop?.why === interrupted) endAll()
    }
  }
  const timer = setInterval(poll, 10 * pollEvery).unref()
  let work: Work<never, unknown> | undefined
  for (let order: Order | undefined; order?.kind !== 'end'; poll(), order = orders.shift()) {
    if (order?.kind === 'task') {
      const { name, setup } = order
      work = await (tasks.find(one => one.name === name) as AnyTask).prepare(setup as never, context)
    } else if (order?.kind === 'job') {
      const { index, job } = order
      const ended = () => (isEnding() ? interrupted : stop !== undefined && (index ?? 0) > stop.after && stop.why)
      const done = index !== undefined && ended() ? {} : { result: await work?.(job as never, ended) }
      if (index !== undefined) mailbox.send(0, { index, ...done, ending: isEnding() })
    }
    await (order ? setImmediate() : setTimeout(pollEvery))
  }
  clearInterval(timer)
}
