import type { Diagnostic } from '../../../core/diagnostic.ts'
import type { ReadCib } from '../read-cib.ts'
import { complete } from './assume.ts'
import { readCommand } from './commands.ts'
import { readCrm, readCrmXml } from './crm.ts'
import { Draft, top } from './draft.ts'
import { assignIds, type DraftElement, element, section, valuesIn } from './elements.ts'
import { statusSection } from './history.ts'
import { crmKeyword, type Position, type Statement, statementsOf } from './lines.ts'
import { Listing } from './listing.ts'
import { withMusterTranslated } from './muster-status.ts'
import { type Status, StatusReader } from './status.ts'
import { ParseError, type Word, Words, wordsOf } from './words.ts'

const limits = { characters: 4 * 2 ** 20, lines: 100_000, ofStatement: 50_000, remarks: 50 }

/**
 * Builds a CIB from any mixture of the commands and outputs of pcs, crmsh and crm_mon. `lines` splits the text into statements,
 * the parser of each tool applies them to a `Draft`, `assume` fills the gaps, and `history` builds the status section.
 * Elements have the positions of their source lines. Never throws; `root` is absent when there is an error.
 */
export function readText(text: string, file: string): ReadCib {
  const lines = text.slice(0, limits.characters).split(/(?<=\n|\r(?!\n))/, limits.lines + 1)
  const diagnostic = (
    severity: Diagnostic['severity'],
    code: string,
    { line, column }: Position,
    message: string,
  ): Diagnostic => {
    const begin = lines.slice(0, line - 1).reduce((sum, one) => sum + one.length, 0)
    const start = begin + column - 1
    return {
      severity,
      code,
      message,
      file,
      span: { start, end: Math.max(start, begin + (lines[line - 1]?.trimEnd().length ?? 0)), line, column },
    }
  }
  const refuse = (code: string, at: Position, message: string) => ({
    root: undefined,
    diagnostics: [diagnostic('error', code, at, message)],
  })
  if (text.length > limits.characters || lines.length > limits.lines)
    return refuse(
      'CB003',
      top,
      `this is not XML, and other text is limited to ${limits.characters / 2 ** 20} MiB and ${limits.lines} lines`,
    )
  const { draft, status, unread } = readAll(withMusterTranslated(statementsOf(text)))
  if (
    draft.resources.size + draft.constraints.size + draft.nodes.size + status.nodes.size + status.failures.length ===
    0
  ) {
    const cause = unread.find(one => one.message !== unrecognised)
    return refuse(
      'CB004',
      cause?.at ?? top,
      `this is not XML, and has no node, resource or constraint in pcs or crm syntax${cause ? `: ${cause.message}` : ''}`,
    )
  }
  // `pcs cluster status` only counts the resources.
  const counted = lines.findIndex(one => /^[\s*]{0,20}[1-9]\d* resources? (?:instances? )?configured/i.test(one))
  if (counted >= 0 && draft.resources.size + unread.length === 0 && !status.idle)
    unread.push(
      new ParseError(
        { line: counted + 1, column: 1 },
        'these resources are not listed: give the output of crm_mon -1r',
      ),
    )
  try {
    complete(draft, status)
    const root = cibOf(draft, status)
    const beyond = unread[limits.remarks]
    const diagnostics = [
      ...unread
        .slice(0, limits.remarks)
        .map(({ at, message }) => diagnostic('warning', 'CB008', at, `not parsed: ${message}`)),
      ...(beyond
        ? [
            diagnostic(
              'warning',
              'CB008',
              beyond.at,
              `not parsed: ${unread.length - limits.remarks} more lines from here on`,
            ),
          ]
        : []),
      ...[...draft.misspelt].map(([one, meant]) => ({
        ...diagnostic(
          'warning',
          'CB013',
          one,
          `${one.attributes.id} is named in a constraint but not defined; ${meant} is`,
        ),
        names: [one.attributes.id ?? ''],
        hint: `write ${meant}, or add the definition of ${one.attributes.id}`,
      })),
      ...[...draft.assumptions].map(([what, { at, ...data }]) => ({
        ...diagnostic('warning', 'CB009', at, what),
        ...data,
      })),
    ]
    return { root, diagnostics, ...(draft.quorum.size > 0 && { quorum: draft.quorum }) }
  } catch (error) {
    if (error instanceof ParseError) return refuse('CB003', error.at, error.message)
    throw error
  }
}

