// The edits of one node, in the order of their arrival. Each takes two rounds of saves, so small ones that wait together become one.

import { routineSummary } from '../../../../gen/cluster/edits.ts'
import type { Element } from '../../../formats/cib/xml.ts'
import type { Failure } from '../../protocol/errors.ts'

export interface Queued {
  readonly summary: string
  readonly change: (root: Element) => Element | Failure
  /** It sets one value whatever the CIB has, so it may share an epoch with its neighbours in the queue. */
  readonly isShareable?: boolean
  /** Called if the change is refused before it is sent. */
  readonly onRefusal?: () => void
}

interface Waiting<Request, Result> extends PromiseWithResolvers<Result> {
  readonly request: Request
  readonly submitted: number
}

/** An edit blocks the event loop while it is applied. */
const mostShared = 100

/** `run` makes one edit, which has waited since `submitted`. The returned function queues one. */
export function editQueue<Request extends Queued, Result>(
  run: (request: Request, submitted: number) => Promise<Result>,
): (request: Request, submitted: number) => Promise<Result> {
  const waiting: Waiting<Request, Result>[] = []
  let queue: Promise<void> = Promise.resolve()

  async function runNext(): Promise<void> {
    const [first] = waiting
    if (!first) return
    const end = waiting.findIndex((one, i) => i === mostShared || (i > 0 && !mayShare(first.request, one.request)))
    const group = waiting.splice(0, end < 0 ? waiting.length : end)
    if (group.length > 1 && (await ranTogether(group, first))) return
    for (const one of group) await run(one.request, one.submitted).then(one.resolve, one.reject)
  }

  /** If one of the changes is wrong, nothing is sent, and each has to get an answer of its own. */
  async function ranTogether(
    group: readonly Waiting<Request, Result>[],
    first: Waiting<Request, Result>,
  ): Promise<boolean> {
    let isRefused = false
    const request: Request = {
      ...first.request,
      summary: [...new Set(group.map(one => one.request.summary))].join(', '),
      change: root =>
        group.reduce<Element | Failure>((now, one) => ('error' in now ? now : one.request.change(now)), root),
      onRefusal: () => (isRefused = true),
    }
    const result = await run(request, first.submitted).catch(() => undefined)
    if (isRefused || result === undefined) return false
    for (const one of group) one.resolve(result)
    return true
  }

  return (request, submitted) => {
    const one = { request, submitted, ...Promise.withResolvers<Result>() }
    waiting.push(one)
    queue = queue.then(runNext)
    return one.promise
  }
}

/** The history keeps the values of agents apart from other changes. */
function mayShare(a: Queued, b: Queued): boolean {
  return (
    a.isShareable === true &&
    b.isShareable === true &&
    (a.summary === routineSummary) === (b.summary === routineSummary)
  )
}
