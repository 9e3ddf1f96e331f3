import type { Diagnostic } from '../../core/diagnostic.ts'
import { nearest } from '../nearest.ts'
import type { CibDiagnostic, ListedQuorum } from './assumption.ts'
import { findDefect } from './defects.ts'
import { instanceLimits, tooManyInstances } from './instances.ts'
import { upgraded } from './upgrade.ts'
import { childrenOf, type Element, readXml, within } from './xml.ts'

/** `root` is absent when there is an error. */
export interface ReadCib {
  readonly root: Element | undefined
  readonly diagnostics: readonly CibDiagnostic[]
  /** The XML as it was written, before any upgrade. It is absent for a text, to which the schema does not apply. */
  readonly xml?: Element | undefined
  readonly quorum?: ListedQuorum
}

/** The limit applies to each diagnostic code separately. */
const maxWarnings = 100

/**
 * Reads a CIB in XML, and never throws. This is the entry to the folder: `xml` parses, `upgrade` converts from Pacemaker 1, `schema`
 * validates, `text` reads the output of pcs and crm, and `verbatim` and `patchset` serve edits.
 */
export function readCib(text: string, file: string): ReadCib {
  const read = readXml(text, file)
  return cibFrom({ ...read, xml: read.root }, text, file)
}

/** Checks the structure and the limits of a parsed CIB, and upgrades it to the current schema. */
export function cibFrom({ root, diagnostics, ...rest }: ReadCib, text: string, file: string): ReadCib {
  if (!root) return { root, diagnostics }
  const at = findingsIn(text, file)
  if (root.name !== 'cib' || !within(root, 'configuration')) {
    const what =
      root.name === 'cib' ? 'there is no `configuration` in this `cib`' : `expected \`cib\`, found \`${root.name}\``
    return { root: undefined, diagnostics: [at(root, 'error', 'CB004', what)] }
  }
  const many = tooManyInstances(within(root, 'configuration') as Element)
  if (many) {
    const what = `${many.count} instances of a clone or bundle exceed the limit of ${instanceLimits.ofOne} each or ${instanceLimits.inAll} in all; lower ${many.at.attributes.id ?? 'replicas'}`
    return { root: undefined, diagnostics: [at(many.at, 'error', 'CB003', what)] }
  }
  const unsound = findDefect(within(root, 'configuration') as Element)
  if (unsound) return { root: undefined, diagnostics: [at(unsound.at, 'error', unsound.code, unsound.what)] }
  const changes: Diagnostic[] = []
  const current = upgraded(root, (element, what) => {
    if (changes.length < maxWarnings) changes.push(at(element, 'warning', 'CB010', `since Pacemaker 2 ${what}`))
  })
  return { ...rest, root: current, diagnostics: [...diagnostics, ...unknownResourceWarnings(root, at), ...changes] }
}

function unknownResourceWarnings(root: Element, at: ReturnType<typeof findingsIn>): readonly Diagnostic[] {
  const ids = idsOf(within(root, 'configuration'))
  const missing = (within(root, 'configuration', 'constraints')?.children ?? []).flatMap(element =>
    namesIn(element).flatMap(id => (ids.has(id) ? [] : [{ element, id }])),
  )
  return missing.slice(0, maxWarnings).map(({ element, id }) => {
    const close = nearest(id, ids)
    const hint = close === undefined ? undefined : `did you mean ${close}?`
    return at(
      element,
      'warning',
      'CB005',
      `${element.attributes.id ?? element.name} names ${id}, which is not configured`,
      hint,
    )
  })
}

/** Returns a function that makes a diagnostic at an element of this text. */
export function findingsIn(
  text: string,
  file: string,
): (element: Element, severity: Diagnostic['severity'], code: string, message: string, hint?: string) => Diagnostic {
  // Diagnostics are few and mostly in order, so counting lines resumes from the previous one.
  let [line, begin] = [1, 0]
  return (element, severity, code, message, hint) => {
    if (element.line < line) [line, begin] = [1, 0]
    for (; line < element.line; line++) begin = text.indexOf('\n', begin) + 1
    const start = begin + element.column - 1
    const span = { start, end: start + element.name.length + 1, line: element.line, column: element.column }
    return { severity, code, message, file, span, ...(hint !== undefined && { hint }) }
  }
}

function idsOf(configuration: Element | undefined): ReadonlySet<string> {
  const ids = new Set<string>()
  const add = (element: Element) => {
    if (element.attributes.id !== undefined) ids.add(element.attributes.id)
    for (const child of element.children)
      if (['primitive', 'group', 'clone', 'master', 'bundle', 'template', 'tag'].includes(child.name)) add(child)
  }
  for (const section of [within(configuration, 'resources'), within(configuration, 'tags')]) if (section) add(section)
  return ids
}

/** The resources, tags and templates that a constraint names. */
export function namesIn({ attributes: a, children }: Element): readonly string[] {
  const sets = children.filter(child => child.name === 'resource_set').flatMap(set => childrenOf(set, 'resource_ref'))
  return [a.rsc, a['with-rsc'], a.first, a.then, ...sets.map(one => one.attributes.id)].filter(
    (id): id is string => id !== undefined,
  )
}
