import { differenceOf } from '../../../formats/cib/crm/difference.ts'
import { schemaErrors } from '../../../formats/cib/schema/validate.ts'
import { descendants } from '../../../formats/cib/text/elements.ts'
import { readVerbatim } from '../../../formats/cib/verbatim.ts'
import { type Element, within } from '../../../formats/cib/xml.ts'
import { fitted } from '../../../policy/edits/fit.ts'
import { emptiedSections } from '../../../policy/edits/losses.ts'
import { devicesIn } from '../../../policy/edits/structure.ts'
import { patchBetween, type Store, swapped } from '../../../policy/edits/swap.ts'
import { type Edit, idOf, membersOf } from '../../../policy/edits/tree.ts'
import { heldBackByTickets } from '../../../policy/held-by-tickets.ts'
import { isRefusal, Refusal } from '../../../runtime/control/control.ts'
import { type Ask, cibIn, type NodeRequest, Unreachable } from '../../shared/live.ts'
import {
  type Change,
  type ChangeOptions,
  type ChangeResult,
  carryOut,
  cibChange,
  type Revised,
  timeoutMsOf,
} from '../change.ts'
import { started, stranded } from '../goals.ts'
import { Agents } from './agents.ts'
import { refuseHandover, stopsFor, whyNotStopped } from './deleting.ts'
import { type Mistake, newMistakes } from './mistakes.ts'

export interface ReviseOptions extends ChangeOptions {
  /** Accepts the findings of `newMistakes`. */
  readonly force?: boolean
  /** False with `--no-stop`. */
  readonly stop?: boolean
  readonly message?: string
}

export interface Revision {
  readonly summary: string
  /** It is called again if another change comes first. */
  readonly edit: Edit
  /** The file to which the positions of new elements refer. */
  readonly file?: string
  /** The CIB that the operator has seen. By default it is the present one. */
  readonly base?: Element
  /** Throws unless the operator agrees to these losses. */
  readonly confirm?: (losses: Losses) => Promise<void>
}

export interface Losses {
  /** The ids of the deleted resources. */
  readonly deleted: readonly string[]
  /** The kinds of statements of which none is left, such as `constraints`. */
  readonly emptied: readonly string[]
}

/** The CIB without its status. Its elements are in line 0, which distinguishes them from those of a file. */
export async function storedCib(node: Ask, epoch?: number): Promise<Element> {
  const { xml } = await node<{ readonly xml: string }>({ do: 'cib', epoch })
  const unplaced = (one: Element): Element => ({ ...one, line: 0, children: one.children.map(unplaced) })
  return unplaced(readVerbatim(xml, 'CIB').root ?? cibIn(xml))
}

export function revisedBetween(before: Element, after: Element): Revised {
  return {
    changed: after !== before,
    difference: differenceOf(before, after, 'masked'),
    deleted: resourcesOnlyIn(before, after).map(idOf),
  }
}

function resourcesOnlyIn(root: Element, other: Element): Element[] {
  const resourcesOf = (cib: Element): Element[] => membersOf(within(cib, 'configuration', 'resources'))
  const ids = new Set(resourcesOf(other).map(idOf))
  return resourcesOf(root).filter(one => !ids.has(idOf(one)))
}

export function mistakeLines(mistakes: readonly Mistake[], file?: string): string[] {
  return mistakes.map(({ at, message }) =>
    file && at.line > 0 ? `${file}:${at.line}:${at.column}: ${message}` : message,
  )
}

