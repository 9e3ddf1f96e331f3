import { shellWord } from '../../core/shell.ts'
import { readBoolean } from '../../formats/cib/data-types.ts'
import { readDuration } from '../../formats/cib/dates.ts'
import { nodeIn, unameOf } from '../../policy/edits/tree.ts'
import { fenceHistoryText, resourcesLine, resourcesText } from '../../report/resources-text.ts'
import { Refusal } from '../../runtime/control/control.ts'
import { sleep } from '../../runtime/host/timer.ts'
import { printableName, value } from '../../runtime/protocol/cib-requests.ts'
import type { FencingEvent } from '../../runtime/resources/fence-history.ts'
import type { ResourcesStatus } from '../../runtime/resources/status.ts'
import { type Ask, liveCib, nodeAt, requestTimeoutMs } from '../shared/live.ts'
import {
  cleanup,
  confirmFenced,
  confirmRole,
  fence,
  replacing,
  restart,
  standby,
  transient,
  unfence,
} from './actions.ts'
import {
  actionIn,
  type Change,
  type ChangeOptions,
  carryOut,
  changeOptions,
  checkedCib,
  cibChange,
  codes,
  flagOf,
  Misuse,
  positionedIn,
  timeoutMsOf,
  withErrorReport,
} from './change.ts'
import { fencedText, watchFencing } from './fenced.ts'
import { banned, moved, started, stopped, stranded } from './goals.ts'

const placing = [...changeOptions, 'node', 'promoted', 'lifetime']

/** The options that each action accepts. */
const takes = {
  none: ['wait', 'timeout'],
  watch: [],
  fenceHistory: [],
  move: placing,
  ban: placing,
  clear: [...changeOptions, 'node'],
  enable: changeOptions,
  disable: changeOptions,
  restart: [...changeOptions, 'node'],
  set: changeOptions,
  meta: [...changeOptions, 'force'],
  cleanup: [...changeOptions, 'node'],
  confirm: [...changeOptions, 'node', 'role'],
  standby: changeOptions,
  online: changeOptions,
  maintenance: [...changeOptions, 'node', 'resource'],
  attribute: [...changeOptions, 'transient', 'force'],
  property: [...changeOptions, 'force'],
  replace: changeOptions,
  fence: [...changeOptions, 'off'],
  unfence: changeOptions,
  confirmFenced: changeOptions,
} satisfies Record<string, readonly string[]>

type Action = keyof typeof takes
type ChangeAction = Exclude<Action, 'none' | 'watch' | 'fenceHistory'>

/** The value of an action's option is its argument, or `true` if it has none. */
export interface ResourcesOptions extends ChangeOptions, Readonly<Partial<Record<Action, string | true>>> {
  readonly state: string
  readonly node?: string
  readonly resource?: string
  readonly role?: string
  readonly promoted?: boolean
  readonly lifetime?: string
  readonly transient?: boolean
  readonly off?: boolean
  readonly force?: boolean
}

const withValues: readonly Action[] = ['set', 'meta', 'attribute', 'property']

/**
 * Prints the status (0 with quorum, 2 without), or makes a change (0 done, 1 refused, 3 made, but `--wait` found its
 * goal unmet). Exits with 4 on misuse, or if no node answers.
 */
export function run(options: ResourcesOptions, pairs: readonly string[] = [], command = 'resource'): Promise<number> {
  return withErrorReport(command, async () => {
    const action = actionIn(options, takes)
    if (pairs.length > 0 && !withValues.includes(action))
      throw new Misuse(
        `unexpected argument ${pairs[0]}${(takes[action] as readonly string[]).includes('node') ? ': name a node with --node' : ''}`,
      )
    const node = nodeAt(options.state)
    if (action === 'watch') return follow(node, options)
    if (action === 'fenceHistory') return showFencing(node, options)
    if (action === 'none') return show(node, options)
    // A restart always waits, and the resource may come back on another node.
    const asked = await withNodeNames(node, action === 'restart' ? { ...options, wait: true } : options)
    return carryOut(node, await changeOf(action, asked, pairs), asked)
  })
}

/** Resolves a node id to its name, because `--wait` compares it with the names in the status. */
async function withNodeNames(node: Ask, options: ResourcesOptions): Promise<ResourcesOptions> {
  const key = options.standby === undefined ? 'node' : 'standby'
  const given = String(options[key])
  if (!options.wait || !/^\d+$/.test(given)) return options
  return { ...options, [key]: unameOf(nodeIn(await liveCib(node), given)) }
}

