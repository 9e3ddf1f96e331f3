import type { Input } from '../../core/machine.ts'
import { stateShape } from '../../core/source-names.ts'
import { writeDuration } from '../../lang/literals.ts'
import type { ClosedAct, ClosedModel } from '../model/closed.ts'
import { difference, showIn } from '../model/difference.ts'
import type { Clock } from '../state/clock.ts'
import type { Locals } from '../state/locals.ts'
import type { Parts } from '../state/parts.ts'
import { actionKinds } from '../world/actions.ts'
import { chosenBy } from '../world/initial.ts'
import type { Taken } from '../world/taken.ts'
import { advancesOf } from '../world/ticks.ts'

/** Describes an action for a counterexample. */
export function textOf(parts: Parts, before: Int32Array, taken: Taken): string {
  return `${actionText(parts, before, taken)}${taken.chosen === undefined ? '' : `, choosing ${taken.chosen}`}`
}

function actionText(parts: Parts, before: Int32Array, { kind, node, arg, next }: Taken): string {
  const { nodes, operators } = parts.model
  const { kills } = parts.model.world
  const id = nodes[node]?.self ?? node + 1
  const input = () => inputText(parts.model, node, (parts.locals[node] as Locals).inputs.at(arg).input)
  const into = entering(parts, before, next, node)
  const link = () => `link ${nodes[Math.floor(arg / nodes.length)]?.self} → ${nodes[arg % nodes.length]?.self}`
  switch (actionKinds[kind]) {
    case 'deliver':
      return `node ${id}: receives ${input()}${into}`
    case 'deliverAndKeep':
      return `node ${id}: receives ${input()}, which the network will deliver again${into}`
    case 'lose':
      return `${input()} to ${id} is lost`
    case 'timer':
      return `node ${id}: ${input()}${into}`
    case 'operator':
      return `node ${id}: ${operators[arg] ? inputText(parts.model, node, operators[arg].input) : '?'}${into}`
    case 'crash':
      return `node ${id} ${kills ? 'is killed' : 'crashes'}`
    case 'drop':
      return `${input()} to ${id} is lost, since one end is down`
    case 'leave':
      return `node ${id} shuts down as announced`
    case 'crashWithin':
      if (kills) return `node ${id} is killed while handling ${input()}, after saving the step`
      return `node ${id} crashes while handling ${input()}: stored state survives, unsent messages are lost`
    case 'restart':
      return `node ${id} starts${into}`
    case 'reboot':
      return `node ${id} crashes and restarts${into}`
    case 'split':
      return `the network splits into ${blocksText(nodes, parts.world.at(next[parts.surroundingsAt] as number).blocks)}`
    case 'heal':
      return 'the network heals'
    case 'cut':
      return `${link()} is cut`
    case 'pause':
      return `node ${id} pauses`
    case 'resume':
      return `node ${id} resumes`
    case 'mend':
      return `${link()} is restored`
    case 'scheduled': {
      const act = parts.model.schedule[arg]
      return act ? `as scheduled, ${actText(parts.model, act)}${act.kind === 'run' ? into : ''}` : '?'
    }
    case 'complete': {
      const ring = parts.world.at(before[parts.surroundingsAt] as number).open[arg]
      return `the ring {${ring?.members.map(one => nodes[one]?.self).join(', ')}} delivers all messages`
    }
    case 'initial': {
      if (!parts.model.initial) return 'all nodes start'
      const chosen = chosenBy(parts.model.initial, arg)
      return `initially ${chosen.map(one => `${inputText(parts.model, one.node, one.input)} at ${nodes[one.node]?.self}`).join(', ')}`
    }
    case 'tick':
      return tickText(parts, before, arg)
    default:
      return '?'
  }
}

