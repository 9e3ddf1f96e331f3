import { differenceOf } from '../../../formats/cib/crm/difference.ts'
import { descendants } from '../../../formats/cib/text/elements.ts'
import { readVerbatim } from '../../../formats/cib/verbatim.ts'
import type { Element } from '../../../formats/cib/xml.ts'
import { fitted } from '../../../policy/edits/fit.ts'
import { deletedResources, resourcesOnlyIn } from '../../../policy/edits/losses.ts'
import { patchBetween, type Store, swapped } from '../../../policy/edits/swap.ts'
import { type Edit, idOf } from '../../../policy/edits/tree.ts'
import { heldBackByTickets } from '../../../policy/held-by-tickets.ts'
import { isRefusal, Refusal } from '../../../runtime/control/control.ts'
import { type Ask, cibIn, type NodeRequest, Unreachable } from '../../shared/live.ts'
import {
  type Change,
  type ChangeResult,
  type CibChange,
  carryOut,
  cibChange,
  type Revised,
  timeoutMsOf,
} from '../change.ts'
import { started, stranded } from '../goals.ts'
import { stopsFor, unstoppable, whyNotStopped } from './deleting.ts'
import {
  type Draft,
  type GuardOptions,
  lossesOf,
  mistakeLines,
  obtainConsent,
  passGuards,
  warnOfLosses,
} from './guards.ts'

export interface ReviseOptions extends GuardOptions {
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
  /** The edit may take away what the operator has not named, as a text does. */
  readonly needsConsent?: true
}

/** The CIB without its status. Its elements are in line 0, which distinguishes them from those of a file. */
export async function storedCib(node: Ask, epoch?: number): Promise<Element> {
  return unplacedCib((await node<{ readonly xml: string }>({ do: 'cib', epoch })).xml)
}

function unplacedCib(xml: string): Element {
  const unplaced = (one: Element): Element => ({ ...one, line: 0, children: one.children.map(unplaced) })
  return unplaced(readVerbatim(xml, 'CIB').root ?? cibIn(xml))
}

export function revisedBetween(before: Element, after: Element): Revised {
  return {
    changed: after !== before,
    difference: differenceOf(before, after, 'masked'),
    deleted: deletedResources(before, after),
  }
}

/** Edits the CIB in this process, checks the result, and stores it as one change. It then waits until the deleted resources have stopped. */
export async function revise(node: Ask, revision: Revision, options: ReviseOptions): Promise<number> {
  const { edit, base, file, needsConsent } = revision
  const summary = options.message ?? revision.summary
  const before = base ?? (await storedCib(node))
  const after = fitted(edit(before), before)
  await passGuards({ node, before, after, file }, options)
  const revised = revisedBetween(before, after)
  const losses = lossesOf({ before, after }, !needsConsent)
  const request: NodeRequest = { do: 'cib-patch', patch: patchBetween(before, after), summary }

  async function make(): Promise<ChangeResult> {
    if (losses.length > 0) {
      // The operator is not asked about a change that the node would refuse.
      const trial = { ...request, dryRun: true, epoch: Number(before.attributes.epoch) } as NodeRequest
      await cibChange(trial, undefined, 'checked').make(node).catch(unlessStale)
      await obtainConsent(losses, options)
    }
    const deleted = options.stop === false ? [] : revised.deleted
    // A resource may have been put in maintenance while the operator read the question.
    const [held] = await unstoppable(node, deleted)
    if (held !== undefined) throw new Refusal(held)
    const active = (await stopsFor(node, deleted)).map(one => one.name)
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
  if (options.dryRun) warnOfLosses(losses)
  return carryOut(node, change, options).catch((error: unknown) => {
    throw error instanceof Refusal ? repositioned(error, after, file) : error
  })
}

/** The node names a line of the CIB's XML, which the operator has not seen. */
function repositioned(refusal: Refusal, root: Element, file?: string): Refusal {
  const [, message, id] = /\bline \d+: (with (\S+), .*)/s.exec(refusal.message) ?? []
  const at = descendants(root).find(one => idOf(one) === id)
  return at && message ? new Refusal(mistakeLines([{ at, message }], file).join('')) : refusal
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

/** Makes a change that the node computes from a request. The guards check its preview. */
export async function reviseOnNode(
  node: Ask,
  { preview, besides = [], ...change }: CibChange,
  options: GuardOptions,
  needsConsent = false,
): Promise<number> {
  async function drafted(): Promise<Draft> {
    const { xml, base } = await preview(node)
    const before = unplacedCib(base)
    const after = unplacedCib(xml)
    return { node, before, after: differenceOf(before, after, 'shown').length > 0 ? after : before, isValid: true }
  }
  const draft = await drafted()
  const warnings = await passGuards(draft, options)
  const losses = needsConsent ? lossesOf(draft) : []
  if (options.dryRun) warnOfLosses(losses)

  async function make(): Promise<ChangeResult> {
    await obtainConsent(losses, options)
    if (losses.length > 0 && !options.allowDelete && lossesOf(await drafted()).join() !== losses.join())
      throw new Refusal('the configuration has changed meanwhile. Nothing was changed; see muster cib history', 'stale')
    const made = await change.make(node)
    return warnings.length > 0 ? { ...made, warnings: [...(made.warnings ?? []), ...warnings] } : made
  }
  const { changed, difference, deleted } = revisedBetween(draft.before, draft.after)
  const revised = { changed: changed || besides.length > 0, difference: [...difference, ...besides], deleted }
  return carryOut(node, { ...change, make, revised }, options)
}