async function changeOf(action: ChangeAction, options: ResourcesOptions, pairs: readonly string[]): Promise<Change> {
  const { node, promoted, lifetime } = options
  const name = String(options[action])
  const target = { resource: name, node, promoted }
  const edit = { do: 'resources-edit' } as const
  const values = () => valuesOf(action, pairs)
  if ((action === 'meta' || action === 'property') && !options.force)
    await refuseTypos(values(), action === 'meta' ? name : undefined)
  if (action === 'attribute' && !options.force) refuseNonBooleans(values())
  switch (action) {
    case 'move':
    case 'ban':
      if (lifetime !== undefined && !readDuration(lifetime))
        throw new Misuse(`--lifetime: ${lifetime} is not a duration of ISO 8601, such as PT30M or P1D`)
      return {
        ...cibChange({ ...edit, action, ...target, lifetime }),
        unmet: (action === 'move' ? moved : banned)(target),
        warnings: stranded,
        hint: `A location constraint ${lifetime === undefined ? 'remains' : `applies for ${lifetime}, or`} until: muster resource clear ${shellWord(name)}`,
      }
    case 'clear':
      return cibChange({ ...edit, action, ...target })
    case 'enable':
    case 'disable':
      return {
        ...cibChange({ ...edit, action, resource: name }),
        unmet: (action === 'enable' ? started : stopped)(name),
      }
    case 'restart':
      return restart(name, node, timeoutMsOf(options))
    case 'set':
      return (await import('./configure/revise.ts')).warningOfParameters(
        cibChange({ ...edit, action, resource: name, values: values() }),
      )
    case 'meta':
      return cibChange({ ...edit, action, resource: name, values: values() })
    case 'cleanup':
      return cleanup(options.cleanup === true ? undefined : name, node)
    case 'confirm': {
      const role = options.role?.toLowerCase()
      if (role !== 'stopped' && role !== 'unpromoted')
        throw new Misuse(`expected the role stopped or unpromoted, found ${options.role}`)
      return confirmRole(name, String(node), role)
    }
    case 'standby':
    case 'online':
      return standby(name, action === 'standby')
    case 'maintenance':
      return cibChange({
        ...edit,
        action: name === 'on' ? 'maintenance-on' : 'maintenance-off',
        node,
        resource: options.resource,
      })
    case 'attribute':
      return options.transient
        ? transient(name, values())
        : cibChange({ ...edit, action, node: name, values: values() })
    case 'property':
      return cibChange({ ...edit, action, values: values() })
    case 'replace':
      return replacing(await checkedCib(name), positionedIn(name))
    case 'fence':
      return fence(name, options.off ? 'off' : 'reboot')
    case 'unfence':
      return unfence(name)
    case 'confirmFenced':
      return confirmFenced(name)
  }
}

/** As in pcs, an empty value deletes the name. */
function valuesOf(action: Action, pairs: readonly string[]): Record<string, string | null> {
  if (pairs.length === 0) throw new Misuse(`${flagOf(action)} needs at least one NAME=VALUE`)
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

/** Refuses a typo such as `stonith-enabeld=false`, which would be stored and have no effect. */
async function refuseTypos(values: Record<string, string | null>, resource: string | undefined): Promise<void> {
  const { ignoredAmong, ignoredText } = await import('../../advise/cib/ignored.ts')
  const found = ignoredAmong(values, resource).map(ignoredText)
  if (found.length > 0) throw new Refusal(`${found.join(' ')} To set it all the same, use --force`)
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

async function show(node: Ask, options: ResourcesOptions): Promise<number> {
  const timeout = timeoutMsOf(options)
  const timedOut = (error: Error): boolean => {
    if (!(error instanceof Refusal)) throw error
    process.stderr.write(`muster resource: ${error.message}\n`)
    return true
  }
  const fencedSince = options.wait ? await watchFencing(node) : undefined
  const late =
    options.wait &&
    (await node({ do: 'resources-wait', timeout }, timeout + requestTimeoutMs).then(() => false, timedOut))
  const status = await node<ResourcesStatus>({ do: 'resources' })
  process.stdout.write(options.json ? `${JSON.stringify(status, null, 2)}\n` : resourcesText(status))
  for (const name of (await fencedSince?.()) ?? []) process.stderr.write(`warning: ${fencedText(name)}\n`)
  if (!status.quorate) return codes.inquorate
  return late ? codes.unmet : codes.done
}

async function showFencing(node: Ask, { json }: ResourcesOptions): Promise<number> {
  const answer = await node<{ readonly events: readonly FencingEvent[] }>({ do: 'fence-history' })
  process.stdout.write(json ? `${JSON.stringify(answer, null, 2)}\n` : fenceHistoryText(answer.events))
  return codes.done
}

/** On a terminal, each change redraws the page. Otherwise each change prints a line. */
async function follow(node: Ask, { json }: ResourcesOptions): Promise<number> {
  const page = process.stdout.isTTY === true && !json
  for (let last = ''; ; await sleep(500)) {
    const answer = await node<ResourcesStatus>({ do: 'resources' })
    const now = json ? JSON.stringify(answer) : page ? resourcesText(answer) : resourcesLine(answer)
    if (now === last) continue
    last = now
    if (page) process.stdout.write(`\x1b[H\x1b[2J${now}`)
    else process.stdout.write(json ? `${now}\n` : `${new Date().toISOString()} ${now}\n`)
  }
}
