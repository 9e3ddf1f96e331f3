/* What really happened in a simulated run. Times are those of the simulation. */
import type { Period } from '../../../src/history/entries.ts'
import type { Fault } from '../../../src/simulate/cluster/schedule.ts'
import type { Instance, Machine, World } from '../../../src/simulate/cluster/world.ts'

export interface Injected extends Period {
  readonly fault: Fault
}

/** A period in which an instance has served. */
export interface Serving extends Period {
  readonly machine: Machine
  readonly resource: string
  readonly promoted: boolean
}

export interface Truth {
  readonly servings: () => readonly Serving[]
  readonly faults: () => readonly Injected[]
  /** When a machine's trace clock showed this time. */
  readonly timeOf: (machine: string, traceTime: number) => number | undefined
}

/** To be called after the daemons have been equipped with recordings. */
export function watchTruth(world: World): Truth {
  const { clock, faults, equip } = world
  const servings: (Serving & { until: number })[] = []
  const began = new Map<Fault, number>()
  const times = new Map<string, number>()
  const keyOf = (machine: string, time: number): string => `${machine} ${time.toFixed(1)}`

  function instance(machine: Machine, resource: string, now: Instance | undefined): void {
    const open = servings.findLast(
      one => one.machine === machine && one.resource === resource && one.until === Infinity,
    )
    const serves = now !== undefined && !now.failed
    if (open && serves && open.promoted === now.promoted) return
    if (open) open.until = clock.now()
    if (serves) servings.push({ machine, resource, promoted: now.promoted, from: clock.now(), until: Infinity })
  }

  world.observers.push({
    instance,
    power: machine => {
      for (const one of machine.on ? [] : servings)
        if (one.machine === machine) one.until = Math.min(one.until, clock.now())
    },
  })
  faults.add = fault => {
    began.set(fault, clock.now())
    return Set.prototype.add.call(faults, fault)
  }
  world.equip = (process, given) => {
    const equipped = (equip as NonNullable<World['equip']>)(process, given)
    const { recording } = equipped.system
    if (!recording) return equipped
    const now = (): number => {
      const time = recording.clock.now()
      times.set(keyOf(process.machine.name, time), clock.now())
      return time
    }
    return {
      ...equipped,
      system: { ...equipped.system, recording: { ...recording, clock: { ...recording.clock, now } } },
    }
  }
  return {
    servings: () => servings,
    faults: () => [...began].map(([fault, from]) => ({ fault, from, until: world.pastFaults.get(fault) ?? Infinity })),
    timeOf: (machine, time) => times.get(keyOf(machine, time)),
  }
}
