import type { RoleChange } from '../../../../gen/cluster/dry-runs.ts'
import { failuresMayExpire } from '../../../../gen/cluster/recheck.ts'
import { rec, setOf } from '../../../core/value.ts'
import type { Request } from '../../../runtime/protocol/request.ts'
import type { Json } from '../../../trace/values.ts'
import { isDoubted } from '../conditions.ts'
import { attributesWritten, clusterAt, isOnlineAt, isSettled } from '../daemon-state.ts'
import { epoch, request } from '../hosts/system.ts'
import { isHarmless } from '../schedule.ts'
import { type Machine, report, type Site, violate, type World } from '../world.ts'
import type { Contact } from './contact.ts'

/** The part of a dry run's result that is checked. */
export interface Prediction {
  readonly changes: readonly {
    readonly what: 'Start' | 'Stop' | 'Move' | 'Migrate' | 'Promote' | 'Demote' | 'Restart' | 'Reload'
    readonly resource: string
    readonly from?: readonly string[]
    readonly nodes: readonly string[]
  }[]
  readonly interim?: readonly { readonly resource: string; readonly node: string; readonly promoted: boolean }[]
  readonly warnings?: readonly string[]
  readonly resources: Readonly<Record<string, { readonly promoted?: readonly string[] }>>
}

/** The requests that have a dry run. `primitives` lists those that a cleanup covers. */
export type CheckedRequest =
  | { readonly do: 'resources-configure'; readonly cib: string }
  | { readonly do: 'cib-patch'; readonly patch: string; readonly epoch?: number | undefined }
  | { readonly do: 'resources-standby'; readonly node: string; readonly on: boolean }
  | {
      readonly do: 'resources-cleanup'
      readonly primitives: readonly string[]
      readonly node?: string
      readonly refresh: boolean
    }

/** Makes the dry run of a request, through `ask`. `now` is in seconds. The result is `undefined` if the node refuses the change. */
export type Predict = (
  ask: (request: object) => Promise<Json>,
  request: CheckedRequest,
  now: number,
) => Promise<Prediction | undefined>

/** Feeds `DryRunHolds` of `spec/cluster/dry-runs.mu`. */
export interface DryRuns {
  /** Sends a request to a node, after a dry run if its cluster is quiet. */
  readonly send: (machine: Machine, body: object) => Promise<Json>
  /** To be called at each tick and at each fault. */
  readonly sample: () => void
  /** The number of changes that were compared with their dry runs to the end. */
  readonly compared: () => number
}

/** A cluster is quiet only if no agent, except recurring monitors, has ended for this time. */
const quietTime = 1000
const queries: readonly string[] = ['cib', 'resources']

/** `onPatch` receives the prediction for each applied text. */
export function watchDryRuns(
  world: World,
  contact: Contact,
  predict: Predict | undefined,
  onPatch: (prediction: Prediction) => void,
): DryRuns {
  const site = world.sites[0] as Site
  const all = (): Machine[] => [...site.machines, ...site.remotes]
  const tell = (signal: object): void => report(world, site.machines[0] as Machine, signal)
  /** `events` counts the requests and other events that invalidate a dry run. */
  let [events, unanswered, compared] = [0, 0, 0]
  let answeredAt = 0
  let comparing = false
  /** The machines whose state folder has been lost or replaced. */
  const forgetful = new Set<Machine>()

  function isQuiet(): boolean {
    const isCalm = (one: Machine): boolean =>
      world.clock.now() - Math.max(one.busyAt, answeredAt) >= quietTime &&
      [...one.agents].every(agent => agent.recurring) &&
      ![...one.health.keys()].some(resource => isDoubted(one, resource))
    return (
      unanswered === 0 &&
      contact.isRestored(site) &&
      [...world.faults].every(isHarmless) &&
      all().every(isCalm) &&
      !site.machines.some(one => one.retired) &&
      ![...forgetful].some(runsOrphan) &&
      site.remotes.every(one => isOnlineAt(site.machines[0] as Machine, one)) &&
      site.machines.every(one => isSettled(one) && attributesWritten(one))
    )
  }

  async function preview(machine: Machine, body: CheckedRequest): Promise<void> {
    const before = events
    const now = Math.floor((epoch + world.clock.now()) / 1000)
    const prediction = await predict?.(asked => request(world, machine, 'node', asked), body, now).catch(
      (error: Error) => {
        if (events === before) violate(world, 'crash', `the dry run throws ${error.stack}`)
      },
    )
    if (!prediction || events !== before || prediction.warnings?.some(isUncertain)) return
    const lines = prediction.changes.map(one => `${one.what} ${one.resource} on ${one.nodes.join(' ')}`)
    world.log('operator', `the dry run predicts: ${lines.join('; ') || 'nothing'}`)
    if (body.do === 'cib-patch') onPatch(prediction)
    tell({ kind: 'Predicted', actions: setOf(actionsOf(prediction, all())) })
    comparing = true
  }

  async function send(machine: Machine, body: object): Promise<Json> {
    if (queries.includes((body as Request).do)) return request(world, machine, 'node', body)
    const cib = clusterAt(machine)?.cib
    // A ticket may change, or a failure expire, while the cluster reacts.
    const isSteady = !world.setup.booth && !(cib && failuresMayExpire(cib))
    const previewed = predict && isSteady && isQuiet() && checkedRequest(site, body)
    tell({ kind: 'Interfered' })
    unanswered++
    try {
      if (previewed) await preview(machine, previewed)
      const source = clusterAt(machine)?.source
      const answer = await request(world, machine, 'node', body)
      // The dry run then says "No change", and shows the plan of the next recheck. With some CIBs, every plan restarts a resource.
      if (previewed && previewed.do !== 'resources-cleanup' && clusterAt(machine)?.source === source)
        tell({ kind: 'Interfered' })
      return answer
    } catch (error) {
      tell({ kind: 'Interfered' })
      throw error
    } finally {
      unanswered--
      answeredAt = world.clock.now()
    }
  }

  function sample(): void {
    if (!comparing && unanswered === 0) return
    if (![...world.faults].every(isHarmless)) tell({ kind: 'Interfered' })
    if (!comparing || !isQuiet()) return
    comparing = false
    compared++
    tell({ kind: 'ChangeCompleted' })
  }

  world.observers.push({
    stateLost: machine => void forgetful.add(machine),
    report: (_, signal) => {
      const { kind, condition } = signal as { readonly kind: string; readonly condition?: unknown }
      if (kind !== 'Interfered' && kind !== 'ContactLost' && condition !== null) return
      events++
      comparing = false
    },
  })
  return { send, sample, compared: () => compared }
}