/** Edits the CIB in this process, checks the result, and stores it as one change. It then waits until the deleted resources have stopped. */
export async function revise(node: Ask, revision: Revision, options: ReviseOptions): Promise<number> {
  const { edit, base, confirm } = revision
  const summary = options.message ?? revision.summary
  const before = base ?? (await storedCib(node))
  const after = fitted(edit(before), before)
  await check(node, before, after, revision, options)
  if (!options.force) await refuseHandover(node, before, after)
  const revised = revisedBetween(before, after)
  const { deleted } = revised
  const emptied = confirm && revised.changed ? emptiedSections(before, after, deleted) : []
  const stops = (): Promise<readonly string[]> =>
    options.stop === false ? Promise.resolve([]) : stopsFor(node, deleted)
  await stops()
  const request: NodeRequest = { do: 'cib-patch', patch: patchBetween(before, after), summary }

  async function make(): Promise<ChangeResult> {
    if (deleted.length + emptied.length > 0) {
      // The operator is not asked about a change that the node would refuse.
      const trial = { ...request, dryRun: true, epoch: Number(before.attributes.epoch) } as NodeRequest
      await cibChange(trial, undefined, 'checked').make(node).catch(unlessStale)
      await confirm?.({ deleted, emptied })
    }
    const active = await stops()
    const made = await swapped(storeAt(node, summary), { before, after, edit })
    const stored = `The change is stored as epoch ${made.epoch}`
    if (active.length === 0) return made
    const problem = await whyNotStopped(node, active, timeoutMsOf(options)).catch((error: Error) => {
      throw error instanceof Unreachable
        ? new Unreachable(`${error.message}\n${stored}, and the cluster completes it`)
        : error
    })
    if (problem === undefined) return made
    throw new Refusal(`${problem}\n${stored}. See muster resource status for what is left`)
  }

  const created = resourcesOnlyIn(after, before).filter(one => one.name === 'primitive')
  const change: Change = {
    revised,
    make,
    propose: async (_, live) => (revised.changed ? cibChange(request).propose(node, live) : {}),
    unmet: (was, now) => {
      const waiting = heldBackByTickets(
        after,
        new Set(Object.keys(now.tickets).filter(name => now.tickets[name] === 'granted')),
      )
      return created.flatMap(one => (waiting.has(idOf(one)) ? [] : started(idOf(one))(was, now)))
    },
    warnings: (was, now) => stranded(was, { ...now, resources: now.resources.filter(one => !one.removed) }),
  }
  if (options.dryRun && emptied.length > 0) process.stderr.write(emptiedWarning(emptied))
  if (devicesIn(before).length > 0 && devicesIn(after).length === 0) process.stderr.write(lastDeviceWarning)
  return carryOut(node, change, options).catch((error: unknown) => {
    throw error instanceof Refusal ? repositioned(error, after, revision.file) : error
  })
}

export const emptiedText = (emptied: readonly string[]): string => emptied.map(one => `all ${one}`).join(', ')
export const emptiedWarning = (emptied: readonly string[]): string =>
  `warning: this removes ${emptiedText(emptied)}. If the text was cut off, muster cib rollback undoes the change\n`

const lastDeviceWarning =
  'warning: this leaves no fence device. Without sbd or stonith-enabled=false, nothing will start or stop\n'

/** The node names a line of the CIB's XML, which the operator has not seen. */
function repositioned(refusal: Refusal, root: Element, file?: string): Refusal {
  const [, message, id] = /\bline \d+: (with (\S+), .*)/s.exec(refusal.message) ?? []
  const at = descendants(root).find(one => idOf(one) === id)
  return at && message ? new Refusal(mistakeLines([{ at, message }], file).join('')) : refusal
}

async function check(
  node: Ask,
  before: Element,
  after: Element,
  { file }: Revision,
  { force }: ReviseOptions,
): Promise<void> {
  const invalid = mistakeLines(schemaErrors(after, before), file)
  if (invalid.length > 0) throw new Refusal(invalid.join('\n'))
  const lines = mistakeLines(await newMistakes(before, after, new Agents(node)), file)
  if (lines.length > 0 && !force) throw new Refusal([...lines, 'To accept this all the same, use --force'].join('\n'))
  for (const line of lines) process.stderr.write(`warning: ${line}\n`)
}

function storeAt(node: Ask, summary: string): Store<ChangeResult> {
  async function write(patch: string, epoch: number, changes: boolean): Promise<ChangeResult> {
    const request: NodeRequest = { do: 'cib-patch', patch, summary, epoch }
    if (changes) return cibChange(request).make(node)
    // The empty patch proves that this node's CIB is the cluster's.
    await node(request)
    return { done: true, epoch }
  }
  return {
    read: () => storedCib(node),
    write: (...change) => write(...change).catch(unlessStale),
  }
}

function unlessStale(error: unknown): undefined {
  if (isRefusal(error, 'stale')) return undefined
  throw error
}

/** Makes a change of another command warn of the parameters that `revise` would refuse. */
export function warningOfParameters(change: Change): Change {
  async function warn(node: Ask, before: Element, after: Element | Promise<Element>): Promise<string[]> {
    // The change stands even if the node cannot answer.
    const found = await Promise.resolve(after)
      .then(root => newMistakes(before, root, new Agents(node)))
      .catch(() => [])
    const lines = mistakeLines(found.filter(one => one.ofParameter))
    for (const line of lines) process.stderr.write(`warning: ${line}\n`)
    return lines
  }
  return {
    ...change,
    make: async node => {
      const before = await storedCib(node).catch(() => undefined)
      const made = await change.make(node)
      const lines = before ? await warn(node, before, storedCib(node, made.epoch)) : []
      return lines.length > 0 ? { ...made, warnings: [...(made.warnings ?? []), ...lines] } : made
    },
    propose: async (node, live) => {
      const proposal = await change.propose(node, live)
      await warn(node, live, proposal.cib ?? live)
      return proposal
    },
  }
}
