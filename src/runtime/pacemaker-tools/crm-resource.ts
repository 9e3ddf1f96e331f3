import { promoted as promotedRole } from '../../../gen/policy/state.ts'
import { readBoolean, readMs } from '../../formats/cib/data-types.ts'
import { printInstant, readDuration } from '../../formats/cib/dates.ts'
import { element, printVerbatim } from '../../formats/cib/verbatim.ts'
import { instancesOf } from '../../policy/edits/instances.ts'
import { activeNodes, endOf, manualConstraints } from '../../policy/edits/placement.ts'
import { idOf, isClone, lineageOf } from '../../policy/edits/tree.ts'
import { deleted } from './cib-operations.ts'
import { exit, ToolError } from './exit.ts'
import { forceAction, forceOptions } from './force-action.ts'
import { listOperations } from './list-operations.ts'
import type { Parsed } from './options.ts'
import { getValue, metaAttributesOf, requireResource, setValue } from './resource-values.ts'
import { defineTool, findNode, lastOf, literal, type Output, type Target, type Tool, timeoutOf } from './tool.ts'
import { outputAs } from './xml-result.ts'

const commands = {
  get: '-g --get-parameter=',
  set: '-p --set-parameter=',
  delete: '-d --delete-parameter=',
  locate: '-W --locate',
  operations: '-O --list-operations',
  allOperations: '-o --list-all-operations',
  move: '-M --move',
  ban: '-B --ban',
  clear: '-U --clear',
  cleanup: '-C --cleanup',
  refresh: '-R --refresh',
  fail: '-F --fail',
  restart: '--restart',
  wait: '--wait',
  remove: '-D --delete',
  ...forceOptions,
}
const options = {
  ...outputAs,
  ...commands,
  resource: '-r --resource=',
  node: '-N -H --node --host-uname=',
  type: '-t --resource-type=',
  value: '-v --parameter-value=',
  meta_attributes: '-m --meta',
  utilization: '-z --utilization',
  promoted: '--promoted --master',
  operation: '-n --operation=',
  interval: '-I --interval=',
  lifetime: '-u --lifetime=',
  expired: '-e --expired',
  timeout: '-T --timeout=',
  force: '-f --force',
  quiet: '-Q --quiet',
}
type Flags = Parsed<keyof typeof options>['flags']

