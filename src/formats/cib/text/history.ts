import { readMs, readRole } from '../data-types.ts'
import { digestOf } from '../digest.ts'
import { within } from '../xml.ts'
import { remotesOf } from './assume.ts'
import { type Draft, top } from './draft.ts'
import { type Attributes, type DraftElement, element, nvpair, pairsAt, valuesIn } from './elements.ts'
import type { Position } from './lines.ts'
import type { Active, Failure, Status } from './status.ts'

/** The state of one primitive on one node. */
interface ResourceState {
  readonly primitive: DraftElement
  active?: Active
  readonly failures: Failure[]
}

/** Builds a CIB status section for which Pacemaker would print this status. */
export function statusSection(draft: Draft, status: Status): DraftElement {
  const remotes = remotesOf(draft, status)
  const names = new Set([...draft.nodes.keys(), ...status.nodes.keys()])
  const shown = [...new Set([...status.shown].flatMap(one => draft.primitivesOf(one)))]
  const states = [...names].map(uname => {
    const { state, at } = status.nodes.get(uname) ?? { state: 'online', at: top }
    draft.spend(
      at,
      100 * (20 + shown.length) + status.active.length + status.failures.length + status.attributes.length,
    )
    const id = draft.nodes.get(uname)?.attributes.id ?? uname
    const known = [...statesOn(uname, /offline|remote|guest/.test(state) ? [] : shown, draft, status)]
    const values = [
      ...status.attributes
        .filter(one => one.node === uname)
        .map(one => ({ ...one, name: withoutNumber(one.name, draft) })),
      ...['standby', 'maintenance'].flatMap(name => (state.includes(name) ? pairsAt(at, { [name]: 'on' }) : [])),
      // Nothing would run on a node that still had to be unfenced.
      ...(known.some(([, one]) => one.active) ? pairsAt(at, { '#node-unfenced': '1' }) : []),
      ...known.flatMap(([name, one]) => failCount(name, one)),
    ]
    const histories = known.map(([name, one]) => history(name, one, draft))
    return element(
      'node_state',
      at,
      { id, uname, ...(remotes.has(uname) ? { remote_node: 'true' } : membership(state)) },
      [
        element('transient_attributes', at, { id }, [
          element('instance_attributes', at, { id: `status-${id}` }, values.map(nvpair)),
        ]),
        element('lrm', at, { id }, [element('lrm_resources', at, {}, histories)]),
      ],
    )
  })
  return element('status', status.at ?? top, {}, [...states, element('tickets', top, {}, status.tickets)])
}

function membership(state: string): Attributes {
  if (state.includes('pending')) return { in_ccm: 'true', crmd: 'online', join: 'pending', expected: 'down' }
  if (!state.includes('offline')) return { in_ccm: 'true', crmd: 'online', join: 'member', expected: 'member' }
  return { in_ccm: 'false', crmd: 'offline', join: 'down', expected: state.includes('unclean') ? 'member' : 'down' }
}

function statesOn(
  node: string,
  probed: readonly DraftElement[],
  draft: Draft,
  status: Status,
): ReadonlyMap<string, ResourceState> {
  const all = new Map<string, ResourceState>()
  const of = (primitive: DraftElement, instance = '') => {
    const name = `${primitive.attributes.id}${isUnique(primitive, draft) ? instance || ':0' : ''}`
    const known = all.get(name) ?? { primitive, failures: [] }
    all.set(name, known)
    return known
  }
  for (const one of probed) of(one)
  for (const active of status.active)
    if (active.node === node)
      for (const one of draft.primitivesOf(active.resource)) of(one, active.instance).active = active
  // A status does not show the connection to a guest, which runs beside its machine.
  for (const { primitive, active } of [...all.values()]) {
    const meta = valuesIn(primitive, 'meta_attributes')
    const guest = status.nodes.get(meta.get('remote-node') ?? '')
    if (active && guest && !guest.state.includes('offline'))
      of(connectionOf(meta, guest.at)).active = { ...active, failed: false }
  }
  for (const failure of status.failures.filter(one => one.node === node)) {
    const [id = '', number] = failure.resource.split(':')
    const primitive = draft.resources.get(id)
    if (primitive?.name !== 'primitive') continue
    const known = of(primitive, number && `:${number}`)
    // The resource runs there, so the failure no longer bans it: it has expired, or options that are not shown tolerate it.
    if (!(known.active?.failed === false && bans(failure))) known.failures.push(failure)
  }
  return all
}

/** The codes from "invalid parameter" to "not configured" ban a resource whatever the action was. */
function bans({ action }: Failure): boolean {
  return action !== undefined && (['start', 'stop'].includes(action.task) || (action.code >= 2 && action.code <= 6))
}

