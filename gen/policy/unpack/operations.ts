// Written by `npm run gen` from spec/policy/unpack/operations.mu. Do not edit.

import { alter, given, negate } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { type Rec, maker } from '../../../src/core/value.ts'
import { ensureAction, taskKey } from '../../policy/actions/actions.ts'
import { addScore, banEverywhere } from '../../policy/assign/node-scores.ts'
import { type OpHistoryEntry, OpHistoryEntryShape } from '../../policy/cib.ts'
import {
  effectiveExitCode,
  exitFailedPromoted,
  exitInvalidParameter,
  exitNoPermission,
  exitNotConfigured,
  exitNotInstalled,
  exitNotRunning,
  exitOk,
  exitPromoted,
  exitUnimplemented,
  exitUnknown,
  statusCancelled,
  statusDone,
  statusError,
  statusFatalError,
  statusHardError,
  statusNoFenceDevice,
  statusNoSecrets,
  statusNotConnected,
  statusNotInstalled,
  statusNotSupported,
  statusPending,
  taskAsyncmon,
  taskDemote,
  taskMigrateFrom,
  taskMigrateTo,
  taskMonitor,
  taskPromote,
  taskStart,
  taskStop,
} from '../../policy/ocf.ts'
import { infinity } from '../../policy/scores.ts'
import {
  type SchedulerState,
  SchedulerStateShape,
  promoted,
  started,
  stopped,
  topOf,
  unknown_,
  unpromoted,
} from '../../policy/state.ts'
import {
  failCountOn,
  failureTimeoutOf,
  onFailOf,
  roleAfter,
  severity,
  unexpiredFailCount,
} from '../../policy/unpack/failures.ts'
import { nodeNamed, unpackFailedMigration, unpackMigration } from '../../policy/unpack/migrations.ts'
import { mayFence } from '../../policy/unpack/remotes.ts'

/**
 * Interprets one entry of operation history: the role that it implies, and the recovery that a failure requires. This implements
 * Pacemaker's handling of OCF exit codes (soft, hard and fatal errors), on-fail and failure-timeout.
 */

const file = 'spec/policy/unpack/operations.mu'
const { int, itemAt, nested, replaceAt } = partialOps(file)

/**
 * The state while the history of resource `r` on node `h` is replayed. `onFail` is the most severe outstanding on-fail (see
 * unpack/failures.mu), and `failure` is the last failed operation.
 */
export type HistoryReplay = Rec & {
  readonly work: SchedulerState
  readonly r: number
  readonly h: number
  /** onFail */ readonly remedy: string
  readonly failure: OpHistoryEntry | null
}

/** `expired`: the entry has expired. `clears`: the resource's fail count on the node is to be cleared. */
export type Expiry = Rec & { /** expired */ readonly over: boolean; readonly clears: boolean }

/** An entry's status and exit code after remapping. */
export type RemappedResult = Rec & {
  /** replay */ readonly reading: HistoryReplay
  readonly status: number
  readonly code: number
}

export const HistoryReplayShape: RecordShape = {
  kind: 'record',
  name: 'Reading',
  source: 'HistoryReplay',
  tag: false,
  fields: [
    { name: 'work', shape: SchedulerStateShape },
    { name: 'r', shape: { kind: 'int' } },
    { name: 'h', shape: { kind: 'int' } },
    { name: 'remedy', source: 'onFail', shape: { kind: 'text' } },
    { name: 'failure', shape: { kind: 'option', of: OpHistoryEntryShape } },
  ],
}

export const ExpiryShape: RecordShape = {
  kind: 'record',
  name: 'Age',
  source: 'Expiry',
  tag: false,
  fields: [{ name: 'over', source: 'expired', shape: { kind: 'bool' } }, { name: 'clears', shape: { kind: 'bool' } }],
}

export const RemappedResultShape: RecordShape = {
  kind: 'record',
  name: 'Meaning',
  source: 'RemappedResult',
  tag: false,
  fields: [
    { name: 'reading', source: 'replay', shape: HistoryReplayShape },
    { name: 'status', shape: { kind: 'int' } },
    { name: 'code', shape: { kind: 'int' } },
  ],
}

const Expiry$ = maker<Expiry>('over', 'clears')
const RemappedResult$ = maker<RemappedResult>('reading', 'status', 'code')

export function isProbe(o: OpHistoryEntry): boolean {
  return o.task === taskMonitor && o.interval === 0
}

/**
 * Whether an entry is a masked probe failure: the agent is not installed or a parameter is invalid, so the resource counts as
 * stopped. Failures in bundles are never masked.
 */
