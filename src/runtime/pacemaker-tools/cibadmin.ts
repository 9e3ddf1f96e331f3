import { element, printVerbatim } from '../../formats/cib/verbatim.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { keepingTicketStandby } from '../../policy/edits/standby.ts'
import { epochOfPatch, parsed, patched, patchSummary } from '../resources/cib/changes.ts'
import {
  created,
  deleted,
  deletedAll,
  erased,
  modified,
  modifiedOrCreated,
  refuseDeletionInStatus,
  replaced,
  type Selection,
  standbyChanges,
  upgraded,
} from './cib-operations.ts'
import { refuseRemoval } from './crm-node.ts'
import { exit, ToolError } from './exit.ts'
import { withProperties } from './stack-details.ts'
import { defineTool, type LiveCluster, lastOf, type Output, type Target, type Tool, timeoutOf } from './tool.ts'
import { select } from './xpath.ts'

const options = {
  query: '-Q --query',
  patch: '-P --patch',
  replace: '-R --replace',
  create: '-C --create',
  modify: '-M --modify',
  delete: '-D --delete',
  deleteAll: '-d --delete-all',
  erase: '-E --erase',
  allowCreate: '-c --allow-create',
  force: '-f --force',
  upgrade: '-u --upgrade',
  bump: '-B --bump',
  scope: '-o --scope=',
  xpath: '-A --xpath=',
  text: '-X --xml-text=',
  file: '-x --xml-file=',
  pipe: '-p --xml-pipe',
  timeout: '-t --timeout=',
  // Every node has the CIB, and every call is synchronous.
  implied: '-l --local -s --sync-call',
}

const operations = {
  replace: (root: Element, given: Element, selection: Selection): Element =>
    keepingTicketStandby(root, replaced(root, given, selection)),
  create: created,
  modify: modified,
  delete: deleted,
}

export const cibadmin: Tool = defineTool(options, async (call, target) => {
  const { flags } = call
  const command = lastOf(
    call,
    'query',
    'patch',
    'replace',
    'create',
    'modify',
    'delete',
    'deleteAll',
    'erase',
    'upgrade',
    'bump',
  )
  if (command === undefined)
    throw new ToolError(exit.usage, 'expected one of -Q, -P, -R, -C, -M, -D, -d, -E, -u and -B')
  const selection = { scope: pathOf(flags.scope), xpath: flags.xpath }
  const timeout = timeoutOf(flags.timeout)
  if (command === 'query') return query(selection, target)
  const live = target.cluster()
  const cluster: LiveCluster = { ...live, edit: request => live.within(timeout, live.edit(request)) }
  if (command === 'upgrade') return cluster.edit({ summary: 'upgrade the schema', change: upgraded })
  // A copy counts as a change, and so gets the next epoch.
  if (command === 'bump') return cluster.edit({ summary: 'bump the epoch', change: root => ({ ...root }) })
  if ((command === 'erase' || command === 'deleteAll') && !('force' in flags))
    throw new ToolError(exit.unsafe, 'this command can destroy the configuration, so it needs --force')
  if (command === 'erase') return cluster.edit({ summary: 'erase the configuration', change: erased })
  const { xpath } = flags
  if (xpath !== undefined && (command === 'delete' || command === 'deleteAll')) {
    refuseDeletionInStatus(target.verbatim({ status: true }), element(''), selection, command === 'deleteAll')
    const change = (root: Element): Element =>
      command === 'delete' ? deleted(root, element(''), selection) : deletedAll(root, xpath)
    refuseDeletionOfNode(change, target)
    return cluster.edit({ summary: `delete ${xpath}`, change })
  }
  if (command === 'deleteAll') throw new ToolError(exit.usage, '--delete-all needs --xpath')

  const reads = flags.file ?? ('pipe' in flags ? '-' : undefined)
  const text = flags.text ?? call.input
  if (text === undefined && reads !== undefined) return { code: exit.noInput, stdout: '', stderr: '', reads }
  if (text === undefined) throw new ToolError(exit.usage, 'expected XML by --xml-text, --xml-file or --xml-pipe')
  const given = parsed(text)
  if ('error' in given) throw new ToolError(exit.badConfiguration, given.error)
  if (command === 'patch') return patch(given, target, cluster)
  if (command === 'delete') {
    refuseDeletionInStatus(target.verbatim({ status: true }), given, selection, false)
    refuseDeletionOfNode(root => deleted(root, given, selection), target)
  }
  const operation = command === 'modify' && 'allowCreate' in flags ? modifiedOrCreated : operations[command]
  const output = await cluster.edit({
    summary: `${command} ${given.attributes.id ?? flags.scope ?? given.name}`,
    change: root => operation(root, given, selection),
  })
  if (command === 'create') requireNodes(given, target)
  return output
})

/** The nodes of a CIB are corrected to those of corosync.conf, so a node that was created may not be there. */
function requireNodes(given: Element, target: Target): void {
  const ids = new Set(select(target.configuration(), '//nodes/node').map(one => one.attributes.id))
  const lost = select(given, '//node').find(one => !ids.has(one.attributes.id))
  if (lost)
    throw new ToolError(
      exit.unimplemented,
      `no node with the id ${lost.attributes.id} was created: add it to corosync.conf, and run muster reload`,
    )
}

/** A node of corosync.conf would return at once, without its attributes. */
function refuseDeletionOfNode(change: (root: Element) => Element, target: Target): void {
  const idsIn = (root: Element): readonly (string | undefined)[] =>
    select(root, '/cib/configuration/nodes/node').map(one => one.attributes.id)
  const root = target.configuration()
  const left = idsIn(change(root))
  const gone = idsIn(root).filter(id => !left.includes(id))
  for (const id of gone) refuseRemoval(target.cluster().nodes.find(one => String(one.id) === id))
}

function pathOf(scope = 'all'): string {
  if (scope === 'all') return '/cib'
  return scope === 'configuration' || scope === 'status' ? `/cib/${scope}` : `/cib/configuration/${scope}`
}

/** The output keeps XML comments, because tools send it back, or send patches whose positions count comments as children. */
function query({ scope, xpath = scope }: Selection, target: Target): string {
  const root = target.verbatim({ status: !xpath.startsWith('/cib/configuration') || xpath.includes('..') })
  const stored = select(root, xpath)
  const found = stored.length > 0 ? stored : ownPairs(root, xpath, target)
  if (!found[0]) throw new ToolError(exit.noSuchObject, `nothing matches ${xpath}`)
  return printVerbatim(found.length === 1 ? found[0] : element('xpath-query', {}, [...found]))
}

/** A path finds a property that Pacemaker would have written only if it selects the pair itself, by its name or id. */
function ownPairs(root: Element, xpath: string, { ownProperties }: Target): readonly Element[] {
  const named = Object.entries(ownProperties?.() ?? {}).filter(([name]) => xpath.includes(name))
  if (named.length === 0) return []
  return select(withProperties(root, Object.fromEntries(named)), xpath).filter(one => one.name === 'nvpair')
}

async function patch(given: Element, target: Target, cluster: LiveCluster): Promise<Output> {
  const epoch = epochOfPatch(given)
  if (typeof epoch === 'object') throw new ToolError(exit.badData, epoch.error)
  const standby = standbyChanges(() => target.verbatim({ status: true }), given)
  function change(root: Element): Element {
    const made = patched(root, given)
    if ('error' in made) throw new ToolError(exit.error, made.error)
    return made
  }
  const output = await cluster.edit({ summary: patchSummary(given), epoch, change })
  for (const one of standby)
    await cluster.setTransient({ ...one, name: 'standby', private: undefined, dampen: undefined })
  return output
}
