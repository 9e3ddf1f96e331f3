/*
 * Saves run in the thread pool. A machine of a ring node asks for the end of a save if an effect depends on it
 * (spec/totem/saves.mu), and ring numbers are reserved ahead (spec/totem/evs/reservation.mu). A ticket member holds back all its
 * messages and grants instead, but no revocation. Only `muster run` saves within the step. A change of the CIB waits for a quorum
 * of disks (spec/cluster/replication/storage.mu).
 *
 * The saves, the traces and the records for the next daemon each take at most one of the pool's four threads, and the scheduler
 * and agents need none. A record is in memory-backed storage before the effect that depends on it, and spec/cluster/inheritance.mu
 * decides what the next daemon concludes from it.
 *
 * The lowest node of a new ring creates the ring's id from its reserved range. The range is used up, so that the ring waits for
 * that node's disk, when the node has missed many rings, or when a node with a lower id has returned from a crash and is gone
 * again at once.
 */

import { changedMachines } from '../../core/durable.ts'
import type { NodeState, Stack } from '../../core/stack.ts'
import { type Clock, every } from './clock.ts'
import { type FileWork, runInBackground } from './file-work.ts'
import type { Files } from './files.ts'
import type { Store } from './store.ts'
import type { Witness } from './witness.ts'

/** The state of the disk under one host. */
export interface Disk {
  readonly isFull: () => boolean
  /** Why saves fail, while they do. */
  readonly failure: () => string | undefined
  /** Whether the last write has taken `slowDiskMs`, or the present one does. */
  readonly isSlow: () => boolean
  /** The listener is called when `isFull`, `failure` or `isSlow` changes. */
  readonly watch: (listener: () => void) => void
  /**
   * Calls back when the present durable state of this machine, or of all, is on disk, or with `false` if the disk does not take it. That
   * may be at once. Calls for the same machine are answered in order.
   */
  readonly whenSaved: (then: (stored: boolean) => void, machine?: string) => void
}

/** Saves a host's state while its steps go on. One save runs at a time, and the next covers all changes since it began. */
export interface BackgroundSaves {
  /** The first state is saved before this returns, or it throws: a node that cannot count its start must not run. */
  readonly save: (state: NodeState) => void
  readonly isSettled: () => boolean
  readonly disk: Disk
  readonly close: () => void
}

interface Options {
  readonly stack: Stack
  readonly clock: Clock
  readonly files: Files
  readonly witness?: Witness | undefined
  /** Called when a save begins. Returns the function that is called at its end. */
  readonly timing: () => () => void
  /** Whether the disk is tried now and then while nothing is saved. */
  readonly probes?: boolean | undefined
}

/** A disk on which one call takes longer counts as failing until the save has ended. */
export const hungDiskMs = 30_000
export const slowDiskMs = 2000
const diskCheckMs = 2000
const probeMs = 16_000
const maxWaiting = 10_000

interface Waiter {
  readonly version: number
  readonly machine: string | undefined
  readonly answer: (stored: boolean) => void
}

export function backgroundSaves(
  store: Store,
  { stack, clock, files, witness, timing, probes }: Options,
): BackgroundSaves {
  const listeners: (() => void)[] = []
  /** States are numbered. These are the versions in which each machine has last changed. */
  const changedIn = new Map<string | undefined, number>()
  const waiting: Waiter[] = []
  let latest: NodeState | undefined
  let [version, savedVersion] = [0, 0]
  let [isSaving, isOpen, isSlow] = [false, true, false]
  let writtenAt = clock.now()
  let failure: string | undefined
  let published: readonly unknown[] = [store.disk.isFull(), failure, isSlow]
  let cancelTimeout = (): void => undefined
  /** Present while the disk is probed. It takes the save that has begun meanwhile. */
  let afterProbe: (() => void)[] | undefined

  function begin(): void {
    if ((isSaving && afterProbe?.length !== 0) || !isOpen || !latest) return
    const [saving, state, observed] = [version, latest, witness?.beginSave()]
    const run = (): void => {
      const timed = timing()
      write(store.saving(state), observed?.during, error => {
        observed?.end(error === undefined)
        timed()
        if (!error) savedVersion = saving
      })
    }
    if (afterProbe) afterProbe.push(run)
    else run()
  }

  function write(
    work: FileWork,
    during = (stretch: () => void): void => stretch(),
    then?: (error?: Error) => void,
  ): void {
    isSaving = true
    const began = clock.now()
    const cancelSlow = clock.after(slowDiskMs, () => {
      isSlow = true
      if (isOpen) publish()
    })
    const around = (stretch: () => void): void => {
      cancelTimeout()
      // A later daemon may own the files by now.
      if (!isOpen) return
      cancelTimeout = clock.after(hungDiskMs, () => fail(`a write has not ended in ${hungDiskMs / 1000} s`))
      during(stretch)
    }
    const end = (error?: Error): void => {
      cancelTimeout()
      cancelSlow()
      then?.(error)
      isSaving = false
      writtenAt = clock.now()
      isSlow = writtenAt - began >= slowDiskMs
      failure = error?.message
      const [queued] = afterProbe ?? []
      afterProbe = undefined
      if (queued) queued()
      else if (!error && version > savedVersion) begin()
      publish()
    }
    runInBackground(files, work, around).then(() => end(), end)
  }

  function fail(why: string): void {
    failure = why
    publish()
  }

  function publish(): void {
    answerWaiters()
    const [before, now] = [published, [store.disk.isFull(), failure, isSlow]]
    published = now
    if (now.some((one, i) => one !== before[i])) for (const listener of listeners) listener()
  }

  /** An answer may cause a step that adds waiters. */
  function answerWaiters(): void {
    const isDue = (one: Waiter): boolean => one.version <= savedVersion || failure !== undefined
    for (let at = waiting.findIndex(isDue); at >= 0; at = waiting.findIndex(isDue))
      for (const { version, machine, answer } of waiting.splice(at, 1))
        answer(version <= savedVersion && store.disk.isComplete(machine))
  }

  function save(state: NodeState): void {
    const before = latest
    latest = state
    if (before) noteChange(before, state)
    else if (witness) witness.save(() => store.save(state))
    else store.save(state)
  }

  function noteChange(before: NodeState, state: NodeState): void {
    version++
    for (const name of [undefined, ...changedMachines(stack, before, state)]) changedIn.set(name, version)
    if (failure === undefined) begin()
  }

  const stopChecking = every(clock, diskCheckMs, () => {
    if (isSaving) return
    if (store.checkDisk() || failure !== undefined) begin()
    else if (store.awaitsProbe() || (probes && clock.now() - writtenAt >= probeMs)) {
      afterProbe = []
      write(store.probing())
    }
    publish()
  })

  return {
    save,
    isSettled: () => version === savedVersion && !isSaving && failure === undefined,
    disk: {
      isFull: store.disk.isFull,
      failure: () => failure,
      isSlow: () => isSlow,
      watch: listener => void listeners.push(listener),
      whenSaved: (answer, machine) => {
        if (waiting.push({ version: changedIn.get(machine) ?? 0, machine, answer }) <= maxWaiting) answerWaiters()
        else fail(`more than ${maxWaiting} effects have waited for one save`)
      },
    },
    close: () => {
      isOpen = false
      stopChecking()
      cancelTimeout()
    },
  }
}

/** `Disk.whenSaved` for the whole state, as a promise. */
export function savedOn(disk: Disk): Promise<boolean> {
  return new Promise(resolve => disk.whenSaved(resolve))
}
