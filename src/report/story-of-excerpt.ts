import type { Named, NodeId } from '../core/machine.ts'
import { nameIn, stateShape } from '../core/source-names.ts'
import type { NodeState } from '../core/stack.ts'
import { same } from '../core/value.ts'
import type { Step } from '../history/step.ts'
import { type Excerpted, phaseOf } from './excerpt.ts'
import type { Story, StoryStep } from './story.ts'
import { namedText, type Printing, valueText } from './value-text.ts'

/** A moment at which the drawing of a node breaks off. Unless the node `isDown`, it may have kept running. */
export interface Mark {
  readonly node: NodeId
  readonly time: number
  readonly text: string
  readonly isDown: boolean
  /** The number of the event, if the checker has rejected it. It stands for a step that could not be replayed. */
  readonly event?: number
}

export interface Setting {
  readonly title: string
  readonly marks: readonly Mark[]
  /** Whether a message that no trace shows as received was lost, rather than unrecorded. */
  readonly isLost: (to: NodeId, sentAt: number) => boolean
  /** Without it, nodes have their ids. */
  readonly nameOf?: ((node: NodeId) => string) | undefined
}

/** The fields of a node as its latest picture has them. */
interface Pictured {
  readonly stretch: object
  readonly state: NodeState
  readonly texts: Map<string, string>
}

const longestText = 400

/** Converts the steps of an excerpt to a `Story` that stays small: a picture has only the fields that changed, and long values are cut. */
export function storyOfExcerpt(kept: readonly Excerpted[], setting: Setting): Story {
  const { title, isLost, nameOf = id => `node ${id}` } = setting
  const nodes = [...new Set(kept.map(one => one.step.node.self))].sort((a, b) => a - b)
  const stacks = new Set(kept.map(one => one.step.node.stack))
  const machines = [...stacks].flatMap(one => one.machines)
  const hidesCib = machines.some(one => /^(?:ControllerWords|RemoteExecutor)$/.test(one.name))
  const printing: Printing = { machines, hidesCib }
  const print = (value: Named): string => namedText(value, printing, longestText)
  const isReplayed = (mark: Mark): boolean =>
    kept.some(
      ({ step }) => step.node.self === mark.node && step.index === mark.event && Math.abs(step.time - mark.time) < 1000,
    )
  const marks = setting.marks.filter(
    one =>
      nodes.includes(one.node) &&
      one.time >= (kept[0]?.step.time ?? 0) &&
      (one.event === undefined || !isReplayed(one)),
  )
  const pending = marks.sort((a, b) => b.time - a.time)
  const [steps, rows, pictured] = [
    [] as StoryStep[],
    new Map<Excerpted | undefined, number>(),
    new Map<NodeId, Pictured>(),
  ]
  const row = (node: NodeId, time: number, kind: string, text: string, more: Partial<StoryStep>): void => {
    const line = `${clockOf(time)} ${nameOf(node)}: ${text}`
    steps.push({
      kind,
      at: nodes.indexOf(node),
      text: line,
      time,
      changes: [],
      sends: [],
      pictures: [],
      network: '',
      ...more,
    })
  }
  function markBefore(time: number): void {
    for (let mark = pending.at(-1); mark && mark.time < time; mark = pending.at(-1)) {
      pending.pop()
      const picture = {
        node: nodes.indexOf(mark.node),
        up: false,
        unknown: !mark.isDown,
        phase: '',
        fields: {},
        partial: true,
      }
      row(mark.node, mark.time, mark.isDown ? 'crash' : 'gap', mark.text, {
        pictures: [picture],
        ...(mark.event !== undefined && { event: mark.event }),
      })
      pictured.delete(mark.node)
    }
  }
  for (const one of kept) {
    const { step, sender, missed = [] } = one
    const { node, time, input, result } = step
    markBefore(time)
    const [at, sent] = [nodes.indexOf(node.self), rows.get(sender)]
    const sends = (result?.effects ?? []).flatMap(({ effect }) => {
      if (effect.kind !== 'send') return []
      const name = print(effect.message)
      return effect.to.items.flatMap(to => (nodes.includes(to) ? { to: nodes.indexOf(to), name } : []))
    })
    const takes = input?.kind === 'message' &&
      sent !== undefined && { sent, from: nodes.indexOf(input.from), to: at, name: print(input.message) }
    rows.set(one, steps.length)
    const text = textOf(step, printing, setting.nameOf ?? String)
    row(node.self, time, kindOf(step), text, {
      event: step.index,
      sends,
      ...pictureOf(step, at, pictured, printing),
      ...(takes && { takes }),
    })
    for (const { to, message } of missed.filter(({ to }) => nodes.includes(to) && isLost(to, time))) {
      const lost = { sent: rows.get(one) ?? -1, from: at, to: nodes.indexOf(to), name: print(message) }
      row(node.self, time, 'lose', `${nameIn(machines, message)} to ${nameOf(to)} is lost`, { takes: lost })
    }
  }
  markBefore(Number.POSITIVE_INFINITY)
  const start = nodes.map(id => {
    // A node may be heard before its first recorded start, if the restarted process has replaced the earlier trace.
    const first = kept.find(
      ({ step: { node, input } }) => node.self === id || (input?.kind === 'message' && input.from === id),
    )
    const up = first?.step.input?.kind !== 'start'
    return { up, phase: '', fields: {} }
  })
  return { title, nodes, steps, start, ...(setting.nameOf && { names: nodes.map(nameOf) }) }
}

