import type { Span } from '../../core/diagnostic.ts'
import type { Config, Ident, ModelDecl, ModelPart, Outcome, WorldClause } from '../tree.ts'
import { excerpt, report, type Scope } from './context.ts'

/** Errors for names, settings and clauses that one block gives twice, where the two cannot add up. */

type Where = Pick<Scope, 'program' | 'module'>

/** A clause or setting that a block may give once. `value` is its text: repeating that exactly loses nothing. */
export interface Given {
  readonly name: string
  readonly span: Span
  readonly value?: string
}

/** The hint that gives the other position of a repetition. */
export function firstAt(around: string, { line, column, file = around }: Span): string {
  return `the first is at ${file}:${line}:${column}`
}

/** The text of a node exactly as written. */
export function sourceOf({ program, module }: Where, { span }: { readonly span: Span }): string {
  // A scenario's settings are checked within its model, which may be in another file.
  const home = span.file === undefined ? module : [...program.modules.values()].find(one => one.file === span.file)
  return (home ?? module).text.slice(span.start, span.end)
}

export function refuseRepeats(where: Where, all: readonly Given[]): void {
  if (all.length < 2) return
  const firsts = new Map<string, Given>()
  for (const one of all) {
    const first = firsts.get(one.name)
    if (!first) firsts.set(one.name, one)
    else if (one.value === undefined || one.value !== first.value)
      report(where, 'MU086', one.span, `${one.name} is given twice`, firstAt(where.module.file, first.span))
  }
}

/** Rejects a name that one header or pattern binds twice. */
export function refuseRepeatedNames(where: Where, names: readonly Ident[]): void {
  checkSourceNames(where, names)
  refuseRepeats(
    where,
    names.filter(({ text }) => text !== '_').map(({ text, span }) => ({ name: `the name \`${text}\``, span })),
  )
}

/** Checks the `as "…"` among declarations of one scope: each name, source or serialised, must mean one of them. */
export function checkSourceNames(where: Where, names: readonly Ident[]): void {
  for (const name of names) {
    const { text, source, span } = name
    if (source === undefined) continue
    const [form, letter] = /^[A-Z]/.test(source)
      ? [/^[A-Z][A-Za-z\d]*$/, 'a capital']
      : [/^[a-z][A-Za-z\d]*$/, 'a small']
    if (!form.test(text) || [source, 'None', 'Some'].includes(text))
      report(
        where,
        'MU021',
        span,
        `${JSON.stringify(text)} cannot be the serialised name of \`${source}\``,
        `write another name that begins with ${letter} letter`,
      )
    const other = names.find(one => one !== name && (one.text === source || one.source === source))
    if (other) {
      const { file = where.module.file, line, column } = other.span
      report(where, 'MU021', span, `\`${source}\` is declared twice`, `the other is at ${file}:${line}:${column}`)
    }
  }
}

/** A setting without a machine's name means that the stack has only one. */
export function refuseRepeatedSettings(where: Where, configs: readonly Config[]): void {
  const only = configs.some(one => one.kind === 'setting')
  const given = configs.flatMap(config =>
    (config.kind === 'setting' ? [config] : config.settings).map(({ name, value }) => ({
      name: `the setting \`${name.text}\`${only || config.kind === 'setting' ? '' : ` of ${config.machine.text}`}`,
      span: name.span,
      value: sourceOf(where, value),
    })),
  )
  refuseRepeats(where, given)
}

/** Checks the text of one model. Its base is checked on its own, since a derived model may override it. */
export function refuseRepeatedClauses(where: Where, { parts }: ModelDecl): void {
  const given = (name: string, { span }: { readonly span: Span }): Given => ({
    name,
    span,
    value: excerpt(where.module, span),
  })
  const clauses = parts.flatMap(part => (part.kind === 'world' ? part.clauses : []))
  const outcomes = parts.flatMap(part => (part.kind === 'expect' ? part.outcomes : []))
  refuseRepeats(where, [
    ...parts.flatMap(part => singleParts(part).map(name => given(name, part))),
    ...clauses.flatMap(clause => singleClauses(clause).map(name => given(name, clause))),
    ...outcomes.map(outcome => expectation(outcome)),
  ])
  for (const clause of clauses)
    refuseRepeats(
      where,
      optionsOf(clause).map(({ name, span }) => given(`\`${name}\``, { span })),
    )
}

function singleParts({ kind }: ModelPart): string[] {
  return kind === 'begins' ? ['`begins`'] : kind === 'deadlock' ? ['`no deadlock`'] : []
}

function singleClauses(clause: WorldClause): string[] {
  switch (clause.kind) {
    case 'operator':
    case 'initially':
      return []
    case 'links':
    case 'views':
      return ['the network (`links` or `views`)']
    case 'faults':
      return ['kills', 'crashes'].includes(clause.fault) ? ['`crashes` or `kills`'] : [`\`${clause.fault}\``]
    case 'timersEarly':
      return ['`timers early`']
    case 'timerEarly':
      return clause.timers.map(one => `\`timer ${one.text} early\``)
    case 'clocks':
    case 'schedule':
    case 'gone':
      return [`\`${clause.kind}\``]
  }
}

function optionsOf(clause: WorldClause): { readonly name: string; readonly span: Span }[] {
  switch (clause.kind) {
    case 'links':
      return clause.options.map(one => ({ name: one.kind === 'budget' ? one.name : one.kind, span: one.span }))
    case 'clocks':
      return (clause.running?.signals ?? []).map(({ role, span }) => ({ name: role, span }))
    case 'operator':
    case 'initially':
      return clause.choices.map(({ name, source }) => ({
        name: name.text,
        span: { ...name.span, end: source.span.end },
      }))
    default:
      return []
  }
}

/** Several `violated` add up to one verdict. */
function expectation(outcome: Outcome): Given {
  const { span } = outcome
  if (outcome.kind === 'count') return { name: `the expected \`${outcome.what}\``, span, value: `${outcome.count}` }
  return { name: 'the expected verdict', span, value: outcome.kind === 'verdict' ? outcome.verdict : outcome.kind }
}

/**
 * Lines with `of` but no name each add a group, unless a line without `of` turns all into changes of the base's groups.
 * `first` names the group that a line without name and stack changes.
 */
export function refuseRepeatedGroups(
  where: Where,
  lines: readonly Extract<ModelPart, { kind: 'nodes' }>[],
  first: string,
): void {
  const changing = lines.some(line => !line.stack)
  const nameOf = (line: (typeof lines)[number]) => (line.group ?? line.stack)?.text ?? first
  const named = lines.filter(line => changing || line.group)
  refuseRepeats(
    where,
    named
      .filter(line => line.count !== undefined)
      .map(line => ({
        name: `the group \`${nameOf(line)}\``,
        span: (line.group ?? line).span,
        ...(!line.stack && { value: `${line.count}` }),
      })),
  )
  for (const line of lines) if (!named.includes(line)) refuseRepeatedSettings(where, line.configs)
  for (const name of new Set(named.map(nameOf)))
    refuseRepeatedSettings(
      where,
      named.flatMap(line => (nameOf(line) === name ? line.configs : [])),
    )
}
