/* Adds options to a drawn cluster. `options.test.ts` lists those that are never drawn. */

import type { Random } from '../../../core/random.ts'
import { type Tag, tag } from '../../../formats/cib/print-xml.ts'
import type { CorosyncConf } from '../../../formats/corosync-conf.ts'
import type { QuorumConf } from '../../../formats/quorum-options.ts'
import { appending, pairs, withEditedCib } from '../cib.ts'
import type { Setup, SiteSetup } from '../setup.ts'

type Choices = Readonly<Record<string, readonly string[]>>

/** Options that people set for all resources, and that thus reach fence devices, clones and ticket members too. */
const resourceDefaults: Choices = {
  'allow-migrate': ['true'],
  priority: ['5'],
  critical: ['false'],
  ordered: ['true'],
  'multiple-active': ['stop_start', 'stop_unexpected'],
}

const properties: Choices = {
  'stonith-action': ['poweroff'],
  'concurrent-fencing': ['false'],
  'priority-fencing-delay': ['2s'],
  'migration-limit': ['1'],
}

const deviceParameters: Choices = {
  pcmk_delay_base: ['1s'],
  pcmk_reboot_timeout: ['15s'],
  pcmk_off_timeout: ['15s'],
  pcmk_on_timeout: ['15s'],
}

function some(r: Random, choices: Choices, share: number): Record<string, string> {
  return Object.fromEntries(
    Object.entries(choices).flatMap(([name, values]) => (r.chance(share) ? [[name, r.pick(values)]] : [])),
  )
}

function withSites(setup: Setup, features: readonly string[], edit: (site: SiteSetup) => SiteSetup): Setup {
  if (features.length === 0) return setup
  return { ...setup, sites: setup.sites.map(edit), summary: `${setup.summary}; ${features.join(' ')}` }
}

/** Adds to the `rsc_defaults` of some single sites. */
export function withDefaults(r: Random, setup: Setup): Setup {
  const chosen = !setup.booth && r.chance(0.3) ? some(r, resourceDefaults, 0.5) : {}
  const names = Object.keys(chosen)
  const edit = appending({ rsc_defaults: [pairs('meta_attributes', 'drawn', chosen)] })
  return withSites(setup, names.length > 0 ? ['defaults', ...names] : [], site => withEditedCib(site, edit))
}

/** Sets cluster properties, and parameters of all fence devices. DRBD's handler and tickets rely on quorum. */
export function withProperties(r: Random, setup: Setup): Setup {
  const mayIgnore = !setup.booth && !setup.sites[0]?.hasDrbd
  const policy = mayIgnore && r.chance(0.14) && { 'no-quorum-policy': r.pick(['ignore', 'ignore', 'ignore', 'fence']) }
  const chosen = { ...policy, ...(r.chance(0.25) && some(r, properties, 0.4)) }
  const parameters = r.chance(0.15) ? some(r, deviceParameters, 0.4) : {}
  function edit({ name, attributes, children }: Tag): Tag {
    if (attributes.class === 'stonith' && Object.keys(parameters).length > 0)
      return tag(name, attributes, [...children, pairs('instance_attributes', `${attributes.id}-drawn`, parameters)])
    if (name !== 'cluster_property_set') return tag(name, attributes, children)
    const kept = children.filter(one => !(String(one.attributes.name) in chosen))
    return tag(name, attributes, [...kept, ...pairs(name, 'drawn', chosen).children])
  }
  const features = Object.entries({ ...chosen, ...parameters }).map(([name, value]) => `${name}=${value}`)
  return withSites(setup, features, site => withEditedCib(site, edit))
}

/** The agent of one resource writes to the CIB in some of its actions. */
export function withWritingAgent(r: Random, setup: Setup): Setup {
  const candidates = ['db', 'db', 'db', 'shop', 'mail', 'web', 'worker'].filter(id =>
    setup.sites[0]?.cib.includes(`<primitive id="${id}"`),
  )
  if (candidates.length === 0 || setup.booth?.replicated || !r.chance(0.25)) return setup
  const [id, tasks] = [
    r.pick(candidates),
    ['monitor', ...['start', 'stop', 'promote', 'demote'].filter(() => r.chance(0.25))],
  ]
  const edit = appending({ [`#${id}`]: [pairs('instance_attributes', `${id}-writes`, { writes_in: tasks.join(' ') })] })
  return withSites(setup, [id, 'writes in', ...tasks], site => withEditedCib(site, edit))
}

/** Adds options of votequorum at some sites. DRBD's handler needs quorums that intersect, and spare machines a changing nodelist. */
export function withQuorumOptions(r: Random, setup: Setup): Setup {
  const [first, ...others] = setup.sites
  if (!first || first.hasDrbd || setup.spares || first.conf.nodes.length < 2 || !r.chance(0.5)) return setup
  const [name, { heavy = 0, ...options }] = r.pick(Object.entries(quorumOptions(r, first.conf)))
  const changed = (conf: CorosyncConf): CorosyncConf => ({
    ...conf,
    quorum: { ...conf.quorum, ...options },
    nodes: conf.nodes.map(one => (one.id === heavy ? { ...one, votes: 2 } : one)),
  })
  const site = { ...first, conf: changed(first.conf), ...(first.otherConf && { otherConf: changed(first.otherConf) }) }
  return { ...setup, sites: [site, ...others], summary: `${setup.summary}; ${name}` }
}

/** The combinations that suit a nodelist. The node with the id `heavy` has two votes. */
function quorumOptions(
  r: Random,
  { nodes, quorum: { device } }: CorosyncConf,
): Record<string, Partial<QuorumConf> & { readonly heavy?: number }> {
  if (device) return { 'brief timeouts of the device': { device: { ...device, timeout: 5000, syncTimeout: 10_000 } } }
  const { id } = r.pick(nodes)
  const tieBreaker = {
    twoNode: false,
    autoTieBreaker: true,
    autoTieBreakerNode: r.pick(['lowest', 'highest', [id]] as const),
  }
  const lastMan = { lastManStanding: true, lastManStandingWindow: r.pick([5000, 10_000]), waitForAll: r.chance(0.3) }
  const common = { auto_tie_breaker: tieBreaker, quorum_votes: { twoNode: false, heavy: id } }
  if (nodes.length === 2) return common
  return {
    ...common,
    wait_for_all: { waitForAll: true },
    last_man_standing: lastMan,
    'last_man_standing and auto_tie_breaker': { ...lastMan, ...tieBreaker, waitForAll: true },
    allow_downscale: { allowDownscale: true, expectedVotes: 3 },
    'allow_downscale and expected_votes_tracking': {
      allowDownscale: true,
      expectedVotes: 3,
      expectedVotesTracking: true,
    },
  }
}
