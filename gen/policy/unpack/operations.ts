// Written by `npm run gen` from spec/policy/unpack/operations.mu. Do not edit.

import { alter, given, negate } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { type Rec, maker } from '../../../src/core/value.ts'
import { act, plain } from '../../policy/actions/actions.ts'
import { forbid, prefer } from '../../policy/assign/node-scores.ts'
import { type Outcome, OutcomeShape } from '../../policy/cib.ts'
import { infinity } from '../../policy/scores.ts'
import { WorkShape, type Work_, promoted, started, stopped, topOf, unknown_, unpromoted } from '../../policy/state.ts'
import { failuresOn, remedyOf, roleAfter, severity, timeoutOf, unexpired } from '../../policy/unpack/failures.ts'
import { hostNamed, leftOver, migrated } from '../../policy/unpack/migrations.ts'
import { mayFence } from '../../policy/unpack/remotes.ts'

/**
 * Interprets one entry of operation history: the role that it implies, and the recovery that a failure requires. This implements
 * Pacemaker's handling of OCF exit codes (soft, hard and fatal errors), on-fail and failure-timeout.
 */

const file = 'spec/policy/unpack/operations.mu'
const { int, itemAt, nested, replaceAt } = partialOps(file)

/**
 * The state while the history of resource `r` on node `h` is replayed. `onFail` is the most severe outstanding on-fail (see
 * unpack/failures.mu), and `failure` is the last failed operation. (spec/policy/unpack/operations.mu:15)
 */
export type Reading_ = Rec & {
  readonly work: Work_
  readonly r: number
  readonly h: number
  readonly remedy: string
  readonly failure: Outcome | null
}

/**
 * `expired`: the entry has expired. `clears`: the resource's fail count on the node is to be cleared.
 * (spec/policy/unpack/operations.mu:82)
 */
export type Age = Rec & { readonly over: boolean; readonly clears: boolean }

/** An entry's status and exit code after remapping. (spec/policy/unpack/operations.mu:126) */
export type Meaning = Rec & { readonly reading: Reading_; readonly status: number; readonly code: number }

export const ReadingShape: RecordShape = {
  kind: 'record',
  name: 'Reading',
  tag: false,
  fields: [
    { name: 'work', shape: WorkShape },
    { name: 'r', shape: { kind: 'int' } },
    { name: 'h', shape: { kind: 'int' } },
    { name: 'remedy', shape: { kind: 'text' } },
    { name: 'failure', shape: { kind: 'option', of: OutcomeShape } },
  ],
}

export const AgeShape: RecordShape = {
  kind: 'record',
  name: 'Age',
  tag: false,
  fields: [{ name: 'over', shape: { kind: 'bool' } }, { name: 'clears', shape: { kind: 'bool' } }],
}

export const MeaningShape: RecordShape = {
  kind: 'record',
  name: 'Meaning',
  tag: false,
  fields: [
    { name: 'reading', shape: ReadingShape },
    { name: 'status', shape: { kind: 'int' } },
    { name: 'code', shape: { kind: 'int' } },
  ],
}

const Age$ = maker<Age>('over', 'clears')
const Meaning$ = maker<Meaning>('reading', 'status', 'code')

/**
 * Execution statuses (op-status). The code also uses 1 (cancelled), 3 (not supported), 4 (error), 10 (no fence device) and 11
 * (no secrets).
 */
export const pending: number = -1

export const done_: number = 0

export const hard: number = 5

export const fatal: number = 6

export const absent: number = 7

export const unconnected: number = 8

/**
 * OCF exit codes. The code also uses 2 (invalid parameter), 3 (unimplemented), 4 (insufficient privileges) and 6 (not
 * configured).
 */
export const ok: number = 0

export const notInstalled: number = 5

export const notRunning: number = 7

export const runsPromoted: number = 8

export const failedPromoted: number = 9

/** spec/policy/unpack/operations.mu:34 */
export function isProbe(o: Outcome): boolean {
  return o.task === 'monitor' && o.interval === 0
}

/**
 * Whether an entry is a masked probe failure: the agent is not installed or a parameter is invalid, so the resource counts as
 * stopped. Failures in bundles are never masked. (spec/policy/unpack/operations.mu:38)
 */
export function masked(given2: Reading_, o: Outcome): boolean {
  return itemAt(given2.work.resources, given2.r, '39:3').bundle === null &&
    isProbe(o) &&
    (o.code === notInstalled || o.code === 2 || o.status === absent)
}