export function isMaskedProbeFailure(given2: HistoryReplay, o: OpHistoryEntry): boolean {
  return itemAt(given2.work.resources, given2.r, '33:3').bundle === null &&
    isProbe(o) &&
    (o.code === exitNotInstalled || o.code === exitInvalidParameter || o.status === statusNotInstalled)
}

/** Applies one history entry. Cancelled operations are skipped, and so are most expired failures. */
export function unpackEntry(given2: HistoryReplay, o: OpHistoryEntry): HistoryReplay {
  if (o.status < statusPending || o.status === statusCancelled || !affectsState(o.task)) {
    return given2
  }
  const expiry = expiryOf(given2, o)
  const expired = expiry.over && !(isProbe(o) && isSuccess(effectiveExitCode(o.code)))
  const remapped = remapStatus(expiry.clears ? scheduleClearFailCount(given2) : given2, o, expired)
  if (expired && isMaskedProbeFailure(given2, o) && o.code !== o.expected) {
    return itemAt(remapped.reading.work.resources, given2.r, '47:10').role <= stopped
      ? setRole(remapped.reading, unknown_)
      : remapped.reading
  }
  const nodeIsUp = itemAt(given2.work.hosts, given2.h, '50:18').online &&
    !itemAt(given2.work.hosts, given2.h, '50:59').unclean
  if (expired && remapped.code !== o.expected && (o.interval === 0 || nodeIsUp)) {
    return remapped.reading
  }
  if (isMaskedProbeFailure(given2, o)) {
    return applyMaskedProbe(remapped.reading, o)
  }
  return remapped.status === statusPending
    ? applyPending(remapped.reading, o)
    : remapped.status === statusDone
        ? applySuccess(remapped.reading, o, remapped.code)
        : applyFailure(remapped.reading, o, remapped.status, remapped.code)
}

/** Whether a task can affect the state of a resource. */
export function affectsState(task: string): boolean {
  return task === taskMonitor ||
    task === taskStart ||
    task === taskStop ||
    task === taskPromote ||
    task === taskDemote ||
    task === taskMigrateTo ||
    task === taskMigrateFrom ||
    task === taskAsyncmon
}

export function isSuccess(code: number): boolean {
  return code === exitOk || code === exitNotRunning || code === exitPromoted
}

/**
 * Applies failure-timeout to an entry. It expires only once the fail count has expired. With fencing and a reconnect_interval, a
 * connection's recurring monitor does not expire until its node has been fenced.
 */
export function expiryOf(given2: HistoryReplay, o: OpHistoryEntry): Expiry {
  if (o.status === statusNotInstalled) {
    return Expiry$({ over: false, clears: false })
  }
  const timeout = failureTimeoutOf(given2.work, given2.r)
  const resource = itemAt(given2.work.resources, given2.r, '82:18')
  const awaitsFencing = resource.pause > 0 &&
    given2.work.options.fencing &&
    o.interval > 0 &&
    given(resource.connects, it => it !== null ? !itemAt(given2.work.hosts, it, '88:24').fenced : false)
  const old = !awaitsFencing &&
    timeout > 0 &&
    o.changed !== null &&
    given2.work.cib.now >= int((o.changed ?? 0) + timeout, '91:95')
  const failCount = failCountOn(given2.work, given2.r, given2.h).count
  const unexpiredCount = unexpiredFailCount(given2.work, given2.r, given2.h, timeout).count
  const over = old && (failCount === 0 || unexpiredCount === 0)
  return Expiry$({
    over,
    clears: over ? failCount > 0 || o.latest && resource.pause > 0 : parametersChangedSinceFailure(given2, o),
  })
}

/** Whether the last failure is a start or monitor whose parameters have since changed. */
export function parametersChangedSinceFailure(given2: HistoryReplay, o: OpHistoryEntry): boolean {
  return o.latest &&
    (o.task === taskStart || o.task === taskMonitor) &&
    o.parameters !== 'Same' &&
    o.parameters !== 'Unrecorded'
}

export function scheduleClearFailCount(given2: HistoryReplay): HistoryReplay {
  return alter(given2, { work: ensureAction(given2.work, given2.r, taskKey('ClearFailures'), given2.h, false).work })
}

export function setRole(given2: HistoryReplay, role: number): HistoryReplay {
  let work: SchedulerState = given2.work
  const key = given2.r
  work = alter(work, {
    resources: replaceAt(work.resources, key, alter(itemAt(work.resources, key, '114:3'), { role }), '114:3'),
  })
  return alter(given2, { work })
}

