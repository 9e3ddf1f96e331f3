import type { Cib, History, NodeEntry, OpHistoryEntry, ParameterChange } from '../../../gen/policy/cib.ts'
import type { NameValueSet } from '../../../gen/policy/values.ts'
import { nothingForcesRestart, outdatedDigest } from '../../../src/formats/cib/digest.ts'
import { type Tag, tag } from '../../../src/formats/cib/print-xml.ts'
import { type SetWriter, textOf } from './sets-xml.ts'

/** The digest of the parameters with which an operation of a resource would now run on a node. */
export type Digest = (resource: string, operation: OpHistoryEntry, node: string) => string

interface Writing {
  readonly cib: Cib
  readonly sets: SetWriter
  readonly digest: Digest
}

/** The attributes that the CIB reader derives from a node's elements. */
const derived = ['#uname', '#kind', '#fenced']

/** The agents of a bundle's implicit resources, for which a scenario has a dummy. */
const bundleAgents: Readonly<Record<string, Tag['attributes']>> = {
  container: { provider: 'heartbeat', type: 'podman' },
  address: { provider: 'heartbeat', type: 'IPaddr2' },
}

function valueIn(sets: Iterable<NameValueSet>, name: string): string | undefined {
  const [value] = [...sets].flatMap(set => set.values.get(name) ?? [])
  return value && textOf(value)
}

/** A remote or guest node has an element only if it has attributes. */
export function nodeTag(node: NodeEntry, sets: SetWriter): Tag[] {
  const isOwn = (set: NameValueSet): boolean => !derived.some(name => set.values.has(name))
  const own = sets.of('instance_attributes', node.permanent.items.filter(isOwn))
  const isMember = valueIn(node.permanent, '#kind') === 'cluster'
  return isMember || own.length > 0
    ? [tag('node', { id: node.name, uname: node.name, type: isMember ? 'member' : 'remote' }, own)]
    : []
}

export function stateTag(node: NodeEntry, writing: Writing): Tag[] {
  const { sets } = writing
  const { name, peer } = node
  if (peer === null) return []
  const attributes = {
    id: name,
    uname: name,
    in_ccm: peer.member > 1 ? peer.member : [undefined, 'false', 'true'][peer.member + 1],
    crmd: ['offline', 'online'][peer.online] ?? peer.online,
    join: peer.join,
    expected: peer.expected ?? undefined,
    remote_node: valueIn(node.permanent, '#kind') === 'cluster' ? undefined : 'true',
    node_fenced: valueIn(node.permanent, '#fenced'),
  }
  const transient = [
    ...node.failures.items.flatMap(({ name: resource, count, last }) => [
      sets.pair(`fail-count-${resource}#monitor_10000`, count),
      sets.pair(`last-failure-${resource}#monitor_10000`, last ?? 0),
    ]),
    ...node.promotions.items.map(one => sets.pair(`master-${one.name}`, one.score)),
    ...node.health.items.map((one, at) => sets.pair(`#health-${at}`, textOf(one))),
  ]
  const histories = peer.histories.items.map(one => historyTag(name, one, writing))
  return [
    tag('node_state', attributes, [
      tag('transient_attributes', { id: name }, [tag('instance_attributes', { id: sets.id() }, transient)]),
      tag('lrm', { id: name }, [tag('lrm_resources', {}, histories)]),
    ]),
  ]
}

function historyTag(node: string, history: History, { cib, digest }: Writing): Tag {
  const { name, number, provider, type, outcomes } = history
  const id = number === null ? name : `${name}:${number}`
  // Pacemaker finds a failure by its id. A real history has each id once, so an entry that a later one replaces gets a prefix.
  const ids = outcomes.items.map(one => (one.latest ? `${id}_last_failure_0` : `${id}_${one.task}_${one.interval}`))
  const operations = outcomes.items.map((one, at) => {
    const key = `1:${at + 1}:${one.expected}:00000000-0000-0000-0000-000000000000`
    return tag('lrm_rsc_op', {
      id: ids.lastIndexOf(ids[at] as string) === at ? ids[at] : `earlier${at}_${ids[at]}`,
      operation_key: `${id}_${one.task}_${one.interval}`,
      operation: one.task,
      interval: one.interval,
      on_node: node,
      'call-id': one.call,
      'op-status': one.status,
      'rc-code': one.code,
      'transition-key': key,
      'transition-magic': `${one.status}:${one.code};${key}`,
      'last-rc-change': one.changed ?? undefined,
      migrate_source: one.source ?? undefined,
      migrate_target: one.target ?? undefined,
      crm_feature_set: '3.19.0',
      ...digestsFor(one.parameters, digest(name, one, node)),
    })
  })
  const meta = cib.resources.items.find(one => one.name === name)?.meta ?? []
  const lock = valueIn(meta, '#locked-to') === node ? valueIn(meta, '#locked-since') : undefined
  const agent = bundleAgents[valueIn(meta, '#part') ?? ''] ?? { provider, type }
  return tag('lrm_resource', { id, class: history.class, ...agent, 'shutdown-lock': lock }, operations)
}

/** The recorded digests that compare in this way with the current one. */
function digestsFor(change: ParameterChange, current: string): Tag['attributes'] {
  switch (change) {
    case 'Same':
      return { 'op-digest': current }
    case 'Unrecorded':
      return {}
    case 'Secret':
      return { 'op-digest': outdatedDigest, 'op-secure-params': ' password ', 'op-secure-digest': current }
    case 'Reloadable':
      return { 'op-digest': outdatedDigest, ...nothingForcesRestart }
    case 'Restarting':
      return { 'op-digest': outdatedDigest, ...nothingForcesRestart, 'op-restart-digest': outdatedDigest }
  }
}