/**
 * Maps the degraded exit codes, 190 and 191, to the corresponding successes.
 * (spec/policy/unpack/operations.mu:44)
 */
export function effective(code: number): number {
  return code === 190 ? ok : code === 191 ? runsPromoted : code
}

/**
 * Applies one history entry. Cancelled operations are skipped, and so are most expired failures.
 * (spec/policy/unpack/operations.mu:47)
 */
export function read(given2: Reading_, o: Outcome): Reading_ {
  if (o.status < pending || o.status === 1 || !matters(o.task)) {
    return given2
  }
  const expiry = ageOf(given2, o)
  const expired = expiry.over && !(isProbe(o) && isSuccess(effective(o.code)))
  const remapped = meaning(expiry.clears ? withoutFailures(given2) : given2, o, expired)
  if (expired && masked(given2, o) && o.code !== o.expected) {
    return itemAt(remapped.reading.work.resources, given2.r, '54:10').role <= stopped
      ? withRole(remapped.reading, unknown_)
      : remapped.reading
  }
  const nodeIsUp = itemAt(given2.work.hosts, given2.h, '57:18').online &&
    !itemAt(given2.work.hosts, given2.h, '57:59').unclean
  if (expired && remapped.code !== o.expected && (o.interval === 0 || nodeIsUp)) {
    return remapped.reading
  }
  if (masked(given2, o)) {
    return withMasked(remapped.reading, o)
  }
  const it = remapped.status
  if (it === -1) return begun(remapped.reading, o)
  if (it === 0) return succeeded(remapped.reading, o, remapped.code)
  return failed(remapped.reading, o, remapped.status, remapped.code)
}

/** Whether a task can affect the state of a resource. (spec/policy/unpack/operations.mu:70) */
export function matters(task: string): boolean {
  return task === 'monitor' ||
    task === 'start' ||
    task === 'stop' ||
    task === 'promote' ||
    task === 'demote' ||
    task === 'migrate_to' ||
    task === 'migrate_from'
}

/** spec/policy/unpack/operations.mu:79 */
export function isSuccess(code: number): boolean {
  return code === ok || code === notRunning || code === runsPromoted
}

/**
 * Applies failure-timeout to an entry. It expires only once the whole fail count has. With fencing and a reconnect_interval, a
 * connection's recurring monitor does not expire until its node has been fenced.
 * (spec/policy/unpack/operations.mu:86)
 */
export function ageOf(given2: Reading_, o: Outcome): Age {
  if (o.status === absent) {
    return Age$({ over: false, clears: false })
  }
  const timeout = timeoutOf(given2.work, given2.r)
  const resource = itemAt(given2.work.resources, given2.r, '89:18')
  const awaitsFencing = resource.pause > 0 &&
    given2.work.options.fencing &&
    o.interval > 0 &&
    given(resource.connects, it => it !== null ? !itemAt(given2.work.hosts, it, '95:24').fenced : false)
  const old = !awaitsFencing &&
    timeout > 0 &&
    o.changed !== null &&
    given2.work.cib.now >= int((o.changed ?? 0) + timeout, '98:95')
  const failCount = failuresOn(given2.work, given2.r, given2.h).count
  const unexpiredCount = unexpired(given2.work, given2.r, given2.h, timeout).count
  const over = old && (failCount === 0 || unexpiredCount === 0)
  return Age$({ over, clears: over ? failCount > 0 || o.latest && resource.pause > 0 : isStale(given2, o) })
}

/**
 * Whether the last failure is a start or monitor whose parameters have since changed.
 * (spec/policy/unpack/operations.mu:106)
 */
export function isStale(given2: Reading_, o: Outcome): boolean {
  return o.latest &&
    (o.task === 'start' || o.task === 'monitor') &&
    o.parameters !== 'Same' &&
    o.parameters !== 'Unrecorded'
}

/** spec/policy/unpack/operations.mu:109 */
export function withoutFailures(given2: Reading_): Reading_ {
  return alter(given2, { work: act(given2.work, given2.r, plain('ClearFailures'), given2.h, false).work })
}

/** spec/policy/unpack/operations.mu:112 */
export function withRole(given2: Reading_, role: number): Reading_ {
  let work: Work_ = given2.work
  const key = given2.r
  work = alter(work, {
    resources: replaceAt(work.resources, key, alter(itemAt(work.resources, key, '114:3'), { role }), '114:3'),
  })
  return alter(given2, { work })
}

