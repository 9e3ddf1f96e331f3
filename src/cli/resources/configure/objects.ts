// The commands that create and delete single objects. Their operands are words of crmsh's syntax, and go through its parser.

import { counted } from '../../../core/lists.ts'
import type { CibObject } from '../../../formats/cib/crm/objects.ts'
import { readDefinition } from '../../../formats/cib/crm/read.ts'
import { reconciled } from '../../../formats/cib/crm/reconcile.ts'
import { ParseError, scores, Words } from '../../../formats/cib/text/words.ts'
import { racesUndelayed } from '../../../policy/edits/fence-race.ts'
import { fitted } from '../../../policy/edits/fit.ts'
import { promotedName } from '../../../policy/edits/placement.ts'
import { disabled } from '../../../policy/edits/roles.ts'
import * as edits from '../../../policy/edits/structure.ts'
import type { Edit } from '../../../policy/edits/tree.ts'
import { value } from '../../../runtime/protocol/cib-requests.ts'
import type { Ask } from '../../shared/live.ts'
import { printResult } from '../../shared/output.ts'
import { Misuse } from '../change.ts'
import { Agents } from './agents.ts'
import { withSuggestedOperations } from './operations.ts'
import { type ReviseOptions, revise, storedCib } from './revise.ts'

interface Options extends ReviseOptions {
  readonly group?: string
  readonly disabled?: boolean
  readonly promotable?: boolean
  readonly id?: string
  readonly score?: string
  readonly kind?: string
  readonly lossPolicy?: string
}

type Command<Operands extends unknown[]> = (node: Ask, options: Options, ...operands: Operands) => Promise<number>

function definedBy(...texts: readonly string[]): CibObject {
  if (!texts.every(text => value.accepts(text)))
    throw new Misuse('an argument has a control character, or more than 65,536 characters')
  const at = { line: 1, column: 1 }
  try {
    const [{ section, element }] = readDefinition(
      new Words(
        texts.map(text => ({ ...at, text })),
        at,
      ),
    ) as [CibObject]
    // This refuses a mask that was copied from the output of another command.
    return { section, element: reconciled(element, undefined, { targets: new Set(), claimed: new Set() }) }
  } catch (error) {
    throw error instanceof ParseError ? new Misuse(error.message) : error
  }
}

export const create: Command<[string, string, string[]]> = async (node, options, id, given, settings) => {
  const agents = new Agents(node)
  const agent = await agents.fullNameOf(given)
  const { section, element } = definedBy('primitive', id, agent, ...settings)
  const metadata = await agents.metadataOf(agent)
  const edit: Edit = root => {
    const primitive = withSuggestedOperations(element, metadata, promotedName(root))
    const added = fitted(edits.withObject(root, { section, element: primitive }), root)
    const made = options.disabled ? disabled(added, id) : added
    return options.group === undefined ? made : edits.inGroup(made, options.group, [id])
  }
  return revise(node, { summary: `create ${id}`, edit }, options)
}

export const createDevice: typeof create = async (node, options, id, agent, settings) => {
  const delay = racesUndelayed(await storedCib(node), settings) ? ['pcmk_delay_max=5s'] : []
  const at = settings[0] === 'params' ? 1 : 0
  return create(node, options, id, `stonith:${agent.replace(/^stonith:/, '')}`, settings.toSpliced(at, 0, ...delay))
}

export const remove: Command<[string[]]> = (node, options, ids) =>
  revise(node, { summary: `delete ${ids.join(', ')}`, edit: root => edits.withoutResources(root, ids) }, options)

export const removeDevices: typeof remove = (node, options, ids) => {
  const edit: Edit = root => {
    edits.requireDevices(root, ids)
    return edits.withoutResources(root, ids)
  }
  return revise(node, { summary: `delete ${ids.join(', ')}`, edit }, options)
}

export const group: Command<[string, string[]]> = (node, options, id, members) =>
  revise(
    node,
    { summary: `add ${members.join(', ')} to ${id}`, edit: root => edits.inGroup(root, id, members) },
    options,
  )

export const ungroup: Command<[string]> = (node, options, id) =>
  revise(node, { summary: `ungroup ${id}`, edit: root => edits.dissolved(root, id, 'group') }, options)

