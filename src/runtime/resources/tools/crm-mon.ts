import { printXml, tag } from '../../../formats/cib/print-xml.ts'
import { inputOf } from '../../../policy/input.ts'
import { statusOf } from '../../../policy/simulation/status.ts'
import { pacemakerVersion } from '../../groups/tool-verbs.ts'
import { exit, ToolError } from './exit.ts'
import { statusSections } from './status-sections.ts'
import { defineTool, type Tool } from './tool.ts'

const options = {
  format: '--output-as=',
  legacy: '-X --as-xml',
  // XML output implies these.
  once: '-1 --one-shot',
  inactive: '-r --inactive',
  attributes: '-A --show-node-attributes',
}

export const crmMon: Tool = defineTool(options, ({ flags, args }, target) => {
  if (flags.format !== 'xml' && !('legacy' in flags))
    throw new ToolError(exit.unimplemented, 'only --output-as=xml is supported; muster resources prints text')
  const sections = statusSections(statusOf(inputOf(target.withStatus(), target.now)))
  if ('legacy' in flags) return printXml(tag('crm_mon', { version: pacemakerVersion }, sections))
  const head = { 'api-version': '2.25', request: ['crm_mon', ...args].join(' ') }
  return printXml(tag('pacemaker-result', head, [...sections, tag('status', { code: exit.ok, message: 'OK' })]))
})
