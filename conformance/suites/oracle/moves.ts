import type { Random } from '../../../src/core/random.ts'
import { element } from '../services/cib.ts'
import {
  avoidance,
  drawColocation,
  drawOrder,
  drawPrimitive,
  mayColocate,
  preferences,
  shuffled,
  type Tree,
} from './draw-cib.ts'
import { type Change, hostNames, type Step } from './scenario.ts'

/** The operands of a move. */
export interface Subject {
  readonly random: Random
  readonly trees: readonly Tree[]
  readonly tree: Tree
  /** A primitive of `tree`. */
  readonly primitive: string
  /** `tree` or one of its primitives. */
  readonly resource: string
  readonly node: string
}

/** Something that an operator or a fault does, and the steps that undo it later. */
export interface Move {
  readonly steps: readonly Step[]
  readonly undo?: readonly Step[]
}

export type Moves = readonly (readonly [weight: number, draw: (subject: Subject) => Move])[]

const nodesReturn: Step = { kind: 'node return', do: 'return' }

/** These keep the cluster from acting on a resource. */
export const holds: Moves = [
  [3, ({ resource }) => meta(resource, 'is-managed', 'false', 'unmanage', 'manage')],
  [2, ({ resource }) => meta(resource, 'maintenance', 'true', 'resource maintenance', 'end of resource maintenance')],
  [2, () => attribute('maintenance-mode', ['-n', 'maintenance-mode'], 'true')],
  [1, ({ node }) => attribute('node maintenance', ['-N', node, '-n', 'maintenance'], 'true')],
]

/** An operator does these while the cluster is kept from acting, but also at other times. */
export const repairs: Moves = [
  // If Pacemaker's transition is aborted after the demotion, it overlooks the changed parameter, and drops the restart.
  [3, ({ tree, primitive }) => (tree.promotable ? { steps: [] } : parameter(primitive, 'label', 'parameter'))],
  [2, ({ primitive }) => parameter(primitive, 'level', 'reloadable parameter')],
  [3, stopByHand],
  [3, failingMonitor],
  [1, subject => ({ steps: [cleanup(subject)] })],
]

export const others: Moves = [
  [7, subject => ({ steps: [cleanup(subject)] })],
  [5, failingAction],
  [2, subject => ({ steps: startByHand(subject), undo: [cleanup(subject)] })],
  [2, subject => ({ steps: [tamper(subject, 'crash', 'stop')], undo: [cleanup(subject)] })],
  [2, changedValue],
  [5, placement],
  [3, ({ resource }) => meta(resource, 'target-role', 'Stopped', 'disable', 'enable', 'Started')],
  [3, ({ node }) => attribute('standby', ['-N', node, '-n', 'standby'], 'on')],
  [3, otherMeta],
  [2, property],
  [2, avoidedNode],
  [2, addedResource],
  [1, removedResource],
  [2, addedConstraint],
  [1, ({ resource }) => ({ steps: [onResource('restart', resource, '--restart', '--timeout', '20s')] })],
  [1, ({ primitive, node }) => ({ steps: [onResource('--fail', primitive, '--fail', '-N', node)] })],
  [1, ({ node }) => ({ steps: [{ kind: 'node loss', do: 'lose', host: node }], undo: [nodesReturn] })],
]

function command(kind: string, ...words: readonly string[]): Step {
  return { kind, do: 'command', words }
}

function onResource(kind: string, resource: string, ...words: readonly string[]): Step {
  return command(kind, 'crm_resource', '-r', resource, ...words)
}

/** Without `back`, the meta-attribute is deleted again. */
function meta(resource: string, name: string, value: string, kind: string, undoKind: string, back?: string): Move {
  const undo = back === undefined ? ['-d', name] : ['-p', name, '-v', back]
  return {
    steps: [onResource(kind, resource, '--meta', '-p', name, '-v', value)],
    undo: [onResource(undoKind, resource, '--meta', ...undo)],
  }
}

