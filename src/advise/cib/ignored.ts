import { readBoolean, readMs, readScore } from '../../formats/cib/data-types.ts'
import {
  booleanOptions,
  cloneOptions,
  clusterOptions,
  durationOptions,
  enumOptions,
  metaOptions,
  operationOptions,
  replacedOptions,
  scoreOptions,
} from '../../formats/cib/option-names.ts'
import { type Element, within } from '../../formats/cib/xml.ts'
import { nearest } from '../../formats/nearest.ts'
import { type ConfiguredResource, isClone, operationsOf, outermost, type Setting, settingsIn } from './configured.ts'
import { type CibFinding, finding } from './finding.ts'
import type { Subject } from './subject.ts'

type Settings = ReadonlyMap<string, Setting>

/** A setting without effect. `what` names the option or its value, and `owner` the place in which it is set. */
interface Ignored {
  readonly what: string
  readonly owner: string
  readonly line: number
  readonly remedy: string
  /** crm_verify reports it as an error. */
  readonly isRejected?: boolean
}

export function ignoredFindings(subject: Subject): readonly CibFinding[] {
  return ignoredIn(subject).map(({ what, owner, line, remedy, isRejected }) =>
    finding(isRejected ? 'error' : 'warning', 'known', [line], `Pacemaker ignores ${what} in ${owner}.`, remedy),
  )
}

/** Finds options that Pacemaker silently ignores: misspelt, obsolete or misplaced ones, and those with invalid values. */
export function ignoredIn({ document, options, defaults, resources }: Subject): readonly Ignored[] {
  const opDefaults = within(document.configuration, 'op_defaults')
  return [
    ...unknown(options, clusterOptions, 'the cluster'),
    ...misplaced(options, name => metaOptions.has(name), 'the cluster', 'move it to the resource defaults'),
    ...unknown(defaults, metaOptions, 'the resource defaults'),
    ...misplaced(defaults, name => clusterOptions.has(name), 'the resource defaults', 'make it a cluster property'),
    ...(opDefaults
      ? unknown(settingsIn(document, opDefaults, 'meta_attributes'), operationOptions, 'the operation defaults')
      : []),
    ...[...resources.values()].flatMap(one => [
      ...ofResource(one, settingsIn(document, one.element, 'instance_attributes')),
      ...operationsOf(document, one).flatMap(operation => neverCalled(operation, one.id)),
      ...operationsOf(document, one).flatMap(operation =>
        ['instance_attributes', 'meta_attributes'].flatMap(sets =>
          unknown(
            settingsIn(document, operation, sets),
            operationOptions,
            `the ${operation.attributes.name} operation of ${one.id}`,
          ),
        ),
      ),
    ]),
  ]
}

/** Checks values that an operator is about to set: the meta-attributes of `resource` if given, or else cluster properties. */
export function ignoredAmong(values: Readonly<Record<string, string | null>>, resource?: string): readonly Ignored[] {
  const given = new Map(
    Object.entries(values).flatMap(([name, value]) => (value === null ? [] : [[name, { value, line: 0 }]])),
  )
  if (resource !== undefined) return unknown(given, metaOptions, resource)
  return [
    ...unknown(given, clusterOptions, 'the cluster'),
    ...misplaced(given, name => metaOptions.has(name), 'the cluster', 'move it to the resource defaults'),
  ]
}

/** Words a finding for the operator of a Muster cluster. */
export function ignoredText({ what, owner, remedy }: Ignored): string {
  return `The scheduler ignores ${what} in ${owner}: ${remedy}.`
}

/** Agents' parameters have no hyphens, so a hyphenated one that is named like a meta-attribute is misplaced. */
function ofResource(one: ConfiguredResource, parameters: Settings): readonly Ignored[] {
  return [
    ...unknown(one.meta, metaOptions, one.id),
    ...misplaced(
      parameters,
      name => name.includes('-') && metaOptions.has(name),
      `the parameters of ${one.id}`,
      'make it a meta-attribute',
    ),
    ...misplaced(
      one.meta,
      name => cloneOptions.has(name) && !isClone(outermost(one)),
      `${one.id}, which is not a clone`,
      'remove it, or clone the resource',
    ),
  ]
}

const calledActions = [
  'start',
  'stop',
  'monitor',
  'promote',
  'demote',
  'notify',
  'reload',
  'migrate_to',
  'migrate_from',
]
/** Agents declare these, and the tools copy them into the CIB. */
const declaredActions = [
  'reload-agent',
  'restart',
  'status',
  'recover',
  'methods',
  'meta-data',
  'validate-all',
  'usage',
]

/** An operation without an interval only gives the settings of an action that the scheduler calls by that name. */
function neverCalled({ attributes: { name = '', interval = '' }, line }: Element, owner: string): Ignored[] {
  if (readMs(interval) || calledActions.includes(name) || declaredActions.includes(name)) return []
  const meant = nearest(name, calledActions)
  const remedy = /^defaults?$/.test(name)
    ? 'use the operation defaults (pcs resource op defaults, or op_defaults), or name each operation'
    : meant && `write ${meant} instead`
  return remedy ? [ignored(`the operation ${name}, which is never called,`, owner, line, remedy)] : []
}

function ignored(what: string, owner: string, line: number, remedy: string): Ignored {
  return { what, owner, line, remedy }
}

function misplaced(given: Settings, test: (name: string) => boolean, owner: string, remedy: string): Ignored[] {
  return [...given].flatMap(([name, { line }]) => (test(name) ? ignored(name, owner, line, remedy) : []))
}

/** Finds invalid values and unknown names. Users may store their own attributes, so only a name close to an option is reported. */
function unknown(given: Settings, known: ReadonlySet<string>, owner: string): Ignored[] {
  return [...given].flatMap(([name, { value, line }]) => {
    if (known.has(name)) {
      const expected = expectedOf(name, value.toLowerCase())
      const isRejected = known === clusterOptions || name === 'target-role' || name === 'requires'
      return expected === undefined
        ? []
        : { ...ignored(`the value "${value}" of ${name}`, owner, line, `write ${expected}`), isRejected }
    }
    const meant = replacedOptions.get(name.replaceAll('_', '-')) ?? nearest(name.replaceAll('_', '-'), known)
    return meant === undefined ? [] : ignored(name, owner, line, `write ${meant} instead`)
  })
}

/** Describes the values that an option accepts, or returns `undefined` if this value is valid. */
function expectedOf(name: string, value: string): string | undefined {
  if (value === '#default' || value === 'default') return undefined
  if (booleanOptions.has(name) && readBoolean(value) === null) return 'true or false'
  if (scoreOptions.has(name) && readScore(value.toUpperCase()) === null) return 'a number or INFINITY'
  if (durationOptions.has(name) && readMs(value) === null && !value.startsWith('p')) return 'a duration such as 60s'
  const all = enumOptions.get(name)
  return !all || all.includes(value) ? undefined : (nearest(value, all) ?? `one of ${all.join(', ')}`)
}
