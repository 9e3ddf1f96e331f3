import { tags } from '../../../../gen/tags.ts'
import type { Random } from '../../../core/random.ts'
import type { Fault } from '../schedule.ts'
import { drbdResource, namesIn, type SiteSetup } from '../setup.ts'

/** Draws the faults of sbd and DRBD, each with a fault or a command that depends on them. */
export function drawStorageFaults(r: Random, site: SiteSetup, duration: number): Fault[] {
  const names = namesIn(site)
  const episodes = [...(site.hasSbd ? [sbdFails, sbdStopped] : []), ...(site.hasDrbd ? [replicationCut] : [])]
  const faults: Fault[] = []
  for (let at = r.between(10_000, 25_000); episodes.length > 0 && at < duration; at += r.between(15_000, 60_000))
    faults.push(...r.pick(episodes)(r, at, names))
  return faults
}

function isolation(r: Random, at: number, name: string): Fault {
  const kind = r.pick(['partition', 'partition', 'kill', 'sigstop'] as const)
  return { at, kind, on: [name], ms: r.between(5000, 40_000), ...(kind !== 'partition' && { unit: 'node' }) }
}

/** A target's sbd hangs or loses the disk, around the time at which a message is written for it. */
function sbdFails(r: Random, at: number, names: readonly string[]): Fault[] {
  const target = r.pick(names)
  const when = r.chance(0.7) && ({ when: tags.CallFenceAgent } as const)
  const action = r.pick(['hangs', 'loses-disk'])
  return [isolation(r, at, target), { at, kind: 'sbd-fails', on: [target], action, ms: 12_000, ...when }]
}

/** The operator stops a node's sbd, and the node is lost later. Another node may have been away in between. */
function sbdStopped(r: Random, at: number, names: readonly string[]): Fault[] {
  const [target, other] = [r.pick(names), r.pick(names)]
  const away: Fault[] =
    other === target ? [] : [{ at: at - 3000, kind: 'sigterm', unit: 'node', on: [other], ms: 15_000 }]
  return [
    ...away,
    { at, kind: 'sbd-stopped', on: [target], ms: 45_000 },
    isolation(r, at + r.between(6000, 14_000), target),
  ]
}

/** The replication link alone is cut. The primary may then be lost, or be put in standby. */
function replicationCut(r: Random, at: number, names: readonly string[]): Fault[] {
  const primary = { on: names.slice(0, 1), subject: drbdResource, aim: 'holder' } as const
  const kind = r.pick(['standby', 'power-off', 'partition'] as const)
  return [
    { at, kind: 'replication-cut', on: names.slice(0, 1), ms: r.between(2000, 40_000) },
    { at: at + r.between(-500, r.pick([1500, 8000])), kind, ...primary, ms: r.between(3000, 30_000) },
  ]
}