function attribute(kind: string, words: readonly string[], value: string): Move {
  return {
    steps: [command(kind, 'crm_attribute', ...words, '-v', value)],
    undo: [command(`end of ${kind}`, 'crm_attribute', ...words, '-D')],
  }
}

function parameter(primitive: string, name: string, kind: string): Move {
  return {
    steps: [onResource(kind, primitive, '-p', name, '-v', 'b')],
    undo: [onResource(`${kind} changed back`, primitive, '-p', name, '-v', 'a')],
  }
}

function tamper({ random, primitive }: Subject, kind: string, change: Change): Step {
  return { kind, do: 'tamper', resource: primitive, hosts: shuffled(random, hostNames), change }
}

function stopByHand(subject: Subject): Move {
  return { steps: [tamper(subject, 'crash', 'stop')], undo: startByHand(subject) }
}

/** Never beyond `clone-max`, since the numbering of the instances would decide which one is stopped. */
function startByHand(subject: Subject): readonly Step[] {
  const step = tamper(subject, 'start by hand', 'start')
  return subject.tree.xml.includes('clone-max') ? [] : [step]
}

function failingMonitor(subject: Subject): Move {
  return { steps: [tamper(subject, 'failing monitor', 'fail')], undo: [tamper(subject, 'recovery', 'recover')] }
}

function changedValue(subject: Subject): Move {
  const tree = subject.trees.find(one => one.writes !== undefined)
  const value = subject.random.pick([500, 3000, 8000]) + subject.random.between(1, 99)
  return {
    steps: tree ? [tamper({ ...subject, primitive: tree.primitives[0] ?? '' }, 'attribute from an agent', value)] : [],
  }
}

function cleanup({ random, tree, node }: Subject): Step {
  const verb = random.pick(['cleanup', 'cleanup', 'refresh'])
  const named = random.chance(0.75)
  const picked = named ? random.pick([tree.id, ...tree.primitives, ...tree.primitives]) : undefined
  const where = random.chance(0.25) ? ['-N', node] : []
  const forced = named && random.chance(0.2)
  // With --force, Pacemaker takes the id of a cloned primitive for one arbitrary instance.
  const id = forced && tree.cloned ? tree.id : picked
  const words = [
    ...(id === undefined ? [] : ['-r', id]),
    ...where,
    ...(forced ? ['--force'] : []),
    // Without a resource, Pacemaker clears the fail counts of all operations.
    ...(verb === 'cleanup' && random.chance(0.1) && named ? ['-n', 'monitor', '-I', '1s'] : []),
  ]
  const kind = words.includes('-n') ? 'cleanup of an operation' : `${verb} of ${named ? 'a resource' : 'all'}`
  return command(kind, 'crm_resource', `--${verb}`, ...words)
}

/** An action begins to fail, and a crash makes the cluster run it. Later it is repaired, and the operator cleans up. */
function failingAction(subject: Subject): Move {
  const { random, tree, primitive: resource, node } = subject
  const action = random.pick(['start', 'start', 'start', 'stop', ...(tree.promotable ? ['promote', 'demote'] : [])])
  const hosts = action === 'start' && random.chance(0.6) ? hostNames : [node]
  const fault = { do: 'fault', resource, hosts, action } as const
  const code = action === 'start' ? random.pick([1, 1, 1, 5, 6]) : 1
  const trigger = { ...tamper(subject, `failing ${action}`, 'fail'), hosts: [...new Set([node, ...hostNames])] }
  return {
    steps: [{ kind: 'fault', ...fault, code }, trigger],
    undo: [{ kind: 'repair', ...fault, code: 0 }, cleanup(subject), ...(action === 'stop' ? [nodesReturn] : [])],
  }
}

function placement({ random, tree, resource, node }: Subject): Move {
  const verb = random.pick(['move', 'ban'])
  const id = tree.cloned ? tree.id : resource
  const role = tree.promotable && random.chance(0.7) ? ['--promoted'] : []
  const where = random.chance(0.7) ? ['-N', node] : []
  return {
    steps: [onResource(verb, id, `--${verb}`, ...where, ...role)],
    undo: [onResource('clear', id, '--clear', ...(random.chance(0.3) ? where : []))],
  }
}

