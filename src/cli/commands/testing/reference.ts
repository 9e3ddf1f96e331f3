import { Help, type Option } from 'commander'
import { verbs } from '../program.ts'
import type { Verb } from '../verb.ts'

const help = new Help()

/** The command reference as Markdown, from the same definitions as `--help`. */
export function reference(): string {
  const groups = Object.entries(verbs)
  const links = (group: readonly Verb[]): string =>
    group.map(one => `[${one.name()}](#muster-${one.name()})`).join(', ')
  const blocks = [
    '# Commands',
    '<!-- Generated from src/cli/commands. To update: npx vitest run src/cli/commands --update -->',
    table(
      ['Use', 'Commands'],
      groups.map(([use, group]) => [use, links(group)]),
    ),
    ...groups.flatMap(([use, group]) => [`## ${use}`, ...group.flatMap(section)]),
  ]
  return `${blocks.join('\n\n')}\n`
}

function section(verb: Verb): readonly string[] {
  const headingOf = (option: Option): string => option.helpGroupHeading?.replace(/:$/, '') ?? 'Option'
  return [
    `### muster ${verb.name()}`,
    `\`muster ${help.subcommandTerm(verb)}\`: ${verb.description()}.`,
    ['```text', ...verb.examples, '```'].join('\n'),
    ...[...new Set(verb.options.map(headingOf))].map(heading =>
      table([heading, 'Meaning'], verb.options.filter(option => headingOf(option) === heading).map(row)),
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
