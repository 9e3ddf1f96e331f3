import type { ConfKey, ConfSection } from './conf-tree.ts'
import { nearest } from './nearest.ts'
import type { Report } from './report.ts'
import { shown } from './value-kinds.ts'
import { homeOf, homeOfSection, rootWords, type Vocabulary } from './vocabulary.ts'

export function unknownKey(path: string, key: ConfKey, vocabulary: Vocabulary, report: Report): void {
  if (report.full()) return
  const like = nearest(key.name.toLowerCase(), Object.keys(vocabulary.keys))
  const home = homeOf(key.name)
  const hint = home === undefined ? like && `did you mean ${like}?` : `it belongs in ${home}`
  report.warn('CF008', key.nameSpan, `${path} has no key ${shown(key.name)}; it is ignored`, hint)
}

export function unknownSection(path: string, section: ConfSection, vocabulary: Vocabulary, report: Report): void {
  if (report.full()) return
  const like = nearest(section.name.toLowerCase(), vocabulary.sections)
  const where = path === '' ? 'corosync.conf' : path
  const message = `${where} has no section ${shown(section.name)}; it is ignored`
  const home = homeOfSection(section.name)
  report.warn('CF007', section.nameSpan, message, home ?? (like && `did you mean ${like}?`))
}

/** Warns of top-level keys and unknown sections, which corosync ignores, and checks the names of all keys. */
export function checkRoot(root: ConfSection, report: Report): void {
  for (const { name, nameSpan } of root.keys) {
    const home = homeOf(name)
    const message = `${name} is outside any section; it is ignored`
    report.warn('CF008', nameSpan, message, home && `it belongs in ${home}`)
  }
  for (const section of root.sections)
    if (!rootWords.sections.includes(section.name)) unknownSection('', section, rootWords, report)
  checkNames(root, '', report)
}

const [shortestPath, longestPath] = [3, 254]

/** corosync stores every key, known or not, under its full path, whose characters and length are restricted. */
function checkNames(section: ConfSection, path: string, report: Report): void {
  for (const { name, nameSpan } of section.keys) {
    const whole = path === '' ? name : `${path}.${name}`
    const invalid = invalidCharIn(whole)
    if (invalid !== undefined) {
      const hint = /\s/u.test(invalid) ? 'a name must not contain whitespace, including no-break spaces' : undefined
      report.error(
        'CF006',
        nameSpan,
        `corosync does not allow ${shown(invalid)} in a name, as in ${shown(whole)}`,
        hint,
      )
    } else if (whole.length < shortestPath)
      report.error('CF001', nameSpan, `${shown(name)} is outside any section, and is too short for a name there`)
    else if (whole.length > longestPath)
      report.error('CF005', nameSpan, `the name is longer than ${longestPath} characters with its sections`)
  }
  for (const inner of section.sections) checkNames(inner, path === '' ? inner.name : `${path}.${inner.name}`, report)
}

/** Returns the first character that corosync does not allow in a name. */
export function invalidCharIn(name: string): string | undefined {
  return /[^A-Za-z0-9._/:-]/u.exec(name)?.[0]
}

/** For the sections in which an unknown key stops corosync from starting. */
export function rejectUnknownKeys(
  path: string,
  sections: readonly ConfSection[],
  vocabulary: Vocabulary,
  report: Report,
): void {
  const known = Object.keys(vocabulary.keys)
  for (const { name, nameSpan } of sections.flatMap(section => section.keys))
    if (!known.includes(name))
      report.error('CF008', nameSpan, `${path} accepts only ${known.join(' and ')}, not ${shown(name)}`)
}
