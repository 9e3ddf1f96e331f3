import { notInstalled, reasonPrefix } from './ended.ts'
import { fenceDevices } from './fence-devices.ts'
import { runOcf } from './ocf.ts'
import { type Ended, type Fencing, type Operation, statuses } from './operation.ts'
import type { Places } from './places.ts'
import type { AgentSystem, Leash } from './program.ts'
import { runLsb, runService } from './services.ts'
import { realAgents } from './system.ts'
import { runSystemd } from './systemd.ts'
import { takeTurns } from './turns.ts'

export interface ExecutorOptions {
  readonly system?: AgentSystem
  /** Folders with `resource.d/PROVIDER/TYPE`, the first first. */
  readonly ocfRoots?: readonly string[]
  /** Folders with `fence_…`. */
  readonly fenceFolders?: readonly string[]
  /** Where init scripts are. */
  readonly initFolder?: string
  /** The folder with the state folders of trial nodes, for `fence_muster`. */
  readonly nodes?: string
  /** PATH of everything that is run. */
  readonly path?: string
  /** What agents say beside how they ended. */
  readonly log: (text: string) => void
}

/** Runs what it is told, and says how that ended. It decides nothing. */
export interface Executor {
  /** Never rejects. */
  readonly run: (operation: Operation) => Promise<Ended>
  /** Fenced is whoever is answered with status 0 and code 0, and nobody else. Never rejects. */
  readonly fence: (fencing: Fencing) => Promise<Ended>
  /** Ends what still runs. What comes later is cancelled at once. */
  readonly close: () => Promise<void>
}

export const systemPath = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'

export function createExecutor(options: ExecutorOptions): Executor {
  const { system = realAgents } = options
  const places: Places = {
    find: system.find,
    ocfRoots: options.ocfRoots ?? ['/usr/lib/ocf'],
    fenceFolders: options.fenceFolders ?? ['/usr/sbin'],
    initFolder: options.initFolder ?? '/etc/init.d',
    path: options.path ?? systemPath,
    ...(options.nodes !== undefined && { nodes: options.nodes }),
  }
  const turns = takeTurns(system)
  const devices = fenceDevices(places)

  async function work(operation: Operation, leash: Leash): Promise<Ended> {
    switch (operation.standard) {
      case 'ocf':
        return runOcf(operation, places, leash)
      case 'systemd':
        return runSystemd(operation, places, leash)
      case 'lsb':
        return runLsb(operation, places, leash)
      case 'service':
        return runService(operation, places, leash)
      case 'stonith':
        return devices.run(operation, leash)
      default:
        return notInstalled(`there are no agents of standard '${operation.standard}'`)
    }
  }

  /** In turn, with what the agent had to say where it did not succeed. */
  async function take(resource: string, task: string, interval: number, timeout: number, work: Work): Promise<Ended> {
    let said = ''
    const hears = (errors: string) => {
      said = errors
    }
    const ended = await turns.take({ resource, task, interval, timeout }, leash => work({ ...leash, hears }))
    const fine = ended.status === statuses.done && !failures.includes(ended.code)
    if (!fine) for (const line of lastLines(said)) options.log(`${resource} ${task}: ${line}`)
    return ended
  }

  return {
    run: operation => {
      const { resource, task, interval } = operation
      const timeout = boundedTime(operation.timeout)
      return take(resource, task, interval, timeout, leash => work({ ...operation, timeout }, leash))
    },
    // Devices take turns, too: few can do two things at once.
    fence: fencing => {
      const timeout = boundedTime(fencing.timeout)
      const { device, action } = fencing
      return take(device.resource, action, 0, timeout, leash => devices.fence({ ...fencing, timeout }, leash))
    },
    close: turns.close,
  }
}

type Work = (leash: Leash) => Promise<Ended>

/** Not running, running promoted and degraded are answers. */
const failures: readonly number[] = [1, 2, 3, 4, 5, 6, 9]

function lastLines(text: string): string[] {
  return text
    .split('\n')
    .filter(line => line.trim() !== '' && !line.startsWith(reasonPrefix))
    .slice(-20)
    .map(line => line.slice(0, 500))
}

/** Of an action without a timeout: that of the cluster option `default-action-timeout`. */
const usualTimeout = 20_000
const longestTimer = 2 ** 31 - 1

function boundedTime(ms: number): number {
  return ms > 0 ? Math.min(ms, longestTimer) : usualTimeout
}
