import { nearest } from '../../nearest.ts'
import { mayHold } from '../defects.ts'
import { readAlert, readCrm, sectionFor } from '../text/crm.ts'
import { type Conventions, Draft } from '../text/draft.ts'
import { descendants, element } from '../text/elements.ts'
import type { Position } from '../text/lines.ts'
import { ParseError, Words, wordsOf } from '../text/words.ts'
import { type Element, readXml, within } from '../xml.ts'
import { bootstrap, type CibObject, keyOf, memberIdsOf, objectsIn, optionSections, topology } from './objects.ts'
import { type ExactStatement, exactStatementsOf } from './statements.ts'

const definitions =
  /^(?:node|primitive|rsc_template|group|clone|ms|master|location|coll?ocation|order|rsc_ticket|property|(?:rsc|op)_defaults|fencing_topology|tag)$/

/** Reads a whole configuration in the syntax of crmsh. It throws a `ParseError` at the first mistake. `agents` complete short names. */
export function readObjects(text: string, agents?: readonly string[]): CibObject[] {
  const found = new Map<string, CibObject>()
  const joined = new Set<Element>()
  for (const one of exactStatementsOf(text).flatMap(statement => readStatement(statement, agents))) {
    const earlier = found.get(keyOf(one))
    if (!earlier) found.set(keyOf(one), one)
    else if (earlier.section === one.section && [earlier, one].every(mayContinue)) {
      for (const child of one.element.children) earlier.element.children.push(child)
      joined.add(earlier.element)
    } else throw new ParseError(one.element, `${keyOf(one)} is already defined in line ${earlier.element.line}`)
  }
  for (const one of joined) refuseRepeats(one)
  checkMembers(found)
  return [...found.values()]
}

/** Options and fencing levels may be spread over several statements. */
function mayContinue({ section, element: { attributes, children } }: CibObject): boolean {
  return section === topology || (optionSections.includes(section) && children[0]?.name !== 'rule' && !attributes.score)
}

export function readStatement(statement: ExactStatement, agents?: readonly string[]): CibObject[] {
  const at = { line: statement.line, column: statement.column }
  if (statement.text.startsWith('<')) throw new ParseError(at, 'this is XML, which muster cib replace takes')
  if (/^xml\s/.test(statement.text)) return readXmlStatement(statement.text.slice('xml'.length).trim(), at)
  return readDefinition(new Words(wordsOf(statement), at), { recurring: true, agents })
}

/** The object that these words define. A statement without content defines none. */
export function readDefinition(words: Words, conventions?: Conventions): CibObject[] {
  const found = words.take('alert') ? [{ section: 'alerts', element: readAlert(words) }] : definedBy(words, conventions)
  for (const { section, element: one } of found) {
    for (const inner of descendants(one)) refuseRepeats(inner)
    if (section === 'crm_config' && Object.keys(one.attributes).length === 0 && !within(one, 'rule'))
      Object.assign(one.attributes, { id: bootstrap })
  }
  return found
}

function definedBy(words: Words, conventions?: Conventions): CibObject[] {
  if (words.sees(/^(?:params|meta|op|rule|attributes|utilization)$|=/))
    words.fail('a new statement, or a backslash at the end of the previous line')
  if (!words.sees(definitions)) words.fail('a definition such as primitive, group, clone, location or property')
  const draft = new Draft(conventions)
  readCrm(words, draft)
  const sections = [
    element('nodes', words.start, {}, [...draft.nodes.values()]),
    element('resources', words.start, {}, [...draft.defined]),
    element('constraints', words.start, {}, [...draft.constraints.values()]),
    ...draft.others.children,
  ]
  // The members of a group come first, and are only named here.
  return sections.flatMap(objectsIn).slice(-1)
}

const sectionsOfXml: readonly (readonly [RegExp, string])[] = [
  [/^(?:primitive|template|group|clone|master|bundle)$/, 'resources'],
  [/^rsc_/, 'constraints'],
  [/^acl_/, 'acls'],
  [/^node$/, 'nodes'],
]

function readXmlStatement(xml: string, at: Position): CibObject[] {
  const { root, diagnostics } = readXml(xml, '')
  if (!root) throw new ParseError(at, diagnostics[0]?.message ?? 'expected XML')
  const placed = (one: Element): Element => element(one.name, at, one.attributes, one.children.map(placed))
  if (root.name === topology || optionSections.includes(root.name)) return objectsIn(placed(root))
  const section = sectionsOfXml.find(([names]) => names.test(root.name))?.[1] ?? sectionFor(root)
  if (section === undefined) throw new ParseError(at, `<${root.name}> cannot be a statement of its own`)
  return objectsIn(element(section, at, {}, [placed(root)]))
}

function refuseRepeats({ children }: Element): void {
  const seen = new Set<string>()
  for (const one of children) {
    const { name, index, devices: _, id: __, ...target } = one.attributes
    const what = one.name === 'nvpair' ? name : index && `level ${index} of ${Object.values(target).join('=')}`
    if (what === undefined) continue
    if (seen.has(what)) throw new ParseError(one, `${what} is given twice`)
    seen.add(what)
  }
}

function checkMembers(objects: ReadonlyMap<string, CibObject>): void {
  const parents = new Map<string, string>()
  for (const [key, { element: parent }] of objects)
    for (const id of memberIdsOf(parent)) {
      const member = objects.get(id)?.element
      if (!member) {
        const meant = nearest(id, objects.keys())
        throw new ParseError(parent, `${id.slice(0, 80)} is not defined${meant ? `; did you mean ${meant}?` : ''}`)
      }
      if (!mayHold.get(parent.name)?.includes(member.name)) throw new ParseError(parent, `${id} cannot be in ${key}`)
      if (parents.has(id)) throw new ParseError(parent, `${id} is already in ${parents.get(id)}`)
      parents.set(id, key)
    }
}