/** The dry run itself says that it cannot know the parameters of a deleted resource that is configured again. */
function isUncertain(warning: string): boolean {
  return warning.endsWith('only its node can tell whether it needs a restart.')
}

/** A node that has lost its state folder cannot know of a resource that has since been deleted. */
function runsOrphan(machine: Machine): boolean {
  const configured = new Set(clusterAt(machine)?.cib.resources.items.map(one => one.name))
  return [...machine.resources.keys()].some(instance => !configured.has(instance.split(':')[0] as string))
}

/** A cleanup covers the whole group or clone. The variants of `crm_resource`, which set `refresh`, have no dry run. */
function checkedRequest({ primitives, devices }: Site, body: object): CheckedRequest | undefined {
  const request = body as Request
  if (request.do === 'resources-configure' || request.do === 'resources-standby' || request.do === 'cib-patch')
    return request
  if (request.do !== 'resources-cleanup' || request.refresh !== undefined) return undefined
  const top = primitives.get(request.resource ?? '')?.top
  const covered = [...primitives].flatMap(([name, one]) => (one.top === (top ?? one.top) ? [name] : []))
  if (request.resource === undefined) covered.push(...devices)
  const refresh = request.resource !== undefined
  return { do: request.do, primitives: covered, refresh, ...(request.node !== undefined && { node: request.node }) }
}

/** The actions that the lines of a dry run stand for. The restart of a promoted instance includes its demotion and promotion. */
function actionsOf({ changes, interim = [], resources }: Prediction, machines: readonly Machine[]): RoleChange[] {
  const passing = interim.flatMap(({ resource, node, promoted }): Prediction['changes'] =>
    (promoted ? (['Promote', 'Demote'] as const) : (['Start', 'Stop'] as const)).map(what => ({
      what,
      resource,
      nodes: [node],
    })),
  )
  return [...changes, ...passing].flatMap(({ what, resource, from = [], nodes }) => {
    const on = (names: readonly string[], ...tasks: string[]): RoleChange[] =>
      machines
        .filter(one => names.includes(one.name))
        .flatMap(one => tasks.map((task): RoleChange => rec({ node: one.nodeid, resource, task })))
    switch (what) {
      case 'Move':
        return [...on(from, 'stop'), ...on(nodes, 'start')]
      case 'Migrate':
        return on(from, 'migrate_to', 'stop')
      case 'Reload':
        return on(nodes, 'reload-agent')
      case 'Restart': {
        const wasPromoted = (name: string) => machines.find(one => one.name === name)?.resources.get(resource)?.promoted
        const primaries = nodes.filter(name => wasPromoted(name) && resources[resource]?.promoted?.includes(name))
        return [...on(nodes, 'stop', 'start'), ...on(primaries, 'demote', 'promote')]
      }
      default:
        return on(nodes, what.toLowerCase())
    }
  })
}
