import type { Event } from '../../../src/trace/format.ts'
import { type LineLocation, problemAt } from '../../../src/trace/read.ts'
import { type Json, show } from '../../../src/trace/values.ts'
import { senderOf } from '../../../src/trace/written.ts'
import type { ReplayFailure } from './incarnation.ts'
import type { Rejection } from './judgement.ts'

export type Refusal = Omit<ReplayFailure, 'ok'> &
  Pick<Rejection, 'rule'> & { readonly site?: Rejection['site'] | undefined }

export function rejectionOf(
  { event, at }: { readonly event: Event; readonly at: LineLocation },
  incarnation: number,
  refused: Refusal,
): Rejection {
  const { rule, site = refused.explanation?.site } = refused
  return {
    file: at.file,
    line: at.line,
    column: problemAt(at, 'TR003', refused.path, '').span.column,
    node: event.node,
    incarnation,
    index: event.index,
    time: event.time,
    input: describeInput(event),
    why: refused.why,
    ...(rule && { rule }),
    ...(site && { site }),
    ...(refused.expected !== undefined && { expected: refused.expected }),
    ...(refused.found !== undefined && { found: refused.found }),
    way: refused.explanation?.way ?? [],
  }
}

function describeInput({ input }: Event): string {
  const kind = (json: Json) =>
    typeof json === 'object' && json !== null && 'kind' in json ? String(json.kind) : show(json)
  switch (input.kind) {
    case 'start':
      return input.kept ? 'start, with persistent state' : 'start'
    case 'stop':
      return 'stop'
    case 'configure':
      return `reconfiguration of ${input.machine}`
    case 'message':
      return `${kind(input.message)} from ${input.from}`
    case 'signal':
      return `the signal ${kind(input.signal)}`
    case 'timer':
      return `the timer ${kind(input.timer)} of ${input.machine}`
  }
}

/** Why a message cannot arrive, although its sender's trace is complete. */
export function whyStuck(event: Event, wasSent: boolean): Refusal {
  const why = wasSent
    ? `this message of node ${senderOf(event)} arrives twice or out of order, on an ordered link`
    : `node ${senderOf(event)} has sent no such message to node ${event.node}`
  return { why, rule: 'received', path: ['input', 'message'] }
}

export function whyGap(event: Event): Refusal {
  const why = `this is not the next message that node ${senderOf(event)} has sent on its connection`
  return { why, rule: 'received', path: ['input', 'message'] }
}
