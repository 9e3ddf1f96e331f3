import { infinity } from '../../../gen/policy/scores.ts'
import { settingsIn } from './configured.ts'
import type { Subject } from './subject.ts'

/** The system replication of one SAP HANA database, as its agents and hooks have recorded it in the configuration. */
export interface Replication {
  readonly primary: number
  /** The promotion score that the agent sets on each node in that state. */
  readonly scores: ReadonlyMap<number, number>
  /** Whether a secondary can take over. That is assumed if the state of none is recorded. */
  readonly sync: 'ok' | 'failed' | 'unknown'
}

/** The values of `lpa_SID_lpt` on a secondary. A primary has a time there. */
const lastPrimary = { failed: 10, ok: 30, leastTime: 1_000 }

/** Reads the properties `SAPHanaSR` and the nodes' attributes. Returns `undefined` unless they name exactly one primary. */
export function replicationOf(sid: string, subject: Subject): Replication | undefined {
  const { nodeElements, document, options } = subject
  const property = (name: string) => options.get(`hana_${sid}_${name}`)?.value
  const prefix = `hana_${sid}_site_mns_`
  const sites = new Map(
    [...options].flatMap(([name, { value }]) => (name.startsWith(prefix) ? [[value, name.slice(prefix.length)]] : [])),
  )
  const nodes = subject.clusterNodes.map(host => {
    const element = nodeElements.get(subject.node(host))
    const own = element && settingsIn(document, element, 'instance_attributes')
    const led = sites.get(own?.get(`hana_${sid}_vhost`)?.value ?? '') ?? sites.get(subject.node(host))
    const site = own?.get(`hana_${sid}_site`)?.value ?? led
    const last = Number(own?.get(`lpa_${sid}_lpt`)?.value ?? property(`site_lpt_${site}`))
    return { host, site, last, isNameServer: led !== undefined }
  })
  // Only the name server of a site is promoted.
  const led = new Set(nodes.filter(one => one.isNameServer).map(one => one.site))
  const eligible = nodes.filter(one => one.isNameServer || (!led.has(one.site) && (one.site || one.last)))
  const signs: readonly ((node: (typeof nodes)[number]) => boolean)[] = [
    ({ site }) => property(`site_srr_${site}`) === 'P',
    ({ site }) => site !== undefined && property('glob_prim') === site,
    ({ site }) => property(`site_srHook_${site}`) === 'PRIM',
    ({ last }) => last > lastPrimary.leastTime,
    // Only a secondary has one of these states.
    ({ site }) => !/^S(?:OK|FAIL|WAIT)$/.test(property(`site_srHook_${site}`) ?? ''),
  ]
  const [primary] = signs.map(sign => eligible.filter(sign)).find(({ length }) => length === 1) ?? []
  if (!primary) return undefined
  const scores = new Map(nodes.map(({ host }) => [host, host === primary.host ? 150 : -infinity]))
  const states = eligible
    .filter(one => one !== primary)
    .map(({ host, site, last }) => {
      const recorded = [`site_srHook_${site}`, 'glob_srHook', `site_srPoll_${site}`, 'glob_sync_state'].map(property)
      const state = recorded.find(one => one === 'SOK' || one === 'SFAIL')
      if (state ? state === 'SFAIL' : last === lastPrimary.failed) return 'failed'
      scores.set(host, 100)
      return state || last === lastPrimary.ok ? 'ok' : 'unknown'
    })
  if (states.length === 0) return undefined
  return {
    primary: primary.host,
    scores,
    sync: (['ok', 'unknown'] as const).find(one => states.includes(one)) ?? 'failed',
  }
}