function pictureOf(
  step: Step,
  at: number,
  pictured: Map<NodeId, Pictured>,
  printing: Printing,
): Pick<StoryStep, 'pictures' | 'changes'> {
  const { node, stretch, result, isStop } = step
  if (!result)
    return { changes: [], pictures: isStop ? [{ node: at, up: false, phase: '', fields: {}, partial: true }] : [] }
  const last = pictured.get(node.self)?.stretch === stretch ? pictured.get(node.self) : undefined
  const texts = last?.texts ?? new Map<string, string>()
  const [fields, changes] = [{} as Record<string, string>, [] as string[]]
  for (const [i, machine] of node.stack.machines.entries()) {
    const [now, then, before] = [result.state, last?.state, step.before].map(
      one => one?.[i] as Record<string, unknown> | undefined,
    )
    for (const [name, value] of now === then ? [] : Object.entries(now ?? {})) {
      if (then && then[name] === value) continue
      const field = stateShape(machine).fields.find(one => one.name === name)
      const label = `${machine.name}.${field?.source ?? name}`
      const text = valueText(value, printing, longestText, field)
      if (texts.get(label) === text) continue
      // Steps that are left out have changed fields too, and those are no changes of this one.
      if (last && before && !same(before[name], value))
        changes.push(
          `${label}: ${then?.[name] === before[name] ? texts.get(label) : valueText(before[name], printing, longestText, field)} → ${text}`,
        )
      texts.set(label, text)
      fields[label] = text
    }
  }
  pictured.set(node.self, { stretch, state: result.state, texts })
  // The lowest machine that has phases colours the lane.
  const lowest = node.stack.machines.findIndex((_, i) => phaseOf(result.state, i) !== undefined)
  const phase = phaseOf(result.state, lowest) ?? ''
  return { changes, pictures: [{ node: at, up: true, phase, fields, partial: last !== undefined }] }
}

function kindOf({ input, isStop }: Step): string {
  if (isStop) return 'crash'
  return { start: 'restart', message: 'deliver', timer: 'timer', signal: 'operator' }[input?.kind ?? 'signal']
}

/** The text of a row has only names, and the operation of a job, so that it fits. */
function textOf({ input, result, isStop }: Step, printing: Printing, nameOf: (node: NodeId) => string): string {
  if (!input) return isStop ? 'stops' : 'is reconfigured'
  const emitted = (result?.effects ?? []).flatMap(({ effect }) =>
    effect.kind === 'emit' ? briefly(effect.signal, printing) : [],
  )
  const more = emitted.length > 4 ? `, and ${emitted.length - 4} more` : ''
  const out = `${emitted
    .slice(0, 4)
    .map(one => `, emits ${one}`)
    .join('')}${more}`
  if (input.kind === 'start') return `starts${out}`
  if (input.kind === 'message')
    return `receives ${nameIn(printing.machines, input.message)} from ${nameOf(input.from)}${out}`
  return briefly(input.kind === 'timer' ? input.timer : input.signal, printing) + out
}

function briefly(signal: Named, printing: Printing): string {
  const { job, ending } = signal as { job?: Record<string, unknown> | null; ending?: { code?: number } | null }
  if (job?.task === undefined) {
    const whole = namedText(signal, printing, 60)
    return whole.endsWith('…') ? nameIn(printing.machines, signal) : whole
  }
  const subject = valueText(`${job.task} of ${job.name}${job.number === null ? '' : `:${job.number}`}`, printing, 120)
  return `${nameIn(printing.machines, signal)}(${subject}${ending ? `, code ${ending.code}` : ''})`
}

const clockOf = (time: number): string => new Date(time % 86_400_000).toISOString().slice(11)