function connectionOf(meta: ReadonlyMap<string, string>, at: Position): DraftElement {
  const parameters = ['addr', 'port'].map(name => element('nvpair', at, { name, value: meta.get(`remote-${name}`) }))
  const agent = { class: 'ocf', provider: 'pacemaker', type: 'remote' }
  return element('primitive', at, { id: meta.get('remote-node'), ...agent }, [
    element('instance_attributes', at, {}, parameters),
  ])
}

/** Old versions number the promotion scores of anonymous instances, and a status does not tell which instance is where. */
function withoutNumber(attribute: string, draft: Draft): string {
  const one = draft.resources.get(/^master-([^:]+):\d+$/.exec(attribute)?.[1] ?? '')
  return one && !isUnique(one, draft) ? `master-${one.attributes.id}` : attribute
}

function isUnique(one: DraftElement, draft: Draft): boolean {
  const parent = draft.parents.get(one)
  return parent
    ? isUnique(parent, draft)
    : one.name === 'clone' && valuesIn(one, 'meta_attributes').get('globally-unique') === 'true'
}

/** A failed start or stop counts as INFINITY, and a failed probe not at all. */
function failCount(name: string, { failures }: ResourceState) {
  const [first] = failures
  const { task = 'monitor', interval = 0 } = failures.find(one => one.action)?.action ?? {}
  const usual = task === 'start' || task === 'stop' ? 'INFINITY' : task === 'monitor' && interval === 0 ? '0' : '1'
  return first
    ? pairsAt(first.at, { [`fail-count-${name}#${task}_${interval}`]: failures.find(one => one.count)?.count ?? usual })
    : []
}

const notRunning = 7

function history(id: string, { primitive, active, failures }: ResourceState, draft: Draft): DraftElement {
  const template = draft.resources.get(primitive.attributes.template ?? '')
  const { class: standard, provider, type } = (template ?? primitive).attributes
  const parameters = [...valuesIn(template, 'instance_attributes'), ...parametersOf(primitive, draft)]
  const operations = [primitive, template].flatMap(one => within(one, 'operations')?.children ?? [])
  const monitor = operations.find(
    ({ attributes: a }) => a.name === 'monitor' && (readRole(a.role) === readRole('Promoted')) === active?.promoted,
  )
  const recurring = { task: 'monitor', interval: intervalOf(monitor) }
  draft.spend(primitive, parameters.length + operations.length)
  const record = (
    name: string,
    at: Position,
    call: number,
    { task, interval, code }: NonNullable<Failure['action']>,
  ) => {
    const op = operations.find(one => one.attributes.name === task && intervalOf(one) === interval)
    const timeout = interval > 0 ? [['CRM_meta_timeout', timeoutOf(op, draft)] as const] : []
    const digest = digestOf(new Map([...valuesIn(op, 'instance_attributes'), ...parameters, ...timeout]))
    const key = `${call}:0:${task === 'monitor' && interval === 0 ? notRunning : 0}:00000000-0000-0000-0000-000000000000`
    return element('lrm_rsc_op', at, {
      id: `${id}_${name}_0`,
      operation_key: `${id}_${task}_${interval}`,
      operation: task,
      interval: String(interval),
      'call-id': String(call),
      'rc-code': String(code),
      'op-status': '0',
      'op-digest': digest,
      'transition-key': key,
      'transition-magic': `0:${code};${key}`,
    })
  }
  const failure = failures.find(one => one.action)
  const failed = failure?.action ?? (active?.failed ? { ...recurring, code: 1 } : undefined)
  const at = active?.at ?? primitive
  const task = active ? (active.promoted ? 'promote' : 'start') : failed ? 'stop' : 'monitor'
  // A failure is the last thing that happened only where the resource is shown as FAILED.
  const last = record('last', at, active?.failed ? 1 : 3, {
    task,
    interval: 0,
    code: task === 'monitor' ? notRunning : 0,
  })
  const records = failed ? [last, record('last_failure', failure?.at ?? at, 2, failed)] : [last]
  return element('lrm_resource', at, { id, class: standard, provider, type }, records)
}

function intervalOf(op: DraftElement | undefined): number {
  return readMs(op?.attributes.interval ?? '') ?? 0
}

/** The timeout of a recurring action is part of its digest. With a wrong digest, the scheduler would clear the failure. */
function timeoutOf(op: DraftElement | undefined, draft: Draft): string {
  const given =
    op?.attributes.timeout ?? valuesIn(within(draft.others, 'op_defaults'), 'meta_attributes').get('timeout')
  return String(readMs(given ?? '') ?? 20_000)
}

function parametersOf(one: DraftElement | undefined, draft: Draft): (readonly [string, string])[] {
  if (!one) return []
  draft.spend(one, one.children.length)
  return [...parametersOf(draft.parents.get(one), draft), ...valuesIn(one, 'instance_attributes')]
}
