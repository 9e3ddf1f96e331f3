import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { Help } from 'commander'
import { type Definition, leavesOf, Noun } from './noun.ts'
import type { Verb } from './verb.ts'

const help = new Help()

interface Subject {
  readonly version: string
  readonly about: string
  /** The commands by use. */
  readonly commands: Readonly<Record<string, readonly Definition[]>>
  /** The folder in which the Markdown manual is installed. */
  readonly manual: string
}

export function writeManualPages(folder: string, subject: Subject): void {
  mkdirSync(folder, { recursive: true })
  for (const [name, page] of manualPages(subject)) writeFileSync(path.join(folder, name), page)
}

/** The pages in roff, by file name. */
function manualPages({ version, about, commands, manual }: Subject): ReadonlyMap<string, string> {
  function page(name: string, summary: string, body: readonly string[]): readonly [string, string] {
    const lines = [
      `.TH ${name.toUpperCase()} 1 "" "Muster ${version}" "Muster Manual"`,
      ...['.SH NAME', `${name} \\- ${text(summary)}`],
      ...body,
      ...[
        '.SH EXIT STATUS',
        text(`0 means success, and 4 a wrong command line. ${manual}/commands.md lists all codes.`),
      ],
      ...['.SH SEE ALSO', ...(name === 'muster' ? [] : ['.BR muster (1)', '.PP']), text(`The manual is in ${manual}.`)],
    ]
    return [`${name}.1`, `${lines.join('\n')}\n`]
  }
  const overview = Object.entries(commands).flatMap(([use, group]) => [
    `.SS ${use}`,
    ...group.flatMap(one => ['.TP', `.BR muster\\-${one.name()} (1)`, text(one.description())]),
  ])
  const synopsis = ['.SH SYNOPSIS', '.B muster', 'command [action] [operands] [options]']
  return new Map([
    page('muster', about, [...synopsis, '.SH COMMANDS', ...overview]),
    ...Object.values(commands)
      .flat()
      .map(one => page(`muster-${one.name()}`, one.description(), bodyOf(one))),
  ])
}

function bodyOf(definition: Definition): readonly string[] {
  const leaves = leavesOf(definition)
  const usual = definition instanceof Noun ? definition.usual : undefined
  return [
    '.SH SYNOPSIS',
    '.nf',
    ...leaves.map(([words, verb]) => `\\fBmuster ${text(words)}\\fR ${text(verb.usage())}`),
    '.fi',
    definition instanceof Noun ? '.SH ACTIONS' : '.SH OPTIONS',
    ...(usual ? [`${(definition as Noun).whenUsual}, it is \\fB${text(usual.name())}\\fR.`] : []),
    ...leaves.flatMap(([, verb]) => [
      ...(verb === definition ? [] : [`.SS ${text(verb.name())}`, text(verb.description())]),
      ...optionsOf(verb),
    ]),
    '.SH EXAMPLES',
    '.nf',
    ...leaves.flatMap(([, verb]) => verb.examples.map(text)),
    '.fi',
  ]
}

function optionsOf(verb: Verb): readonly string[] {
  return verb.options.flatMap(option => ['.TP', `\\fB${text(option.flags)}\\fR`, text(help.optionDescription(option))])
}

/** Escapes what roff would interpret, or would print as a typographic character. */
function text(plain: string): string {
  const escapes: Readonly<Record<string, string>> = { '\\': '\\e', '-': '\\-', "'": '\\(aq', '`': '\\(ga' }
  return plain.replace(/[\\'`-]/g, one => escapes[one] as string).replace(/^\./, '\\&.')
}
