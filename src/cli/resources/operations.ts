import { shellWord } from '../../core/shell.ts'
import { readBoolean, readMs } from '../../formats/cib/data-types.ts'
import { readDuration } from '../../formats/cib/dates.ts'
import { nodeIn, unameOf } from '../../policy/edits/tree.ts'
import { Refusal } from '../../runtime/control/control.ts'
import { printableName, value } from '../../runtime/protocol/cib-requests.ts'
import { type Ask, liveCib, type NodeRequest } from '../shared/live.ts'
import * as changes from './actions.ts'
import { type ChangeOptions, type CibChange, carryOut, cibChange, Misuse, timeoutMsOf } from './change.ts'
import { banned, moved, started, stopped, stranded, unpromoted } from './goals.ts'

// The commands that change resources, nodes and properties, or that fence. Each returns its exit code: 0 if the change is made, and 3 if
// it is made, but `--wait` has found its goal unmet.

interface PlacingOptions extends ChangeOptions {
  readonly promoted?: boolean
  readonly lifetime?: string
}

interface ValueOptions extends ChangeOptions {
  readonly force?: boolean
}

interface ScopeOptions extends ChangeOptions {
  readonly node?: string
  readonly resource?: string
}

const edit = { do: 'resources-edit' } as const

export function move(node: Ask, options: PlacingOptions, resource: string, to?: string): Promise<number> {
  return place(node, options, 'move', resource, to)
}

export function ban(node: Ask, options: PlacingOptions, resource: string, from?: string): Promise<number> {
  return place(node, options, 'ban', resource, from)
}

async function place(
  node: Ask,
  options: PlacingOptions,
  action: 'move' | 'ban',
  resource: string,
  host: string | undefined,
): Promise<number> {
  const { promoted } = options
  const lifetime = options.lifetime === undefined ? undefined : isoDuration(options.lifetime)
  const target = { resource, node: host && (await nameFor(node, options, host)), promoted }
  const change = {
    ...cibChange({ ...edit, action, ...target, lifetime }),
    unmet: (action === 'move' ? moved : banned)(target),
    warnings: stranded,
    hint: `A location constraint ${lifetime === undefined ? 'remains' : `applies for ${options.lifetime}, or`} until: muster resource clear ${shellWord(resource)}`,
  }
  return revise(node, change, options)
}

function isoDuration(text: string): string {
  if (readDuration(text)) return text
  const ms = /^\d+[a-z]+$/.test(text) ? readMs(text) : null
  if (!ms || ms < 1000) throw new Misuse(`--lifetime: ${text} is not a duration such as 30m, 2h or P1D`)
  return `PT${Math.round(ms / 1000)}S`
}

export function clear(node: Ask, options: ChangeOptions, resource: string, on?: string): Promise<number> {
  return revise(node, cibChange({ ...edit, action: 'clear', resource, node: on }), options)
}

export function enable(node: Ask, options: ChangeOptions, resource: string): Promise<number> {
  return revise(
    node,
    { ...cibChange({ ...edit, action: 'enable', resource }), unmet: started(resource), warnings: unpromoted(resource) },
    options,
  )
}

export function disable(node: Ask, options: ChangeOptions, resource: string): Promise<number> {
  return revise(node, { ...cibChange({ ...edit, action: 'disable', resource }), unmet: stopped(resource) }, options)
}

/** A restart always waits, and the resource may come back on another node. */
export async function restart(node: Ask, given: ChangeOptions, resource: string, on?: string): Promise<number> {
  const options = { ...given, wait: true }
  return carryOut(
    node,
    changes.restart(resource, on && (await nameFor(node, options, on)), timeoutMsOf(options)),
    options,
  )
}

export function setParameters(
  node: Ask,
  options: ValueOptions,
  resource: string,
  pairs: readonly string[],
): Promise<number> {
  return setValues(node, options, { ...edit, action: 'set', resource, values: valuesOf(pairs) })
}

export function setMeta(node: Ask, options: ValueOptions, resource: string, pairs: readonly string[]): Promise<number> {
  return setValues(node, options, { ...edit, action: 'meta', resource, values: valuesOf(pairs) })
}

function setValues(node: Ask, options: ValueOptions, request: NodeRequest): Promise<number> {
  return revise(node, cibChange(request), options)
}

async function revise(node: Ask, change: CibChange, options: ValueOptions): Promise<number> {
  return (await import('./configure/revise.ts')).reviseOnNode(node, change, options)
}

