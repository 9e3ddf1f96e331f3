import type { Exit } from '../../lab/command.ts'
import type { Report } from './report.ts'

/** The outcome of a step on one stack. The keys of the maps are of the form `p1 on op1`. */
export interface Observation {
  /** Only for a command. */
  readonly exit: Exit | undefined
  /** Undefined if the cluster did not settle. */
  readonly report: Report | undefined
  /** The hosts without power. */
  readonly off: readonly string[]
  /** The actions other than monitors, in order, as in `stop start=1`, where 1 is the exit code of a failure. */
  readonly actions: ReadonlyMap<string, string>
  readonly failCounts: ReadonlyMap<string, string>
  readonly placement: ReadonlyMap<string, string>
  /** What Pacemaker's scheduler has logged, as in `Move p1:0 ( op1 -> op2 )`. It shows the cause of a difference. Muster lists its faulty plans. */
  readonly decisions: readonly string[]
}

export interface Mismatch {
  /** The first aspect that differs, without names of resources or nodes. */
  readonly aspect: string
  /** Everything that differs. */
  readonly lines: readonly string[]
  /** Whether only the actions differ, so that both clusters are in the same state again. */
  readonly converged: boolean
  readonly ours: Observation
  readonly theirs: Observation
}

type Values = ReadonlyMap<string, string>

export function compare(ours: Observation, theirs: Observation): Mismatch | undefined {
  const both = (read: (one: Observation) => Values | undefined, what: string): readonly string[] =>
    differing(read(ours) ?? new Map(), read(theirs) ?? new Map(), what)
  const exits = both(one => new Map([['the command', String(codeOf(one))]]), 'exit code of')
  const outputs = [ours, theirs].flatMap(one => one.exit?.output.split('\n')[0] || []).map(line => `  ${line}`)
  const actions = both(one => one.actions, 'actions of')
  const aspects: readonly (readonly [string, readonly string[]])[] = [
    ['faulty plan', ours.decisions],
    ['settling', both(one => new Map([['settles', one.report ? 'yes' : 'no']]), 'the cluster')],
    [`exit code ${codeOf(ours)} instead of ${codeOf(theirs)}`, exits.length > 0 ? [...exits, ...outputs] : []],
    ['fencing', both(one => new Map(one.off.map(name => [name, 'off'])), 'power of')],
    [actionsAspect(ours.actions, theirs.actions), actions],
    ['placement', both(one => one.placement, 'state of')],
    ['fail count', both(one => one.failCounts, 'fail count of')],
    ['reported role', both(one => one.report?.roles, 'reported role of')],
  ]
  const first = aspects.find(([, lines]) => lines.length > 0)
  const lines = aspects.flatMap(([, some]) => some)
  return first && { aspect: first[0], lines, converged: lines.length === actions.length, ours, theirs }
}

function codeOf({ exit }: Observation): number | 'none' {
  return exit?.ok ? 0 : (exit?.code ?? 'none')
}

function differing(ours: Values, theirs: Values, what: string): string[] {
  return [...new Set([...ours.keys(), ...theirs.keys()])]
    .sort()
    .filter(key => ours.get(key) !== theirs.get(key))
    .map(key => `${what} ${key}: Muster ${ours.get(key) ?? 'none'}; Pacemaker ${theirs.get(key) ?? 'none'}`)
}

/** Names the most disruptive action that one stack ran more often than the other on some instance. */
function actionsAspect(ours: Values, theirs: Values): string {
  const count = (actions: string | undefined, task: string): number =>
    actions?.split(' ').filter(one => one.split('=')[0] === task).length ?? 0
  const exceeds = (some: Values, other: Values, task: string): boolean =>
    [...some].some(([key, actions]) => count(actions, task) > count(other.get(key), task))
  for (const task of ['stop', 'demote', 'start', 'promote', 'reload-agent']) {
    if (exceeds(ours, theirs, task)) return `extra ${task}`
    if (exceeds(theirs, ours, task)) return `missing ${task}`
  }
  return 'order or results of actions'
}