export const crmResource: Tool = defineTool(options, async (call, target) => {
  const { flags } = call
  const command = lastOf(call, ...(Object.keys(commands) as (keyof typeof commands)[]))
  if (command === undefined) throw new ToolError(exit.usage, 'expected a command; --help lists them')
  if (flags.lifetime !== undefined && !readDuration(flags.lifetime))
    throw new ToolError(exit.usage, `--lifetime: ${flags.lifetime} is not a duration of ISO 8601, such as PT30M`)
  if (flags.outputAs === 'xml' && !hasNoXmlContent.includes(command))
    throw new ToolError(exit.unimplemented, '--output-as=xml is supported only for changes')
  // An empty name is a name too. Without one, a cleanup applies to all resources.
  const [, resource, instance] = flags.resource === undefined ? [] : (/^(.*?)(?::(\d+))?$/s.exec(flags.resource) ?? [])
  if (resource !== undefined && (command !== 'remove' || instance !== undefined)) requireResource(resource, target)
  if (resource !== undefined && instance !== undefined) checkInstance(resource, Number(instance), command, target)
  const node = flags.node === undefined ? undefined : findNode(target.configuration(), flags.node)?.attributes.uname
  if (flags.node !== undefined && node === undefined)
    throw new ToolError(exit.noSuchObject, `there is no node ${flags.node}`)
  const report = (text: string): string => ('quiet' in flags ? '' : text)

  if (command === 'operations' || command === 'allOperations')
    return listOperations(
      target,
      { node: node ?? '*', resource: flags.resource ?? '*' },
      command === 'operations' ? 'active' : 'all',
    )
  if (command === 'wait') {
    await target.cluster().ask({ do: 'resources-wait', timeout: timeoutOf(flags.timeout) })
    return ''
  }
  if (command === 'cleanup' || command === 'refresh')
    return report(await cleanUp(command === 'refresh', resource, node, flags, target))
  if (command === 'clear' && 'expired' in flags)
    return report(await removing(target, { do: 'resources-edit', action: 'clear-expired', resource, node }))
  if (resource === undefined) throw new ToolError(exit.usage, '--resource is required')
  const kind = lastOf(call, 'meta_attributes', 'utilization') ?? 'instance_attributes'
  switch (command) {
    case 'get':
      return getValue(resource, kind, flags.get ?? '', target)
    case 'set':
      if (!flags.value) throw new ToolError(exit.usage, '--parameter-value is required')
      return report(
        await setValue(
          resource,
          kind,
          { name: flags.set ?? '', value: literal(flags.value) },
          'force' in flags,
          target,
        ),
      )
    case 'delete':
      return report(await setValue(resource, kind, { name: flags.delete ?? '', value: null }, 'force' in flags, target))
    case 'locate':
      return locate(resource, instance, flags, target)
    case 'remove':
      return remove(resource, flags.type, target)
    case 'fail':
      return fail(resource, node, target)
    case 'restart':
      if (activeNodes(target.withStatus(), { resource }).length === 0)
        throw new ToolError(exit.noSuchObject, `${resource} is not active, so it cannot be restarted`)
      if (
        instancesOf(target.withStatus(), resource).some(
          one => one.nodes.length > 0 && !one.instance.managed && !one.instance.blocked,
        )
      )
        throw new ToolError(exit.unsatisfied, `${resource} is unmanaged or in maintenance, so it cannot be restarted`)
      await target.cluster().ask({ do: 'resources-restart', resource, node, timeout: timeoutOf(flags.timeout) })
      return ''
    case 'move':
    case 'ban':
      if (node === undefined) return report(await place('ban', resource, nodeToLeave(resource, target), flags, target))
      return report(await place(command, resource, node, flags, target))
    case 'clear':
      return report(
        await removing(target, {
          do: 'resources-edit',
          action: 'clear',
          alone: true,
          resource,
          node,
          promoted: 'promoted' in flags,
        }),
      )
    default: {
      const limits = { checkLevel: flags['force-check'], timeout: timeoutOf(flags.timeout), force: 'force' in flags }
      return forceAction({ option: command, resource, ...limits }, target)
    }
  }
})

/** The commands whose answer in XML is only a status. */
const hasNoXmlContent: readonly string[] = [
  'set',
  'delete',
  'move',
  'ban',
  'clear',
  'cleanup',
  'refresh',
  'fail',
  'restart',
  'wait',
  'remove',
]

/** Values belong to all instances, and those of an anonymous clone share their history on a node. No other command may widen `NAME:N`. */
function checkInstance(resource: string, number: number, command: string, target: Target): void {
  const lineage = lineageOf(target.configuration(), resource)
  const clone = lineage.slice(1).find(isClone)
  const name = `${resource}:${number}`
  if (!clone) throw new ToolError(exit.noSuchObject, `there is no resource ${name}`)
  if (['get', 'set', 'delete', 'locate', 'operations', 'allOperations'].includes(command)) return
  if (['move', 'ban', 'clear', 'restart', 'remove'].includes(command))
    throw new ToolError(
      exit.invalidParameter,
      `${name} is one instance of a clone: name ${idOf(clone)}, and a node with --node`,
    )
  if (readBoolean(metaAttributesOf(resource, target).meta.get('globally-unique') ?? ''))
    throw new ToolError(
      exit.unimplemented,
      `this command cannot select one instance of a unique clone: name ${resource}`,
    )
}

/** As in Pacemaker, it is no error if there is no such resource of that type. */
async function remove(resource: string, type: string | undefined, target: Target): Promise<string> {
  if (type === undefined) throw new ToolError(exit.usage, 'name the type with -t: primitive, group or clone')
  const selection = { scope: '/cib/configuration/resources', xpath: undefined }
  await target.cluster().edit({
    summary: `delete ${resource}`,
    change: root => deleted(root, element(type, { id: resource }), selection),
  })
  return ''
}

