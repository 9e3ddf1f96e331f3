import { uptime } from 'node:os'
import { setTimeout as sleep } from 'node:timers/promises'
import { changesRole, type OrphanTreatment, orphanTreatment } from '../../../../gen/cluster/agent-order.ts'
import { mayBeInFlight, needsRecord } from '../../../../gen/cluster/inheritance.ts'
import { actionFiles } from '../../earlier/records.ts'
import type { RecordFolder } from '../../host/memory-folder.ts'
import { drainOutput } from './keeper.ts'
import { hasLeaderSince, type ProcessState, processState } from './process-identity.ts'

/**
 * Agents outlive a node that is killed. If its next incarnation probed during a start, it would find the resource stopped, and the
 * cluster would start it elsewhere as well. So each action is recorded before its agent starts, and its process as soon as that is known.
 * An action that changes a role also leaves its exit status (see `keeper.ts`). If that is missing or is not 0, the action counts as
 * failed, because the service may still complete it. The next probe then reports a failure, whatever it finds.
 */
export interface InFlight {
  /** The actions whose end no earlier incarnation has seen. */
  readonly orphans: readonly Orphan[]
  /** Throws if the action needs a record, and that cannot be written: a successor could miss it. `timeout` is in milliseconds. */
  readonly record: (program: string, resource: string, task: string, timeout: number) => ActionRecord
}

export interface ActionRecord {
  /** Where the exit status belongs. */
  readonly statusFile?: string | undefined
  /** Returns a function that deletes the record. */
  readonly spawned: (pid: number) => () => void
  /** Deletes the record if no process was started. */
  readonly abandon: () => void
}

export interface Orphan {
  readonly resource: string
  readonly task: string
  /** Milliseconds until it times out. */
  readonly left: number
  readonly isRunning: boolean
  /** Resolves when the process has exited. */
  readonly gone: Promise<void>
  /** Only for an action that changes a role. Its record stays until `forget`. */
  readonly outcome?: { readonly exitCode: () => number | undefined; readonly forget: () => void }
}

/** Its times are milliseconds since the machine booted. */
interface Entry {
  readonly resource: string
  readonly task: string
  readonly until: number
  readonly program?: string
  readonly began?: number
  /** It is missing until the process has started. */
  readonly pid?: number
  /** The start time, which distinguishes the process from a later one with the same pid. */
  readonly since?: string
}

/** The processes that the records need. The cluster simulation replaces them. */
export interface InFlightSystem {
  readonly processState: (pid: number) => ProcessState
  /** Whether a process that has started since then leads a session, and runs this program. */
  readonly hasLeaderSince: (began: number, program: string) => boolean
  readonly killGroup: (pid: number) => void
  /** The exit status that a process has left in this record. */
  readonly statusOf: (records: RecordFolder, name: string, pid: number) => string | undefined
  /** Discards what a process prints, until the returned function is called. */
  readonly drainOutput: (pid: number) => () => void
  /** Milliseconds since the machine booted. */
  readonly sinceBoot: () => number
  readonly sleep: (ms: number) => Promise<void>
}

const prefix = 'action-'
const statusNameOf = (name: string): string => `status-of-${name}`
const pollMs = 50
let count = 0

const realSystem: InFlightSystem = {
  processState,
  hasLeaderSince,
  killGroup: pid => void process.kill(-pid, 'SIGKILL'),
  statusOf: (records, name) => records.read(name),
  drainOutput,
  sinceBoot: () => uptime() * 1000,
  sleep: ms => sleep(ms, undefined, { ref: false }),
}

/** Records are written to `memory`, or else to `folder`, in which earlier releases have theirs. */
export function openInFlight(folder: string, log: (text: string) => void, memory?: RecordFolder): InFlight {
  const onDisk = actionFiles(folder)
  const earlier = onDisk.names().flatMap(name => orphanOf(onDisk, name, realSystem, false) ?? [])
  if (!memory) return { orphans: earlier, record: recorder(onDisk, log, realSystem) }
  const { orphans, record } = inFlightIn(memory, log, realSystem)
  return { orphans: [...earlier, ...orphans], record }
}

