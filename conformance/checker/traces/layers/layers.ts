/*
 * The properties of Muster's daemons. They are declared in models, but belong to machines: a node is checked against the properties of
 * every machine in its stack, whichever other nodes are recorded.
 */
import type { FencingOver } from '../../../../gen/cluster/fencer.ts'
import type { Finished } from '../../../../gen/cluster/messages.ts'
import { isActiveRole, roleAfter } from '../../../../gen/cluster/recorded-roles.ts'
import type { WriteTicket } from '../../../../gen/ticket/messages.ts'
import type { Stack } from '../../../../src/core/stack.ts'
import type { TModel, TProgram, TProperty } from '../../../../src/lang/typed.ts'
import { daemonStacks } from '../../../../src/spec-loader/daemons.ts'
import { readsOf } from '../reads.ts'

/** The models that declare them. A derived model precedes its base, whose property of the same name it may replace. */
const sources = ['Three', 'ResourcesRemote', 'Resources3', 'Beyond32', 'MemberRecorded']

/** The recordings without which a property cannot be violated. */
export interface Needs {
  /** A node takes part if it has all these machines. */
  readonly machines: readonly string[]
  readonly nodes: number
  /** The nodes must be recorded at the same time. */
  readonly atOnce?: boolean
  readonly evidence?: Evidence
}

/** A property says nothing about a run without such a signal. `lack` is a clause for the report. */
interface Evidence {
  readonly signal: string
  readonly counts?: (signal: never) => boolean
  readonly lack: string
}

const activity: Evidence = {
  signal: 'Finished',
  counts: ({ job, ending }: Finished) => isActiveRole(roleAfter(job.task, ending.status, ending.code)),
  lack: 'no trace shows a resource that is active',
}
const fencing: Evidence = {
  signal: 'FencingOver',
  counts: ({ done }: FencingOver) => done,
  lack: 'no trace shows a fencing',
}
const grant: Evidence = {
  signal: 'WriteTicket',
  counts: ({ granted }: WriteTicket) => granted,
  lack: 'no trace shows a grant',
}
const view: Evidence = { signal: 'Published', lack: 'no trace shows a view' }
const adoption: Evidence = { signal: 'Attached', lack: 'no trace shows an adoption' }

/** An invariant belongs to the machines that it reads. A monitor belongs to `owner`, or else to those that it needs. */
const monitors: Readonly<Record<string, Needs & { readonly owner?: string }>> = {
  RingIds: { machines: ['Evs'], nodes: 1 },
  QuorumOfItsRing: { machines: ['Votequorum'], nodes: 1 },
  Synchrony: { machines: ['ViewFilter'], nodes: 1, evidence: view },
  StampOrder: { machines: ['ViewFilter'], nodes: 1, evidence: view },
  SameVerdict: { machines: ['ViewFilter'], nodes: 2 },
  RecordedActivity: { owner: 'Controller', machines: ['Executor'], nodes: 2, evidence: activity },
  RecordedFencing: { owner: 'Controller', machines: ['Executor'], nodes: 2, evidence: fencing },
  ChangesKept: {
    machines: ['Replicator'],
    nodes: 1,
    evidence: { signal: 'Revised', lack: 'no trace shows a change of the CIB' },
  },
  Bonds: { machines: ['Satellite'], nodes: 1, evidence: adoption },
  Forwarded: { machines: ['Satellite'], nodes: 1 },
  GrantsApart: { machines: ['Ticket'], nodes: 2, evidence: grant },
}

export interface Layers extends TModel {
  /** By the name of each monitor and invariant. Machines of different layers may have invariants of the same name. */
  readonly needs: readonly (readonly [name: string, needs: Needs])[]
}

/** Gathers the properties of the machines of these stacks. Returns `undefined` for other stacks, or if there are none. */
export function layersOf(stacks: readonly Stack[], program: TProgram): Layers | undefined {
  if (!stacks.every(one => daemonStacks.includes(one.name))) return undefined
  const known = [...program.modules.values()].flatMap(module => module.models)
  const models = sources.flatMap(name => known.find(one => one.name === name) ?? [])
  const present = new Set(stacks.flatMap(stack => stack.machines.map(one => one.name)))
  // The report of a parent names the properties for which its satellites' traces are missing.
  if (present.has('Parent')) present.add('Satellite')
  const has = (machines: readonly string[]): boolean => machines.every(one => present.has(one))
  const watching = distinct(
    models.flatMap(one => one.monitors),
    one => one.name,
  ).filter(({ name }) => {
    const { owner, machines = [] } = monitors[name] ?? {}
    return has(owner ? [owner] : machines)
  })
  const always = models.flatMap(one => one.properties).filter(one => one.temporal === 'always')
  const declared = distinct(always, one => `${one.file} ${one.name}`)
  const invariants = distinct(declared, one => one.text)
    .map(property => ({
      property,
      needs: { ...needsOf(property), ...(property.name === 'runsOnce' && { evidence: activity }) },
    }))
    .filter(one => has(one.needs.machines))
  const [first] = models
  if (!first || watching.length + invariants.length === 0) return undefined
  return {
    ...first,
    name: stacks.map(one => one.name).join(' and '),
    monitors: watching,
    properties: invariants.map(one => one.property),
    needs: [
      ...watching.map(({ name }) => [name, monitors[name] ?? { machines: [], nodes: 1 }] as const),
      ...invariants.map(({ property, needs }) => [property.name, needs] as const),
    ],
  }
}

function needsOf({ condition }: TProperty): Needs {
  const ranges = condition.kind === 'quantified' ? condition.ranges : []
  const nodes = Math.max(1, ranges.filter(one => one.source.kind === 'group').length)
  return { machines: [...readsOf(condition).fields.keys()], nodes, atOnce: true }
}

function distinct<T>(items: readonly T[], keyOf: (item: T) => string): T[] {
  return items.filter((one, i) => items.findIndex(other => keyOf(other) === keyOf(one)) === i)
}
