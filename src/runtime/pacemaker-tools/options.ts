import { exit, ToolError } from './exit.ts'

export interface Parsed<Key extends string> {
  /** The last value of each option; empty for one that takes none. */
  readonly flags: Partial<Record<Key, string>>
  /** All options, in their order. */
  readonly given: readonly (readonly [key: Key, value: string])[]
  readonly operands: readonly string[]
}

/**
 * Reads a command line as Pacemaker's tools do. `table` has the spellings of each option, as in `-n --name=`: a final `=` stands
 * for a value, a final `?` for an optional one. Node's `parseArgs` has neither optional values nor several long names.
 */
export function parseOptions<Key extends string>(
  args: readonly string[],
  table: Readonly<Record<Key, string>>,
): Parsed<Key> {
  const keys = new Map((Object.keys(table) as Key[]).flatMap(key => spellings(table[key]).map(name => [name, key])))
  const given: [Key, string][] = []
  const operands: string[] = []
  let next = 0

  /** Records one option, and returns whether it accepts a value. */
  function take(name: string, attached: string | undefined): boolean {
    const key = keys.get(name)
    if (key === undefined) throw new ToolError(exit.usage, `Unknown option ${name}`)
    const [required, optional] = [table[key].endsWith('='), table[key].endsWith('?')]
    const follows = required || (optional && args[next]?.startsWith('-') === false)
    const value = required || optional ? (attached ?? (follows ? args[next++] : '')) : ''
    if (value === undefined) throw new ToolError(exit.usage, `Missing argument for ${name}`)
    given.push([key, value])
    return required || optional
  }

  for (let ended = false; next < args.length;) {
    const word = args[next++] as string
    if (ended || !/^-./s.test(word)) operands.push(word)
    else if (word === '--') ended = true
    else if (word.startsWith('--')) {
      const [, name = '', value] = /^([^=]*)(?:=(.*))?$/s.exec(word) ?? []
      if (!take(name, value) && value !== undefined) throw new ToolError(exit.usage, `${name} takes no value`)
    } else for (let at = 1; at < word.length && !take(`-${word[at]}`, word.slice(at + 1) || undefined);) at++
  }
  return { flags: Object.fromEntries(given) as Parsed<Key>['flags'], given, operands }
}

export function spellings(option: string): readonly string[] {
  return option.replace(/[=?]$/, '').split(' ')
}
