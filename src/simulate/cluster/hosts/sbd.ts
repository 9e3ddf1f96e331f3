import type { Departing } from '../../../../gen/cluster/messages.ts'
import type { Named } from '../../../core/machine.ts'
import { isQuorate, isSettled, membersAt } from '../daemon-state.ts'
import { diskKinds } from '../schedule.ts'
import { connected, faultOn, isRunning, type Machine, type Sbd, type Site, setPower, type World } from '../world.ts'
import type { Steps } from './resource-agent.ts'

const [round, recentRead, watchdogTimeout, msgwait] = [1000, 4000, 5000, 10_000]
/** The time in which a node notices and announces a change of its sbd. */
const announcementTime = 4000

/** Whether the node would find a running sbd on its machine. */
export function showsSbd(world: World, machine: Machine): boolean {
  return machine.sbd?.runs === true && !faultOn(world, machine, 'sbd-stopped')
}

/** `fence_sbd` writes a message and waits. It succeeds whether or not the message is read. */
export function* writeMessage(target: Machine, obey: () => void): Steps {
  if (target.sbd) target.sbd.message = obey
  yield msgwait
  return { code: 0 }
}

/** Runs sbd on the machines of each site that has a shared disk. */
export function runSbd(world: World): void {
  const { now } = world.clock
  /** A daemon that starts clears its slot. */
  const started = (): Sbd => ({ runs: true, message: undefined, readAt: now(), fedAt: now(), announcedAt: undefined })

  /** The machines whose daemon has left a majority in maintenance mode. The operator may stop their sbd next. */
  const handedOver = new Set<Machine>()

  function boot(machine: Machine): void {
    const sbd = started()
    machine.sbd = sbd
    const repeat = (): void => {
      if (machine.sbd !== sbd || !machine.on) return
      followOperator(machine, sbd)
      if (sbd.runs) readAndFeed(machine, sbd)
      world.clock.at(now() + round, repeat)
    }
    world.clock.at(now() + round, repeat)
  }

  function readAndFeed(machine: Machine, sbd: Sbd): void {
    const failure = machine.paused ? 'hangs' : faultOn(world, machine, 'sbd-fails')?.action
    if (!failure) sbd.readAt = now()
    if (failure !== 'hangs' && now() - sbd.readAt < recentRead) sbd.fedAt = now()
    if (!failure && sbd.message) sbd.message()
    else if (now() - sbd.fedAt >= watchdogTimeout) {
      world.log(machine.name, '[the watchdog expires]')
      setPower(world, machine, false)
    }
  }

  /** `spec/cluster/sbd-fencing.mu` assumes that a majority hears of a stop, so the daemon keeps working until that was possible. */
  function followOperator(machine: Machine, sbd: Sbd): void {
    const isStopped = faultOn(world, machine, 'sbd-stopped') !== undefined
    if (!isStopped && !sbd.runs) Object.assign(sbd, started())
    const isHeard = reachesMajority(world, machine) || handedOver.has(machine)
    sbd.announcedAt = isStopped && isHeard ? (sbd.announcedAt ?? now()) : undefined
    if (!sbd.runs || now() - (sbd.announcedAt ?? now()) < announcementTime) return
    sbd.runs = false
    world.log(machine.name, '[sbd has ended]')
  }

  world.observers.push({
    started: ({ machine }) => void handedOver.delete(machine),
    handlerFor: ({ machine }, kind) =>
      onLeavingResources(kind, () => void (reachesMajority(world, machine) && handedOver.add(machine))),
    power: machine => void (machine.on && machine.site?.hasSbd && boot(machine)),
    // The spec also assumes that no list of announcements is replaced by an older one.
    stateLost: machine => {
      if (!faultOn(world, machine, 'state-stale')) return
      for (const { sbd } of machine.site?.machines ?? [])
        if (sbd) Object.assign(sbd, sbd.runs ? { announcedAt: undefined } : started())
    },
  })
}

function onLeavingResources(kind: string, act: () => void): ((signal: Named) => void) | undefined {
  return kind === 'Departing' ? signal => void ((signal as Departing).vacant || act()) : undefined
}

function reachesMajority(world: World, machine: Machine): boolean {
  const { machines } = machine.site as Site
  const members = machines.filter(one => membersAt(machine)?.has(one.nodeid))
  const isReached = (one: Machine): boolean =>
    isRunning(one, 'node') && isQuorate(one) && connected(world, machine, one)
  return 2 * members.length > machines.length && members.every(isReached)
}

/** Returns a test of whether each node of a site has seen the sbd of every other since the last doubt. Only then must fencing work. */
export function watchAnnouncements(world: World): (site: Site) => boolean {
  const { now } = world.clock
  const informed = new Set<Site | undefined>()
  function sample(site: Site, wholeSince: number): void {
    const { machines } = site
    const isInDoubt = machines.some(one =>
      (['sbd-stopped', ...diskKinds] as const).some(kind => faultOn(world, one, kind)),
    )
    const isWhole = machines.every(
      one => isSettled(one) && membersAt(one)?.size === machines.length && reachesMajority(world, one),
    )
    const since = isWhole && !isInDoubt ? wholeSince : now()
    if (isInDoubt) informed.delete(site)
    else if (now() - since >= announcementTime) informed.add(site)
    world.clock.at(now() + round, () => sample(site, since))
  }
  for (const site of world.sites) if (site.hasSbd) sample(site, 0)
  world.observers.push({
    stateLost: ({ site }) => void informed.delete(site),
    handlerFor: ({ machine }, kind) => onLeavingResources(kind, () => void informed.delete(machine.site)),
  })
  return site => !site.hasSbd || informed.has(site)
}
