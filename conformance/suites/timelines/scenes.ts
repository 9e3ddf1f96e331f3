import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import { Lab } from '../../lab/hosts/lab.ts'
import { muster } from '../../lab/hosts/muster.ts'
import { installSlowFsync, slowDown } from '../figures/grey-rows.ts'
import { configuration, failover, faults, setUp as setUpThree } from '../recording/faults.ts'
import { recordScene } from '../recording/recorder.ts'
import { parentOf, up } from '../satellite-resources/scenarios.ts'
import { withSatellite } from '../satellite-resources/stack.ts'
import { Cluster } from '../services/cluster.ts'
import { Sites } from '../sites/sites.ts'

/** What the lab did, and what its observer saw from outside. */
export interface Observed {
  /** The host that suffered the fault. */
  readonly victim: string
  /** By resource: the seconds without it, and its host at the end. */
  readonly resources: Readonly<Record<string, { readonly down: number; readonly on: string }>>
}

/** A running lab. Its fault resolves with the victim's name once the cluster has recovered. */
interface Stage {
  readonly lab: Lab
  readonly setUp: () => Promise<void>
  readonly fault: () => Promise<string>
  /** The observer's name for each resource. */
  readonly watched: Readonly<Record<string, string>>
  /** The fault cuts its victim off, which serves no client of the others from then on. */
  readonly isCut?: true
}

type Fault = (cluster: Cluster) => Promise<void>

/** The calm before and after a fault. */
const calmMs = 6000
const fencingMs = 3000

/** Three nodes, of which op3 runs the group `site` and `db`. */
function ofThree(fault: Fault, prepare?: (lab: Lab) => void): (folder: string) => Stage {
  return folder => {
    const cluster = new Cluster(new Lab(folder, 3), muster('muster', packageRoot()))
    cluster.lab.power.latency = fencingMs
    return {
      lab: cluster.lab,
      watched: { web: 'nginx', db: 'db' },
      setUp: async () => {
        prepare?.(cluster.lab)
        // The traces cannot show when between two monitors a resource has failed.
        const { resources, ...rest } = configuration()
        await setUpThree(cluster, {
          ...rest,
          resources: resources.map(one => one.replace('interval="2s"', 'interval="1s"')),
        })
      },
      fault: () => fault(cluster).then(() => cluster.last.name),
    }
  }
}

export const scenes: Readonly<Record<string, (folder: string) => Stage>> = {
  'power-loss': ofThree(faults['power-loss'] as Fault),
  partition: folder => ({ ...ofThree(faults.partition as Fault)(folder), isCut: true }),
  'failed-stop': ofThree(async cluster => {
    cluster.inject('db-stop-op3', "sleep 2; echo 'ocf-exit-reason:the data directory is busy' >&2; exit 1")
    await cluster.last.shell('rm /run/witness/db')
    await failover(cluster)
  }),
  'slow-disk': ofThree(async cluster => {
    slowDown(cluster.others, 3)
    await cluster.standby(cluster.last, true)
    await cluster.served(...cluster.others)
    await cluster.active('db', ...cluster.others)
    slowDown(cluster.others, 0)
  }, installSlowFsync),
  'lost-parent': folder => {
    const cluster = new Cluster(new Lab(folder, 4), withSatellite('muster', packageRoot()))
    cluster.lab.power.latency = fencingMs
    const fault = async (): Promise<string> => {
      const parent = parentOf(cluster)
      await cluster.powerOff(parent)
      await cluster.fenced(parent)
      await cluster.until('the satellite has another parent', () => parentOf(cluster) !== parent)
      return parent.name
    }
    return { lab: cluster.lab, watched: { web: 'nginx' }, setUp: () => up(cluster), fault }
  },
  sites: folder => {
    const sites = new Sites(folder, packageRoot(), {})
    const fault = async (): Promise<string> => {
      sites.cut()
      await sites.runsAt([sites.b])
      return sites.a.name
    }
    return { lab: sites.lab, watched: { shop: 'shop' }, setUp: () => sites.setUp(), fault, isCut: true }
  },
}

/** The time from a cut until the resource was active on a host other than the victim. */
function secondsWithout({ samples }: Lab, resource: string, victim: string, cut: number): number {
  const back = samples.find(({ at, active }) => at > cut && active[resource]?.some(host => host !== victim))
  return ((back?.at ?? Date.now()) - cut) / 1000
}

/** Plays a scene in FOLDER/lab. Leaves the trace stores, and nothing else, in FOLDER/stores, and FOLDER/observed.json. */
export async function record(name: string, folder: string): Promise<void> {
  const { lab, setUp, fault, watched, isCut } = (scenes[name] as (folder: string) => Stage)(path.join(folder, 'lab'))
  let [victim, began] = ['', 0]
  const recorder = await recordScene({
    lab,
    setUp,
    calmMs,
    fault: async () => {
      began = Date.now()
      victim = await fault()
    },
    collect: (_, downOf) => {
      const seen = Object.entries(watched).map(([id, name]) => [
        id,
        { down: isCut ? secondsWithout(lab, name, victim, began) : downOf(name), on: lab.active(name).join() },
      ])
      writeFileSync(path.join(folder, 'observed.json'), JSON.stringify({ victim, resources: Object.fromEntries(seen) }))
    },
  })
  for (const state of ['muster', 'muster-ticket'])
    recorder.saveFolder(`${state}/traces`, path.join(folder, 'stores'), `${state}/traces`)
}