export function inFlightIn(memory: RecordFolder, log: (text: string) => void, system: InFlightSystem): InFlight {
  const names = memory.names().filter(name => name.startsWith(prefix))
  return {
    orphans: names.flatMap(name => orphanOf(memory, name, system, true) ?? []),
    record: recorder(memory, log, system),
  }
}

function recorder(records: RecordFolder, log: (text: string) => void, system: InFlightSystem): InFlight['record'] {
  return (program, resource, task, timeout) => {
    const began = system.sinceBoot()
    const name = `${prefix}${Math.round(began)}-${++count}`
    const entry: Entry = { resource, task, until: began + timeout, program, began }
    let hasProcess = false
    try {
      records.write(name, JSON.stringify(entry))
    } catch (error) {
      const text = `cannot record that ${task} of ${resource} is running: ${(error as Error).message}`
      log(text)
      if (needsRecord(task)) throw new Error(text, { cause: error })
    }
    return {
      statusFile: changesRole(task) ? records.fileOf?.(statusNameOf(name)) : undefined,
      spawned: pid => {
        hasProcess = true
        const state = system.processState(pid)
        if (state.kind === 'running')
          attempt(() => records.write(name, JSON.stringify({ ...entry, pid, since: state.since })))
        return () => removeRecord(records, name)
      },
      abandon: () => void (hasProcess || records.remove(name)),
    }
  }
}

function removeRecord(records: RecordFolder, name: string): void {
  records.remove(name)
  records.remove(statusNameOf(name))
}

/** Only a record in memory `isOfThisBoot` for certain, so only there does a missing exit status mean anything. */
function orphanOf(
  records: RecordFolder,
  name: string,
  system: InFlightSystem,
  isOfThisBoot: boolean,
): Orphan | undefined {
  const entry = attempt((): Entry | null => JSON.parse(records.read(name) ?? ''))
  const pid = entry?.pid ?? Number.NaN
  const timeLeft = (): number => Math.ceil((entry?.until ?? 0) - system.sinceBoot())

  function treatment(): OrphanTreatment {
    if (!entry || !Number.isSafeInteger(timeLeft())) return 'Ended'
    if (Number.isSafeInteger(pid)) {
      const state = pid > 1 ? system.processState(pid) : undefined
      return orphanTreatment(state?.kind === 'running' && state.since === entry.since, timeLeft())
    }
    const hasCandidate = timeLeft() <= 0 && system.hasLeaderSince(entry.began ?? 0, entry.program ?? '')
    return mayBeInFlight(timeLeft(), hasCandidate) ? 'Await' : 'Ended'
  }

  function exitCode(): number | undefined {
    const text = /^\d{1,3}\n$/.exec(system.statusOf(records, statusNameOf(name), pid) ?? '')?.[0]
    return text === undefined ? undefined : Number(text)
  }

  const forget = (): void => removeRecord(records, name)
  const isJudged = isOfThisBoot && typeof entry?.resource === 'string' && changesRole(entry.task)
  const isRunning = treatment() !== 'Ended'

  async function watch(): Promise<void> {
    const stopDraining = isRunning && isJudged && pid > 1 ? system.drainOutput(pid) : undefined
    for (let now = treatment(); now !== 'Ended'; now = treatment()) {
      if (now === 'Kill') attempt(() => system.killGroup(pid))
      await system.sleep(pollMs)
    }
    stopDraining?.()
    if (!isJudged) forget()
  }

  if (!entry || !(isRunning || isJudged)) return void forget()
  const { resource, task } = entry
  const left = Math.max(0, timeLeft())
  return { resource, task, left, isRunning, gone: watch(), ...(isJudged && { outcome: { exitCode, forget } }) }
}

function attempt<T>(work: () => T): T | undefined {
  try {
    return work()
  } catch {
    return undefined
  }
}
