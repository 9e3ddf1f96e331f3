import { runInNewContext } from 'node:vm'
import { Intractable } from './intractable.ts'

/** The time limit in milliseconds for matching all names. A reasonable pattern takes less than one. */
const timeLimitMs = 250

/**
 * Tests each name against an `rsc-pattern`. POSIX extended regular expressions are close to JavaScript's, which are used here. A
 * leading `!` inverts the match. An invalid pattern matches nothing.
 */
export function matchPattern(pattern: string, names: readonly string[]): readonly boolean[] {
  const inverted = pattern.startsWith('!')
  let expression: RegExp
  try {
    expression = new RegExp(inverted ? pattern.slice(1) : pattern)
  } catch {
    return names.map(() => false)
  }
  // The limit is on the wall clock, so a process that was paused or starved tries again.
  const before = process.cpuUsage()
  for (let tries = 0; tries < 2 || process.cpuUsage(before).user < 1000 * timeLimitMs; tries++) {
    const fits = matchInTime(expression, names)
    if (fits) return fits.map(one => one !== inverted)
  }
  throw new Intractable(
    `the rsc-pattern ${JSON.stringify(pattern.slice(0, 80))} takes too long to match these resource names`,
  )
}

function matchInTime(expression: RegExp, names: readonly string[]): boolean[] | undefined {
  try {
    // Only code in a VM context can be interrupted by a timeout.
    return [
      ...runInNewContext('names.map(name => expression.test(name))', { names, expression }, { timeout: timeLimitMs }),
    ]
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error
    return undefined
  }
}

/** Replaces `%0` to `%9` with the pattern's submatches in `name`. The name is known to match within the time limit. */
export function expandSubmatches(text: string, pattern: string, name: string): string {
  if (pattern.startsWith('!')) return text
  return text.replace(/%(\d)/g, (_, group: string) => new RegExp(pattern).exec(name)?.[Number(group)] ?? '')
}
