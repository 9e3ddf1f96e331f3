/* A database whose agent writes the name of a new primary to the CIB, as that of Redis does. The replicas follow that name. */

import { decrypted } from '../../trace/encrypted.ts'
import { wasOwed } from './checks/availability.ts'
import { clusterAt } from './daemon-state.ts'
import { request } from './hosts/system.ts'
import { type Machine, report, type Site, violate, type World } from './world.ts'

const property = 'db_REPL_INFO'
const recorded = new RegExp(`name="${property}" value="([^"]*)"`)
/** The replicas have to follow within this time if the write was owed. Otherwise they are checked when the site is idle. */
const followTime = 12_000

/** The agent does not repeat this call if it fails. */
export function recordPrimary(world: World, machine: Machine): Promise<unknown> {
  const interfere = (): void => report(world, machine, { kind: 'Interfered' })
  interfere()
  const pair = { section: 'crm_config', set: 'db_replication', name: property, value: machine.name, author: 'agent' }
  return request(world, machine, 'node', { do: 'cib-attribute', ...pair }).finally(interfere)
}

/** Returns the check that the replicas follow the primary, for a site that is idle and has lost no acknowledged change. */
export function watchReplicas(world: World): (site: Site) => void {
  /** The latest write, unless another or a replacement of the whole CIB has overlapped it or followed it. */
  const latest = new Map<Site | undefined, { readonly machine: Machine; readonly answer: Promise<unknown> }>()
  const unanswered = new Map<Promise<unknown>, Site | undefined>()

  world.observers.push({
    requested: (machine, _, body, answer) => {
      const isRecord = body.do === 'cib-attribute' && body.name === property
      if (!isRecord && body.do !== 'resources-configure') return
      latest.delete(machine.site)
      if (isRecord && ![...unanswered.values()].includes(machine.site)) latest.set(machine.site, { machine, answer })
      unanswered.set(answer, machine.site)
      world.clock.at(world.clock.now() + followTime, () => {
        if (latest.get(machine.site)?.answer === answer && wasOwed(answer)) check(machine.site as Site)
      })
      // A request that has failed may still take effect.
      answer.then(
        () => unanswered.delete(answer),
        () => undefined,
      )
    },
  })

  function check(site: Site): void {
    const { machine: primary, answer } = latest.get(site) ?? {}
    if (!primary?.resources.get('db')?.promoted || !answer || (unanswered.has(answer) && !wasOwed(answer))) return
    for (const replica of site.machines.filter(one => one !== primary && one.resources.has('db'))) {
      const source = clusterAt(replica)?.source
      const followed = source && (recorded.exec(decrypted(source))?.[1] ?? 'nobody')
      if (followed && followed !== primary.name)
        violate(world, 'replicasFollow', `db is promoted on ${primary.name}, but ${replica.name} follows ${followed}`)
    }
  }
  return check
}
