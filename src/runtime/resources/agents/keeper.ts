/*
 * The keeper is a shell between the daemon and an agent that changes a role. If the daemon dies, the keeper still holds the pipes of the
 * agent's output open, so that no line of log ends the agent with SIGPIPE. It also writes the exit status, which only a parent can learn.
 */
import { existsSync, constants as fileConstants, openSync } from 'node:fs'
import { Socket } from 'node:net'
import { constants } from 'node:os'

interface Command {
  readonly file: string
  readonly args: readonly string[]
  readonly env: Readonly<Record<string, string>>
}

type Mishap =
  | { readonly kind: 'killed'; readonly by: string }
  | { readonly kind: 'not started'; readonly code: string; readonly why: string }

const keeperName = 'muster-keeper'
/** The traps keep it alive if an agent signals its own process group. The agent does not inherit them. */
const script = `[ -p /proc/self/fd/2 ] && command exec 3</proc/self/fd/1 4</proc/self/fd/2
trap : HUP INT TERM; unset PWD OLDPWD SHLVL
(shift; exec "$@") 3<&- 4<&-
set -- $? "$1"; umask 77; echo $1 2>&- >"$2"; exit $1`
const bash = '/bin/bash'

/** The program under its keeper. Only bash passes on a variable whose name is no identifier, so without bash such a program has none. */
export function kept<P extends Command>(program: P, statusFile: string): P | undefined {
  const isPlain = Object.keys(program.env).every(name => /^[a-z_]\w*$/i.test(name))
  if (!isPlain && !existsSync(bash)) return undefined
  const args = ['-c', script, keeperName, statusFile, program.file, ...program.args]
  return isPlain ? { ...program, file: '/bin/sh', args } : { ...program, file: bash, args: ['--norc', ...args] }
}

/** A shell reports by its own exit code that the agent could not be run, or was killed. */
export function outcomeBehindKeeper(file: string, code: number, errors: string): Mishap | undefined {
  const by = code < 160 && Object.entries(constants.signals).find(([, number]) => number === code - 128)?.[0]
  if (by) return { kind: 'killed', by }
  if ((code !== 126 && code !== 127) || !errors.startsWith(`${keeperName}: `)) return undefined
  const failure = code === 127 ? 'ENOENT' : 'EACCES'
  return { kind: 'not started', code: failure, why: `spawn ${file} ${failure}` }
}

/** Empties the pipes of a keeper that has outlived its daemon. Their text is not logged, because the secrets in it are not known. */
export function drainOutput(pid: number): () => void {
  const pipes = [3, 4].flatMap(number => {
    try {
      const fd = openSync(`/proc/${pid}/fd/${number}`, fileConstants.O_RDONLY | fileConstants.O_NONBLOCK)
      return new Socket({ fd, readable: true, writable: false }).on('error', () => {}).unref()
    } catch {
      // The keeper has just ended, or the agent has none.
      return []
    }
  })
  // An agent that prints endlessly must not keep this process busy.
  const timer = setInterval(() => pipes.map(pipe => pipe.read()), 10).unref()
  return () => {
    clearInterval(timer)
    for (const pipe of pipes) pipe.destroy()
  }
}
