import { type AttributeValue, withUpdates } from '../../../gen/cluster/attribute-values.ts'
import {
  type AttributesState,
  type AttributeUpdated,
  mostAttributes,
  type UpdateResult,
  whileOffline,
  withOfflineUpdates,
} from '../../../gen/cluster/attributes.ts'
import type { Cluster } from '../../../gen/cluster/messages.ts'
import { tags } from '../../../gen/tags.ts'
import type { NodeId } from '../../core/machine.ts'
import type { Node, NodeState } from '../../core/stack.ts'
import { List, rec, same, type Value } from '../../core/value.ts'
import { isMask, maskError } from '../../formats/cib/crm/masks.ts'
import { maskedValue } from '../../formats/cib/secrets.ts'
import { promotionsOf } from '../../policy/nodes.ts'
import { namesReadBy } from '../../policy/read-attributes.ts'
import { readingOf } from '../../policy/records.ts'
import { decrypted, encrypted, keyIn } from '../../trace/encrypted.ts'
import type { Json } from '../../trace/values.ts'
import type { Handlers } from '../daemon/service.ts'
import type { Listener } from '../groups/listeners.ts'
import type { Request } from '../protocol/request.ts'
import { entryIn, nameIn } from './cluster.ts'
import { treeOf } from './configuration.ts'
import type { ResourceContext } from './context.ts'
import { machineState } from './machines.ts'

/** `value` is the latest value. `written` is the one that the scheduler sees: it lags by `dampen` ms, and is null if `private`. */
export type TransientAttribute = {
  readonly node: string
  readonly name: string
  readonly value: string | null
  readonly written: string | null
  readonly private: boolean
  readonly dampen: number
}

/** The attributes by node id, with this node's updates that the ring has not ordered yet. */
function tableOf(node: Node, state: NodeState): AttributesState['table'] | undefined {
  const machine = machineState(node, state, 'Attributes')
  return machine && withUpdates(machine.table, new List(machine.updates.values.map(one => one.update)))
}

/** The attributes of offline nodes, likewise. */
export function offlineAttributesOf(node: Node, state: NodeState): TransientAttribute[] {
  const machine = machineState(node, state, 'Attributes')
  if (!machine) return []
  const pending = machine.updates.values.flatMap(({ since, update }) =>
    since === whileOffline && !machine.holders.has(update.node) ? update : [],
  )
  return attributesOf(node, state, withOfflineUpdates(machine.ofOffline, new List(pending)))
}

export function attributesOf(
  node: Node,
  state: NodeState,
  table: AttributesState['table'] | undefined = tableOf(node, state),
): TransientAttribute[] {
  const cluster = machineState(node, state, 'Controller')?.replica.cluster
  if (!cluster || !table) return []
  const textOf = (value: AttributeValue | null): string | null => value && decrypted(value.exact)
  return [...table].flatMap(([id, attributes]) =>
    [...attributes].map(([name, one]) => ({
      node: nameIn(cluster, id),
      name,
      value: textOf(one.current),
      written: textOf(one.written),
      private: one.private,
      dampen: one.dampen,
    })),
  )
}

type Update = Extract<Request, { readonly do: 'attribute-set' }>