const unrecognised = 'not recognised as a line of pcs, crm or crm_mon'

interface Readers {
  readonly draft: Draft
  readonly listing: Listing
  readonly monitor: StatusReader
}

function readAll(statements: readonly Statement[]) {
  const draft = new Draft()
  const readers = { draft, listing: new Listing(draft), monitor: new StatusReader(draft) }
  const unread: Pick<ParseError, 'at' | 'message'>[] = []
  for (const one of statements)
    try {
      if (one.text.length > limits.ofStatement || !read(one, readers)) unread.push({ at: one, message: unrecognised })
    } catch (error) {
      if (!(error instanceof ParseError)) throw error
      unread.push({ at: error.at, message: error.message })
    }
  return { draft, status: readers.monitor.last, unread }
}

/** Ignored lines: the replies of pcs, and the commands that are typed between statements of crm. */
const ignoredLines =
  /^(?:Adding \S+ \S+ \(kind: |Assumed agent name |CIB updated$|Warning: Defaults do not apply|(?:configure|commit|verify|show|end|up|quit|exit|bye|EOF)$)/

function read(one: Statement, readers: Readers): boolean {
  const { draft, listing, monitor } = readers
  if (/^(?:sudo )?(?:\/usr\/s?bin\/)?(?:pcs|crm|crm_mon)(?:\s|$)/.test(one.text)) {
    for (const words of commandsIn(one)) {
      listing.expect('')
      const prints = readCommand(words, words[0] ?? one, draft) ?? ''
      listing.expect(prints)
      if (/^(?:crm_mon|(?:pcs|crm) status$)/.test(prints)) monitor.nextStatus(one)
    }
  } else if (/^xml\s+</.test(one.text)) readCrmXml(one.text.slice('xml'.length).trim(), one, draft)
  // A resource may be called `group` or `master`.
  else if (crmKeyword.test(one.text) && !/^\S+\s+(?:with |\(\w+:)/.test(one.text))
    readCrm(new Words(commandsIn(one).flat(), one), draft)
  else return ignoredLines.test(one.text) || (!one.prompted && (monitor.read(one) || listing.read(one)))
  return true
}

/** Splits a line into the commands that `;` or `&&` join, up to a comment, a pipe or a redirection. */
function commandsIn(one: Statement): readonly Word[][] {
  const commands: Word[][] = [[]]
  for (const word of wordsOf({ ...one, text: one.text.replace(/;\s*$/, '') })) {
    const last = commands.at(-1) as Word[]
    if (/^(?:#$|\||\d?>|<<)/.test(word.text)) break
    if (word.text === ';' || word.text === '&&') commands.push([])
    else if (last.length > 0) last.push(word)
    else if (word.text !== 'sudo') last.push({ ...word, text: word.text.replace(/^\/usr\/s?bin\//, '') })
  }
  return commands.filter(words => words.length > 0)
}

function cibOf(draft: Draft, status: Status): DraftElement {
  const properties = section(draft.others, 'crm_config')
  const [first] = properties.children
  if (first && properties.children.every(one => one.attributes.id !== bootstrap)) first.attributes.id ??= bootstrap
  const sections = [
    properties,
    element('nodes', top, {}, [...draft.nodes.values()]),
    element(
      'resources',
      top,
      {},
      [...draft.resources.values()].filter(one => !draft.parents.has(one)),
    ),
    element('constraints', top, {}, [...draft.constraints.values()]),
    ...draft.others.children.filter(one => one !== properties && one.children.length > 0),
  ]
  assignIds(sections)
  const states = statusSection(draft, status)
  const online = states.children.filter(one => one.attributes.crmd === 'online')
  const coordinator = online.find(one => one.attributes.uname === status.coordinator) ?? online[0]
  const attributes = {
    'validate-with': schemaOf(properties),
    admin_epoch: '0',
    epoch: '1',
    num_updates: '0',
    'have-quorum': status.quorate === false ? '0' : '1',
    'dc-uuid': coordinator?.attributes.id,
  }
  return element('cib', top, attributes, [element('configuration', top, {}, sections), states])
}

const bootstrap = 'cib-bootstrap-options'

/** A text does not name its schema, but it may name the version of Pacemaker. */
function schemaOf(properties: DraftElement): string {
  return valuesIn(properties, 'cluster_property_set').get('dc-version')?.startsWith('1.')
    ? 'pacemaker-2.10'
    : 'pacemaker-3.9'
}
