import { differenceOf } from '../../../formats/cib/crm/difference.ts'
import { diffOf } from '../../../formats/cib/patchset.ts'
import { schemaErrors } from '../../../formats/cib/schema/validate.ts'
import { descendants } from '../../../formats/cib/text/elements.ts'
import { printVerbatim, readVerbatim } from '../../../formats/cib/verbatim.ts'
import { type Element, within } from '../../../formats/cib/xml.ts'
import { fitted } from '../../../policy/edits/fit.ts'
import { disabled } from '../../../policy/edits/roles.ts'
import { devicesIn } from '../../../policy/edits/structure.ts'
import { type Edit, idOf, membersOf } from '../../../policy/edits/tree.ts'
import { Refusal } from '../../../runtime/control/control.ts'
import type { ResourceStatus, ResourcesStatus } from '../../../runtime/resources/status.ts'
import { type Ask, cibIn, type NodeRequest, requestTimeoutMs } from '../../shared/live.ts'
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
  /** Throws unless the operator agrees that these resources are deleted. */
  readonly confirm?: (deleted: readonly string[]) => Promise<void>
}

const attempts = 10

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

/** Edits the CIB in this process, checks the result, and sends the difference as a patch. Resources stop before they are deleted. */
export async function revise(node: Ask, revision: Revision, options: ReviseOptions): Promise<number> {
  const summary = options.message ?? revision.summary
  const before = await storedCib(node)
  const after = fitted(revision.edit(before), before)
  await check(node, before, after, revision, options)
  const revised = revisedBetween(before, after)
  const { deleted } = revised
  const active = options.stop === false ? [] : await stoppable(node, deleted)
  const stopping: Edit = root => active.reduce((cib, id) => disabled(cib, id), root)
  const request = patchRequest(before, after, summary)

  function asAgreed(root: Element): Element {
    const next = root === before ? after : fitted(revision.edit(root), root)
    const [added] = resourcesOnlyIn(root, next).filter(one => !deleted.includes(idOf(one)))
    if (added) throw new Refusal(`${idOf(added)} was created meanwhile, and would be deleted too`)
    return next
  }

  async function make(): Promise<ChangeResult> {
    if (deleted.length > 0) {
      // Nothing may stop for a change that the node would refuse.
      await cibChange({ ...request, dryRun: true } as NodeRequest, undefined, 'checked').make(node)
      await revision.confirm?.(deleted)
    }
    if (active.length === 0) return send(node, before, asAgreed, summary)
    await send(node, before, stopping, `disable ${active.join(', ')} before deletion`)
    try {
      await untilStopped(node, active, timeoutMsOf(options))
      return await send(node, await storedCib(node), asAgreed, summary)
    } catch (error) {
      throw error instanceof Refusal
        ? new Refusal(`${error.message}\nDisabled, but not deleted: ${active.join(', ')}`)
        : error
    }
  }

  const created = resourcesOnlyIn(after, before).filter(one => one.name === 'primitive')
  const change: Change = {
    revised,
    make,
    propose: async (_, live) => ({
      ...(revised.changed && (await cibChange(request).propose(node, live))),
      ...(active.length > 0 && { interim: cibIn(printVerbatim(stopping(before))) }),
    }),
    unmet: (was, now) => created.flatMap(one => started(idOf(one))(was, now)),
    warnings: (was, now) => stranded(was, { ...now, resources: now.resources.filter(one => !one.removed) }),
  }
  if (devicesIn(before).length > 0 && devicesIn(after).length === 0) process.stderr.write(lastDeviceWarning)
  return carryOut(node, change, options).catch((error: unknown) => {
    throw error instanceof Refusal ? repositioned(error, after, revision.file) : error
  })
}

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

function patchRequest(before: Element, after: Element, summary: string, epoch?: number): NodeRequest {
  return { do: 'cib-patch', patch: printVerbatim(diffOf(before, after)), summary, epoch }
}

/** A compare-and-swap on the epoch. An agent may raise that at any time, so the edit is then repeated on the new CIB. */
async function send(node: Ask, root: Element, edit: Edit, summary: string, attempt = 1): Promise<ChangeResult> {
  const [next, epoch] = [edit(root), Number(root.attributes.epoch)]
  const request = patchRequest(root, next, summary, epoch)
  try {
    if (printVerbatim(next) !== printVerbatim(root)) return await cibChange(request).make(node)
    // The empty patch proves that this node's CIB is the cluster's.
    await node(request)
    return { done: true, epoch }
  } catch (error) {
    if (attempt === attempts || !(error instanceof Refusal && error.message.startsWith('stale version'))) throw error
    return send(node, await storedCib(node), edit, summary, attempt + 1)
  }
}

async function activeAmong(node: Ask, ids: readonly string[]): Promise<ResourceStatus[]> {
  const { resources } = await node<ResourcesStatus>({ do: 'resources' })
  return resources.filter(one => ids.includes(one.name) && one.on.length + one.doing.length > 0)
}

async function stoppable(node: Ask, ids: readonly string[]): Promise<string[]> {
  const active = await activeAmong(node, ids)
  const held = active.find(one => one.unmanaged || one.blocked)
  if (!held) return active.map(one => one.name)
  const why = held.blocked ? 'blocked after a failure' : 'unmanaged or in maintenance'
  throw new Refusal(`${held.name} is ${why}, so it cannot be stopped. To delete it all the same, use --no-stop`)
}

async function untilStopped(node: Ask, ids: readonly string[], timeout: number): Promise<void> {
  await node({ do: 'resources-wait', timeout }, timeout + requestTimeoutMs)
  const [left] = await activeAmong(node, ids)
  if (left) throw new Refusal([`${left.name} has not stopped`, ...left.failures].join(': '))
}

/** Makes a change of an older command warn of the parameters that `revise` would refuse. */
export function warningOfParameters(change: Change): Change {
  async function warn(node: Ask, before: Element, after: Element | Promise<Element>): Promise<string[]> {
    // The change stands even if the node cannot answer, as one of an earlier release.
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
