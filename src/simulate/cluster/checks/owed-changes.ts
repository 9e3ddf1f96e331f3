/* Decides from outside whether a site still owes its acknowledged changes. src/docs/reference/excuses.md has the reasons. */

import { isFencingEnabled } from '../../../../gen/cluster/gate/limits.ts'
import { type Announce, ringNodesOf } from '../../../../gen/cluster/messages.ts'
import type { Acknowledged, InForce } from '../../../../gen/cluster/properties.ts'
import { same } from '../../../core/value.ts'
import { clusterAt, membersAt } from '../daemon-state.ts'
import { isIsolated } from '../fabric.ts'
import { diskKinds } from '../schedule.ts'
import { hadFault, type Machine, type Process, type Site, type World } from '../world.ts'

export interface OwedChanges {
  readonly areOwed: (site: Site) => boolean
  /** Whether this machine has had the CIB in force since its folder was last empty. */
  readonly hasState: (machine: Machine) => boolean
  /** Whether the ring of this machine cannot know that it has the newest CIB while some nodes are absent. */
  readonly mayWait: (machine: Machine) => boolean
}

const forcing = ['CibSupplied', 'WaitOverridden']

/** `onExcused` is called before the monitors hear of the event that is excused. */
export function watchOwedChanges(world: World, onExcused: (site: Site) => void): OwedChanges {
  const excused = new Set<Site>()
  /** The machines whose disks have the last acknowledged change. */
  const copies = new Map<Site, Set<Machine>>()
  const founders = new Map<Site, InForce['ring']>()
  /** The daemon that has founded the cluster on each machine. A wiped successor repeats the ids of its rings. */
  const foundingDaemons = new Map<Machine, Process>()
  // A folder that has never had the CIB cannot be told from one that was lost.
  const [witnesses, forgetful] = [new WeakSet<Process>(), new Set(world.machines)]
  /** The daemons that have got their first CIB on a sick disk. */
  const unsaved = new WeakSet<Process>()

  function excuse(site: Site, why: string): void {
    if (excused.has(site)) return
    excused.add(site)
    world.log('oracle', `[acknowledged changes are no longer owed: ${why}]`)
    onExcused(site)
  }

  function acknowledged(machine: Machine, site: Site, { unstored }: Acknowledged): void {
    copies.set(
      site,
      new Set(site.machines.filter(one => membersAt(machine)?.has(one.nodeid) && !unstored.has(one.nodeid))),
    )
  }

  function inForce(process: Process, site: Site, { ring, revision }: InForce): void {
    const { machine } = process
    const cib = clusterAt(machine)?.cib
    witnesses.add(process)
    const isSick = hadFault(world, machine, diskKinds, 0)
    if (forgetful.delete(machine) && isSick) unsaved.add(process)
    if (!isSick) unsaved.delete(process)
    if (revision.epoch === 0 && revision.ring.seq === ring.seq) {
      const isSuccessor = (foundingDaemons.get(machine) ?? process) !== process
      if (copies.has(site) || isSuccessor || !same(founders.get(site) ?? ring, ring))
        excuse(site, 'a ring of empty folders has founded a second cluster')
      founders.set(site, ring)
      foundingDaemons.set(machine, process)
    }
    if (!isSick) copies.get(site)?.add(machine)
    const apart = site.machines.filter(one => one.on && !membersAt(machine)?.has(one.nodeid))
    const onlyIsolates = site.unfences || apart.some(isIsolated)
    if (cib && apart.length > 0 && hasDisjointQuorums(site) && (!isFencingEnabled(cib) || onlyIsolates))
      excuse(site, 'no fencing stops the daemon of the other side')
  }

  world.observers.push({
    handlerFor: (process, kind) => {
      const { machine } = process
      const { site } = machine
      if (!site || process.unit !== 'node') return undefined
      if (kind === 'Acknowledged') return signal => acknowledged(machine, site, signal as Acknowledged)
      if (kind === 'InForce') return signal => inForce(process, site, signal as InForce)
      if (kind !== 'Announce') return undefined
      return signal => {
        if (forcing.includes((signal as Announce).word.kind)) excuse(site, 'the operator has forced the ring to act')
      }
    },
    exited: process => {
      if (unsaved.has(process) && hadFault(world, process.machine, diskKinds, 0)) forgetful.add(process.machine)
    },
    startsEmpty: machine => void forgetful.add(machine),
    stateLost: (machine, unit, how) => {
      const { site } = machine
      if (!site || unit !== 'node') return
      forgetful.add(machine)
      if (how === 'older') excuse(site, 'a state folder has gone back in time')
      if (copies.get(site)?.delete(machine) && copies.get(site)?.size === 0) excuse(site, 'every copy is lost')
    },
  })

  function mayWait(machine: Machine): boolean {
    const site = machine.site as Site
    const members = site.machines.filter(one => membersAt(machine)?.has(one.nodeid))
    const cluster = clusterAt(machine)
    const known = [...site.machines.map(one => one.nodeid), ...(cluster ? ringNodesOf(cluster) : [])]
    if (known.every(id => membersAt(machine)?.has(id))) return false
    // The members may then have the CIBs of two clusters.
    if (excused.has(site)) return true
    const hasWitness = members.some(({ processes }) => {
      const process = processes.get('node')
      return process !== undefined && witnesses.has(process) && !process.terminating
    })
    return members.some(one => forgetful.has(one)) || (hasDisjointQuorums(site) && (!hasWitness || site.unfences))
  }
  return { areOwed: site => !excused.has(site), hasState: machine => !forgetful.has(machine), mayWait }
}

export function votesOf(machines: readonly Machine[]): number {
  const votes = ({ site, nodeid }: Machine): number =>
    site?.currentConf.nodes.find(one => one.id === nodeid)?.votes ?? 1
  return machines.reduce((sum, one) => sum + votes(one), 0)
}

export function hasDisjointQuorums({ conf, currentConf, noQuorumPolicy }: Site): boolean {
  return (
    noQuorumPolicy === 'ignore' ||
    [conf.quorum, currentConf.quorum].some(
      one => one.twoNode || one.lastManStanding || one.allowDownscale || one.autoTieBreaker || one.device,
    )
  )
}