/**
 * The resource to ban after a failure: the whole clone for an anonymous instance, and otherwise `r` itself.
 * (spec/policy/unpack/operations.mu:119)
 */
export function isAnonymousTop(work: Work_, r: number): number {
  return itemAt(work.resources, r, '119:49').unique ? r : topOf(work, r)
}

/**
 * Sets the role to Unpromoted in a promotable clone, and otherwise to Started.
 * (spec/policy/unpack/operations.mu:122)
 */
export function running(given2: Reading_): Reading_ {
  return withRole(
    given2,
    itemAt(given2.work.resources, topOf(given2.work, given2.r), '123:22').promotable ? unpromoted : started,
  )
}

/**
 * Remaps the status of an entry by its exit code, to success or a soft, hard or fatal error. Some codes also set the role.
 * (spec/policy/unpack/operations.mu:129)
 */
export function meaning(given2: Reading_, o: Outcome, expired: boolean): Meaning {
  if (masked(given2, o)) {
    return Meaning$({ reading: given2, status: done_, code: notRunning })
  }
  const code = effective(o.code)
  if (o.status === 10 || o.status === 11) {
    return Meaning$({ reading: given2, status: hard, code })
  }
  if (o.status !== done_ && o.status !== 4) {
    return Meaning$({ reading: given2, status: o.status, code })
  }
  const usual: number = o.expected >= 0 && code === o.expected ? done_ : 4
  const managed = itemAt(given2.work.resources, given2.r, '137:17').managed
  if (code === ok) {
    return Meaning$({ reading: given2, status: isProbe(o) ? done_ : usual, code })
  }
  if (code === notRunning && (isProbe(o) || o.expected === code || !managed)) {
    return Meaning$({ reading: atRest(given2), status: done_, code })
  }
  if (code === runsPromoted) {
    const seen = expired && code !== o.expected ? given2 : withRole(given2, promoted)
    return Meaning$({ reading: seen, status: isProbe(o) ? done_ : usual, code })
  }
  if (code === failedPromoted) {
    return Meaning$({ reading: expired ? given2 : withRole(given2, promoted), status: 4, code })
  }
  if (code === 6) {
    return Meaning$({ reading: given2, status: fatal, code })
  }
  if (code === 3 && o.interval > 0) {
    return Meaning$({ reading: given2, status: 3, code })
  }
  if (code === 2 || code === 3 || code === 4 || code === notInstalled) {
    return Meaning$({ reading: expired ? given2 : held(given2, o), status: hard, code })
  }
  return Meaning$({ reading: given2, status: 4, code })
}

/**
 * Records that the resource is cleanly stopped, which cancels any outstanding recovery.
 * (spec/policy/unpack/operations.mu:160)
 */
export function atRest(given2: Reading_): Reading_ {
  let work: Work_ = given2.work
  const key = given2.r
  work = alter(work, {
    resources: replaceAt(work.resources, key, alter(itemAt(work.resources, key, '162:3'), { role: stopped }), '162:3'),
  })
  const key2 = given2.r
  work = alter(work, {
    resources: replaceAt(
      work.resources,
      key2,
      alter(itemAt(work.resources, key2, '163:3'), { next: unknown_ }),
      '163:3',
    ),
  })
  return alter(given2, { work, remedy: 'ignore' })
}

/**
 * Blocks a resource whose stop failed with a hard error, if its node cannot be fenced.
 * (spec/policy/unpack/operations.mu:168)
 */
export function held(given2: Reading_, o: Outcome): Reading_ {
  if (o.task !== 'stop' || mayFence(given2.work, given2.h)) {
    return given2
  }
  let work: Work_ = given2.work
  const key = given2.r
  work = alter(work, {
    resources: replaceAt(work.resources, key, alter(itemAt(work.resources, key, '171:3'), { managed: false }), '171:3'),
  })
  const key2 = given2.r
  work = alter(work, {
    resources: replaceAt(
      work.resources,
      key2,
      alter(itemAt(work.resources, key2, '172:3'), { blocked: true }),
      '172:3',
    ),
  })
  return alter(given2, { work })
}

/**
 * Applies a masked probe failure: the resource counts as stopped, and is banned from the node.
 * (spec/policy/unpack/operations.mu:177)
 */
