import { printXml, tag } from '../../formats/cib/print-xml.ts'
import { inputOf } from '../../policy/input.ts'
import { statusOf } from '../../policy/simulation/status.ts'
import { pacemakerVersion } from '../protocol/tool-requests.ts'
import { exit, ToolError } from './exit.ts'
import { statusSections } from './status-sections.ts'
import { statusText } from './status-text.ts'
import { defineTool, type Tool } from './tool.ts'
import { xmlResult } from './xml-result.ts'

const options = {
  format: '--output-as=',
  legacy: '-X --as-xml',
  once: '-1 --one-shot',
  inactive: '-r --inactive',
  attributes: '-A --show-node-attributes',
  failCounts: '-f --failcounts',
  fencing: '-m --fence-history?',
  pending: '-j --pending',
}

export const crmMon: Tool = defineTool(options, ({ flags, args }, target) => {
  const format = 'legacy' in flags ? 'legacy' : (flags.format ?? ('once' in flags ? 'text' : undefined))
  if (format === undefined)
    throw new ToolError(exit.error, 'expected --one-shot; muster resource status --watch keeps running')
  if (!['legacy', 'xml', 'text'].includes(format))
    throw new ToolError(exit.unimplemented, 'only --output-as=text and --output-as=xml are supported')
  if (!/^[0-3]?$/.test(flags.fencing ?? '')) throw new ToolError(exit.usage, '--fence-history must be 0 to 3')
  const status = statusOf(inputOf(target.withStatus(), target.now))
  if (format === 'text')
    return statusText(status, {
      inactive: 'inactive' in flags,
      attributes: 'attributes' in flags,
      failCounts: 'failCounts' in flags,
      fencing: Number(flags.fencing === undefined ? 1 : flags.fencing || 2),
      events: target.fencings(),
      failedPlan: target.failedPlan?.() ?? [],
      now: target.now,
    })
  const sections = statusSections(status)
  if (format === 'legacy') return printXml(tag('crm_mon', { version: pacemakerVersion }, sections))
  return xmlResult(['crm_mon', ...args], sections)
})