async function cleanUp(
  refresh: boolean,
  resource: string | undefined,
  node: string | undefined,
  flags: Flags,
  target: Target,
): Promise<string> {
  const { operation, interval = '0' } = flags
  const ms = readMs(interval)
  if (ms === null) throw new ToolError(exit.usage, `--interval: ${interval} is not a duration`)
  const only = operation !== undefined && !refresh && { operation, interval: ms }
  await target.cluster().ask({ do: 'resources-cleanup', resource, node, refresh, alone: 'force' in flags, ...only })
  const which = only ? `the failures of ${operation} with interval ${interval} of ` : ''
  return `Cleaned up ${which}${resource ?? 'all resources'} on ${node ?? 'all nodes'}\n`
}

async function fail(resource: string, node: string | undefined, target: Target): Promise<string> {
  if (lineageOf(target.configuration(), resource)[0]?.name !== 'primitive')
    throw new ToolError(exit.invalidParameter, `${resource} is not a primitive, and only a primitive can fail`)
  if (node === undefined) throw new ToolError(exit.usage, '--node is required')
  await target.cluster().ask({ do: 'resources-fail', resource, node })
  return ''
}

function locate(resource: string, number: string | undefined, flags: Flags, target: Target): string | Output {
  const all = instancesOf(target.withStatus(), resource)
  const lines = all
    .filter(one => number === undefined || one.instance.number === Number(number))
    .flatMap(({ instance, nodes }) =>
      nodes.map(node =>
        'quiet' in flags
          ? `${node}\n`
          : `resource ${flags.resource} is running on: ${node}${instance.role === promotedRole ? ' Promoted' : ''}\n`,
      ),
    )
  if (lines.length > 0) return [...new Set(lines)].join('')
  return { code: exit.ok, stdout: '', stderr: `resource ${flags.resource} is NOT running\n` }
}

/** The node from which a move or ban without `--node` bans a resource: its only node, or that of its only promoted instance. */
function nodeToLeave(resource: string, target: Target): string {
  const root = target.withStatus()
  const active = activeNodes(root, { resource })
  const promoted = instancesOf(root, resource).flatMap(one => (one.instance.role === promotedRole ? one.nodes : []))
  const [only, ...more] = active.length === 1 ? active : promoted
  if (only !== undefined && more.length === 0) return only
  throw new ToolError(exit.usage, `${resource} is active on ${active.length} nodes: name one with --ban --node`)
}

async function place(
  action: 'move' | 'ban',
  resource: string,
  node: string | undefined,
  flags: Flags,
  target: Target,
): Promise<string> {
  const cluster = target.cluster()
  const promoted = 'promoted' in flags
  const request = { do: 'resources-edit', resource, promoted, lifetime: flags.lifetime, alone: true } as const
  const [from, ...more] = action === 'move' && node ? activeNodes(target.withStatus(), { resource, promoted }) : []
  if (from !== undefined && from === node && more.length === 0)
    throw new ToolError(exit.exists, `${resource} is already ${promoted ? 'promoted' : 'active'} on ${node}`)
  const before = manualConstraints(target.configuration()).map(one => printVerbatim(one))
  await cluster.ask({ ...request, action, node })
  if (from !== undefined && 'force' in flags) await cluster.ask({ ...request, action: 'ban', node: from })
  const made = manualConstraints(target.configuration()).filter(one => !before.includes(printVerbatim(one)))
  const [end] = made.flatMap(one => endOf(one) ?? [])
  if (end !== undefined) return `Migration will take effect until: ${printInstant(end)}\n`
  return made
    .filter(one => idOf(one).startsWith('cli-ban-'))
    .map(
      ({ attributes: a }) =>
        `WARNING: ${a.id} keeps ${a.rsc} from ${a.node} until it is cleared, even if no other node is left\n`,
    )
    .join('')
}

/** Makes an edit, and lists the moves and bans that it has removed. */
async function removing(target: Target, request: Parameters<ReturnType<Target['cluster']>['ask']>[0]): Promise<string> {
  const ids = (): string[] => manualConstraints(target.configuration()).map(idOf)
  const before = ids()
  await target.cluster().ask(request)
  const after = ids()
  return before.flatMap(id => (after.includes(id) ? [] : `Removing constraint: ${id}\n`)).join('')
}
