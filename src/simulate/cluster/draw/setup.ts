import type { Random } from '../../../core/random.ts'
import { readBoothConf } from '../../../formats/booth/booth-conf.ts'
import { printXml, type Tag, tag } from '../../../formats/cib/print-xml.ts'
import type { CorosyncConf } from '../../../formats/corosync-conf.ts'
import { pairs } from '../cib.ts'
import {
  drbdResource,
  firstSatellite,
  memberResource,
  replica,
  type SatellitesSetup,
  type Setup,
  type SiteSetup,
  satelliteName,
} from '../setup.ts'
import { confFeatures, drawConf } from './conf.ts'
import { drawFabric, drawFencing, sbdFencing } from './fencing.ts'
import { spares } from './life-cycle.ts'

type Dependents = NonNullable<Setup['booth']>['dependents']

interface TicketOptions {
  readonly expire: number
  /** With hardly any `acquire-after`, an error in the timing of leases is not hidden by that margin. */
  readonly brief: boolean
  readonly unequal: boolean
  readonly handler: boolean
  readonly manual: boolean
}

const boothConf = ({ expire, brief, unequal, handler, manual }: TicketOptions): string => `site = 10.0.1.1
site = 10.0.2.1
arbitrator = 10.0.3.1
ticket = shop
  expire = ${expire}
  renewal-freq = 5
  timeout = 1
  retries = 3
${brief ? 'acquire-after = 100ms' : unequal ? 'acquire-after = 20' : ''}
${handler ? 'before-acquire-handler = simulated' : ''}
${manual ? 'mode = manual' : ''}
`

const moreDependents = ['shop-cart', 'shop-till'].map(id => [id, 'Started'] as const)

const fencingByName = {
  ...sbdFencing,
  devices: [tag('primitive', { id: 'by-name', class: 'stonith', type: 'fence_simulated' })],
  summary: 'name',
}

/** Draws a random topology with random CIBs. */
export function drawSetup(r: Random): Setup {
  const geo = r.chance(0.3)
  const lossPolicy = r.pick(['stop', 'stop', 'fence'])
  const first: Dependents = new Map(geo || r.chance(0.15) ? [['shop', r.chance(0.8) ? 'Started' : 'Promoted']] : [])
  const severalDependents = first.size > 0 && r.fork(129).chance(0.3)
  const dependents: Dependents = new Map([...first, ...(severalDependents ? moreDependents : [])])
  const registry = r.fork(1)
  const has = (share: number): boolean => geo && registry.chance(share)
  const [floating, secure, bidding, withHandler, unowned] = [has(0.4), has(0.3), has(0.5), has(0.25), has(0.3)]
  const [manual, replicated] = [has(0.12), has(0.2)]
  const [tls, bids, handler] = [secure || replicated, bidding && !manual, withHandler && !manual]
  const brief = !floating && !manual && has(0.5)
  const unequal = geo && !brief && !floating && r.fork(132).chance(0.4)
  const ordinaryDay = !geo && r.chance(0.3)
  const sizes = geo ? [r.pick([1, 2, 3, 3]), r.pick([1, 1, 2])] : [r.pick([1, 2, 2, 2, 3, 3, 3, 3, 3, 4, 5])]
  const satellites = geo || ordinaryDay ? undefined : drawSatellites(r.fork(6), dependents.size > 0)
  const remotes = Array.from({ length: satellites?.remotes ?? 0 }, (_, i) => satelliteName(i))
  const changing = !geo && !satellites && sizes[0] === 3 && r.fork(30).chance(0.45)
  const sites = sizes.map((size, i) => {
    const names = Array.from({ length: size }, (_, n) => `${'ab'[i]}${n + 1}`)
    const token = geo ? 1500 : r.pick(ordinaryDay ? [3000, 8000, 15_000] : [1000, 3000, 3000])
    const confs = drawConf(r, {
      names,
      site: i + 1,
      token,
      knetShare: satellites || changing ? 0 : ordinaryDay ? 0.5 : 0.15,
    })
    const ticketing = {
      geo,
      measures: geo && !brief,
      ordinaryDay,
      dependents,
      lossPolicy,
      floating,
      unowned,
      changing,
      ...(replicated && { shared: r.fork(7) }),
    }
    const site = drawSite(r, names, confs.conf, ticketing, remotes)
    return { ...site, ...(changing ? { conf: { ...confs.conf, dynamic: true as const } } : confs) }
  })
  // A floating member needs a lease that outlasts its move. In a long lease, the drift of clocks adds up.
  const expire = floating ? 20 : brief && registry.chance(0.3) ? 40 : 10
  const conf = geo
    ? readBoothConf(boothConf({ expire, brief, unequal, handler, manual }), 'booth.conf').conf
    : undefined
  const changes = geo && !manual && r.fork(102).chance(0.45)
  const features = Object.entries({
    'ordinary day': ordinaryDay,
    floating,
    tls,
    bids,
    handler,
    unowned,
    manual,
    'brief acquire-after': brief,
    'unequal times': unequal,
    replicated,
    satellites,
    'changing nodes': changing,
    'changing members': changes,
  }).flatMap(([name, on]) => (on ? [name] : []))
  const summary = [...sites.map(one => one.summary), ...(features.length > 0 ? [features.join(', ')] : [])].join('; ')
  return {
    sites,
    summary,
    ordinaryDay,
    ...(r.fork(130).chance(0.3) && { agentsDie: true }),
    longestPreparation: r.fork(131).pick([20, 100, 700]),
    ...(satellites && { satellites }),
    ...(changing && { spares }),
    ...(conf && {
      booth: {
        conf,
        dependents,
        lossPolicy,
        floating,
        tls,
        bids,
        manual,
        replicated,
        changes,
        measures: !brief,
        unequal,
      },
    }),
  }
}

