import type { AnyMachine, NodeId } from '../../core/machine.ts'
import type { NodeState } from '../../core/stack.ts'
import type { List, SortedMap, SortedSet, Value } from '../../core/value.ts'
import { environment } from '../../explore/model/close.ts'
import type { ClosedModel } from '../../explore/model/closed.ts'
import { show } from '../../explore/model/difference.ts'
import type { ConcreteTrace } from '../../explore/orbits/counterexample.ts'
import type { Parts } from '../../explore/state/parts.ts'
import { viewOf } from '../../explore/state/property-evaluator.ts'
import { actionKinds, Space } from '../../explore/world/space.ts'
import type { Taken } from '../../explore/world/taken.ts'
import { evaluate } from '../../lang/interpret/evaluate.ts'
import type { TExpr, TProgram } from '../../lang/typed.ts'
import type { NodeStatus, ScheduleStep } from './finding.ts'

/** Describes each step of a trace, using the configuration's node ids. */
export function scheduleOf(
  { parts, first, steps }: ConcreteTrace,
  ids: readonly NodeId[],
  program: TProgram,
): ScheduleStep[] {
  const status = statusOf(program)
  const booted = new Set<number>()
  return steps.map((taken, action) => {
    const before = steps[action - 1]?.next ?? first
    const text = stepText(parts, before, taken, ids, booted)
    const fault = faultOf(parts, before, taken, ids)
    if (actionKinds[taken.kind] === 'restart') booted.add(taken.node)
    const shown = { views: views(parts, taken.next, ids), nodes: status(parts, taken.next, ids) }
    return { action, text, ...(fault && { fault }), ...shown }
  })
}

/** Replays a path of action indices from the initial state. */
export function traceAlong(model: ClosedModel, path: readonly number[]): ConcreteTrace {
  const space = new Space(model, () => {})
  space.begin()
  const first = space.next.slice()
  let state: Int32Array = first
  const steps = path.map(wanted => {
    let action = -1
    let taken: Taken | undefined
    space.expand(state, (kind, node, arg, outcome) => {
      action++
      if (action !== wanted) return
      taken = {
        action,
        kind,
        node,
        arg,
        next: space.next.slice(),
        ...(outcome?.why !== undefined && { why: outcome.why }),
      }
    })
    if (!taken) throw new RangeError(`there is no action ${wanted} here`)
    state = taken.next
    return taken
  })
  // The step from a root only chooses the initial state.
  const choice = space.hasRoot ? steps.shift() : undefined
  return { parts: space.parts, first: choice?.next ?? first, steps }
}

/** Returns a function that evaluates `status` of `votequorum/models/conf` for each running node. Without a provider there is no status. */
function statusOf(program: TProgram): (parts: Parts, state: Int32Array, ids: readonly NodeId[]) => NodeStatus[] {
  const models = program.modules.get('votequorum/models/conf')
  if (!models) return () => []
  const fn = models.fns.find(one => one.name === 'status')
  if (!fn) throw new TypeError('votequorum/models/conf has no fn status')
  const calls: TExpr[] = []
  return (parts, state, ids) => {
    const view = viewOf(parts, state)
    const env = environment(program, new Map(), view)
    return ids.flatMap((id, i) => {
      if (!view.up(i + 1)) return []
      const node: TExpr = { kind: 'literal', value: i + 1, type: { kind: 'node' }, span: fn.span }
      calls[i] ??= { kind: 'call', fn, args: [node], type: fn.result, span: fn.span }
      const value = evaluate(calls[i], env) as unknown as Omit<NodeStatus, 'flags'> & { flags: List<string> }
      const members = [...(env.viewField(i + 1, 'Votequorum', 'current') as unknown as SortedSet<NodeId>)]
      const { quorate, expected, highest, total, quorum } = value
      const shown = { quorate, expected, highest, total, quorum, flags: value.flags.items }
      return [{ id, members: members.map(one => ids[one - 1] ?? one), ...shown }]
    })
  }
}

/** The arbiter of a quorum device is an extra node after the configured ones. */
function isArbiter(node: number, ids: readonly NodeId[]): boolean {
  return node >= ids.length
}

function faultOf(parts: Parts, before: Int32Array, taken: Taken, ids: readonly NodeId[]): ScheduleStep['fault'] {
  const { kind, node, arg, next } = taken
  switch (actionKinds[kind]) {
    case 'crash':
      return isArbiter(node, ids) ? 'loss' : 'crash'
    case 'split':
      return movesOnlyArbiter(parts, before, next, ids) ? 'loss' : 'partition'
    case 'operator':
      return faultOfOperator(parts.model.operators[arg]?.input.signal.kind)
    default:
      return undefined
  }
}

function faultOfOperator(signal: string | undefined): ScheduleStep['fault'] {
  if (signal === 'LoseArbiter') return 'loss'
  return signal === 'ShutDown' ? 'leave' : undefined
}

