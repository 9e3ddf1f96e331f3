import { readdirSync, statSync } from 'node:fs'
import path from 'node:path'
import { type Outcome, runProgram } from '../../runtime/resources/agents/program.ts'
import { printable } from '../../runtime/resources/agents/results.ts'
import { realAgents } from '../../runtime/resources/agents/system.ts'
import type { RunHandler } from '../../runtime/tickets/ticket.ts'

interface HandlerOptions {
  readonly address: string
  readonly name: string
  readonly file: string
}

/** In effect no timeout: the spec cancels a handler through the abort signal. */
const week = 7 * 86_400_000

/** Runs a ticket's handler with the environment that boothd sets. The programs of a folder run in name order, until one fails. */
export function handlerRunner({ address, name, file }: HandlerOptions): RunHandler {
  return async ({ ticket, command, expires, signal, onExit }) => {
    const [target = '', ...args] = command
    const env = {
      ...(process.env as Record<string, string>),
      BOOTH_TICKET: ticket,
      BOOTH_LOCAL: address,
      BOOTH_CONF_NAME: name,
      BOOTH_CONF_PATH: path.resolve(file),
      BOOTH_TICKET_EXPIRES: String(expires),
    }
    const supervision = {
      system: realAgents,
      until: realAgents.clock.now() + week,
      signal,
      holds: (): void => undefined,
      witness: onExit && (() => ({ exited: onExit, survived: (): void => undefined })),
    }
    try {
      for (const program of programsOf(path.resolve(target))) {
        const failure = failureOf(await runProgram({ file: program, args, env }, supervision))
        if (failure !== undefined) return `${printable(program)} ${failure}`
      }
      return undefined
    } catch (error) {
      return (error as Error).message
    }
  }
}

function programsOf(target: string): readonly string[] {
  if (!statSync(target).isDirectory()) return [target]
  const names = readdirSync(target).filter(name => !name.startsWith('.'))
  return names.sort().map(name => path.join(target, name))
}

function failureOf(outcome: Outcome): string | undefined {
  switch (outcome.kind) {
    case 'exited': {
      const lastLine = printable(outcome.errors.trim().split('\n').at(-1) ?? '').slice(0, 200)
      return outcome.code === 0 ? undefined : `exited with ${outcome.code}${lastLine && `: ${lastLine}`}`
    }
    case 'killed':
      return `was killed by ${outcome.by}`
    case 'not started':
      return `cannot be started: ${outcome.why}`
    default:
      return 'did not end within renewal-freq'
  }
}
