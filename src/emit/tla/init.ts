import type { MachineState } from '../../core/machine.ts'
import type { RecordShape } from '../../core/shape.ts'
import type { TMachine } from '../../lang/typed.ts'
import { chosenInit } from './initially.ts'
import type { Beginning, Features, ModelInstance } from './instance.ts'
import type { Module } from './module.ts'
import { monitorConfig } from './monitors.ts'
import { oneLine } from './nodes.ts'
import { stateCode } from './states.ts'
import { valueCode } from './values.ts'

/** `Init` for a model with `begins`: the precomputed global state, written out as literals. */
function initFromState(instance: ModelInstance, features: Features, module: Module, down: boolean): string {
  const { nodes, monitors, model, beginning } = instance
  const { states, mail, monitors: monitorStates } = beginning as Beginning
  const machineOf = (name: string) =>
    [...model.groups.flatMap(group => group.stack.machines), ...model.monitors].find(
      one => one.name === name,
    ) as TMachine
  const state = (name: string, of: MachineState) => oneLine(stateCode(of, machineOf(name), module))
  const whole = nodes.map(({ self, stack }, i) => {
    const parts = stack.machines.map((one, m) => `${one.name} |-> ${state(one.name, states[i]?.[m] as MachineState)}`)
    return `${self} :> [${parts.join(',\n            ')}]`
  })
  const shapes = model.groups.flatMap(group => group.stack.machines).flatMap(one => one.sends)
  const messages = mail.map(({ from, to, message }) => {
    const shape = shapes.find(one => one.name === message.kind) as RecordShape
    return `[from |-> ${from}, to |-> ${to}, message |-> ${oneLine(valueCode(shape, message, module))}]`
  })
  const monitorFields = monitors.map(
    ({ machine }, i) => `${machine.name} |-> ${state(machine.name, monitorStates[i] as MachineState)}`,
  )
  return [
    ...(features.links ? [handedOver] : []),
    'Init ==',
    ...[
      ...worldLines(features, down),
      `node = (${whole.join(' @@\n          ')})`,
      ...(features.links ? [`inbox = HandedOver(<<${messages.join(',\n    ')}>>)`] : []),
      ...(features.monitors ? [`monitor = [${monitorFields.join(', ')}]`, 'failed = {}'] : []),
    ].map(one => `  /\\ ${one}`),
  ].join('\n')
}

const handedOver = `\\* The messages in flight after sending these, in order.
RECURSIVE HandedOver(_)
HandedOver(letters) ==
  IF letters = <<>> THEN [n \\in Nodes |-> NoMail]
  ELSE LET last == letters[Len(letters)]
       IN Posted(HandedOver(SubSeq(letters, 1, Len(letters) - 1)), Nodes, last.from,
                 <<[to |-> {last.to}, message |-> last.message]>>)
`

/** The conjuncts of `Init` for the variables `up`, `parts`, `cuts`, `paused` and `left`. */
function worldLines(features: Features, down: boolean): string[] {
  const budgets = [...features.budgets].map(([name, most]) => `${name} |-> ${most}`).join(', ')
  return [
    ...(features.downs ? [`up = [n \\in Nodes |-> ${down ? 'FALSE' : 'TRUE'}]`] : []),
    ...(features.parts ? ['parts = {Nodes}'] : []),
    ...(features.cuts ? ['cuts = {}'] : []),
    ...(features.pauses ? ['paused = {}'] : []),
    ...(features.budgets.size > 0 ? [`left = [${budgets}]`] : []),
  ]
}

/** `Init`: all nodes have started, in id order, and their messages are in flight. With views and restarts, all nodes are down instead. */
export function init(instance: ModelInstance, features: Features, module: Module): string {
  const { model, nodes, monitors: monitorInstances } = instance
  const down = features.views && model.world.faults.restarts > 0
  if (instance.beginning) return initFromState(instance, features, module, down)
  const ids = `<<${nodes.map(one => one.self).join(', ')}>>`
  const monitors = monitorInstances.map(one => {
    const { name } = one.machine
    return `${name} |-> ${name}_First([self |-> 0, config |-> ${monitorConfig(one, module)}])`
  })
  const lines = worldLines(features, down)
  const started = '[n \\in Nodes |-> Starting(n, Firsts[n])]'
  const whole = features.views && !down
  const q = whole
    ? 'Installed([node |-> [n \\in Nodes |-> started[n].state], queue |-> <<>>, heard |-> <<>>], Nodes)'
    : ''
  if (instance.initially)
    return [
      ...(features.links ? [postedAll] : []),
      ...(features.monitors ? [saidAll] : []),
      chosenInit(instance, features, module, { started, ids, monitors, lines }),
    ].join('\n')
  const states = down ? ['node = Firsts'] : whole ? ['node = q.node'] : ['node = [n \\in Nodes |-> started[n].state]']
  const mail = features.links ? [`inbox = PostedAll(started, ${ids})`] : []
  const signals = down ? '<<>>' : `SaidAll(started, ${ids})${whole ? ' \\o q.heard' : ''}`
  const monitorLines = features.monitors
    ? [
        `LET m == Listened([state |-> [${monitors.join(', ')}], failed |-> {}], ${signals}) IN monitor = m.state /\\ failed = m.failed`,
      ]
    : []
  return [
    ...(mail.length > 0 ? [postedAll] : []),
    ...(features.monitors && !down ? [saidAll] : []),
    'Init ==',
    ...(down ? [] : [`  LET started == ${started}${whole ? `\n      q == ${q}` : ''} IN`]),
    ...[...lines, ...states, ...mail, ...monitorLines].map(one => `  /\\ ${one}`),
  ].join('\n')
}

const postedAll = `RECURSIVE PostedAll(_, _)
PostedAll(started, ids) ==
  IF ids = <<>> THEN [n \\in Nodes |-> NoMail]
  ELSE LET last == ids[Len(ids)]
       IN Posted(PostedAll(started, SubSeq(ids, 1, Len(ids) - 1)), Nodes, last, started[last].sent)
`
const saidAll = `RECURSIVE SaidAll(_, _)
SaidAll(started, ids) ==
  IF ids = <<>> THEN <<>> ELSE Said(Head(ids), started[Head(ids)].said) \\o SaidAll(started, Tail(ids))
`