export function withMasked(given2: Reading_, o: Outcome): Reading_ {
  const seen = succeeded(given2, o, o.expected)
  return alter(seen, {
    work: prefer(seen.work, isAnonymousTop(seen.work, seen.r), seen.h, negate(infinity), 'a probe could not run'),
  })
}

/**
 * Applies a pending operation, unless a failure of the same operation is at least as recent.
 * (spec/policy/unpack/operations.mu:185)
 */
export function begun(given2: Reading_, o: Outcome): Reading_ {
  const newer: boolean = given(
    given2.failure,
    it =>
      it !== null ? it.task === o.task && it.interval === o.interval && (it.changed ?? 0) >= (o.changed ?? 0) : false,
  )
  if (newer) {
    return given2
  }
  let replay: Reading_ = given2
  if (o.task === 'start') {
    replay = running(replay)
    const key = given2.r
    replay = alter(replay, {
      work: alter(replay.work, {
        resources: replaceAt(
          replay.work.resources,
          key,
          alter(itemAt(replay.work.resources, key, '194:5'), { starting: true }),
          '194:5',
        ),
      }),
    })
  }
  if (o.task === 'promote') {
    replay = withRole(replay, promoted)
  }
  const t = hostNamed(given2.work, o.target)
  matched: {
    if (t !== null) {
      if (o.task === 'migrate_to' && itemAt(given2.work.hosts, given2.h, '199:46').unclean) {
        replay = alter(replay, { work: act(replay.work, given2.r, plain('Stop'), t, false).work })
        break matched
      }
    }
    {
      // the result of the operation will be reported
      break matched
    }
  }
  if (itemAt(replay.work.resources, given2.r, '203:6').pendingAt === null && !isProbe(o)) {
    const key2 = given2.r
    replay = alter(replay, {
      work: alter(replay.work, {
        resources: replaceAt(
          replay.work.resources,
          key2,
          alter(itemAt(replay.work.resources, key2, '204:5'), { pendingAt: given2.h }),
          '204:5',
        ),
      }),
    })
  }
  return replay
}

/** Applies a successful operation. (spec/policy/unpack/operations.mu:210) */
export function succeeded(given2: Reading_, o: Outcome, code: number): Reading_ {
  if (code === notInstalled || masked(given2, o)) {
    return withRole(given2, stopped)
  }
  if (code === notRunning) {
    return forgiven(given2)
  }
  const role = itemAt(given2.work.resources, given2.r, '213:14').role
  const it = o.task
  if (it === 'monitor') {
    const f = given2.failure
    if (f !== null) {
      if (f.task === o.task && f.interval === o.interval) {
        return forgiven(role < started ? running(given2) : given2)
      }
    }
    {
      return role < started ? running(given2) : given2
    }
  }
  if (it === 'start') return forgiven(withRole(given2, started))
  if (it === 'stop') return forgiven(withRole(given2, stopped))
  if (it === 'promote') return forgiven(withRole(given2, promoted))
  if (it === 'demote') return given2.remedy === 'demote'
    ? forgiven(withRole(given2, unpromoted))
    : withRole(given2, unpromoted)
  if (it === 'migrate_from') return forgiven(withRole(given2, started))
  return alter(given2, { work: migrated(given2.work, given2.r, given2.h, o) })
}

/**
 * Cancels the recovery from an earlier failure after a success. The on-fail values stop, ban, standby and fence remain in force.
 * (spec/policy/unpack/operations.mu:230)
 */
export function forgiven(given2: Reading_): Reading_ {
  const onFail = given2.remedy
  if (onFail === 'stop' || onFail === 'ban' || onFail === 'standby' || onFail === 'fence') {
    return given2
  }
  let work: Work_ = given2.work
  const key = given2.r
  work = alter(work, {
    resources: replaceAt(work.resources, key, alter(itemAt(work.resources, key, '236:3'), { next: unknown_ }), '236:3'),
  })
  return alter(given2, { work, remedy: 'ignore' })
}

/**
 * Marks the managed connection of the node as failed, after an operation could not reach its executor.
 * (spec/policy/unpack/operations.mu:241)
 */
