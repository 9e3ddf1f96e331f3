import { misuse } from './verdict-code.ts'

/** Prints why a command is refused, and returns the exit code for misuse. */
export function refuse(why: string): number {
  process.stderr.write(`muster: ${why}\n`)
  return misuse
}