function stepText(
  parts: Parts,
  before: Int32Array,
  { kind, node, arg, next, why }: Taken,
  ids: readonly NodeId[],
  booted: ReadonlySet<number>,
): string {
  const id = ids[node] ?? node + 1
  const rings = why === undefined ? '' : ` (${why.replace(/\d+/g, one => `${ids[Number(one) - 1] ?? one}`)})`
  const arbiter = isArbiter(node, ids)
  switch (actionKinds[kind]) {
    case 'restart':
      if (arbiter) return `the quorum device ${booted.has(node) ? 'is back' : 'comes up'}${rings}`
      return `${booted.has(node) ? `node ${id} restarts` : `node ${id} boots`}${rings}`
    case 'crash':
      return `${arbiter ? 'the quorum device is lost' : `node ${id} crashes`}${rings}`
    case 'split':
      return `${splitText(parts, before, next, ids)}${rings}`
    case 'heal':
      return `the partition heals${rings}`
    case 'complete': {
      const { open } = parts.world.at(before[parts.surroundingsAt] as number)
      return `${braces((open[arg]?.members ?? []).map(one => ids[one] ?? one + 1))} have exchanged nodeinfo${rings}`
    }
    case 'operator': {
      const command = parts.model.operators[arg]?.input.signal
      if (command?.kind === 'LoseArbiter') return `node ${id} no longer reaches the quorum device${rings}`
      if (command?.kind === 'ShutDown') return `node ${id} announces its shutdown${rings}`
      return `node ${id}: ${command ? show(command) : '?'}${rings}`
    }
    case 'leave':
      return `node ${id} has left${rings}`
    case 'timer':
      return `last_man_standing_window expires on node ${id}`
    default:
      return `node ${id}: ${actionKinds[kind]}`
  }
}

function splitText(parts: Parts, before: Int32Array, next: Int32Array, ids: readonly NodeId[]): string {
  const reaching = nodesReachingArbiter(parts, next, ids)
  if (movesOnlyArbiter(parts, before, next, ids))
    return reaching === undefined ? 'no node reaches the quorum device' : `only ${reaching} can reach the quorum device`
  const device = parts.locals.length === ids.length ? '' : `; ${reaching ?? 'none'} can reach the quorum device`
  return `the network splits into ${blocks(parts, next, ids).join(' and ')}${device}`
}

/** Whether a split moves only the arbiter, and leaves the partition of the other nodes unchanged. */
function movesOnlyArbiter(parts: Parts, before: Int32Array, next: Int32Array, ids: readonly NodeId[]): boolean {
  if (parts.locals.length === ids.length) return false
  return blocks(parts, before, ids).join() === blocks(parts, next, ids).join()
}

/** The connected components of the network, without the arbiter. */
function blocks(parts: Parts, state: Int32Array, ids: readonly NodeId[]): string[] {
  const { world, surroundingsAt } = parts
  const of = world.at(state[surroundingsAt] as number).blocks.slice(0, ids.length)
  return [...new Set(of)].map(block => braces(of.flatMap((one, i) => (one === block ? [ids[i] ?? i + 1] : []))))
}

/** The nodes that can reach the arbiter, if any can. */
function nodesReachingArbiter(
  { world, surroundingsAt }: Parts,
  state: Int32Array,
  ids: readonly NodeId[],
): string | undefined {
  const { blocks: of } = world.at(state[surroundingsAt] as number)
  const beside = ids.filter((_, i) => of[i] === of[ids.length])
  return beside.length === 0 ? undefined : braces(beside)
}

/** Describes the views. Nodes with the same members and quorum state share an entry, so members that disagree appear separately. */
function views(parts: Parts, state: Int32Array, ids: readonly NodeId[]): string[] {
  const shown = new Map<string, { readonly what: string; readonly quorum: number; readonly nodes: NodeId[] }>()
  for (const [i, locals] of parts.locals.entries()) {
    const { up, leaves, state: own } = locals.states.at(state[i] as number)
    if (!up || leaves || isArbiter(i, ids)) continue
    const { current, quorate, waiting = false, quorum = 0, known: all } = quorumStateOf(locals.node.stack.machines, own)
    const members = braces([...current].map(id => ids[id - 1] ?? id))
    const device = all?.get(locals.node.self)?.flags.has('DeviceCastsVote') ? ' with the device' : ''
    const what = `${members} ${quorate ? 'quorate' : waiting ? 'blocked by wait_for_all' : 'not quorate'}${device}`
    const name = `${what} ${quorum}`
    const known = shown.get(name) ?? { what, quorum, nodes: [] }
    known.nodes.push(ids[i] ?? i + 1)
    shown.set(name, known)
  }
  const all = [...shown.values()]
  return all.map(({ what, quorum, nodes }) => {
    // The quorum is shown only if it is all that distinguishes two entries.
    const counted = all.filter(one => one.what === what).length > 1 ? `${what} by a quorum of ${quorum}` : what
    return what.startsWith(`${braces(nodes)} `) ? counted : `${counted} on ${nodes.join(', ')}`
  })
}

/** The state of the machine that decides on quorum. `Uncounted` has only the first two fields. */
function quorumStateOf(machines: readonly AnyMachine[], state: NodeState) {
  return state[machines.findIndex(one => one.name === 'Votequorum' || one.name === 'Uncounted')] as unknown as {
    readonly current: SortedSet<NodeId>
    readonly quorate: boolean
    readonly waiting?: boolean
    readonly quorum?: number
    readonly known?: SortedMap<NodeId, Value & { readonly flags: SortedSet<string> }>
  }
}

function braces(ids: readonly NodeId[]): string {
  return `{${ids.join(', ')}}`
}