/** The resource to ban after a failure: the whole clone for an anonymous instance, and otherwise `r` itself. */
export function banTarget(work: SchedulerState, r: number): number {
  return itemAt(work.resources, r, '119:54').unique ? r : topOf(work, r)
}

/** Sets the role to Unpromoted in a promotable clone, and otherwise to Started. */
export function setRunningRole(given2: HistoryReplay): HistoryReplay {
  return setRole(
    given2,
    itemAt(given2.work.resources, topOf(given2.work, given2.r), '123:21').promotable ? unpromoted : started,
  )
}

/**
 * Remaps the status of an entry by its exit code, to success or a soft, hard or fatal error. Some codes also set the role.
 */
export function remapStatus(given2: HistoryReplay, o: OpHistoryEntry, expired: boolean): RemappedResult {
  if (isMaskedProbeFailure(given2, o)) {
    return RemappedResult$({ reading: given2, status: statusDone, code: exitNotRunning })
  }
  const code = effectiveExitCode(o.code)
  if (o.status === statusNoFenceDevice || o.status === statusNoSecrets) {
    return RemappedResult$({ reading: given2, status: statusHardError, code })
  }
  if (o.status !== statusDone && o.status !== statusError) {
    return RemappedResult$({ reading: given2, status: o.status, code })
  }
  const usual: number = o.expected > exitUnknown && code === o.expected ? statusDone : statusError
  const managed = itemAt(given2.work.resources, given2.r, '141:17').managed
  if (code === exitOk) {
    return RemappedResult$({ reading: given2, status: isProbe(o) ? statusDone : usual, code })
  }
  if (code === exitNotRunning && (isProbe(o) || o.expected === code || !managed)) {
    return RemappedResult$({ reading: markStopped(given2), status: statusDone, code })
  }
  if (code === exitPromoted) {
    const seen = expired && code !== o.expected ? given2 : setRole(given2, promoted)
    return RemappedResult$({ reading: seen, status: isProbe(o) ? statusDone : usual, code })
  }
  if (code === exitFailedPromoted) {
    return RemappedResult$({ reading: expired ? given2 : setRole(given2, promoted), status: statusError, code })
  }
  if (code === exitNotConfigured) {
    return RemappedResult$({ reading: given2, status: statusFatalError, code })
  }
  if (code === exitUnimplemented && o.interval > 0) {
    return RemappedResult$({ reading: given2, status: statusNotSupported, code })
  }
  if (code === exitInvalidParameter ||
    code === exitUnimplemented ||
    code === exitNoPermission ||
    code === exitNotInstalled) {
    return RemappedResult$({ reading: expired ? given2 : blockIfUnfenceable(given2, o), status: statusHardError, code })
  }
  return RemappedResult$({ reading: given2, status: statusError, code })
}

/** Records that the resource is cleanly stopped, which cancels any outstanding recovery. */
export function markStopped(given2: HistoryReplay): HistoryReplay {
  let work: SchedulerState = given2.work
  const key = given2.r
  work = alter(work, {
    resources: replaceAt(work.resources, key, alter(itemAt(work.resources, key, '174:3'), { role: stopped }), '174:3'),
  })
  const key2 = given2.r
  work = alter(work, {
    resources: replaceAt(
      work.resources,
      key2,
      alter(itemAt(work.resources, key2, '175:3'), { next: unknown_ }),
      '175:3',
    ),
  })
  return alter(given2, { work, remedy: 'ignore' })
}

/** Blocks a resource whose stop failed with a hard error, if its node cannot be fenced. */
export function blockIfUnfenceable(given2: HistoryReplay, o: OpHistoryEntry): HistoryReplay {
  if (o.task !== taskStop || mayFence(given2.work, given2.h)) {
    return given2
  }
  let work: SchedulerState = given2.work
  const key = given2.r
  work = alter(work, {
    resources: replaceAt(work.resources, key, alter(itemAt(work.resources, key, '183:3'), { managed: false }), '183:3'),
  })
  const key2 = given2.r
  work = alter(work, {
    resources: replaceAt(
      work.resources,
      key2,
      alter(itemAt(work.resources, key2, '184:3'), { blocked: true }),
      '184:3',
    ),
  })
  return alter(given2, { work })
}

/** Applies a masked probe failure: the resource counts as stopped, and is banned from the node. */
export function applyMaskedProbe(given2: HistoryReplay, o: OpHistoryEntry): HistoryReplay {
  const seen = applySuccess(given2, o, o.expected)
  return alter(seen, {
    work: addScore(seen.work, banTarget(seen.work, seen.r), seen.h, negate(infinity), 'a probe could not run'),
  })
}

