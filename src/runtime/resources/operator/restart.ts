import { shellWord } from '../../../core/shell.ts'
import type { Placement } from '../../../policy/edits/placement.ts'
import { afterRestart, stoppedForRestart } from '../../../policy/edits/roles.ts'
import { type Edit, nodeIn, unameOf } from '../../../policy/edits/tree.ts'
import type { Failure } from '../../protocol/errors.ts'
import type { Editor, EditRequest } from '../cib/editor.ts'
import type { Result } from '../requests.ts'
import type { ResourceStatus } from '../status/status.ts'
import { asChange } from './edits.ts'
import { type NodeView, pendingText, until } from './wait.ts'

export interface RestartContext extends NodeView {
  readonly editor: Editor
  readonly withStatus: Edit
  /** Whether the node is shutting down. It must not leave the resource stopped. */
  readonly isLeaving: () => boolean
  readonly log: (text: string) => void
}

/** The first of the two changes of a restart. */
export function stopRequestOf({ resource, node }: Placement, withStatus: Edit): EditRequest {
  return {
    summary: `restart ${resource}${node === undefined ? '' : ` on ${node}`}: stop`,
    change: asChange(
      root => stoppedForRestart(root, { resource, node: node && unameOf(nodeIn(root, node)) }),
      withStatus,
    ),
  }
}

/**
 * Stops a resource by a CIB change and then reverts the change, as `crm_resource --restart` does. The node does this rather than the
 * client, so only a crash of the node or a loss of quorum can leave it half done. The status on every node then reports that.
 */
export async function restart(context: RestartContext, given: Placement, timeoutMs: number): Promise<Result> {
  const { editor, clock, status, isIdle, isLeaving } = context
  const { resource, node } = given
  const deadline = clock.now() + timeoutMs
  const members = (): readonly ResourceStatus[] =>
    status().resources.filter(one => [one.name, one.group, one.clone].includes(resource))
  const isActive = (one: ResourceStatus): boolean => one.on.some(at => at === (node ?? at))
  const before = members().filter(isActive)
  const stop = await editor.edit(stopRequestOf({ resource, node }, context.withStatus))
  if ('error' in stop && stop.code !== 'unconfirmed') return stop
  if (!('error' in stop)) await until(context, deadline, () => isLeaving() || isIdle() || !members().some(isActive))
  const unstopped = members().filter(isActive)
  const pending = isIdle() ? undefined : pendingText(status())
  const held = await release(context, { resource, node })
  if (held) return held
  if ('error' in stop) return stop
  if (unstopped.length > 0) {
    const why = isLeaving() ? 'this node is shutting down' : pending ? `timed out, ${pending}` : whyNot(unstopped)
    const error = `the restart of ${resource} was abandoned before it had stopped: ${why}. It is enabled again`
    return pending && !isLeaving() ? incomplete(error) : { error }
  }
  await until(context, deadline, () => isLeaving() || isIdle())
  if (!isIdle()) return incomplete(`${resource} has stopped and is enabled again; still ${pendingText(status())}`)
  const missing = members().filter(now => before.some(was => was.name === now.name && !isBack(was, now)))
  if (missing.length === 0) return { done: true }
  return incomplete(`${resource} has stopped and is enabled again, but did not start: ${whyNot(missing)}`)
}

function incomplete(error: string): Result {
  return { error, incomplete: true }
}

function isBack(was: ResourceStatus, now: ResourceStatus): boolean {
  return now.on.length - (now.failedOn?.length ?? 0) >= was.on.length
}

function whyNot(resources: readonly ResourceStatus[]): string {
  const failures = resources.flatMap(({ name, failures }) => failures.map(text => `${name}: ${text}`))
  return failures.slice(0, 5).join('; ') || `muster policy --why ${shellWord(resources[0]?.name ?? '')} has the reason`
}

/** Long enough for a membership change or two. */
const releaseMs = 60_000

/** The second change of a restart, which enables the resource again. Returns an error if retries cannot make it. */
async function release(context: RestartContext, placement: Placement): Promise<Failure | undefined> {
  const { editor, clock, isClosed } = context
  const { resource } = placement
  const deadline = clock.now() + releaseMs
  for (;;) {
    const result = await editor.edit({
      summary: `restart ${resource}: start`,
      change: asChange(root => afterRestart(root, placement)),
    })
    if (!('error' in result)) return undefined
    if (result.code === 'not-found') return result
    if (clock.now() >= deadline || isClosed()) {
      const error = `the restart may leave ${resource} stopped: ${result.error}. Start it with muster resource enable ${shellWord(resource)}`
      context.log(error)
      return { error }
    }
    await until(context, clock.now() + 1000, () => false)
  }
}
