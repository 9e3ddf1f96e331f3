/* Draws what operators and faults do to a running random cluster. */

import type { RandomCluster } from './random-cib.ts'
import type { DrawnResource, Draws } from './random-draws.ts'

/** The state of a cluster before a run of the scheduler. */
export interface Scene {
  readonly cluster: RandomCluster
  /** The status section. */
  status: string
  /** The options that make crm_simulate inject events. */
  readonly events: string[]
}

type Step = (scene: Scene, draws: Draws) => void

/** The steps that 2.1.5 and Pacemaker 3 answer alike. */
const commonSteps: readonly Step[] = [
  ({ cluster }) => cluster.redraw(),
  ({ cluster }) => cluster.redraw(),
  ({ cluster, events }, { random }) => events.push(`--node-fail=${random.pick(cluster.nodes)}`),
  ({ cluster, events }, { random }) => events.push(`--node-up=${random.pick(cluster.nodes)}`),
  ({ events }) => events.push('--ticket-revoke=site'),
  ({ cluster }, draws) => cluster.set(draws.random.pick(cluster.nodes), { standby: draws.maybe(0.7, true) }),
  ({ cluster }, draws) => cluster.set(anyPart(cluster, draws), { 'target-role': draws.maybe(0.7, 'Stopped') }),
  failMonitors,
]

const recentSteps: readonly Step[] = [
  ...commonSteps,
  ({ cluster }, draws) => cluster.set('options', { 'maintenance-mode': draws.maybe(0.3, true) }),
  ({ cluster }, draws) => cluster.set(draws.random.pick(cluster.nodes), { maintenance: draws.maybe(0.7, true) }),
  ({ cluster }, draws) => cluster.set(anyPart(cluster, draws), { maintenance: draws.maybe(0.7, true) }),
  ({ cluster }, draws) => cluster.set(anyPart(cluster, draws), { 'is-managed': draws.maybe(0.7, false) }),
  ({ cluster }) => cluster.locations.clear(),
  banOrMove,
  banOrMove,
  failOperation,
  cleanUp,
  changePromotion,
]

/** Takes up to three steps, so that some happen before the cluster has reacted to others. */
export function takeSteps(scene: Scene, draws: Draws): void {
  for (let left = draws.random.between(1, 3); left > 0; left--)
    draws.random.pick(draws.recent ? recentSteps : commonSteps)(scene, draws)
}

/** Most steps concern the first resource, on which the others depend, so that they combine. */
function anyResource({ resources }: RandomCluster, { random }: Draws): DrawnResource {
  return random.pick(random.chance(0.6) ? resources.slice(0, 1) : resources)
}

function anyPart(cluster: RandomCluster, draws: Draws): string {
  const { id, primitives } = anyResource(cluster, draws)
  return draws.maybe(0.3, ...primitives) ?? id
}

function banOrMove({ cluster }: Scene, draws: Draws): void {
  const { id: rsc, sort } = anyResource(cluster, draws)
  const node = draws.random.pick(cluster.nodes)
  const role = draws.maybe(sort === 'promotable' ? 0.5 : 0, 'Promoted') ?? 'Started'
  if (draws.random.chance(0.7))
    cluster.locations.set(`cli-ban-${rsc}-on-${node}`, { rsc, role, node, score: '-INFINITY' })
  else cluster.locations.set(`cli-prefer-${rsc}`, { rsc, role, node, score: 'INFINITY' })
}

/** Changes some monitor results to "not running". */
function failMonitors(scene: Scene, { random }: Draws): void {
  scene.status = scene.status.replace(/<lrm_rsc_op id="\w+_monitor_1\d+"[^>]*>/g, record =>
    random.chance(0.15) ? record.replace(/rc-code="\d+"/, 'rc-code="7"') : record,
  )
}

function failOperation({ cluster, events }: Scene, draws: Draws): void {
  const { pick } = draws.random
  const operation = pick(['monitor_10000', 'monitor_10000', 'start_0', 'stop_0'])
  const primitive = pick(anyResource(cluster, draws).primitives)
  events.push(`--op-inject=${primitive}_${operation}@${pick(cluster.nodes)}=${pick([1, 1, 7, 5])}`)
}

/** Erases the history and the fail counts of a resource, on one node or on all. */
function cleanUp(scene: Scene, draws: Draws): void {
  const names = anyResource(scene.cluster, draws).primitives.join('|')
  const node = draws.maybe(0.6, ...scene.cluster.nodes)
  const erased = new RegExp(
    `<lrm_resource id="(${names})(:\\d+)?"[^>]*[^/]>.*?</lrm_resource>|<nvpair [^>]*name="(fail-count|last-failure)-(${names})\\b[^>]*>`,
    'gs',
  )
  scene.status = scene.status.replace(/<node_state [^>]*[^/]>.*?<\/node_state>/gs, state =>
    node === undefined || state.includes(` uname="${node}"`) ? state.replace(erased, '') : state,
  )
}

/** An agent changes a promotion score, or the operator limits the role. */
function changePromotion({ cluster }: Scene, draws: Draws): void {
  const promotable = cluster.resources.filter(one => one.sort === 'promotable')
  if (promotable.length === 0) return
  const { pick, chance } = draws.random
  const { id, primitives } = pick(promotable)
  if (chance(0.2)) cluster.set(id, { 'target-role': 'Unpromoted' })
  else
    cluster.set(pick(cluster.nodes), { [`master-${pick(primitives)}`]: pick([undefined, 0, 5, 5000, -1, '-INFINITY']) })
}
