import { printXml, tag } from '../../formats/cib/print-xml.ts'
import { scopeOf } from '../../policy/crm-simulate/scope.ts'
import { statusOf } from '../../policy/crm-simulate/status.ts'
import { inputOf } from '../../policy/input.ts'
import { pacemakerVersion } from '../protocol/tool-requests.ts'
import { exit, ToolError } from './exit.ts'
import type { Parsed } from './options.ts'
import { statusSections } from './status-sections.ts'
import { statusText } from './status-text.ts'
import { type Step, selectionOf, type View } from './status-view.ts'
import { defineTool, type Tool } from './tool.ts'
import { xmlResult } from './xml-result.ts'

/** Each of these options includes the section of its name. */
const shortcuts = {
  attributes: '-A --show-node-attributes',
  failcounts: '-f --failcounts',
  operations: '-o --operations',
  tickets: '-c --tickets',
}
const options = {
  ...shortcuts,
  format: '--output-as=',
  legacy: '-X --as-xml',
  once: '-1 --one-shot',
  inactive: '-r --inactive',
  include: '-I --include=',
  exclude: '-U --exclude=',
  node: '--node=',
  resource: '--resource=',
  bans: '-L --neg-locations?',
  headless: '-D --hide-headers',
  fencing: '-m --fence-history?',
  pending: '-j --pending',
}
type Call = Parsed<keyof typeof options | 'verbose'>

export const crmMon: Tool = defineTool(options, (call, target) => {
  const { flags, args } = call
  const format = 'legacy' in flags ? 'legacy' : (flags.format ?? ('once' in flags ? 'text' : undefined))
  if (format === undefined)
    throw new ToolError(exit.error, 'expected --one-shot; muster resource status --watch keeps running')
  if (!['legacy', 'xml', 'text'].includes(format))
    throw new ToolError(exit.unimplemented, 'only --output-as=text and --output-as=xml are supported')
  if (!/^[0-3]?$/.test(flags.fencing ?? '')) throw new ToolError(exit.usage, '--fence-history must be 0 to 3')
  const level = Number(flags.fencing === undefined ? 1 : flags.fencing || 2)
  const steps = stepsOf(call, level)
  const selection = selectionOf(format === 'text' ? 'text' : 'xml', steps)
  const status = statusOf(inputOf(target.withStatus(), target.now))
  const scope = scopeOf(status, flags)
  const view: View = {
    ...status,
    ...selection,
    scope,
    fencings:
      level === 0
        ? []
        : target
            .fencings()
            .filter(one => scope.hasNode(one.target))
            .toReversed(),
    now: target.now,
  }
  if (format === 'text')
    return statusText(view, {
      inactive: 'inactive' in flags,
      supersededFencings: level === 3,
      failedPlan: target.failedPlan?.() ?? [],
    })
  const namesOptions = steps.some(([change, list]) => change === 'include' && /(?:^|,)options(?:,|$)/i.test(list))
  const sections = statusSections(view, { newerNames: namesOptions })
  if (format === 'legacy') return printXml(tag('crm_mon', { version: pacemakerVersion }, sections))
  return xmlResult(['crm_mon', ...args], sections)
})

/** As in Pacemaker, `--include` and `--exclude` override the other options, wherever they stand. */
function stepsOf({ flags, given }: Call, fenceLevel: number): readonly Step[] {
  const implied = [
    ...Object.keys(shortcuts).filter(one => one in flags),
    ...(flags.bans === undefined ? [] : [`bans:${flags.bans}`]),
    ...(fenceLevel > 1 ? ['fencing'] : ['fencing-failed', 'fencing-pending']),
  ]
  return [
    ['include', implied.join()],
    ['exclude', 'headless' in flags ? 'summary' : ''],
    ...given.flatMap(([key, list]): Step[] => (key === 'include' || key === 'exclude' ? [[key, list]] : [])),
  ]
}