export function withoutConnection(given2: Reading_): Reading_ {
  let work: Work_ = given2.work
  const c = itemAt(work.hosts, given2.h, '243:6').connection
  matched: {
    if (c !== null) {
      if (itemAt(work.resources, c, '243:52').managed) {
        work = alter(work, {
          resources: replaceAt(work.resources, c, alter(itemAt(work.resources, c, '244:5'), { failed: true }), '244:5'),
        })
        work = alter(work, {
          resources: replaceAt(work.resources, c, alter(itemAt(work.resources, c, '245:5'), { stops: true }), '245:5'),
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
 * fatal error bans it from all nodes. (spec/policy/unpack/operations.mu:252)
 */
export function failed(given2: Reading_, o: Outcome, status: number, code: number): Reading_ {
  return nested(
    () => {
      if (status === unconnected) {
        return failed(withoutConnection(given2), o, 4, code)
      }
      const onFail = remedyOf(given2.work, given2.r, o.task, o.interval)
      const stopsWithContainer = onFail === 'container' && o.task === 'stop'
      if ((onFail === 'ignore' || stopsWithContainer) && status !== absent) {
        let replay: Reading_ = succeeded(given2, o, o.expected)
        const key = given2.r
        replay = alter(replay, {
          work: alter(replay.work, {
            resources: replaceAt(
              replay.work.resources,
              key,
              alter(itemAt(replay.work.resources, key, '259:5'), { ignoresFailures: true }),
              '259:5',
            ),
          }),
        })
        if (stopsWithContainer && severity(replay.remedy) <= severity('restart')) {
          replay = alter(replay, { remedy: onFail })
        }
        return replay
      }
      let replay2: Reading_ = withFailure(given2, o, code, onFail)
      const banned = isAnonymousTop(replay2.work, given2.r)
      if (status === absent && onFail === 'ignore') {
        replay2 = alter(replay2, { remedy: 'ban' })
      }
      if (status === hard || status === absent) {
        replay2 = alter(replay2, {
          work: prefer(replay2.work, banned, given2.h, negate(infinity), 'it cannot work there'),
        })
      }
      if (status === fatal) {
        replay2 = alter(replay2, {
          work: prefer(replay2.work, banned, null, negate(infinity), 'it is configured wrongly'),
        })
      }
      return replay2
    },
    '252:1',
  )
}

/**
 * Records a failure and its on-fail value, and sets the current and next role accordingly. A failed stop bans the resource from the
 * node. (spec/policy/unpack/operations.mu:277)
 */
export function withFailure(given2: Reading_, o: Outcome, code: number, onFail: string): Reading_ {
  let replay: Reading_ = alter(given2, {
    failure: o,
    remedy: severity(given2.remedy) < severity(onFail) ? onFail : given2.remedy,
  })
  const r = given2.r
  const it = o.task
  if (it === 'stop') {
    replay = alter(replay, { work: prefer(replay.work, r, given2.h, negate(infinity), 'a stop failed there') })
  } else if (it === 'migrate_to') {
    replay = alter(replay, { work: leftOver(replay.work, r, given2.h, o) })
  } else if (it === 'migrate_from') {
    replay = alter(replay, { work: leftOver(replay.work, r, given2.h, o) })
  } else if (it === 'promote') {
    replay = withRole(replay, promoted)
  } else if (it === 'demote') {
    replay = withRole(replay, onFail === 'block' ? promoted : code === notRunning ? stopped : unpromoted)
    if (onFail === 'block') {
      replay = alter(replay, {
        work: alter(replay.work, {
          resources: replaceAt(
            replay.work.resources,
            r,
            alter(itemAt(replay.work.resources, r, '293:30'), { next: stopped }),
            '293:30',
          ),
        }),
      })
    }
  } else {
    // the task implies no particular role
  }
  if (isProbe(o) && code === notInstalled) {
    replay = withRole(replay, stopped)
  } else if (itemAt(replay.work.resources, r, '299:13').role < started) {
    replay = running(replay)
  }
  const pauses = onFail === 'reset' && itemAt(replay.work.resources, r, '302:38').pause > 0
  const after: number = pauses ? stopped : roleAfter(o.task, onFail)
  if (after !== started && itemAt(replay.work.resources, r, '304:27').next < after) {
    replay = alter(replay, {
      work: alter(replay.work, {
        resources: replaceAt(
          replay.work.resources,
          r,
          alter(itemAt(replay.work.resources, r, '305:5'), { next: after }),
          '305:5',
        ),
      }),
    })
  }
  if (after === stopped) {
    replay = alter(replay, {
      work: forbid(replay.work, isAnonymousTop(replay.work, r), 'it failed, and on-fail says to stop'),
    })
  }
  return replay
}
