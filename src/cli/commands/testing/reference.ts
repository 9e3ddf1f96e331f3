import { Help, type Option } from 'commander'
import { changeHeading } from '../changes.ts'
import { type Definition, leavesOf, Noun } from '../noun.ts'
import { commands } from '../program.ts'
import type { Verb } from '../verb.ts'

const help = new Help()
const isForAnyChange = (option: Option): boolean => option.helpGroupHeading === changeHeading

/** The command reference as Markdown, from the same definitions as `--help`. */
export function reference(): string {
  const groups = Object.entries(commands)
  const links = (group: readonly Definition[]): string =>
    group.map(one => `[${one.name()}](#muster-${one.name()})`).join(', ')
  const verbs = groups.flatMap(([, group]) => group.flatMap(leavesOf))
  const shared = verbs.map(([, verb]) => verb.options.filter(isForAnyChange)).find(all => all.length > 0) ?? []
  const blocks = [
    '# Commands',
    '<!-- Generated from src/cli/commands. To update: npx vitest run src/cli/commands --update -->',
    'A command is a verb, or a noun and an action: `muster check cib.xml`, `muster resource move web beta`. The forms of earlier\nreleases, such as `muster resources --move`, keep working.',
    table(
      ['Use', 'Commands'],
      groups.map(([use, group]) => [use, links(group)]),
    ),
    '## Options of any change',
    table(['Option', 'Meaning'], shared.map(row)),
    ...groups.flatMap(([use, group]) => [`## ${use}`, ...group.flatMap(section)]),
  ]
  return `${blocks.join('\n\n')}\n`
}

function section(definition: Definition): readonly string[] {
  const usual = definition instanceof Noun && definition.usual
  return [
    `### muster ${definition.name()}`,
    ...(usual ? [`Without an action, it is \`${usual.name()}\`.`] : []),
    ...leavesOf(definition).flatMap(([words, verb]) => verbSection(words, verb)),
  ]
}

function verbSection(words: string, verb: Verb): readonly string[] {
  const headingOf = (option: Option): string => option.helpGroupHeading?.replace(/:$/, '') ?? 'Option'
  const options = verb.options.filter(option => !option.hidden && !isForAnyChange(option))
  const usage = `muster ${words} ${verb.usage().replace(/^\[options\] ?/, '')}`.trim()
  const shared = verb.options.some(isForAnyChange)
    ? ' It takes the [options of any change](#options-of-any-change).'
    : ''
  return [
    `\`${usage}\`: ${verb.description()}.${shared}`,
    ['```text', ...verb.examples, '```'].join('\n'),
    ...[...new Set(options.map(headingOf))].map(heading =>
      table([heading, 'Meaning'], options.filter(option => headingOf(option) === heading).map(row)),
    ),
  ]
}

function row(option: Option): readonly string[] {
  return [`\`${option.flags}\``, `${help.optionDescription(option)}${option.mandatory ? ' (required)' : ''}`]
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  return [head, head.map(() => '---'), ...rows]
    .map(cells => `| ${cells.map(cell => cell.replaceAll('|', '\\|')).join(' | ')} |`)
    .join('\n')
}
