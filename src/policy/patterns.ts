import { runInNewContext } from 'node:vm'
import { Intractable } from './intractable.ts'

/** For all names together, in milliseconds: a pattern that somebody means takes less than one. */
const patience = 250

/**
 * Which names an `rsc-pattern` fits. Extended regular expressions of POSIX are nearly those of JavaScript; a leading `!` means all
 * others. One that is none fits nothing.
 */
export function fitting(pattern: string, names: readonly string[]): readonly boolean[] {
  const inverted = pattern.startsWith('!')
  let expression: RegExp
  try {
    expression = new RegExp(inverted ? pattern.slice(1) : pattern)
  } catch {
    return names.map(() => false)
  }
  try {
    // Only there an expression can be stopped.
    const fits = runInNewContext(
      'names.map(name => expression.test(name))',
      { names, expression },
      { timeout: patience },
    )
    return [...(fits as boolean[])].map(one => one !== inverted)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error
    throw new Intractable(
      `the rsc-pattern ${JSON.stringify(pattern.slice(0, 80))} takes too long to match these resource names`,
    )
  }
}

/** A text with what the groups of a pattern catch in a name in the place of `%0` to `%9`. The name is known to fit, in time. */
export function withGroups(text: string, pattern: string, name: string): string {
  if (pattern.startsWith('!')) return text
  return text.replace(/%(\d)/g, (_, group: string) => new RegExp(pattern).exec(name)?.[Number(group)] ?? '')
}