export async function cleanup(node: Ask, options: ScopeOptions, resource?: string, on = options.node): Promise<number> {
  return carryOut(node, changes.cleanup(resource, on && (await nameFor(node, options, on))), options)
}

export async function confirmRole(
  node: Ask,
  options: ChangeOptions,
  resource: string,
  on: string,
  given: string,
): Promise<number> {
  const role = given.toLowerCase()
  if (role !== 'stopped' && role !== 'unpromoted')
    throw new Misuse(`expected the role stopped or unpromoted, found ${given}`)
  return carryOut(node, changes.confirmRole(resource, await nameFor(node, options, on), role), options)
}

export async function standby(node: Ask, options: ChangeOptions, name: string): Promise<number> {
  return revise(node, changes.standby(await nameFor(node, options, name)), options)
}

export async function online(node: Ask, options: ChangeOptions, name: string): Promise<number> {
  return revise(node, await changes.online(node, name), options)
}

/** Stops the resources in their order while the cluster has quorum, and then the daemons. */
export function stopAll(node: Ask, options: ChangeOptions): Promise<number> {
  return revise(node, changes.stopAll(timeoutMsOf(options)), options)
}

export function setAttributes(
  node: Ask,
  options: ValueOptions & { readonly transient?: boolean },
  name: string,
  pairs: readonly string[],
): Promise<number> {
  const values = valuesOf(pairs)
  if (!options.force) refuseNonBooleans(values)
  return options.transient
    ? carryOut(node, changes.transient(name, values), options)
    : setValues(node, options, { ...edit, action: 'attribute', node: name, values })
}

export function setProperties(node: Ask, options: ValueOptions, pairs: readonly string[]): Promise<number> {
  return setValues(node, options, { ...edit, action: 'property', values: valuesOf(pairs) })
}

export function beginMaintenance(node: Ask, options: ScopeOptions): Promise<number> {
  return revise(
    node,
    cibChange({ ...edit, action: 'maintenance-on', node: options.node, resource: options.resource }),
    options,
  )
}

export function endMaintenance(node: Ask, options: ScopeOptions): Promise<number> {
  return revise(
    node,
    cibChange({ ...edit, action: 'maintenance-off', node: options.node, resource: options.resource }),
    options,
  )
}

export function reboot(node: Ask, options: ChangeOptions, name: string): Promise<number> {
  return carryOut(node, changes.fence(name, 'reboot'), options)
}

export function powerOff(node: Ask, options: ChangeOptions, name: string): Promise<number> {
  return carryOut(node, changes.fence(name, 'off'), options)
}

export function unfence(node: Ask, options: ChangeOptions, name: string): Promise<number> {
  return carryOut(node, changes.unfence(name), options)
}

export function confirmFenced(node: Ask, options: ChangeOptions, name: string): Promise<number> {
  return carryOut(node, changes.confirmFenced(name), options)
}

/** Resolves a node id to its name, because `--wait` compares it with the names in the status. */
async function nameFor(node: Ask, { wait }: ChangeOptions, given: string): Promise<string> {
  return wait && /^\d+$/.test(given) ? unameOf(nodeIn(await liveCib(node), given)) : given
}

/** As in pcs, an empty value deletes the name. */
function valuesOf(pairs: readonly string[]): Record<string, string | null> {
  return Object.fromEntries(
    pairs.map(pair => {
      const at = pair.indexOf('=')
      if (at < 1) throw new Misuse(`expected NAME=VALUE, or NAME= to delete it, found ${pair}`)
      const [name, text] = [pair.slice(0, at), pair.slice(at + 1)]
      if (!printableName.accepts(name)) throw new Misuse(`${JSON.stringify(name)} is not ${printableName.expected}`)
      if (!value.accepts(text))
        throw new Misuse(`the value of ${name} has a control character, or more than 65,536 characters`)
      return [name, text || null]
    }),
  )
}

/** The scheduler would take `standby=maybe` for false. */
function refuseNonBooleans(values: Record<string, string | null>): void {
  for (const name of ['standby', 'maintenance']) {
    const given = values[name]
    if (given && readBoolean(given.toLowerCase()) === null)
      throw new Refusal(
        `The scheduler ignores the value "${given}" of ${name}: write true or false. To set it all the same, use --force`,
      )
  }
}