/** `clone-max` is never lowered, since which instance is left would depend on how Pacemaker happens to number them. */
function otherMeta({ random, tree, resource }: Subject): Move {
  const [id = '', name = '', value = ''] = random.pick([
    [resource, 'resource-stickiness', random.pick(['0', '700', 'INFINITY'])],
    [resource, 'priority', '10'],
    [resource, 'multiple-active', random.pick(['block', 'stop_only'])],
    [resource, 'critical', 'false'],
    ...(tree.cloned ? [[tree.id, 'clone-max', '3']] : []),
    ...(tree.promotable
      ? [
          [tree.id, 'target-role', 'Unpromoted'],
          [tree.id, 'promoted-max', '2'],
        ]
      : []),
  ])
  return meta(id, name, value, name, `end of ${name}`)
}

function property({ random }: Subject): Move {
  const [name = '', value = '', ...section] = random.pick([
    ['stop-all-resources', 'true'],
    ['symmetric-cluster', 'false'],
    ['stop-orphan-resources', 'false'],
    ['resource-stickiness', random.pick(['0', '900']), '-t', 'rsc_defaults'],
  ])
  return attribute(name, [...section, '-n', name], value)
}

function create(kind: string, scope: string, xml: string): Step {
  return command(kind, 'cibadmin', '-C', '-o', scope, '-X', xml)
}

function remove(kind: string, scope: string, xml: string): Step {
  const [, name = '', id = ''] = /^<(\w+) id="([^"]*)"/.exec(xml) ?? []
  return command(kind, 'cibadmin', '-D', '-o', scope, '-X', element(name, { id }))
}

function avoidedNode({ random, tree, node }: Subject): Move {
  const lifetime = random.pick(['reboot', 'forever'])
  const { steps, undo = [] } = attribute('node attribute', ['-N', node, '-l', lifetime, '-n', `avoid-${tree.id}`], '1')
  const rule = avoidance(tree.id)
  return {
    steps: [create('new constraint', 'constraints', rule), ...steps],
    undo: [...undo, remove('removed constraint', 'constraints', rule)],
  }
}

/** The resource stays stopped until it has its preference for a node. */
function addedResource({ random }: Subject): Move {
  const xml = drawPrimitive(random, 'p9', { promotable: false, writes: undefined }).replace(
    '</meta_attributes>',
    '<nvpair id="p9-meta-target-role" name="target-role" value="Stopped"/></meta_attributes>',
  )
  const location = preferences(random, 'p9', 3).at(-1) ?? ''
  return {
    steps: [
      create('new resource', 'resources', xml),
      create('new constraint', 'constraints', location),
      onResource('enable', 'p9', '--meta', '-d', 'target-role'),
    ],
    undo: [remove('removed constraint', 'constraints', location), remove('removed resource', 'resources', xml)],
  }
}

/** Takes the last member out of a group while it runs, and puts it back. */
function removedResource({ random, tree }: Subject): Move {
  const id = tree.primitives.at(-1) ?? ''
  if (tree.cloned || tree.primitives.length < 2) return { steps: [] }
  const xml = drawPrimitive(random, id, { promotable: false, writes: undefined })
  return {
    steps: [remove('removed resource', 'resources', xml)],
    undo: [command('new resource', 'cibadmin', '-M', '-o', 'resources', '-X', element('group', { id: tree.id }, xml))],
  }
}

/** A resource only ever depends on earlier ones, so that the constraints have no cycle. */
function addedConstraint({ random, trees }: Subject): Move {
  const [primary, dependent] = [trees[0], trees.at(-1)] as [Tree, Tree]
  const colocates = random.chance(0.6) && mayColocate(dependent, primary)
  const xml = (colocates ? drawColocation : drawOrder)(random, dependent, primary, 'added')
  return {
    steps: [create('new constraint', 'constraints', xml)],
    undo: [remove('removed constraint', 'constraints', xml)],
  }
}
