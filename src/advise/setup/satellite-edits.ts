import { type ConfSection, parseConf } from '../../formats/conf-tree.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import { report } from '../../formats/report.ts'
import { WrongRequest } from '../../policy/wrong-request.ts'
import { highestRemoved, indentOf, inserted, joined, nextVersion, retiring, withoutSection } from './line-edits.ts'
import { checkFits, type NewNode } from './new-node.ts'
import { type NodelistEdit, nameOf } from './nodelist-edits.ts'

/** Satellites get ids from here on, which leaves the lower ones to the ring. */
const firstId = 101

/** Appends a satellite, and the section `satellites` with `keyfile` if there is none. Throws `WrongRequest`. */
export function withSatellite(conf: CorosyncConf, text: string, added: NewNode, keyfile: string): NodelistEdit {
  const [address = '', second] = added.addresses
  if (second !== undefined) throw new WrongRequest('a satellite has one address')
  const others = [...conf.nodes, ...(conf.satellites?.nodes ?? [])]
  checkFits(
    added,
    others.map(one => ({ name: nameOf(one), addresses: [one.address] })),
  )
  const source = { conf, lines: text.split('\n') }
  // No id is used again, since a stored CIB may still have the satellite that had it.
  let id = Math.max(
    firstId,
    highestRemoved(source, 'satellites') + 1,
    ...(conf.satellites?.nodes ?? []).map(one => one.id + 1),
  )
  while (others.some(one => one.id === id)) id++
  const { sections } = parseConf(text, report(conf.file))
  const step = indentOf(source, sections.find(one => one.name === 'nodelist')?.sections[0]?.nameSpan.line ?? 0)
  const keys = [`nodeid: ${id}`, `name: ${added.name}`, `addr: ${address}`].map(one => step + one)
  const own = ['satellite {', ...keys, '}'].map(one => step + one)
  const end = sections.findLast(one => one.name === 'satellites')?.lastLine
  const edit =
    end === undefined
      ? inserted(source, sections.at(-1)?.lastLine ?? 0, [
          '',
          'satellites {',
          `${step}keyfile: ${keyfile}`,
          ...own,
          '}',
        ])
      : inserted(source, end - 1, own)
  return { node: { id, name: added.name, address, votes: 0 }, edit: joined([edit, ...nextVersion(source)]), notes: [] }
}

/** Deletes the satellite with this name or address, if there is one. The section stays, so that a reload suffices. */
export function withoutSatellite(conf: CorosyncConf, text: string, name: string): NodelistEdit | undefined {
  const found = conf.satellites?.nodes.find(one => nameOf(one).toLowerCase() === name.toLowerCase())
  if (!found) return undefined
  const source = { conf, lines: text.split('\n') }
  const isFound = (one: ConfSection) => one.nameSpan.line === found.line
  const list = parseConf(text, report(conf.file)).sections.find(one => one.sections.some(isFound)) as ConfSection
  const section = list.sections.find(isFound) as ConfSection
  const remaining = conf.satellites?.nodes.filter(one => one !== found).map(one => one.id) ?? []
  const retired = retiring(source, list, section, found.id, remaining)
  const edit = joined([withoutSection(source, section), ...retired, ...nextVersion(source)])
  return { node: { ...found, votes: 0 }, edit, notes: [] }
}
