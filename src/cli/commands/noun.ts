import { Command } from 'commander'
import type { Verb } from './verb.ts'

interface NounParts {
  readonly actions: readonly Verb[]
  /** The one of `actions` that runs if none is named. */
  readonly otherwise?: Verb
  /** `otherwise` starts a daemon, so the bare noun prints the help. */
  readonly startsDaemon?: true
}

/** The actions that pcs, crmsh or habit call by other names. */
const synonyms = new Map([
  ['start', ['enable']],
  ['stop', ['disable', 'stop-all']],
  ['list', ['status']],
  ['unstandby', ['online']],
])

/** A command whose next word is an action: `muster resource move web beta`. */
export class Noun extends Command {
  readonly actions: readonly Verb[]
  /** The action that runs if none is named. */
  readonly usual: Verb | undefined
  /** When it does so, as the beginning of a sentence. */
  readonly whenUsual: string
  readonly #startsDaemon: boolean

  constructor(name: string, about: string, { actions, otherwise, startsDaemon }: NounParts) {
    super(name)
    this.actions = actions
    this.usual = otherwise
    this.whenUsual = startsDaemon ? 'With only options' : 'Without an action'
    this.#startsDaemon = startsDaemon === true
    this.description(about)
      .usage(otherwise ? '[action]' : '<action>')
      .helpCommand(false)
    this.commandsGroup('Actions:')
    for (const action of actions) this.addCommand(action, { isDefault: action === otherwise })
    const usual = this.usual ? `${this.whenUsual}: ${this.usual.name()}. ` : ''
    this.addHelpText('after', `\n${usual}muster ${name} ACTION --help shows its options and examples.`)
  }

  override copyInheritedSettings(parent: Command): this {
    super.copyInheritedSettings(parent).helpCommand(false)
    for (const action of this.commands) {
      action.copyInheritedSettings(this)
      action.showHelpAfterError(`(muster ${this.name()} ${action.name()} --help shows its use)`)
    }
    return this.showHelpAfterError(`(muster ${this.name()} --help lists the actions)`)
  }

  /** Puts the action first. `--state FOLDER` and `--json` may stand before it, so that a shell alias can include them. */
  withActionFirst(words: readonly string[]): readonly string[] {
    let at = 0
    while (/^--(state|json)\b/.test(words[at] ?? '')) at += words[at] === '--state' ? 2 : 1
    const word = words[at]
    // The complaint of an action that was not named would hide the other actions.
    if (words.length === 0 && this.usual?.registeredArguments.some(one => one.required)) this.help({ error: true })
    if (words.length === 0 && this.#startsDaemon) this.help({ error: true })
    if (word === undefined || word.startsWith('-')) return words
    if (this.actions.some(one => one.name() === word)) return [word, ...words.toSpliced(at, 1)]
    if (this.usual?.registeredArguments.length) return words
    const meant = this.actions.find(one => synonyms.get(word)?.includes(one.name()))
    if (meant) return this.error(`error: unknown action ${word}; did you mean ${meant.name()}?`)
    return this.error(`error: unknown action ${word}; expected ${this.actions.map(one => one.name()).join(', ')}`)
  }
}

/** The parser of the whole command line. */
export class Program extends Command {
  override parseOptions(words: string[]): ReturnType<Command['parseOptions']> {
    const [first = '', ...rest] = words
    // Commander's own `help` ignores every word after the command.
    if (first === 'help' && rest.length > 1 && !rest.some(word => word.startsWith('-')))
      return this.parseOptions([...rest, '--help'])
    const noun = this.commands.find(one => one.name() === first)
    return super.parseOptions(noun instanceof Noun ? [first, ...noun.withActionFirst(rest)] : words)
  }
}

/** A command of the first level. */
export type Definition = Verb | Noun

/** The verbs of a command, each with the words that call it. */
export function leavesOf(definition: Definition): readonly (readonly [words: string, verb: Verb])[] {
  const name = definition.name()
  return definition instanceof Noun
    ? definition.actions.map(one => [`${name} ${one.name()}`, one])
    : [[name, definition]]
}
