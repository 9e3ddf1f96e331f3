import { upgraded } from '../upgrade.ts'
import { isElement, updating } from '../verbatim.ts'
import { type Element, within } from '../xml.ts'
import { findViolations, type Violation } from './violations.ts'

interface SchemaError {
  readonly at: Element
  readonly message: string
}

const maxErrors = 10

/**
 * The first violations of Pacemaker's schema. Those that `previous` has too are left out, so that a stored CIB with mistakes can
 * be changed, and repaired step by step.
 */
export function schemaErrors(root: Element, previous?: Element): readonly SchemaError[] {
  const errors: SchemaError[] = []
  let tolerated: Map<string, number> | undefined
  findViolations(current(root), violation => {
    tolerated ??= countViolations(previous)
    const left = tolerated.get(violation.key) ?? 0
    if (left > 0) tolerated.set(violation.key, left - 1)
    else errors.push(explained(violation))
    return errors.length < maxErrors
  })
  return errors.length === 0 && previous ? lostSections(root, previous) : errors
}

/** Upgrades a CIB of Pacemaker 1, and drops its `cluster-infrastructure`, as Pacemaker's upgrade does. */
function current(root: Element): Element {
  const newer = upgraded(root)
  if (newer === root || !within(newer, 'configuration', 'crm_config')) return newer
  return updating(newer, ['configuration', 'crm_config'], section => ({
    ...section,
    children: section.children.map(set => ({
      ...set,
      children: set.children.filter(pair => pair.attributes.name !== 'cluster-infrastructure'),
    })),
  }))
}

function countViolations(root: Element | undefined): Map<string, number> {
  const counts = new Map<string, number>()
  if (root)
    findViolations(current(root), ({ key }) => {
      counts.set(key, (counts.get(key) ?? 0) + 1)
      return true
    })
  return counts
}

function explained({ at, message, suggest }: Violation): SchemaError {
  const meant = suggest?.()
  return { at, message: meant === undefined ? message : `${message}; did you mean ${meant}?` }
}

/** Pacemaker requires these sections. Muster lets a CIB omit them, unless that would remove their content. */
function lostSections(root: Element, previous: Element): readonly SchemaError[] {
  const at = within(root, 'configuration') ?? root
  return ['crm_config', 'resources', 'constraints']
    .filter(name => !within(at, name) && within(previous, 'configuration', name)?.children.some(isElement))
    .map(name => ({
      at,
      message: `<configuration> has no <${name}>; to remove all that it contains, write <${name}/>`,
    }))
}