/** Applies a pending operation, unless a failure of the same operation is at least as recent. */
export function applyPending(given2: HistoryReplay, o: OpHistoryEntry): HistoryReplay {
  const newer: boolean = given(
    given2.failure,
    it =>
      it !== null ? it.task === o.task && it.interval === o.interval && (it.changed ?? 0) >= (o.changed ?? 0) : false,
  )
  if (newer) {
    return given2
  }
  let replay: HistoryReplay = given2
  if (o.task === taskStart) {
    replay = setRunningRole(replay)
    const key = given2.r
    replay = alter(replay, {
      work: alter(replay.work, {
        resources: replaceAt(
          replay.work.resources,
          key,
          alter(itemAt(replay.work.resources, key, '206:5'), { starting: true }),
          '206:5',
        ),
      }),
    })
  }
  if (o.task === taskPromote) {
    replay = setRole(replay, promoted)
  }
  const t = nodeNamed(given2.work, o.target)
  matched: {
    if (t !== null) {
      if (o.task === taskMigrateTo && itemAt(given2.work.hosts, given2.h, '211:47').unclean) {
        replay = alter(replay, { work: ensureAction(replay.work, given2.r, taskKey('Stop'), t, false).work })
        break matched
      }
    }
    {
      // the result of the operation will be reported
      break matched
    }
  }
  if (itemAt(replay.work.resources, given2.r, '215:6').pendingAt === null && !isProbe(o)) {
    const key2 = given2.r
    replay = alter(replay, {
      work: alter(replay.work, {
        resources: replaceAt(
          replay.work.resources,
          key2,
          alter(itemAt(replay.work.resources, key2, '216:5'), { pendingAt: given2.h }),
          '216:5',
        ),
      }),
    })
  }
  return replay
}

/** Applies a successful operation. */
export function applySuccess(given2: HistoryReplay, o: OpHistoryEntry, code: number): HistoryReplay {
  if (code === exitNotInstalled || isMaskedProbeFailure(given2, o)) {
    return setRole(given2, stopped)
  }
  if (code === exitNotRunning) {
    return clearRecovery(given2)
  }
  const role = itemAt(given2.work.resources, given2.r, '225:14').role
  const t = o.task
  {
    if (t === taskMonitor) {
      const f = given2.failure
      if (f !== null) {
        if (f.task === o.task && f.interval === o.interval) {
          return clearRecovery(role < started ? setRunningRole(given2) : given2)
        }
      }
      {
        return role < started ? setRunningRole(given2) : given2
      }
    }
  }
  {
    if (t === taskStart) {
      return clearRecovery(setRole(given2, started))
    }
  }
  {
    if (t === taskStop) {
      return clearRecovery(setRole(given2, stopped))
    }
  }
  {
    if (t === taskPromote) {
      return clearRecovery(setRole(given2, promoted))
    }
  }
  {
    if (t === taskDemote) {
      return given2.remedy === 'demote' ? clearRecovery(setRole(given2, unpromoted)) : setRole(given2, unpromoted)
    }
  }
  {
    if (t === taskMigrateFrom) {
      return clearRecovery(setRole(given2, started))
    }
  }
  {
    return alter(given2, { work: unpackMigration(given2.work, given2.r, given2.h, o) })
  }
}

/**
 * Cancels the recovery from an earlier failure after a success. The on-fail values stop, ban, standby and fence remain in force.
 */
export function clearRecovery(given2: HistoryReplay): HistoryReplay {
  const onFail = given2.remedy
  if (onFail === 'stop' || onFail === 'ban' || onFail === 'standby' || onFail === 'fence') {
    return given2
  }
  let work: SchedulerState = given2.work
  const key = given2.r
  work = alter(work, {
    resources: replaceAt(work.resources, key, alter(itemAt(work.resources, key, '249:3'), { next: unknown_ }), '249:3'),
  })
  return alter(given2, { work, remedy: 'ignore' })
}

/** Marks the managed connection of the node as failed, after an operation could not reach its executor. */
export function failConnection(given2: HistoryReplay): HistoryReplay {
  let work: SchedulerState = given2.work
  const c = itemAt(work.hosts, given2.h, '256:6').connection
  matched: {
    if (c !== null) {
      if (itemAt(work.resources, c, '256:52').managed) {
        work = alter(work, {
          resources: replaceAt(work.resources, c, alter(itemAt(work.resources, c, '257:5'), { failed: true }), '257:5'),
        })
        work = alter(work, {
          resources: replaceAt(work.resources, c, alter(itemAt(work.resources, c, '258:5'), { stops: true }), '258:5'),
        })
        break matched
      }
    }
    {
      break matched
    }
  }
  return alter(given2, { work })
}