/** Describes an action of the schedule. */
export function actText(model: ClosedModel, act: ClosedAct): string {
  const { nodes } = model
  const id = (node: number) => nodes[node]?.self
  switch (act.kind) {
    case 'heal':
      return 'the network heals'
    case 'split':
      return `the network splits into ${blocksText(nodes, act.blocks)}`
    case 'cut':
      return `link ${id(act.from)} → ${id(act.to)} is cut`
    case 'mend':
      return `link ${id(act.from)} → ${id(act.to)} is restored`
    case 'crash':
      return `node ${id(act.node)} crashes`
    case 'restart':
      return `node ${id(act.node)} starts`
    case 'pause':
      return `node ${id(act.node)} is paused`
    case 'resume':
      return `node ${id(act.node)} resumes`
    case 'run':
      return `node ${id(act.node)}: ${inputText(model, act.node, act.input)}`
  }
}

/** `1s passes; the clock of node 2 gains 100ms`. */
function tickText(parts: Parts, before: Int32Array, combination: number): string {
  const clock = parts.clock as Clock
  const off = advancesOf(parts, before, combination).flatMap((advance, node) => {
    const gain = advance === 0 ? 0 : clock.gain(advance)
    if (gain === 0) return []
    return [
      `the clock of node ${parts.model.nodes[node]?.self} ${gain > 0 ? 'gains' : 'loses'} ${time(Math.abs(gain))}`,
    ]
  })
  return [`${time(clock.tick)} passes`, ...off].join('; ')
}

/** Formats a duration as the language does, or in decimals if it is not a whole number of milliseconds. */
function time(ms: number): string {
  return Number.isInteger(ms) ? writeDuration(ms) : `${Number(ms.toPrecision(3))}ms`
}

/** Lists the changes between two states by node and field. For a node that went down, only durable fields can appear. */
export function changesOf(parts: Parts, before: Int32Array, after: Int32Array): string[] {
  const found: string[] = []
  for (const [i, locals] of parts.locals.entries()) {
    if (before[i] === after[i]) continue
    const is = locals.states.at(after[i] as number)
    const was = locals.states.at(is.up ? (before[i] as number) : locals.crashed(before[i] as number))
    const { machines } = locals.node.stack
    for (const [m, machine] of machines.entries()) {
      const prefix = `node ${locals.node.self} ${machines.length > 1 ? `${machine.name}.` : ''}`
      found.push(...difference(was.state[m], is.state[m], '', stateShape(machine)).map(text => `${prefix}${text}`))
    }
  }
  const [was, is] = [before, after].map(state => parts.monitors.at(state[parts.monitorAt] as number))
  for (const [m, { machine }] of parts.model.monitors.entries())
    found.push(...difference(was?.[m], is?.[m], '', stateShape(machine)).map(text => `${machine.name}.${text}`))
  return found
}

/** `tokenLost` reads "token lost". */
function spaced(name: string): string {
  return name.replace(/([a-z0-9])([A-Z])/g, '$1 $2').toLowerCase()
}

function inputText({ nodes }: ClosedModel, node: number, input: Input): string {
  const machines = nodes[node]?.stack.machines ?? []
  switch (input.kind) {
    case 'start':
      return 'its start'
    case 'message':
      return `${showIn(machines, input.message)} from ${input.from}`
    case 'signal':
      return showIn(machines, input.signal)
    case 'timer':
      return showIn(machines, input.timer).replace(/^\w+/, spaced)
  }
}

function blocksText(nodes: ClosedModel['nodes'], blocks: readonly number[]): string {
  const members = (block: number) => blocks.flatMap((of, i) => (of === block ? [nodes[i]?.self] : []))
  return [...new Set(blocks)].map(block => `{${members(block).join(', ')}}`).join(' and ')
}

function entering(parts: Parts, before: Int32Array, after: Int32Array, node: number): string {
  const locals = parts.locals[node] as Locals
  const [was, is] = [before, after].map(state => locals.states.at(state[node] as number))
  const { machines } = locals.node.stack
  const texts = machines.flatMap((machine, i) => {
    const phase = is?.state[i]?.phase
    if (phase === undefined || (was?.up && phase === was.state[i]?.phase)) return []
    return [machines.length > 1 ? `${machine.name} ${phase}` : phase]
  })
  return texts.length === 0 ? '' : `, entering ${texts.join(', ')}`
}
