import { misuse } from './verdict-code.ts'

/** Says why a command cannot be carried out, and gives the exit code for that. */
export function refuse(why: string): number {
  process.stderr.write(`muster: ${why}\n`)
  return misuse
}
