import { printVerbatim } from '../verbatim.ts'
import type { Element } from '../xml.ts'
import { type Targets, targetsIn } from './meaning.ts'
import { byKey, type CibObject, objectsOf } from './objects.ts'
import { type Secrets, statementsFor } from './print.ts'

/** The statements that differ between two CIBs. A line begins with `-` if it is removed, and with `+` if it is added. */
export function differenceOf(before: Element, after: Element, secrets: Secrets): string[] {
  if (printVerbatim(before) === printVerbatim(after)) return []
  const [a, b] = [sideOf(before), sideOf(after)]
  // Printing reads each statement back, so it is kept to those that may differ.
  const hasSameTargets = a.targets.symmetricDifference(b.targets).size === 0
  const mayDiffer = (key: string): boolean =>
    !hasSameTargets || textOf(a.objects.get(key)) !== textOf(b.objects.get(key))
  const [old, now] = [statementsIn(a, mayDiffer, secrets), statementsIn(b, mayDiffer, secrets)]
  const lines = [...new Set([...old.keys(), ...now.keys()])].flatMap(key =>
    changedLines(old.get(key) ?? [], now.get(key) ?? []),
  )
  const schema = after.attributes['validate-with']
  if (schema !== before.attributes['validate-with']) lines.push(`# The schema becomes ${schema}.`)
  return lines.length > 0 ? lines : ['# Only the order or the ids of sets change.']
}

/** Lines are compared with their secrets, so that a new password appears as a change. */
interface Line {
  readonly exact: string
  readonly shown: string
}

interface Side {
  readonly objects: ReadonlyMap<string, CibObject>
  readonly targets: Targets
}

function textOf(one: CibObject | undefined): string | undefined {
  return one && `${one.section} ${printVerbatim(one.element)}`
}

function sideOf(root: Element): Side {
  const objects = objectsOf(root)
  return { objects: byKey(objects), targets: targetsIn(objects) }
}

function statementsIn(side: Side, isWanted: (key: string) => boolean, secrets: Secrets): Map<string, readonly Line[]> {
  const objects = [...side.objects].flatMap(([key, one]) => (isWanted(key) ? [one] : []))
  const clear = statementsFor(objects, 'shown', side.targets)
  const entries = [...statementsFor(objects, secrets, side.targets)].map(([key, lines]) => {
    const own = clear.get(key) ?? []
    const exactAt = (at: number): string => String(own.length === lines.length ? own[at] : [lines[at], own])
    return [key, lines.map((line, at) => ({ exact: exactAt(at), shown: at > 0 ? `  ${line}` : line }))] as const
  })
  return new Map(entries)
}

function changedLines(old: readonly Line[], now: readonly Line[]): string[] {
  const lastAt = new Map(now.map((one, at) => [one.exact, at]))
  const lines: string[] = []
  let next = 0
  for (const { exact, shown } of old) {
    const stays = (lastAt.get(exact) ?? -1) >= next
    while (stays && now[next]?.exact !== exact) lines.push(`+ ${now[next++]?.shown}`)
    lines.push(`${stays ? ' ' : '-'} ${shown}`)
    if (stays) next++
  }
  const all = [...lines, ...now.slice(next).map(one => `+ ${one.shown}`)]
  return all.every(line => line.startsWith(' ')) ? [] : all
}