/** The limits of the parents are low, so that a few satellites reach them. */
function drawSatellites(r: Random, tickets: boolean): SatellitesSetup | undefined {
  if (!r.chance(0.15)) return undefined
  const limits = { window: 2, retries: 2, ...r.pick([{}, { history: 12, mark: 3 }]) }
  const drawn = { count: r.between(2, 6), groupSize: 3, speakEvery: r.pick([300, 2000]), preferring: r.chance(0.5) }
  return { ...drawn, limits, remotes: tickets ? 0 : r.pick([0, 1, 2, 2]) }
}

/** Bans some resources from the satellites. Such resources are recovered even during a satellite's grace period. */
function drawBans(r: Random, ids: readonly string[], remotes: readonly string[]): Tag[] {
  return ids.filter(() => r.chance(0.5)).flatMap(rsc => bans(rsc, remotes))
}

function bans(rsc: string, nodes: readonly string[]): Tag[] {
  return nodes.map(node => tag('rsc_location', { id: `ban-${rsc}-${node}`, rsc, node, score: '-INFINITY' }))
}

/** DRBD's handler needs a cluster in which no node becomes quorate after a boot without meeting a node of the last quorum. */
function remembersBans({ quorum }: CorosyncConf): boolean {
  return !quorum.device && (!quorum.twoNode || quorum.waitForAll === true)
}

interface TicketSetup {
  /** The other site waits for the sum of the timeouts, so these are short enough for failovers among the faults. */
  readonly measures: boolean
  readonly geo: boolean
  readonly ordinaryDay: boolean
  readonly dependents: Dependents
  readonly lossPolicy: string
  readonly floating: boolean
  readonly unowned: boolean
  /** Machines come and go, so the fence device finds them by name. */
  readonly changing: boolean
  /** With replication, both sites draw the resources of the ticket from this, so that they begin with equal copies. */
  readonly shared?: Random
}

