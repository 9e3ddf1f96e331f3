// Checks what becomes of the changes in `texts`. It follows services by their numbers, and uses none of the client's functions.

import type { Execute } from '../../../../gen/cluster/messages.ts'
import { type Element, within } from '../../../formats/cib/xml.ts'
import { idOf, membersOf } from '../../../policy/edits/tree.ts'
import { clusterAt, replicatorAt } from '../daemon-state.ts'
import { isIsolated } from '../fabric.ts'
import { foreignResource } from '../foreign-state.ts'
import { dependentsOf, type Layout, layoutOf, serviceOf } from '../layouts.ts'
import { type Machine, type Site, violate, type World } from '../world.ts'
import type { Prediction } from './dry-runs.ts'

/** `machine` has answered that the change is stored as this epoch. */
type Acknowledge = (machine: Machine, epoch: number) => void
/** A node that was cut off may have another change with the same epoch, but not from as late a ring. */
type Version = { readonly ring: number; readonly epoch: number }
type Service = number | undefined

export interface TextChecks {
  /** An operator is about to replace one layout by another. */
  readonly sent: (old: Layout, now: Layout, concerned: ReadonlySet<Service>) => Acknowledge
  /** An operator is about to hold these primitives, everywhere or on one node. */
  readonly holding: (members: readonly string[], node: string | undefined) => Acknowledge
  /** An operator ends holds, until the result is called. */
  readonly releasing: () => () => void
  readonly seen: (machine: Machine, root: Element) => void
  /** The dry run of the latest change. */
  readonly predicted: (prediction: Prediction) => void
}

/** `isReliable`: the acknowledged changes are still owed. */
export function watchTexts(world: World, isReliable: () => boolean): TextChecks {
  const site = world.sites[0] as Site
  const machines = (): Machine[] => [...site.machines, ...site.remotes]
  const servicesIn = ({ bundles }: Layout): Service[] => bundles.flatMap(one => one.members.map(serviceOf))
  let holds: { readonly service: Service; readonly node: string | undefined; readonly since: Version }[] = []
  /** The versions in which services were created and deleted. One is `doomed` once its deletion has been sent. */
  const [created, deleted] = [new Map<Service, Version>(), new Map<Service, Version>()]
  const doomed = new Set<Service>()
  /** For each primitive that a change may have deleted, those that it deletes too and that have to stop first. */
  const awaited = new Map<string, readonly string[]>()
  let [releases, openReleases] = [0, 0]
  let concernedNow: ReadonlySet<Service> = new Set()
  const check = (isMet: boolean, property: string, text: string): void => {
    if (!isMet && isReliable()) violate(world, property, text)
  }

  function sent(old: Layout, now: Layout, concerned: ReadonlySet<Service>): Acknowledge {
    const [before, after] = [servicesIn(old), servicesIn(now)]
    const gone = before.filter(one => !after.includes(one))
    for (const one of gone) doomed.add(one)
    concernedNow = concerned
    const known = new Map(site.primitives)
    for (const { members, clone, promotable = false } of now.bundles)
      for (const id of members) {
        const cloneMax = clone ? machines().length : 1
        const flags = { monitored: false, promotable, notifies: false, migrates: false }
        known.set(id, { agent: 'Service', parameters: ['service'], top: id, cloneMax, promotedMax: 1, ...flags })
      }
    Object.assign(site, { primitives: known })
    const staying = new Set(now.bundles.flatMap(one => one.members))
    for (const bundle of old.bundles)
      for (const [at, id] of bundle.members.entries()) {
        const later = [...bundle.members.slice(at + 1), ...dependentsOf(old, bundle)]
        if (!staying.has(id))
          awaited.set(
            id,
            later.filter(one => !staying.has(one)),
          )
      }
    return (machine, epoch) => {
      const since = { ...versionAt(machine), epoch }
      for (const one of after) if (!before.includes(one)) created.set(one, since)
      for (const one of gone) deleted.set(one, since)
    }
  }

  function seen(machine: Machine, root: Element): void {
    // Until it has joined, a node shows the CIB in its folder. The revisions of another cluster say nothing about this one's.
    if (membersOf(within(root, 'configuration', 'resources')).some(one => idOf(one) === foreignResource)) return
    const [epoch, present] = [Number(root.attributes.epoch), servicesIn(layoutOf(root))]
    const knows = (since: Version): boolean => includes({ ...versionAt(machine), epoch }, since)
    for (const [one, since] of created)
      check(
        !knows(since) || doomed.has(one) || present.includes(one),
        'editKept',
        `epoch ${epoch} lacks service ${one}`,
      )
    for (const [one, since] of deleted)
      check(!knows(since) || !present.includes(one), 'editKept', `epoch ${epoch} has service ${one} again`)
  }

  function executes(machine: Machine, { job: { name, task } }: Execute): void {
    const service = serviceOf(name)
    if (service === undefined) return
    const isHeld = holds.some(
      one =>
        one.service === service &&
        includes(versionAt(machine), one.since) &&
        (one.node ?? machine.name) === machine.name,
    )
    if (task === 'start' || task === 'promote')
      check(!isHeld, 'staysHeld', `${machine.name} begins the ${task} of ${name}, which an operator has held`)
    const isLeftOver = (id: string): boolean =>
      machine.resources.has(id) && clusterAt(machine)?.cib.resources.items.some(one => one.name === id) === false
    const early = task === 'stop' && isLeftOver(name) && awaited.get(name)?.find(isLeftOver)
    check(!early, 'stopsInOrder', `${machine.name} stops the deleted ${name} before ${early}`)
  }

  world.observers.push({
    handlerFor: ({ machine }, kind) =>
      kind === 'Execute' ? signal => executes(machine, signal as Execute) : undefined,
    role: (machine, resource, promoted, active) => {
      if (!active || promoted || serviceOf(resource) === undefined) return
      for (const other of machines().filter(one => !isIsolated(one)))
        for (const id of other.resources.keys()) {
          const isTwin = id !== resource && serviceOf(id) === serviceOf(resource)
          check(!isTwin, 'onceByAnyName', `${machine.name} starts ${resource} while ${other.name} has ${id}`)
        }
    },
  })

  return {
    sent,
    seen,
    holding: (members, node) => {
      const earlier = openReleases > 0 ? -1 : releases
      return (machine, epoch) => {
        const since = { ...versionAt(machine), epoch }
        if (earlier === releases) holds.push(...members.map(id => ({ service: serviceOf(id), node, since })))
      }
    },
    releasing: () => {
      holds = []
      releases++
      openReleases++
      return () => void openReleases--
    },
    predicted: ({ changes }) => {
      for (const { what, resource } of changes) {
        const service = serviceOf(resource)
        const isSpared = service === undefined || concernedNow.has(service) || what === 'Start' || what === 'Promote'
        check(isSpared, 'othersUndisturbed', `${what} ${resource}, which the change does not concern`)
      }
    },
  }
}

function versionAt(machine: Machine): Version {
  const revision = replicatorAt(machine)?.loaded.at(0)?.lineage.at(0)
  return { ring: revision?.ring.seq ?? -1, epoch: revision?.epoch ?? -1 }
}

const includes = (later: Version, earlier: Version): boolean =>
  later.ring >= earlier.ring && later.epoch >= earlier.epoch
