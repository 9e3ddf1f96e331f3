import { element, printVerbatim } from '../../formats/cib/verbatim.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { epochOfPatch, parsed, patched, patchSummary } from '../resources/cib/changes.ts'
import { created, deleted, modified, replaced, type Selection, standbyChanges, upgraded } from './cib-operations.ts'
import { exit, ToolError } from './exit.ts'
import { defineTool, type LiveCluster, lastOf, type Output, type Target, type Tool, timeoutOf } from './tool.ts'
import { select } from './xpath.ts'

const options = {
  query: '-Q --query',
  patch: '-P --patch',
  replace: '-R --replace',
  create: '-C --create',
  modify: '-M --modify',
  delete: '-D --delete',
  upgrade: '-u --upgrade',
  bump: '-B --bump',
  scope: '-o --scope=',
  xpath: '-A --xpath=',
  text: '-X --xml-text=',
  file: '-x --xml-file=',
  pipe: '-p --xml-pipe',
  timeout: '-t --timeout=',
  // Every node has the CIB, every call is synchronous, and none of these commands asks for confirmation.
  implied: '-l --local -s --sync-call -f --force',
}

const operations = { replace: replaced, create: created, modify: modified, delete: deleted }

export const cibadmin: Tool = defineTool(options, async (call, target) => {
  const { flags } = call
  const command = lastOf(call, 'query', 'patch', 'replace', 'create', 'modify', 'delete', 'upgrade', 'bump')
  if (command === undefined) throw new ToolError(exit.usage, 'expected one of -Q, -P, -R, -C, -M, -D, -u and -B')
  const selection = { scope: pathOf(flags.scope), xpath: flags.xpath }
  const timeout = timeoutOf(flags.timeout)
  if (command === 'query') return query(selection, target)
  const live = target.cluster()
  const cluster: LiveCluster = { ...live, edit: request => live.within(timeout, live.edit(request)) }
  if (command === 'upgrade') return cluster.edit({ summary: 'upgrade the schema', change: upgraded })
  // A copy counts as a change, and so gets the next epoch.
  if (command === 'bump') return cluster.edit({ summary: 'bump the epoch', change: root => ({ ...root }) })
  if (command === 'delete' && flags.xpath !== undefined)
    return cluster.edit({ summary: `delete ${flags.xpath}`, change: root => deleted(root, element(''), selection) })

  const reads = flags.file ?? ('pipe' in flags ? '-' : undefined)
  const text = flags.text ?? call.input
  if (text === undefined && reads !== undefined) return { code: exit.noInput, stdout: '', stderr: '', reads }
  if (text === undefined) throw new ToolError(exit.usage, 'expected XML by --xml-text, --xml-file or --xml-pipe')
  const given = parsed(text)
  if ('error' in given) throw new ToolError(exit.badConfiguration, given.error)
  if (command === 'patch') return patch(given, target, cluster)
  return cluster.edit({
    summary: `${command} ${given.attributes.id ?? flags.scope ?? given.name}`,
    change: root => operations[command](root, given, selection),
  })
})

function pathOf(scope = 'all'): string {
  if (scope === 'all') return '/cib'
  return scope === 'configuration' || scope === 'status' ? `/cib/${scope}` : `/cib/configuration/${scope}`
}

/** The output keeps XML comments, because tools send it back, or send patches whose positions count comments as children. */
function query({ scope, xpath = scope }: Selection, target: Target): string {
  const found = select(
    target.verbatim({ status: !xpath.startsWith('/cib/configuration') || xpath.includes('..') }),
    xpath,
  )
  if (!found[0]) throw new ToolError(exit.noSuchObject, `nothing matches ${xpath}`)
  return printVerbatim(found.length === 1 ? found[0] : element('xpath-query', {}, [...found]))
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