function drawSite(
  r: Random,
  ring: readonly string[],
  conf: CorosyncConf,
  ticketing: TicketSetup,
  remotes: readonly string[],
): SiteSetup & { readonly summary: string } {
  const names = [...ring, ...remotes]
  const idOf = (i: number) =>
    i < ring.length ? { id: i + 1 } : { id: firstSatellite + i - ring.length, type: 'remote' }
  const storage = r.fork(8)
  const mayHaveStorage = !ticketing.geo && !ticketing.changing && remotes.length === 0 && ring.length > 1
  const [hasSbd, switched] = [mayHaveStorage && storage.chance(0.12), drawFencing(r, names, ring)]
  const transientScores = r.chance(0.6) && remotes.length === 0
  const drawn = drawResources(r, names.length, ticketing, transientScores)
  const isDependent = (one: Tag): boolean => String(one.attributes.id).startsWith('shop')
  const copy = ticketing.shared && drawResources(ticketing.shared.fork(0), 3, ticketing, false).filter(isDependent)
  const resources = copy ? [...drawn.filter(one => !isDependent(one)), ...copy] : drawn
  const ids = resources.map(one => String(one.attributes.id))
  const hasDrbd = mayHaveStorage && ids.includes(`${drbdResource}-clone`) && remembersBans(conf) && storage.chance(0.3)
  const fabric = r.fork(20)
  const hasFabric = mayHaveStorage && !hasDrbd && fabric.chance(0.2)
  const fencing = hasSbd
    ? sbdFencing
    : hasFabric
      ? drawFabric(fabric, ring)
      : ticketing.changing
        ? fencingByName
        : switched
  const best = r.pick([1, 9])
  const scores = (name: string): Tag =>
    pairs('instance_attributes', name, {
      ...(!transientScores && { 'master-db': r.between(1, best) }),
      'master-shop': r.between(1, best),
    })
  const options = {
    'stonith-action': r.pick(['reboot', 'reboot', 'off']),
    'stonith-timeout': '20s',
    'no-quorum-policy': ticketing.geo ? 'stop' : r.pick(['stop', 'stop', 'freeze', 'demote', 'suicide']),
    'start-failure-is-fatal': String(r.chance(0.8)),
  }
  const expiry = r.fork(10)
  const defaults = {
    'resource-stickiness': r.pick([0, 100]),
    'migration-threshold': r.pick([1, 3, 5]),
    ...(expiry.chance(0.2) && { 'failure-timeout': expiry.pick(['2s', '10s', '45s']) }),
  }
  const configuration = [
    tag('crm_config', {}, [pairs('cluster_property_set', 'options', options)]),
    tag(
      'nodes',
      {},
      names.map((uname, i) => tag('node', { ...idOf(i), uname }, [scores(uname)])),
    ),
    tag('resources', {}, [...fencing.devices, ...resources, ...registryResources(ticketing)]),
    tag('constraints', {}, [
      ...fencing.constraints,
      ...drawConstraints(r, names, ids, ticketing),
      ...drawBans(r.fork(9), ids, remotes),
      ...(hasDrbd ? bans(`${drbdResource}-clone`, ring.slice(2)) : []),
    ]),
    tag('fencing-topology', {}, fencing.levels),
    tag('rsc_defaults', {}, [pairs('meta_attributes', 'resources', defaults)]),
    tag('op_defaults', {}, [
      pairs('meta_attributes', 'operations', {
        timeout: r.pick(ticketing.measures ? ['3s', '4s', '10s'] : ['10s', '20s', '60s']),
      }),
    ]),
  ]
  const cib = printXml(tag('cib', { 'validate-with': 'pacemaker-3.7' }, [tag('configuration', {}, configuration)]))
  const features = confFeatures(conf).join(', ')
  const nodes = `${names.join(' ')}${features && ` (${features})`}`
  const summary = `${nodes} with ${ids.join(', ')}${hasDrbd ? ' on DRBD' : ''}, fenced by ${fencing.summary}`
  return { switches: fencing.switches, conf, cib, summary, hasSbd, hasDrbd }
}

function registryResources({ floating, unowned }: TicketSetup): Tag[] {
  return [...(floating ? [memberResource] : []), ...(unowned ? [replica] : [])].map(id =>
    tag('primitive', { id, class: 'ocf', provider: 'simulated', type: 'Service' }, [
      tag('operations', {}, [tag('op', { id: `${id}-0`, name: 'monitor', interval: 5 })]),
    ]),
  )
}

