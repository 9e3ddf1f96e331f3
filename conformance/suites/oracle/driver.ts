import { closeSync, existsSync, fstatSync, openSync, readSync } from 'node:fs'
import type { Exit } from '../../lab/command.ts'
import type { Host } from '../../lab/hosts/host.ts'
import { isSettled, muster, showsFaultyPlan, toolOverSocket } from '../../lab/hosts/muster.ts'
import { pacemaker } from '../../lab/hosts/pacemaker.ts'
import type { Release } from '../../lab/hosts/release.ts'
import type { Stack } from '../../lab/hosts/stack.ts'

/** The cheapest ways to command and to watch a stack. A driver serves one lab. */
export interface Driver {
  readonly stack: Stack
  readonly release?: Release | undefined
  /** The file in /var/log in which the stack logs its activity. */
  readonly log: string
  /** Receives every new line of that file, and returns the decision of the scheduler that it reports, if any. */
  readonly reads?: (host: Host, line: string) => string | undefined
  readonly tool: (host: Host, words: readonly string[]) => Promise<Exit>
  /** Whether the controller of this host has nothing to do. */
  readonly idle: (host: Host) => boolean | Promise<boolean>
}

export function musterDriver(checkout: string): Driver {
  return {
    stack: muster('muster', checkout),
    log: 'muster.log',
    reads: (_, line) => (showsFaultyPlan(line) ? line : undefined),
    tool: toolOverSocket,
    idle: isSettled,
  }
}

/** Takes the state of each controller from its log, which costs no process. */
export function pacemakerDriver(release?: Release): Driver {
  const states = new Map<Host, string>()
  return {
    stack: pacemaker,
    release,
    log: 'pacemaker/pacemaker.log',
    reads: (host, line) => {
      const state = /State transition \w+ -> (\w+)/.exec(line)?.[1]
      if (state !== undefined) states.set(host, state)
      return /notice: (?:Actions: |(?=Clearing failure))([^|]*)/.exec(line)?.[1]?.replace(/\s+/g, ' ').trim()
    },
    tool: (host, words) => host.run(...words),
    idle: host => ['S_IDLE', 'S_NOT_DC'].includes(states.get(host) ?? ''),
  }
}

/** Returns a function that reads the complete lines which were appended to a file since its last call. */
export function follow(file: string): () => readonly string[] {
  let offset = 0
  return () => {
    if (!existsSync(file)) return []
    const fd = openSync(file, 'r')
    const bytes = Buffer.alloc(Math.max(0, fstatSync(fd).size - offset))
    const read = readSync(fd, bytes, 0, bytes.length, offset)
    closeSync(fd)
    const complete = bytes.subarray(0, read).lastIndexOf('\n') + 1
    offset += complete
    return bytes.toString('utf8', 0, complete).split('\n').slice(0, -1)
  }
}