const reserved = /^(?:#(?!health)|shutdown$|fail-count-|last-failure-)/

interface AttributeRequests extends Listener {
  readonly requests: Handlers
  readonly setOwn: (name: string, value: string | null) => void
  /** To be called before a new CIB is sent, so that its first plan has the values that its rules read. */
  readonly revealFor: (next: Cluster) => void
}

/** Turns requests of the control socket into those of `spec/cluster/attributes.mu`. */
export function attributeRequests(
  { node, state }: { readonly node: Node; readonly state: () => NodeState },
  { cluster, sendSignal }: ResourceContext,
): AttributeRequests {
  const waiting = new Map<number, (result: UpdateResult) => void>()
  let count = 0
  const idOf = (name: string): NodeId | undefined =>
    cluster().hosts.keys.find(id => nameIn(cluster(), id) === name || String(id) === name)

  function assignmentOf(target: NodeId, { name, value }: Update): Value {
    if (value === null) return rec({ kind: 'Unset' })
    if (value === undefined) return rec({ kind: 'KeepValue' })
    // Reuse the stored value: encrypting the same secret again would give another ciphertext, which counts as a change.
    const held = tableOf(node, state())?.get(target)?.get(name)?.current
    // A value that has been revealed may be about to get its rule.
    const isRead = (): boolean => isReadIn(cluster(), name) || (!!held && isSecret(held) && same(held, unmasked(held)))
    return rec({
      kind: 'Assign',
      value: held && decrypted(held.exact) === value ? held : attributeValue(name, value, isRead),
    })
  }

  /** Gives the scheduler the true values of the masked attributes that this CIB reads: those of one node, or of all. */
  function reveal(next: Cluster, only?: NodeId): void {
    for (const [target, attributes] of tableOf(node, state()) ?? [])
      for (const [name, { current, written }] of (only ?? target) === target ? attributes : [])
        for (const held of new Set([current, written])) {
          if (!held || !isSecret(held) || !isReadIn(next, name) || same(held, unmasked(held))) continue
          const assignment = rec({ kind: 'Reveal', value: unmasked(held) })
          const update = rec({ node: target, name, assignment, private: false, dampen: null })
          sendSignal(rec({ kind: 'UpdateAttribute', id: ++count, update }))
        }
  }

  const keepsOffline = (target: NodeId): boolean =>
    !tableOf(node, state())?.has(target) && !entryIn(cluster(), target)?.peer?.member

  async function set(request: Update): Promise<Json> {
    const { name, dampen = null } = request
    const target = request.node === undefined ? node.self : idOf(request.node)
    if (target === undefined) return { error: `there is no node ${request.node}`, code: 'not-found' }
    if (isMask(name, request.value ?? '')) return { error: maskError(name) }
    const id = ++count
    const answer = new Promise<UpdateResult>(resolve => waiting.set(id, resolve))
    const assignment = assignmentOf(target, request)
    const update = rec({ node: target, name, assignment, private: request.private === true, dampen })
    sendSignal(
      rec({ kind: request.offline && keepsOffline(target) ? 'UpdateOfflineAttribute' : 'UpdateAttribute', id, update }),
    )
    const result = await answer
    waiting.delete(id)
    if (result === 'TooMany') return { error: `a node can have at most ${mostAttributes} transient attributes` }
    if (result === 'Congested') return { error: 'too many updates of attributes wait for a new ring' }
    return { done: true, ...(result === 'NotMember' && { dropped: true }) }
  }

  return {
    handlerFor: kind => {
      // A value may have been masked while the change with its rule was on its way.
      if (kind === 'Reconfigured' || kind === tags.AttributesChanged) return () => reveal(cluster(), node.self)
      return kind === 'AttributeUpdated'
        ? signal => waiting.get((signal as AttributeUpdated).id)?.((signal as AttributeUpdated).result)
        : undefined
    },
    revealFor: next => reveal(next),
    // For reserved names. It does nothing if the attribute has that value.
    setOwn: (name, value) => {
      const held = tableOf(node, state())?.get(node.self)?.get(name)?.current
      if ((held?.exact ?? null) !== value) void set({ do: 'attribute-set', name, value } as Update)
    },
    requests: {
      'attribute-set': request =>
        reserved.test(request.name)
          ? { error: `the attribute ${request.name} is managed by the cluster` }
          : set(request),
      attributes: ({ node: asked, name }) => {
        const id = asked === undefined ? undefined : idOf(asked)
        const wanted = id === undefined ? asked : nameIn(cluster(), id)
        const all = attributesOf(node, state())
        return { attributes: all.filter(one => (wanted ?? one.node) === one.node && (name ?? one.name) === one.name) }
      },
    },
  }
}

function isReadIn(cluster: Cluster, name: string): boolean {
  const root = treeOf(cluster.source)
  return root !== undefined && namesReadBy(root)(name)
}

/** Traces record the value, so a secret is encrypted. The scheduler gets it masked, unless it `isRead` by a rule. */
function attributeValue(name: string, text: string, isRead: () => boolean): AttributeValue {
  const promotion = promotionsOf(new Map([[name, text]])).at(0) ?? null
  const health = name.startsWith('#health')
  const shown = promotion || health ? text : maskedValue(name, text)
  if (shown === text) return rec({ exact: text, parsed: readingOf(text), promotion, health })
  return rec({ exact: encrypted(text), parsed: readingOf(isRead() ? text : shown), promotion, health })
}

function isSecret({ exact }: AttributeValue): boolean {
  return keyIn(exact) !== undefined
}

function unmasked(value: AttributeValue): AttributeValue {
  return rec({ ...value, parsed: readingOf(decrypted(value.exact)) })
}
