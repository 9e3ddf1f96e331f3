import { activeNodes } from '../../policy/edits/placement.ts'
import { idOf, isClone, lineageOf, membersOf } from '../../policy/edits/tree.ts'
import { codeTexts, statuses } from '../resources/agents/operation.ts'
import { exit, ToolError } from './exit.ts'
import { metaAttributesOf } from './resource-values.ts'
import type { Output, Target } from './tool.ts'

/** The options of crm_resource that run an agent on this node, bypassing the cluster. */
export const forceOptions = {
  'force-check': '--force-check?',
  'force-start': '--force-start',
  'force-stop': '--force-stop',
  'force-promote': '--force-promote',
  'force-demote': '--force-demote',
}

interface ForceRequest {
  readonly option: keyof typeof forceOptions
  readonly resource: string
  readonly checkLevel: string | undefined
  readonly timeout: number | undefined
  readonly force: boolean
}

/** Exits with the agent's own exit code. */
export async function forceAction(request: ForceRequest, target: Target): Promise<Output> {
  const { option, resource, checkLevel, timeout, force } = request
  const { byHand } = target.cluster()
  const task = option === 'force-check' ? 'monitor' : option.replace('force-', '')
  const [named] = lineageOf(target.configuration(), resource)
  const primitive = isClone(named) ? membersOf(named)[0] : named
  if (primitive?.name !== 'primitive') throw new ToolError(exit.unimplemented, `--${option} does not support groups`)
  const changesRole = task !== 'monitor' && task !== 'stop'
  if (changesRole && isClone(named) && !force && activeNodes(target.withStatus(), { resource }).length > 0)
    throw new ToolError(exit.unsafe, `${resource} is already active: disable it first, or use --force`)
  if (checkLevel && !/^\d+$/.test(checkLevel))
    throw new ToolError(exit.usage, '--force-check takes a number as its level')
  const id = idOf(primitive)
  const { meta, agent } = metaAttributesOf(id, target)
  if (agent.startsWith('stonith:'))
    throw new ToolError(exit.unimplemented, 'test a fence device with stonith_admin --query')

  const { status, code, reason, stdout, stderr } = await byHand.run({ resource: id, task, timeout, checkLevel, meta })
  const head = `Operation ${option} for ${resource} (${agent})`
  if (status !== statuses.done) throw new ToolError(code, `${head} could not be executed (${reason})`)
  const result = codeTexts[code] ?? 'unknown'
  // Without an exit reason of the agent's own, the reason is just the last line of its standard error.
  const why = reason && stderr.includes('ocf-exit-reason:') ? `: ${reason}` : ''
  const printed = [stdout, stderr].map(text => text && `${text}\n`).join('')
  return {
    code,
    stdout: `${head} returned ${code} (${result}${why})\n${printed}`,
    stderr: code === exit.ok ? '' : `crm_resource: Error performing operation: ${result}\n`,
  }
}
