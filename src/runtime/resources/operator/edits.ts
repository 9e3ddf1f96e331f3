import { afterDuration, readDuration } from '../../../formats/cib/dates.ts'
import { printVerbatim } from '../../../formats/cib/verbatim.ts'
import { type Element, within } from '../../../formats/cib/xml.ts'
import { withOverridesRecorded } from '../../../policy/edits/authorship.ts'
import { banned, cleared, moved, type Placement, withoutExpired } from '../../../policy/edits/placement.ts'
import { disabled, enabled, inMaintenance } from '../../../policy/edits/roles.ts'
import { withStandby } from '../../../policy/edits/standby.ts'
import { type Edit, nodeIn, unameOf } from '../../../policy/edits/tree.ts'
import { type Pair, type ValueSet, withPair, withValue } from '../../../policy/edits/values.ts'
import { codeOf, WrongRequest } from '../../../policy/wrong-request.ts'
import type { Request } from '../../protocol/request.ts'
import type { EditRequest } from '../cib/editor.ts'

type EditCommand = Omit<Extract<Request, { readonly do: 'resources-edit' }>, 'do' | 'dryRun'>

/** Adapts an edit to `EditRequest.change`. `prepare` adds the status, for edits that depend on it. */
export function asChange(edit: Edit, prepare: Edit = root => root): EditRequest['change'] {
  const configurationIn = (root: Element): string => printVerbatim(within(root, 'configuration') ?? root)
  return root => {
    try {
      const result = edit(prepare(root))
      // A command that is repeated makes no revision.
      return configurationIn(result) === configurationIn(root) ? root : result
    } catch (error) {
      if (error instanceof WrongRequest) return { error: error.message, code: codeOf(error) }
      throw error
    }
  }
}

export function editRequestOf(command: EditCommand, withStatus: Edit, now: number): EditRequest {
  const placing = command.action === 'move' || command.action === 'ban'
  return {
    summary: summaryOf(command),
    epoch: command.epoch,
    change: asChange(root => withOverridesRecorded(root, edited(root, command, now)), placing ? withStatus : undefined),
  }
}

/** Names only, since values may be secret. */
function summaryOf({ action, resource, node, promoted, values = {} }: EditCommand): string {
  const preposition = { move: 'to ', ban: 'from ', clear: 'on ' }[action as string] ?? ''
  const names = Object.keys(values).join(', ')
  return [action.replace('-', ' '), promoted && 'promoted', resource, node && `${preposition}${node}`, names]
    .filter(Boolean)
    .join(' ')
}

const valueSets: Readonly<Record<'set' | 'meta' | 'utilization', ValueSet>> = {
  set: 'instance_attributes',
  meta: 'meta_attributes',
  utilization: 'utilization',
}

function edited(root: Element, command: EditCommand, now: number): Element {
  const { action } = command
  function needed<K extends 'resource' | 'node' | 'values'>(field: K): NonNullable<EditCommand[K]> {
    const given = command[field]
    if (given === undefined) throw new WrongRequest(`${action} needs "${field}"`)
    return given as NonNullable<EditCommand[K]>
  }
  const node = (): string => unameOf(nodeIn(root, needed('node')))
  const placement = (): Placement => ({
    resource: needed('resource'),
    node: command.node,
    promoted: command.promoted,
    alone: command.alone,
    until: command.lifetime === undefined ? undefined : endOfLifetime(command.lifetime, now),
  })
  const withEach = (set: (cib: Element, pair: Pair) => Element): Element =>
    Object.entries(needed('values')).reduce((cib, [name, value]) => set(cib, { name, value }), root)
  switch (action) {
    case 'move':
      return moved(root, placement())
    case 'ban':
      return banned(root, placement())
    case 'clear':
      return cleared(root, placement())
    case 'clear-expired':
      return withoutExpired(root, command, now)
    case 'enable':
      return enabled(root, needed('resource'))
    case 'disable':
      return disabled(root, needed('resource'))
    case 'set':
    case 'meta':
    case 'utilization':
      return withEach((cib, pair) => withValue(cib, needed('resource'), valueSets[action], pair))
    case 'attribute':
      return withEach((cib, pair) => withPair(cib, { section: 'nodes', node: node(), ...pair }))
    case 'property':
      return withEach((cib, pair) => withPair(cib, { section: 'crm_config', ...pair }))
    case 'standby':
    case 'online':
      return withStandby(root, node(), action === 'standby')
    case 'maintenance-on':
    case 'maintenance-off':
      return withMaintenance(root, command, action === 'maintenance-on')
  }
}

/** A date in the CIB has a year of four digits. */
const endOfDates = Date.UTC(10_000, 0) / 1000

function endOfLifetime(lifetime: string, now: number): number {
  const duration = readDuration(lifetime)
  const end = duration ? afterDuration(now, duration) : Number.NaN
  if (end < endOfDates) return end
  throw new WrongRequest(
    `the lifetime ${lifetime} is ${duration ? 'too long' : 'not a duration of ISO 8601, such as PT30M'}`,
  )
}

/** Sets or clears maintenance for a resource, a node or the whole cluster. */
function withMaintenance(root: Element, { resource, node }: EditCommand, on: boolean): Element {
  if (resource !== undefined && node !== undefined) throw new WrongRequest('name a resource or a node, not both')
  if (resource !== undefined) return inMaintenance(root, resource, on)
  const value = on ? 'true' : null
  if (node === undefined) return withPair(root, { section: 'crm_config', name: 'maintenance-mode', value })
  return withPair(root, { section: 'nodes', node: unameOf(nodeIn(root, node)), name: 'maintenance', value })
}
