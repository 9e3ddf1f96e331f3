import type { EventEmitter } from 'node:events'
import { Command, InvalidArgumentError, Option } from 'commander'

/** The definition of a verb. Its action imports the implementation, so that `muster --help` loads none of them. */
export class Verb extends Command {
  readonly examples: readonly string[]

  constructor(usage: string, about: string, ...examples: readonly string[]) {
    const [name, ...operands] = usage.split(' ')
    super(name)
    this.examples = examples
    for (const operand of operands) this.argument(operand)
    this.description(about)
    if (examples.length > 0)
      this.addHelpText('after', [examples.length > 1 ? '\nExamples:' : '\nExample:', ...examples].join('\n  '))
  }

  override copyInheritedSettings(parent: Command): this {
    return super.copyInheritedSettings(parent).showHelpAfterError(`(muster ${this.name()} --help shows its use)`)
  }
}

/** Sets the exit code rather than exiting, so that buffered output is still written. */
export async function setExitCode(code: Promise<number>): Promise<void> {
  process.exitCode = await code
}

export function wholeNumber(text: string): number {
  const value = Number(text)
  if (!Number.isSafeInteger(value) || value < 0) throw new InvalidArgumentError('Expected a non-negative integer.')
  return value
}

/** Collects the values of an option that may be repeated. */
export function repeated(text: string, before: readonly string[] = []): readonly string[] {
  return [...before, text]
}

/** Commander keeps the last value of a repeated option, so `--node a --node b` would silently leave out a. */
export function refusingRepeats(verb: Verb): Verb {
  for (const option of verb.options.filter(one => (one.required || one.optional) && one.parseArg !== repeated)) {
    const key = option.attributeName()
    // Ahead of commander's own listener, which stores the value.
    ;(verb as unknown as EventEmitter).prependListener(`option:${option.name()}`, (given: string | null) => {
      if (verb.getOptionValueSource(key) === 'cli' && String(verb.getOptionValue(key)) !== String(given ?? true))
        verb.error(`error: ${option.long} is given more than once; use one command for each`)
    })
  }
  return verb
}

export const json = ['--json', 'print JSON'] as const
export const spec = ['--spec <folder>', "use these specs instead of the project's or the shipped ones"] as const

export function promises(usual: 'manual' | 'corosync31'): Option {
  return new Option('--promises <whose>', 'which behaviour to follow where corosync 3.1 differs from votequorum(5)')
    .choices(['manual', 'corosync31'])
    .default(usual)
}

export function workers(text: string): number {
  const value = wholeNumber(text)
  if (value < 1 || value > 8) throw new InvalidArgumentError('Expected 1 to 8.')
  return value
}
