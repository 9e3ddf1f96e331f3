/*
 * The journal that all `ocf:muster:Trial` agents of one `muster cluster` run share. No daemon writes to it, so it is independent of
 * the traces. Each entry is appended by one write, and their order needs no clock.
 */

import { appendFileSync, existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { hasExited } from './process-identity.ts'

/** A start or stop that took effect. */
export interface JournalEntry {
  readonly time: string
  readonly node: string
  readonly instance: string
  readonly action: 'start' | 'stop'
  /** The `ownIdentity` of the node. The instance ends with that process. */
  readonly process: string
  /** The processes in the journal that had exited by the end of the action. */
  readonly exited: readonly string[]
  /** All nodes use one state file, so the instance belongs to no single node. */
  readonly sharesState: boolean
}

export const journalName = 'agents.journal'

/** Creates an empty journal in `folder`, and a link to it in each state folder. */
export function createJournal(folder: string, stateFolders: readonly string[]): void {
  const file = path.join(folder, journalName)
  writeFileSync(file, '', { mode: 0o600 })
  for (const state of stateFolders) {
    mkdirSync(state, { recursive: true, mode: 0o700 })
    symlinkSync(path.relative(state, file), path.join(state, journalName))
  }
}

/** Appends an entry if the state folder has a journal. */
export function appendToJournal(state: string, change: Omit<JournalEntry, 'time' | 'exited'>): void {
  const file = path.join(state, journalName)
  if (!existsSync(file)) return
  const known = new Set([...readJournal(state), change].map(one => one.process))
  const exited = [...known].filter(hasExited)
  const entry: JournalEntry = { time: new Date().toISOString(), ...change, exited }
  appendFileSync(file, `${JSON.stringify(entry)}\n`)
}

/** Reads the complete lines of the journal in a folder. */
export function readJournal(folder: string): JournalEntry[] {
  const lines = readFileSync(path.join(folder, journalName), 'utf8').split('\n')
  return lines.slice(0, -1).map(line => JSON.parse(line))
}
