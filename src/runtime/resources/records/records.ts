/*
 * The files beside the durable state, from which a daemon's successor learns what it inherits (see `spec/cluster/inheritance.mu`). All follow
 * one rule: a record is in memory-backed storage at once, and reaches the state folder in the background, however long that takes.
 * If the state folder is moved aside, the next daemon discards the records in memory, except those of agents that are still running.
 */
import path from 'node:path'
import type { RecordedBoot } from '../../../../gen/cluster/inheritance.ts'
import { type FileWork, replacing } from '../../host/file-work.ts'
import type { RecordFolder } from '../../host/memory-folder.ts'
import { readText } from '../../host/state-file.ts'
import type { ResourceContext } from '../context.ts'

export interface Records {
  readonly folder: string
  readonly memory: RecordFolder
  /** The parsed record, or `undefined` if it is missing. One that cannot be read counts as missing, and is logged with its `consequence`. */
  readonly load: <T>(name: string, parse: (text: string) => T, consequence: string) => T | undefined
  /** Reads a file and removes it. It counts only if it could be removed, so that no later daemon takes it for that of its predecessor. */
  readonly take: (name: string) => string | undefined
  readonly write: (name: string, text: string) => void
  /** For a record that matters only in this boot, and has no file. */
  readonly hold: (name: string, text: string) => void
  /** For a record whose file has a format of its own. This one writes to memory. */
  readonly keep: (name: string, text: string) => void
  /** This one writes to the state folder, and repeats the work until it succeeds. */
  readonly store: (name: string, work: (file: string) => FileWork) => void
  readonly bootOf: (id: string | undefined) => RecordedBoot
  /** Waits for the disk. If that has everything, and the daemon `leavesNothing` active, the copies in memory are removed. */
  readonly close: (leavesNothing: boolean) => Promise<void>
}

const retryMs = 5000

export function openRecords(
  folder: string,
  { system, writer, log }: Pick<ResourceContext, 'system' | 'writer' | 'log'>,
): Records {
  const memory = system.memoryOf(folder)
  const boot = system.bootId()
  /** The records whose last write has failed, each with the function that repeats it and the one that cancels its timer. */
  const failed = new Map<string, { readonly retry: () => void; readonly cancel: () => void }>()
  const inMemory = new Set<string>()
  let isOpen = true

  function load<T>(name: string, parse: (text: string) => T, consequence: string): T | undefined {
    const file = path.join(folder, name)
    const kept = memory.read(name)
    // The predecessor's disk may not have taken it.
    if (kept !== undefined) write(name, kept)
    try {
      const text = kept ?? readText(system.files, file)
      return text === undefined ? undefined : parse(text)
    } catch {
      // The error is not logged, because it could quote secret parameters.
      log('resource', `${file} is unreadable: ${consequence}`, 'warning')
      return undefined
    }
  }

  function take(name: string): string | undefined {
    const file = path.join(folder, name)
    try {
      const text = readText(system.files, file)
      if (text === undefined) return undefined
      system.files.remove?.(file)
      system.files.syncFolder(folder)
      return text
    } catch {
      return undefined
    }
  }

  function keep(name: string, text: string): void {
    try {
      memory.write(name, text)
    } catch (error) {
      memory.remove(name)
      log('resource', `cannot keep a record in memory: ${(error as Error).message}`, 'warning')
    }
  }

  function store(name: string, work: (file: string) => FileWork): void {
    const file = path.join(folder, name)
    const retry = (): void => store(name, work)
    function* storing(): FileWork {
      yield* work(file)
      failed.get(name)?.cancel()
      failed.delete(name)
    }
    failed.get(name)?.cancel()
    writer.update(file, storing, error => {
      if (!failed.has(name)) log('resource', `cannot update ${file}: ${error.message}`, 'warning')
      failed.get(name)?.cancel()
      failed.set(name, { retry, cancel: isOpen ? system.clock.after(retryMs, retry) : () => undefined })
    })
  }

  function hold(name: string, text: string): void {
    inMemory.add(name)
    keep(name, text)
  }

  function write(name: string, text: string): void {
    hold(name, text)
    store(name, function* (file) {
      // An older record might claim too much, so it must not outlast a slow or failed write.
      yield ['remove', file]
      yield* replacing(file, text)
    })
  }

  async function close(leavesNothing: boolean): Promise<void> {
    isOpen = false
    for (const { retry } of [...failed.values()]) retry()
    await writer.idle()
    if (leavesNothing && failed.size === 0) for (const name of inMemory) memory.remove(name)
    memory.tidy()
  }

  return {
    folder,
    memory,
    load,
    take,
    write,
    hold,
    keep,
    store,
    close,
    bootOf: id => (!boot || !id ? 'UnknownBoot' : id === boot ? 'ThisBoot' : 'EarlierBoot'),
  }
}