function drawResources(
  r: Random,
  size: number,
  { geo, measures, ordinaryDay, dependents }: TicketSetup,
  transientScores: boolean,
): Tag[] {
  // An agent that is called without parameters acts on this resource.
  const withDefaults = r.fork(2).pick(['mail', 'worker'])
  const stopTimeouts = measures ? [3, 3, 5, 20] : geo ? [10, 20, 60, 60] : [10, 20, 20, 200]
  const delays = r.fork(129)
  const delayed = (id: string, name: string): Tag =>
    tag('op', { id: `${id}-${name}`, name, interval: 0, 'start-delay': delays.pick(['1s', '4s']) })
  const primitive = (id: string, roles: readonly (string | undefined)[] = [undefined]): Tag => {
    const monitors = roles.map((role, i) => tag('op', { id: `${id}-${i}`, name: 'monitor', interval: 10 + i, role }))
    return tag('primitive', { id, class: 'ocf', provider: 'simulated', type: r.pick(['Service', 'Reloading']) }, [
      ...(id === withDefaults ? [] : [pairs('instance_attributes', `${id}-own`, { service: id })]),
      ...(id === 'db' && !geo && r.fork(1).chance(0.8)
        ? [pairs('instance_attributes', 'db-replication', { records_primary: 'true' })]
        : []),
      ...(id === 'db' && transientScores ? [pairs('instance_attributes', id, { sets_score: 'true' })] : []),
      ...(!geo && r.chance(0.3) ? [pairs('instance_attributes', `${id}-state`, { sets_attribute: 'true' })] : []),
      ...(roles.length === 1 && r.chance(0.4)
        ? [pairs('meta_attributes', `${id}-live`, { 'allow-migrate': 'true' })]
        : []),
      tag('operations', {}, [
        ...monitors,
        tag('op', { id: `${id}-stop`, name: 'stop', interval: 0, timeout: r.pick(stopTimeouts) }),
        ...(delays.chance(0.15) ? [delayed(id, delays.pick(roles.length > 1 ? ['start', 'promote'] : ['start']))] : []),
      ]),
    ])
  }
  const clone = (id: string, promotable: boolean): Tag =>
    tag('clone', { id: `${id}-clone` }, [
      pairs('meta_attributes', id, {
        promotable: String(promotable),
        notify: String(r.chance(0.5)),
        interleave: String(r.chance(0.5)),
        'clone-max': r.chance(0.7) ? size : r.between(1, size),
      }),
      primitive(id, promotable ? ['Promoted', 'Unpromoted'] : undefined),
    ])
  const candidates = [
    primitive('mail'),
    tag('group', { id: 'site' }, [primitive('address'), primitive('web')]),
    clone('worker', false),
    clone('db', true),
  ]
  const chosen = [
    ...candidates.filter(() => r.chance(geo ? 0.25 : ordinaryDay ? 0.6 : 0.45)),
    ...[...dependents].map(([id, role]) => (role === 'Promoted' ? clone(id, true) : primitive(id))),
  ]
  return chosen.length > 0 ? chosen : [r.pick(candidates)]
}

function drawConstraints(r: Random, names: readonly string[], ids: readonly string[], ticketing: TicketSetup): Tag[] {
  const all: Tag[] = []
  const add = (name: string, attributes: Tag['attributes']): void =>
    void all.push(tag(name, { id: `constraint-${all.length}`, ...attributes }))
  const free = ids.filter(id => !id.startsWith('shop'))
  for (const rsc of ids) if (r.chance(0.4)) add('rsc_location', { rsc, node: r.pick(names), score: r.pick([50, 500]) })
  for (const [i, rsc] of free.entries()) {
    // On an ordinary day, resources often depend directly on the last one, which may be the promotable clone.
    const first = free[ticketing.ordinaryDay && i + 1 < free.length && r.chance(0.5) ? free.length - 1 : i + 1]
    if (first === undefined) break
    const promoted = first === 'db-clone' && !rsc.endsWith('clone')
    const drawn = r.pick(['INFINITY', 'INFINITY', '-INFINITY', '50'])
    // With two clones that exclude each other, crm_simulate too can move instances in every transition.
    const score = drawn === '-INFINITY' && [rsc, first].every(id => id.endsWith('clone')) ? '50' : drawn
    if (r.chance(0.5))
      add('rsc_colocation', { rsc, 'with-rsc': first, score, ...(promoted && { 'with-rsc-role': 'Promoted' }) })
    const order = { first, then: rsc, 'first-action': promoted ? 'promote' : 'start', 'then-action': 'start' }
    if (r.chance(0.5)) add('rsc_order', order)
  }
  for (const [id, role] of ticketing.dependents) {
    const subject = role === 'Promoted' ? { rsc: `${id}-clone`, 'rsc-role': role } : { rsc: id }
    add('rsc_ticket', { id: `needs-${id}`, ...subject, ticket: 'shop', 'loss-policy': ticketing.lossPolicy })
  }
  if (ticketing.unowned) add('rsc_ticket', { id: `needs-${replica}`, rsc: replica, ticket: 'not.shop' })
  return all
}