/**
 * Applies a failed operation. With on-fail=ignore it counts as a success. A hard error bans the resource from the node, and a
 * fatal error bans it from all nodes.
 */
export function applyFailure(given2: HistoryReplay, o: OpHistoryEntry, status: number, code: number): HistoryReplay {
  return nested(
    () => {
      if (status === statusNotConnected) {
        return applyFailure(failConnection(given2), o, statusError, code)
      }
      const onFail = onFailOf(given2.work, given2.r, o.task, o.interval)
      const stopsWithContainer = onFail === 'container' && o.task === taskStop
      if ((onFail === 'ignore' || stopsWithContainer) && status !== statusNotInstalled) {
        let replay: HistoryReplay = applySuccess(given2, o, o.expected)
        const key = given2.r
        replay = alter(replay, {
          work: alter(replay.work, {
            resources: replaceAt(
              replay.work.resources,
              key,
              alter(itemAt(replay.work.resources, key, '274:5'), { ignoresFailures: true }),
              '274:5',
            ),
          }),
        })
        if (stopsWithContainer && severity(replay.remedy) <= severity('restart')) {
          replay = alter(replay, { remedy: onFail })
        }
        return replay
      }
      let replay2: HistoryReplay = recordFailure(given2, o, code, onFail)
      const banned = banTarget(replay2.work, given2.r)
      if (status === statusNotInstalled && onFail === 'ignore') {
        replay2 = alter(replay2, { remedy: 'ban' })
      }
      if (status === statusHardError || status === statusNotInstalled) {
        replay2 = alter(replay2, {
          work: addScore(replay2.work, banned, given2.h, negate(infinity), 'it cannot work there'),
        })
      }
      if (status === statusFatalError) {
        replay2 = alter(replay2, {
          work: addScore(replay2.work, banned, null, negate(infinity), 'it is configured wrongly'),
        })
      }
      return replay2
    },
    '265:1',
  )
}

/**
 * Records a failure and its on-fail value, and sets the current and next role accordingly. A failed stop bans the resource from the
 * node.
 */
export function recordFailure(given2: HistoryReplay, o: OpHistoryEntry, code: number, onFail: string): HistoryReplay {
  let replay: HistoryReplay = alter(given2, {
    failure: o,
    remedy: severity(given2.remedy) < severity(onFail) ? onFail : given2.remedy,
  })
  const r = given2.r
  const t = o.task
  matched: {
    {
      if (t === taskStop) {
        replay = alter(replay, { work: addScore(replay.work, r, given2.h, negate(infinity), 'a stop failed there') })
        break matched
      }
    }
    {
      if (t === taskMigrateTo) {
        replay = alter(replay, { work: unpackFailedMigration(replay.work, r, given2.h, o) })
        break matched
      }
    }
    {
      if (t === taskMigrateFrom) {
        replay = alter(replay, { work: unpackFailedMigration(replay.work, r, given2.h, o) })
        break matched
      }
    }
    {
      if (t === taskPromote) {
        replay = setRole(replay, promoted)
        break matched
      }
    }
    {
      if (t === taskDemote) {
        replay = setRole(replay, onFail === 'block' ? promoted : code === exitNotRunning ? stopped : unpromoted)
        if (onFail === 'block') {
          replay = alter(replay, {
            work: alter(replay.work, {
              resources: replaceAt(
                replay.work.resources,
                r,
                alter(itemAt(replay.work.resources, r, '310:30'), { next: stopped }),
                '310:30',
              ),
            }),
          })
        }
        break matched
      }
    }
    {
      // the task implies no particular role
      break matched
    }
  }
  if (isProbe(o) && code === exitNotInstalled) {
    replay = setRole(replay, stopped)
  } else if (itemAt(replay.work.resources, r, '316:13').role < started) {
    replay = setRunningRole(replay)
  }
  const waitsToReconnect = onFail === 'reset' && itemAt(replay.work.resources, r, '319:48').pause > 0
  const after: number = waitsToReconnect ? stopped : roleAfter(o.task, onFail)
  if (after !== started && itemAt(replay.work.resources, r, '321:27').next < after) {
    replay = alter(replay, {
      work: alter(replay.work, {
        resources: replaceAt(
          replay.work.resources,
          r,
          alter(itemAt(replay.work.resources, r, '322:5'), { next: after }),
          '322:5',
        ),
      }),
    })
  }
  if (after === stopped) {
    replay = alter(replay, {
      work: banEverywhere(replay.work, banTarget(replay.work, r), 'it failed, and on-fail says to stop'),
    })
  }
  return replay
}
