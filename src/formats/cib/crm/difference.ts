import { printVerbatim } from '../verbatim.ts'
import type { Element } from '../xml.ts'
import { objectsOf } from './objects.ts'
import { type Secrets, statementsFor } from './print.ts'

/** The statements that differ between two CIBs. A line begins with `-` if it is removed, and with `+` if it is added. */
export function differenceOf(before: Element, after: Element, secrets: Secrets): string[] {
  if (printVerbatim(before) === printVerbatim(after)) return []
  const [old, now] = [statementsIn(before, secrets), statementsIn(after, secrets)]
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

function statementsIn(root: Element, secrets: Secrets): Map<string, readonly Line[]> {
  const objects = objectsOf(root)
  const clear = statementsFor(objects, 'shown')
  const entries = [...statementsFor(objects, secrets)].map(([key, lines]) => {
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