export const clone: Command<[string, string[]]> = (node, options, member, given) => {
  const meta = [...(options.promotable ? ['promotable=true'] : []), ...given.filter(word => word !== 'meta')]
  const made = definedBy(
    'clone',
    options.id ?? `${member}-clone`,
    member,
    ...(meta.length > 0 ? ['meta', ...meta] : []),
  )
  return revise(node, { summary: `clone ${member}`, edit: root => edits.inClone(root, made) }, options)
}

export const unclone: Command<[string]> = (node, options, id) =>
  revise(node, { summary: `unclone ${id}`, edit: root => edits.dissolved(root, id, 'clone') }, options)

/** `nameParts` make up the id, unless the operator gives one. */
function constrain(
  node: Ask,
  options: Options,
  kind: string,
  nameParts: readonly string[],
  words: readonly string[],
): Promise<number> {
  const id = options.id ?? nameParts.map(part => part.split(':')[0]).join('-')
  const made = definedBy(kind, id, ...words)
  return revise(node, { summary: `create ${id}`, edit: root => edits.withObject(root, made) }, options)
}

function scoreOf({ score = 'INFINITY' }: Options): string {
  if (!scores.test(score)) throw new Misuse('--score must be an integer, INFINITY or -INFINITY')
  return `${score}:`
}

export const location: Command<[string, string]> = (node, options, resource, host) => {
  const name = [resource, options.score?.startsWith('-') ? 'avoids' : 'prefers', host]
  const subject = resource.split(':').map((part, at) => (at > 0 ? `role=${part}` : part))
  return constrain(node, options, 'location', name, [...subject, scoreOf(options), host])
}

export const colocation: Command<[string, string]> = (node, options, dependent, primary) => {
  const name = [dependent, options.score?.startsWith('-') ? 'not-with' : 'with', primary]
  return constrain(node, options, 'colocation', name, [scoreOf(options), dependent, primary])
}

/** In a CIB, the second action defaults to the first. Here it defaults to start, as in pcs. */
export const order: Command<[string, string]> = (node, options, first, then) => {
  const second = first.includes(':') && !then.includes(':') ? `${then}:start` : then
  return constrain(node, options, 'order', [then, 'after', first], [`${options.kind}:`, first, second])
}

export const ticket: Command<[string, string]> = (node, options, resource, name) => {
  const policy = options.lossPolicy === undefined ? [] : [`loss-policy=${options.lossPolicy}`]
  return constrain(node, options, 'rsc_ticket', [resource, 'needs', name], [`${name}:`, resource, ...policy])
}

export const unconstrain: Command<[string[]]> = (node, options, ids) =>
  revise(
    node,
    { summary: `delete ${ids.join(', ')}`, edit: root => ids.reduce(edits.withoutConstraint, root) },
    options,
  )

function levelOf(text: string): number {
  if (!/^[1-9]$/.test(text)) throw new Misuse(`expected a level from 1 to 9, found ${text}`)
  return Number(text)
}

export const createAlert: Command<[string, string, string[]]> = (node, options, id, path, settings) => {
  if (!path.startsWith('/')) throw new Misuse(`the path of an alert agent must be absolute, found ${path}`)
  const alert = definedBy('alert', id, path, ...settings)
  return revise(node, { summary: `create alert ${id}`, edit: root => edits.withObject(root, alert) }, options)
}

export const removeAlert: Command<[string]> = (node, options, id) =>
  revise(node, { summary: `delete alert ${id}`, edit: root => edits.withoutAlert(root, id) }, options)

export const testAlert: Command<[string]> = async (node, options, id) => {
  const { calls } = await node<{ readonly calls: number }>({ do: 'alert-test', alert: id })
  printResult(options, { done: true, calls }, `${id} has succeeded on this node, in ${counted(calls, 'call')}\n`)
  return 0
}

export const createLevel: Command<[string, string, string[]]> = (node, options, target, level, listed) => {
  const devices = listed.flatMap(one => one.split(','))
  const edit: Edit = root => edits.withLevel(root, target, levelOf(level), devices)
  return revise(node, { summary: `create fencing level ${level} of ${target}`, edit }, options)
}

export const removeLevel: Command<[string, string]> = (node, options, target, level) => {
  const edit: Edit = root => edits.withoutLevel(root, target, levelOf(level))
  return revise(node, { summary: `delete fencing level ${level} of ${target}`, edit }, options)
}
