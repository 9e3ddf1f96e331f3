import { masked } from '../../../formats/cib/secrets.ts'
import { printVerbatim } from '../../../formats/cib/verbatim.ts'
import type { Element } from '../../../formats/cib/xml.ts'
import { idOf } from '../../../policy/edits/tree.ts'
import { partsOf } from './copy.ts'

export const maxLines = 2000

/** A diff of two copies: each resource or constraint that differs, and its changed lines. Secrets are masked. */
export function differenceOf(before: Element, after: Element): string[] {
  const byTitle = (copy: Element) => new Map(partsOf(copy).map(one => [`${one.name} ${idOf(one)}`, linesOf(one)]))
  const [old, now] = [byTitle(before), byTitle(after)]
  const lines = [...new Set([...old.keys(), ...now.keys()])].flatMap(title => {
    const changed = changedLines(old.get(title) ?? [], now.get(title) ?? [])
    const verb = !old.has(title) ? 'create' : now.has(title) ? 'modify' : 'delete'
    return changed.length === 0 ? [] : [`${verb} ${title}`, ...changed]
  })
  const shown = lines.slice(0, maxLines - 1).map(line => masked(line).slice(0, 1000))
  return shown.length < lines.length ? [...shown, `and ${lines.length - shown.length} more lines`] : shown
}

/** Ids make nearly all lines unique. If only the order differs, as in a group, both orders are shown whole. */
function changedLines(old: readonly string[], now: readonly string[]): string[] {
  if (old.join('\n') === now.join('\n')) return []
  const [had, has] = [new Set(old), new Set(now)]
  const kept = [old.filter(line => has.has(line)), now.filter(line => had.has(line))]
  const [first, second] = kept.map(all => all.filter(line => line.includes(' id="')).join('\n'))
  const [gone, added] = [old.filter(line => !has.has(line)), now.filter(line => !had.has(line))]
  const whole = first !== second || gone.length + added.length === 0
  return [...(whole ? old : gone).map(line => `- ${line}`), ...(whole ? now : added).map(line => `+ ${line}`)]
}

function linesOf(part: Element): string[] {
  return printVerbatim(ordered(part)).trimEnd().split('\n')
}

function ordered(part: Element): Element {
  const rank = (name: string): string => (name === 'id' ? '' : name)
  const attributes = Object.entries(part.attributes).sort(([a], [b]) => (rank(a) < rank(b) ? -1 : 1))
  return { ...part, attributes: Object.fromEntries(attributes), children: part.children.map(ordered) }
}
