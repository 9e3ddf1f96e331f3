/* What really happened in a simulated run. Times are those of the simulation, and machines have their names. */
import type { QuorumChanged } from '../../../gen/votequorum/messages.ts'
import type { Period } from '../../../src/history/entries.ts'
import { clusterAt, controllerAt } from '../../../src/simulate/cluster/daemon-state.ts'
import { isIsolated } from '../../../src/simulate/cluster/fabric.ts'
import type { Fault, Unit } from '../../../src/simulate/cluster/schedule.ts'
import type { Instance, Machine, Process, World } from '../../../src/simulate/cluster/world.ts'

export interface Injected extends Period {
  readonly fault: Fault
}

/** A state of one machine, from this time until its next one. */
export interface Change<S> {
  readonly machine: string
  readonly at: number
  readonly state: S
}

export interface Truth {
  readonly faults: Injected[]
  /** By the name of the instance. */
  readonly instances: Map<string, Change<Instance | undefined>[]>
  readonly power: Change<boolean>[]
  /** Whether the machine was paused or isolated from its storage. */
  readonly pauses: Change<boolean>[]
  readonly isolation: Change<boolean>[]
  readonly daemons: Record<Unit, Change<boolean>[]>
  /** The latest decision of votequorum, and the ids of the members that it was about. */
  readonly quorum: Change<{ readonly quorate: boolean; readonly members: readonly number[] } | undefined>[]
  /** The tickets on which a controller has acted. */
  readonly tickets: Change<readonly string[]>[]
  /** By `clockKey`, when a machine's trace clock showed a time. */
  readonly times: Map<string, number>
}

export const clockKey = (machine: string, traceTime: number): string => `${machine} ${traceTime.toFixed(1)}`

/** To be called after the daemons have been equipped with recordings. The result follows the run. */
export function watchTruth(world: World): Truth {
  const truth: Truth = {
    faults: [],
    instances: new Map(),
    power: [],
    pauses: [],
    isolation: [],
    daemons: { node: [], booth: [] },
    quorum: [],
    tickets: [],
    times: new Map(),
  }
  const note = <S>(changes: Change<S>[], { name }: Machine, state: S): void =>
    void changes.push({ machine: name, at: world.clock.now(), state })
  world.observers.push({
    instance: (machine, resource, now) => {
      const changes = truth.instances.get(resource) ?? []
      truth.instances.set(resource, changes)
      note(changes, machine, now)
    },
    power: machine => {
      note(truth.power, machine, machine.on)
      for (const changes of machine.on ? [] : truth.instances.values()) note(changes, machine, undefined)
    },
    isolation: machine => note(truth.isolation, machine, isIsolated(machine)),
    started: ({ machine, unit }) => note(truth.daemons[unit], machine, true),
    exited: ({ machine, unit }) => {
      note(truth.daemons[unit], machine, false)
      if (unit === 'node') note(truth.quorum, machine, undefined)
    },
    handlerFor: ({ machine }, kind) =>
      kind === 'QuorumChanged'
        ? signal => {
            const { quorate, members } = signal as QuorumChanged
            note(truth.quorum, machine, { quorate, members: [...members] })
          }
        : undefined,
  })
  for (const machine of [...world.machines, ...world.satellites]) {
    let { paused } = machine
    const set = (now: Machine['paused']): void => {
      if (now !== paused) note(truth.pauses, machine, now !== undefined)
      paused = now
    }
    Object.defineProperty(machine, 'paused', { get: () => paused, set })
  }
  watchFaults(world, truth)
  watchSteps(world, ({ machine, unit }, time) => {
    truth.times.set(clockKey(machine.name, time), world.clock.now())
    if (unit !== 'node' || controllerAt(machine)?.phase !== 'Acting') return
    const tickets = clusterAt(machine)?.cib.tickets.keys ?? []
    if (truth.tickets.findLast(one => one.machine === machine.name)?.state.join() !== tickets.join())
      note(truth.tickets, machine, [...tickets])
  })
  return truth
}

function watchFaults({ faults, clock }: World, truth: Truth): void {
  faults.add = fault => {
    truth.faults.push({ fault, from: clock.now(), until: Infinity })
    return Set.prototype.add.call(faults, fault)
  }
  faults.delete = fault => {
    const open = truth.faults.findLast(one => one.fault === fault && one.until === Infinity)
    if (open) Object.assign(open, { until: clock.now() })
    return Set.prototype.delete.call(faults, fault)
  }
}

/** A recorder reads its clock at each step. */
function watchSteps(world: World, visit: (process: Process, traceTime: number) => void): void {
  const equip = world.equip as NonNullable<World['equip']>
  world.equip = (process, given) => {
    const equipped = equip(process, given)
    const { recording } = equipped.system
    if (!recording) return equipped
    const now = (): number => {
      const time = recording.clock.now()
      visit(process, time)
      return time
    }
    return {
      ...equipped,
      system: { ...equipped.system, recording: { ...recording, clock: { ...recording.clock, now } } },
    }
  }
}
