import { Help, type Option } from 'commander'
import { groupedBy } from '../../../core/lists.ts'
import { changeHeading } from '../changes.ts'
import { type Definition, leavesOf, Noun } from '../noun.ts'
import { commands } from '../program.ts'
import type { Verb } from '../verb.ts'

const help = new Help()
/** An option that so many actions share is explained only at the top. */
const leastUses = 8
const isForAnyChange = (option: Option): boolean => option.helpGroupHeading === changeHeading

/** The meaning of the exit codes 0 to 3. */
const exitCodes: readonly (readonly string[])[] = [
  ['`check`', 'holds', 'violated, or a scenario failed', 'incomplete: a limit was reached', 'vacuous'],
  ['`check --expect`, `test`', 'all as expected', 'not as expected', '', ''],
  ['`simulate`', 'no violation found', 'violated', 'a limit was reached', ''],
  ['`policy`', 'success', 'the simulated transition cannot complete', '', ''],
  ['`explain` with files', 'something is reported', '', 'nothing was found', ''],
  ['`show`', 'drawn', '', 'drawn, but the trace could not be replayed', ''],
  ['`conform`', 'accepted', 'rejected', 'undetermined', ''],
  ['`cluster`, `node run`, `run`', 'success', 'rejected, or a node halted', 'undetermined, or a timeout', ''],
  ['`setup`', 'written, or unchanged', 'refused: other files exist, or the check found a problem', '', ''],
  ['`status`', 'no problem, or a ticket member', 'no quorum', 'another problem', ''],
  ['`resource status`', 'no problem', 'a problem', 'no quorum', '`--wait` has timed out'],
  ['`quorum status`', 'quorum', '', 'no quorum', ''],
  ['a change of the cluster', 'done', 'refused or failed', '', 'with `--wait`: made, but without its effect'],
  ['`ticket`, `satellite`', 'done', 'refused, or still pending', '', ''],
  ['`gen --check`, `fmt --check`', 'up to date', 'differences', '', ''],
  ['`tour`', 'success', 'a part failed', 'a timeout', ''],
]

/** The command reference as Markdown, from the same definitions as `--help`. */
export function reference(): string {
  const groups = Object.entries(commands)
  const links = (group: readonly Definition[]): string =>
    group.map(one => `[${one.name()}](#muster-${one.name()})`).join(', ')
  const verbs = groups.flatMap(([, group]) => group.flatMap(leavesOf))
  const shared = verbs.map(([, verb]) => verb.options.filter(isForAnyChange)).find(all => all.length > 0) ?? []
  const common = commonOf(verbs.map(([, verb]) => verb))
  const explained = new Map<string, string>()
  const blocks = [
    '# Commands',
    '<!-- Generated from src/cli/commands. To update: npx vitest run src/cli/commands --update -->',
    'A command is a verb, or a noun and an action: `muster check cib.xml`, `muster resource move web beta`.\nThe [exit codes](#exit-codes) are at the end of this page.',
    groups.map(([use, group]) => `- ${use}: ${links(group)}`).join('\n'),
    '`--help` has an example of every action. An option in brackets is explained in its section, or here, or where it last appears above.',
    common.map(one => `- ${meaningOf(one)}`).join('\n'),
    '## Options of any change',
    '`[CHANGE]` stands for `--state`, `--json` and these:',
    shared.flatMap(one => (common.some(it => it.long === one.long) ? [] : `- ${meaningOf(one)}`)).join('\n'),
    ...groups.flatMap(([use, group]) => [`## ${use}`, ...group.flatMap(one => section(one, common, explained))]),
    '## Exit codes',
    'Code 4 means that the arguments or the input are invalid, or that no daemon answers.',
    table(['Command', '0', '1', '2', '3'], exitCodes),
  ]
  return `${blocks.join('\n\n')}\n`
}

function commonOf(verbs: readonly Verb[]): Option[] {
  const uses = groupedBy(verbs.flatMap(ownOptionsOf), meaningOf)
  return [...uses.values()].flatMap(same => (same.length >= leastUses ? same.slice(0, 1) : []))
}

function ownOptionsOf(verb: Verb): Option[] {
  return verb.options.filter(option => !isForAnyChange(option))
}

function section(definition: Definition, common: readonly Option[], explained: Map<string, string>): readonly string[] {
  const usual = definition instanceof Noun && definition.usual
  const leaves = leavesOf(definition)
  for (const one of common) explained.set(one.flags, meaningOf(one))
  const items = leaves.map(([words, verb]) => itemOf(words, verb, explained))
  // An example is kept if it shows the form of a value, or a pipe. Any other repeats the usage.
  const examples = leaves.flatMap(([, verb]) => verb.examples).filter(one => /[=:|<]/.test(one))
  return [
    `### muster ${definition.name()}`,
    ...(usual ? [`${(definition as Noun).whenUsual}, it is \`${usual.name()}\`.`] : []),
    items.join('\n'),
    ...(examples.length > 0 ? [['```text', ...examples, '```'].join('\n')] : []),
  ]
}

/** `explained` has the latest meaning of each option on the page. */
function itemOf(words: string, verb: Verb, explained: Map<string, string>): string {
  const known = ownOptionsOf(verb).filter(one => explained.get(one.flags) === meaningOf(one))
  const fresh = ownOptionsOf(verb).filter(one => !known.includes(one))
  for (const one of fresh) explained.set(one.flags, meaningOf(one))
  const usage = [
    `muster ${words}`,
    verb.usage().replace(/^\[options\] ?/, ''),
    ...known.map(one => `[${one.long}]`),
    verb.options.some(isForAnyChange) && '[CHANGE]',
  ]
  const groups = groupedBy(fresh, one => one.helpGroupHeading ?? '')
  const options = [...groups].flatMap(([heading, some]) => [
    ...(heading ? [`  - ${heading}`] : []),
    ...some.map(one => `${heading ? '    ' : '  '}- ${meaningOf(one)}`),
  ])
  return [`- \`${usage.filter(Boolean).join(' ')}\`: ${verb.description()}.`, ...options].join('\n')
}

function meaningOf(option: Option): string {
  return `\`${option.flags}\`: ${help.optionDescription(option)}${option.mandatory ? ' (required)' : ''}`
}

function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  return [head, head.map(() => '---'), ...rows]
    .map(cells => `| ${cells.map(cell => cell.replaceAll('|', '\\|')).join(' | ')} |`)
    .join('\n')
}
