import { changedTo } from '../trace/events.ts'
import type { Event, Header } from '../trace/format.ts'
import type { Json } from '../trace/values.ts'
import { withoutCib } from '../trace/without-cib.ts'
import type { NodeSnapshot, Story, StoryStep } from './story.ts'

/** Converts ordered trace events to a `Story`, which is a space-time diagram. `headers` describe the process starts that recorded them. */
export function storyOfTrace(title: string, headers: readonly Header[], events: readonly Event[]): Story {
  const nodes = [...new Set(headers.map(one => one.node))].sort((a, b) => a - b)
  const indexOf = (id: number) => nodes.indexOf(id)
  const snapshots: NodeSnapshot[] = nodes.map(() => ({ up: false, phase: '', fields: {} }))
  /** The current field values of each node, in the trace's JSON encoding. */
  const values = nodes.map(() => new Map<string, Json>())
  /** The steps that sent each message in flight, keyed by sender, receiver and content. */
  const inFlight = new Map<string, number[]>()
  // This machine carries the controllers' messages. Their CIB texts are ciphertext or may contain passwords, so they are redacted.
  const hasCib = headers.some(({ machines }) => machines.some(one => one.name === 'ControllerWords'))
  const steps = events.map((recorded, i): StoryStep => {
    const event = hasCib ? withoutCib(recorded) : recorded
    const at = indexOf(event.node)
    const { input } = event
    const before = snapshots[at] as NodeSnapshot
    const after = snapshotAfter(before, event, values[at] as Map<string, Json>)
    snapshots[at] = after
    const takes = input.kind === 'message' ? takeMessage(inFlight, indexOf(input.from), at, input.message) : undefined
    const sends = event.effects.flatMap(effect =>
      effect.kind === 'send' ? effect.to.map(to => ({ to: indexOf(to), name: textOf(effect.message) })) : [],
    )
    for (const { to, name } of sends)
      inFlight.set(`${at} ${to} ${name}`, [...(inFlight.get(`${at} ${to} ${name}`) ?? []), i])
    return {
      kind: kindOf(event),
      at,
      text: `node ${event.node}: ${inputText(event)}`,
      time: event.time,
      event: event.index,
      changes: changesOf(before, after),
      sends,
      network: '',
      pictures: [{ node: at, ...after }],
      ...(takes && { takes }),
    }
  })
  return { title, nodes, steps, start: nodes.map(id => ({ up: ranBefore(id, events), phase: '', fields: {} })) }
}

/** Whether a node acts or is heard before its first recorded start. A restarted process may have replaced the earlier trace. */
function ranBefore(id: number, events: readonly Event[]): boolean {
  const first = events.find(({ node, input }) => node === id || (input.kind === 'message' && input.from === id))
  return first !== undefined && first.input.kind !== 'start'
}

const longestMessage = 120

function shortened(text: string): string {
  return text.length > longestMessage ? `${text.slice(0, longestMessage)}…` : text
}

function kindOf({ input }: Event): string {
  return {
    start: 'restart',
    message: 'deliver',
    timer: 'timer',
    signal: 'operator',
    configure: 'operator',
    stop: 'crash',
  }[input.kind]
}

function inputText({ input, effects }: Event): string {
  const out = effects.flatMap(one => (one.kind === 'emit' ? [`, emits ${textOf(one.signal)}`] : [])).join('')
  switch (input.kind) {
    case 'message':
      return `receives ${shortened(textOf(input.message))} from ${input.from}${out}`
    case 'timer':
      return `${name(input.timer)}${out}`
    case 'configure':
      return `reconfigures ${input.machine}${out}`
    case 'signal':
      return `${textOf(input.signal)}${out}`
    default:
      return `${input.kind === 'start' ? 'starts' : 'stops'}${out}`
  }
}

/** Matches a received message with the oldest send of equal content that is in flight. `sent` is -1 if the events have no such send. */
function takeMessage(inFlight: Map<string, number[]>, from: number, to: number, message: unknown): StoryStep['takes'] {
  const text = textOf(message)
  const known = inFlight.get(`${from} ${to} ${text}`) ?? []
  return { sent: known.shift() ?? -1, from, to, name: text }
}

/** Applies an event's recorded changes, which may be deltas of maps and lists, to `values`, and returns the node's new snapshot. */
function snapshotAfter(before: NodeSnapshot, { input, changed }: Event, values: Map<string, Json>): NodeSnapshot {
  if (input.kind === 'start') values.clear()
  const fields: Record<string, string> = { ...(input.kind === 'start' ? {} : before.fields) }
  let { phase } = before
  for (const [field, value] of Object.entries(changed ?? {}))
    if (/(^|\.)phase$/.test(field)) phase = String(value)
    else {
      const now = changedTo(values.get(field), value)
      values.set(field, now)
      fields[field] = textOf(now)
    }
  return { up: input.kind !== 'stop', phase, fields }
}

function changesOf(before: NodeSnapshot, after: NodeSnapshot): string[] {
  const names = [...new Set([...Object.keys(before.fields), ...Object.keys(after.fields)])]
  const fields = names.flatMap(one => {
    const [was, is] = [before.fields[one], after.fields[one]]
    return was === is ? [] : [`${one}: ${was ?? '–'} → ${is ?? '–'}`]
  })
  return before.phase === after.phase ? fields : [`phase: ${before.phase || '–'} → ${after.phase}`, ...fields]
}

function name(value: unknown): string {
  return (value as { kind?: string }).kind ?? textOf(value)
}

/** Formats a trace value roughly in the syntax of the spec language. */
function textOf(value: unknown): string {
  if (value === null || value === undefined) return 'None'
  if (Array.isArray(value)) return `[${value.map(textOf).join(', ')}]`
  if (typeof value !== 'object') return String(value)
  const { kind, ...fields } = value as Record<string, unknown>
  const inner = Object.entries(fields).map(([field, one]) => `${field}: ${textOf(one)}`)
  if (typeof kind !== 'string') return `(${inner.join(', ')})`
  return inner.length === 0 ? kind : `${kind}(${inner.join(', ')})`
}
