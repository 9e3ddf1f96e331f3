import { InvalidArgumentError } from 'commander'
import { state } from './operating.ts'
import { json, refusingRepeats, type Verb, wholeNumber } from './verb.ts'

export function seconds(text: string): number {
  const value = wholeNumber(text)
  if (value < 1 || value > 86_400) throw new InvalidArgumentError('Expected 1 to 86400 seconds.')
  return value
}

export const timeout = ['--timeout <seconds>', 'how long to wait (default: 600)', seconds] as const
const changeHeading = 'With any change:'

/** Adds the options that every change of a running cluster has. */
export function forAnyChange(verb: Verb): Verb {
  const complete = verb
    .optionsGroup(changeHeading)
    .option('--dry-run', 'change nothing; print what would stop or move, and which faults would no longer be survived')
    .option('--wait', 'wait until the cluster is idle; exit 3 if the change did not have its effect')
    .option(...timeout)
    .option(...state)
    .option(...json)
  return refusingRepeats(complete)
}

/** For a verb that waits only with `--wait`. */
export function refusingIdleTimeout(verb: Verb): Verb {
  return verb.hook('preAction', () => {
    if (verb.opts().timeout !== undefined && !verb.opts().wait) verb.error('error: --timeout needs --wait')
  })
}
